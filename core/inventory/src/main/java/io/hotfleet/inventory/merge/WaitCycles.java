package io.hotfleet.inventory.merge;

import io.hotfleet.domain.fleet.Policy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;

/// Finds the waits that are part of a cycle: those within one strongly connected component, by Kosaraju's algorithm.
/// It does not recurse, because a chain of waits can be thousands of servers long.
@NullMarked
final class WaitCycles {
    private final UnaryOperator<String> unitOf;
    private final Map<String, List<String>> later = new HashMap<>();
    private final Map<String, List<String>> earlier = new HashMap<>();

    /// By unit, the first unit of its component.
    private final Map<String, String> components = new HashMap<>();

    private record Visit(String unit, Iterator<String> next) {}

    /// @param unitOf the name of a machine's cluster, or its own
    WaitCycles(UnaryOperator<String> unitOf) {
        this.unitOf = unitOf;
    }

    void add(String first, String then) {
        link(unit(first), unit(then));
    }

    /// One node stands between the two sides, so that large ones need few links. No machine has its name.
    void add(Policy.Order order) {
        String between = "#" + later.size();
        order.first().forEach(first -> link(unit(first), between));
        order.then().forEach(then -> link(between, unit(then)));
    }

    /// Call it after the last wait was added.
    void search() {
        Set<String> seen = new HashSet<>();
        List<String> finished = new ArrayList<>();
        later.keySet().forEach(unit -> finished.addAll(reach(unit, later, seen)));
        seen.clear();
        for (String root : finished.reversed()) {
            reach(root, earlier, seen).forEach(unit -> components.put(unit, root));
        }
    }

    boolean contain(String first, String then) {
        String component = components.get(unit(first));
        return component != null && component.equals(components.get(unit(then)));
    }

    /// The units that have not been seen and can be reached from one, each after all that it leads to.
    private static List<String> reach(String start, Map<String, List<String>> links, Set<String> seen) {
        List<String> finished = new ArrayList<>();
        Deque<Visit> path = new ArrayDeque<>();
        if (seen.add(start)) {
            path.push(new Visit(start, links.getOrDefault(start, List.of()).iterator()));
        }
        while (!path.isEmpty()) {
            Visit visit = path.getFirst();
            if (!visit.next.hasNext()) {
                finished.add(path.pop().unit);
                continue;
            }
            String unit = visit.next.next();
            if (seen.add(unit)) {
                path.push(new Visit(unit, links.getOrDefault(unit, List.of()).iterator()));
            }
        }
        return finished;
    }

    private void link(String first, String then) {
        later.computeIfAbsent(first, unused -> new ArrayList<>()).add(then);
        earlier.computeIfAbsent(then, unused -> new ArrayList<>()).add(first);
    }

    private String unit(String machine) {
        return unitOf.apply(machine).toLowerCase(Locale.ROOT);
    }
}
