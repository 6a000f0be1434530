package io.hotfleet.simulator.remote;

import io.hotfleet.domain.vendor.VendorData;
import io.hotfleet.rehearsal.simulation.StrategyRunner;
import io.hotfleet.simulator.packages.VerifiedPackages;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Alternative;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;

/// The real runner behind a gate.
@Alternative
@Priority(1)
@ApplicationScoped
public class InMemoryRunFleets implements RunFleets {
    private final VerifiedPackages packages;
    private volatile CountDownLatch gate = new CountDownLatch(0);

    InMemoryRunFleets(VerifiedPackages packages) {
        this.packages = packages;
    }

    /// Runs wait before their registration until the latch is down.
    public void holdRuns(CountDownLatch latch) {
        gate = latch;
    }

    @Override
    public StrategyRunner runner(VendorData vendor) {
        StrategyRunner real = ServiceFleets.verifying(vendor, packages);
        return (input, spec) -> {
            awaitGate();
            return real.run(input, spec);
        };
    }

    private void awaitGate() {
        try {
            gate.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("The run was interrupted");
        }
    }
}
