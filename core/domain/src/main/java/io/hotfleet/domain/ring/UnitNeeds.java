package io.hotfleet.domain.ring;

import io.hotfleet.domain.application.ApplicationEntry;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/// The stand-alone servers that units name in their `needs`. A cluster or a group keeps serving, and does not count.
@NullMarked
final class UnitNeeds {

    /// Ends the search in a cycle.
    private static final int TIERS_MAX = 16;

    private final BitSet needed = new BitSet();
    private final List<Edge> edges = new ArrayList<>();

    /// Positions of units.
    record Edge(int needed, int dependent) {}

    UnitNeeds(List<RingUnit> units, List<ApplicationEntry> applications) {
        Map<String, Integer> unitOf = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        BitSet clusters = new BitSet();
        boolean hasNeeds =
                applications.stream().anyMatch(entry -> !entry.needs().isEmpty());
        for (int position = 0; hasNeeds && position < units.size(); position++) {
            RingUnit unit = units.get(position);
            clusters.set(position, unit.cluster());
            for (RingUnit.Server server : unit.servers()) {
                unitOf.put(server.name(), position);
            }
        }
        for (ApplicationEntry entry : applications) {
            for (int first : positions(entry.needs(), unitOf)) {
                for (int then : clusters.get(first) ? List.<Integer>of() : positions(entry.machines(), unitOf)) {
                    needed.set(first);
                    edges.add(new Edge(first, then));
                }
            }
        }
    }

    private static List<Integer> positions(List<String> names, Map<String, Integer> unitOf) {
        return names.stream().map(unitOf::get).filter(Objects::nonNull).toList();
    }

    boolean isNeeded(int unit) {
        return needed.get(unit);
    }

    /// The same order, except that the first places go to units that nobody needs, as far as there are any.
    List<Integer> sparingFirst(List<Integer> units, int places) {
        if (needed.isEmpty()) {
            return units;
        }
        Set<Integer> sorted = new LinkedHashSet<>();
        units.stream().filter(unit -> !isNeeded(unit)).limit(places).forEach(sorted::add);
        sorted.addAll(units);
        return List.copyOf(sorted);
    }

    /// Raises the value of each unit to that of the servers it needs, plus a step.
    void push(int[] values, int step, Predicate<Edge> applies) {
        boolean moved = true;
        for (int pass = 0; moved && pass < TIERS_MAX; pass++) {
            moved = false;
            for (Edge edge : edges) {
                if (values[edge.dependent()] < values[edge.needed()] + step && applies.test(edge)) {
                    values[edge.dependent()] = values[edge.needed()] + step;
                    moved = true;
                }
            }
        }
    }
}
