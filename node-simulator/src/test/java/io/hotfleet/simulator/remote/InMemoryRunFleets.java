package io.hotfleet.simulator.remote;

import io.hotfleet.rehearsal.memory.LocalFleet;
import io.hotfleet.rehearsal.simulation.ManagedFleet;
import io.hotfleet.rehearsal.simulation.RunSpec;
import io.hotfleet.rehearsal.simulation.SimulationInput;
import io.hotfleet.rest.FleetId;
import io.hotfleet.simulator.vendor.ServedVendorData;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Alternative;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;

/// Keeps the fleets of rehearsals in memory, with the real rules, in place of the two services.
@Alternative
@Priority(1)
@ApplicationScoped
public class InMemoryRunFleets implements RunFleets {
    private final ServedVendorData vendor;
    private final Set<FleetId> fleets = ConcurrentHashMap.newKeySet();
    private volatile CountDownLatch gate = new CountDownLatch(0);

    InMemoryRunFleets(ServedVendorData vendor) {
        this.vendor = vendor;
    }

    public Set<FleetId> ids() {
        return fleets;
    }

    /// Runs wait after their registration until the latch is down.
    public void holdRuns(CountDownLatch latch) {
        gate = latch;
    }

    @Override
    public ManagedFleet register(FleetId id, SimulationInput input, RunSpec spec) {
        fleets.add(id);
        try {
            gate.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("The run was interrupted");
        }
        return new LocalFleet(input, spec, vendor.current());
    }

    @Override
    public void remove(FleetId id) {
        fleets.remove(id);
    }
}
