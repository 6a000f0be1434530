package io.hotfleet.rehearsal.simulation;

import org.jspecify.annotations.NullMarked;

/// Decides what the machines of a rehearsal install, and what that costs: the services, or the same rules in memory.
@NullMarked
@FunctionalInterface
public interface ControlPlane {
    /// Registers the fleet of one run with its clusters, machines, entitlements and pending fixes. Each run calls this
    /// once, on its own thread.
    ManagedFleet register(SimulationInput input, RunSpec spec);
}
