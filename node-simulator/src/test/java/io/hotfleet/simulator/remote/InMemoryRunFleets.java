package io.hotfleet.simulator.remote;

import io.hotfleet.domain.vendor.VendorData;
import io.hotfleet.rehearsal.simulation.StrategyRunner;
import io.hotfleet.rest.FleetId;
import io.hotfleet.simulator.packages.VerifiedPackages;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Alternative;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;

/// The real runner behind a gate, and the old fleets of the two services in memory.
@Alternative
@Priority(1)
@ApplicationScoped
public class InMemoryRunFleets implements RunFleets {
    private final VerifiedPackages packages;
    private final Set<FleetId> fleets = ConcurrentHashMap.newKeySet();
    private volatile CountDownLatch gate = new CountDownLatch(0);

    InMemoryRunFleets(VerifiedPackages packages) {
        this.packages = packages;
    }

    public Set<FleetId> ids() {
        return fleets;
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

    @Override
    public void remove(FleetId id) {
        fleets.remove(id);
    }
}
