package io.hotfleet.simulator.remote;

import io.hotfleet.rest.FleetId;
import io.hotfleet.simulator.simulation.ManagedFleet;
import io.hotfleet.simulator.simulation.RunSpec;
import io.hotfleet.simulator.simulation.SimulationInput;

/// Where the fleets of rehearsals are kept. They stay there until they are removed.
public interface RunFleets {
    /// Registers the fleet of one run under an id.
    ManagedFleet register(FleetId id, SimulationInput input, RunSpec spec);

    /// Removes a fleet, if it exists.
    void remove(FleetId id);
}
