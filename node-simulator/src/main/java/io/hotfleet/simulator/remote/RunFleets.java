package io.hotfleet.simulator.remote;

import io.hotfleet.rehearsal.simulation.ManagedFleet;
import io.hotfleet.rehearsal.simulation.RunSpec;
import io.hotfleet.rehearsal.simulation.SimulationInput;
import io.hotfleet.rest.FleetId;

/// Where the fleets of rehearsals are kept. They stay there until they are removed.
public interface RunFleets {
    /// Registers the fleet of one run under an id.
    ManagedFleet register(FleetId id, SimulationInput input, RunSpec spec);

    /// Removes a fleet, if it exists.
    void remove(FleetId id);
}
