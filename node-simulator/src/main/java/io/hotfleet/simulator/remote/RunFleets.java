package io.hotfleet.simulator.remote;

import io.hotfleet.domain.vendor.VendorData;
import io.hotfleet.rehearsal.simulation.StrategyRunner;

/// The fleets of rehearsals.
public interface RunFleets {
    /// Runs the strategies of one rehearsal in this process's memory.
    StrategyRunner runner(VendorData vendor);
}
