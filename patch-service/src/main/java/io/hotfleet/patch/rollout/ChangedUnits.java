package io.hotfleet.patch.rollout;

import io.hotfleet.rest.FleetId;
import jakarta.inject.Singleton;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/// Hands the units that committed rounds have looked at to a job that runs beside them. It takes one bit per unit.
@NullMarked
@Singleton
public final class ChangedUnits {
    private final Map<FleetId, BitSet> byFleet = new HashMap<>();
    private final Map<FleetId, Long> rounds = new HashMap<>();

    synchronized void add(FleetId fleet, BitSet units) {
        byFleet.computeIfAbsent(fleet, _ -> new BitSet()).or(units);
        rounds.merge(fleet, 1L, Long::sum);
    }

    /// Grows with each round in which something has happened in the fleet.
    public synchronized long rounds(FleetId fleet) {
        return rounds.getOrDefault(fleet, 0L);
    }

    /// Everything of a fleet since the last call.
    public synchronized BitSet take(FleetId fleet) {
        return Objects.requireNonNullElseGet(byFleet.remove(fleet), BitSet::new);
    }

    /// Whether the fleet has had a round since then, even one that looked at no unit.
    public synchronized boolean has(FleetId fleet) {
        return byFleet.containsKey(fleet);
    }

    public synchronized void retain(Set<FleetId> fleets) {
        byFleet.keySet().retainAll(fleets);
        rounds.keySet().retainAll(fleets);
    }
}
