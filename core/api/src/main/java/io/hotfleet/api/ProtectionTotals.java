package io.hotfleet.api;

import io.hotfleet.domain.fleet.ServerState;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The servers of one or more fleets by their `Protection`, or by the [ServerState]s that subdivide it.
///
/// @param machines by the name of each state that occurs
/// @param overdue those that lack a Windows update after its deadline; null if no deadline is set
public record ProtectionTotals(
        Map<String, Long> machines, @Nullable Long overdue) {

    public static final ProtectionTotals NONE = new ProtectionTotals(Map.of(), null);

    public long count(ServerState state) {
        return machines.getOrDefault(state.name(), 0L);
    }

    public long waiting() {
        return count(ServerState.WAITING);
    }

    public long all() {
        return machines.values().stream().mapToLong(Long::longValue).sum();
    }

    public long patched() {
        return count(ServerState.PROTECTED);
    }

    /// False if a percentage would only show that data is missing.
    public boolean anyKnown() {
        return count(ServerState.UNKNOWN) < all();
    }

    public List<FleetMap.Count> counts() {
        return FleetMap.Count.of(machines);
    }

    public ProtectionTotals plus(ProtectionTotals other) {
        Map<String, Long> sums = new TreeMap<>(machines);
        other.machines.forEach((state, count) -> sums.merge(state, count, Long::sum));
        Stream<Long> late = Stream.concat(Stream.ofNullable(overdue), Stream.ofNullable(other.overdue));
        return new ProtectionTotals(sums, late.reduce(Long::sum).orElse(null));
    }
}
