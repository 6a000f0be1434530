package io.hotfleet.rehearsal.simulation;

import io.hotfleet.domain.vendor.VendorData;
import java.util.Optional;
import java.util.function.BiFunction;

/// Runs strategies from entry to figures.
@FunctionalInterface
public interface StrategyRunner {
    /// Blocks until the run is over; interrupt the thread to stop it.
    RunResult run(SimulationInput input, RunSpec spec);

    /// Packages are stored in patch-service. Without it, every hotpatch has an intact one.
    static StrategyRunner of(VendorData vendor) {
        return of(vendor, (product, kb) -> Optional.empty());
    }

    /// @param packageFaults by product and KB, the code of the fault for which machines refuse a hotpatch's package
    static StrategyRunner of(VendorData vendor, BiFunction<String, String, Optional<String>> packageFaults) {
        return (input, spec) -> new StrategyRun(input, spec, vendor, packageFaults).run();
    }
}
