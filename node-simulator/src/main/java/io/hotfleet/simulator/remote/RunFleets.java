package io.hotfleet.simulator.remote;

import io.hotfleet.domain.vendor.VendorData;
import io.hotfleet.rehearsal.simulation.StrategyRunner;
import io.hotfleet.rest.FleetId;

/// The fleets of rehearsals.
public interface RunFleets {
    /// Runs the strategies of one rehearsal in this process's memory.
    StrategyRunner runner(VendorData vendor);

    /// Removes a fleet that a rehearsal of version 0.2 or earlier left in the other services, if it exists.
    void remove(FleetId id);
}
