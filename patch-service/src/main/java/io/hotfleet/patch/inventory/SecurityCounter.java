package io.hotfleet.patch.inventory;

import io.hotfleet.api.MachineSecurity;
import io.hotfleet.api.MachineSecurity.SecurityState;
import io.hotfleet.api.OfferedUpdate;
import io.hotfleet.api.SecurityCounts;
import io.hotfleet.api.SecurityCounts.MissingUpdateCount;
import io.hotfleet.domain.fleet.UpdateHandling;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Adds machines up to [SecurityCounts].
final class SecurityCounter {
    private final Map<String, Long> states = new HashMap<>();
    private final Map<List<String>, MissingUpdateCount> updates = new HashMap<>();
    private long restartPending;
    private long unattended;

    void add(MachineSecurity machine, List<OfferedUpdate> missing) {
        states.merge(machine.state(), 1L, Long::sum);
        restartPending += machine.restartPending() ? 1 : 0;
        unattended += missing.stream().anyMatch(update -> UpdateHandling.valueOf(update.handling())
                        .isUnattended())
                ? 1
                : 0;
        missing.forEach(update -> updates.merge(
                List.of(update.name(), update.handling()), new MissingUpdateCount(update, 1), SecurityCounter::sum));
    }

    SecurityCounts result() {
        return new SecurityCounts(
                of(SecurityState.UP_TO_DATE),
                of(SecurityState.MISSING),
                of(SecurityState.UNKNOWN),
                restartPending,
                unattended,
                updates.values().stream()
                        .sorted(Comparator.comparingLong(MissingUpdateCount::machines)
                                .reversed()
                                .thenComparing(count -> count.update().name()))
                        .limit(SecurityCounts.UPDATES_MAX)
                        .toList());
    }

    private long of(SecurityState state) {
        return states.getOrDefault(state.name(), 0L);
    }

    private static MissingUpdateCount sum(MissingUpdateCount one, MissingUpdateCount other) {
        boolean earlier = other.update().since().isBefore(one.update().since());
        return new MissingUpdateCount((earlier ? other : one).update(), one.machines() + other.machines());
    }
}
