package io.hotfleet.patch.rollout;

import io.hotfleet.rest.FleetId;
import jakarta.inject.Singleton;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// Hands the units that committed rounds have looked at to a job that runs beside them. It takes one bit per unit.
@NullMarked
@Singleton
public final class ChangedUnits {
    private Map<FleetId, BitSet> byFleet = new HashMap<>();

    synchronized void add(FleetId fleet, BitSet units) {
        byFleet.computeIfAbsent(fleet, _ -> new BitSet()).or(units);
    }

    /// Everything since the last call.
    public synchronized Map<FleetId, BitSet> take() {
        Map<FleetId, BitSet> taken = byFleet;
        byFleet = new HashMap<>();
        return taken;
    }
}
