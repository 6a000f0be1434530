package io.hotfleet.domain.ring;

import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.fleet.NamePatterns;
import io.hotfleet.domain.fleet.Policy;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A policy's order, resolved to positions in a list of units. Naming a node means its cluster.
public final class UnitOrder {
    private final List<RingUnit> units;
    private final int[] mentioned;

    /// The mentioned units by the [NamePatterns#key] of their names. A table can state thousands of pairs.
    private final Map<String, List<Integer>> byName = new HashMap<>();

    private final List<Step> steps = new ArrayList<>();
    private final List<String> cycles = new ArrayList<>();
    private final List<Diagnostic> unmatched = new ArrayList<>();

    /// Each unit of `then` waits for each unit of `first`. Neither is empty, and no unit is in both.
    public record Step(BitSet first, BitSet then) {}

    UnitOrder(List<RingUnit> units, List<Policy.Order> orders) {
        this.units = units;
        NamePatterns all = NamePatterns.of(orders.stream()
                .flatMap(order -> Stream.concat(order.first().stream(), order.then().stream()))
                .toList());
        this.mentioned = IntStream.range(0, orders.isEmpty() ? 0 : units.size())
                .filter(unit -> !units.get(unit).matching(all).isEmpty())
                .toArray();
        for (int unit : mentioned) {
            Stream.concat(
                            Stream.of(units.get(unit).name()),
                            units.get(unit).servers().stream().map(RingUnit.Server::name))
                    .map(NamePatterns::key)
                    .distinct()
                    .forEach(key -> byName.computeIfAbsent(key, unused -> new ArrayList<>())
                            .add(unit));
        }
        orders.forEach(this::resolve);
    }

    List<Step> steps() {
        return steps;
    }

    List<Diagnostic> unmatched() {
        return unmatched;
    }

    private void resolve(Policy.Order order) {
        BitSet first = matching(order.first());
        BitSet then = matching(order.then());
        int[] both = first.stream().filter(then::get).toArray();
        // With `first: [sql], then: ["*"]`, the pattern means all others.
        then.andNot(first);
        NamePatterns named = NamePatterns.of(order.then().stream()
                .filter(entry -> !NamePatterns.isPattern(entry))
                .toList());
        IntStream.of(both)
                .mapToObj(units::get)
                .filter(unit -> then.isEmpty() || !unit.matching(named).isEmpty())
                .findFirst()
                .ifPresent(unit -> cycles.add("the order has a cycle: %s is in both first and then%s"
                        .formatted(unit.name(), unit.cluster() ? "; a node stands for its whole cluster" : "")));
        if (!first.isEmpty() && !then.isEmpty()) {
            steps.add(new Step(first, then));
        }
    }

    private BitSet matching(List<String> entries) {
        NamePatterns patterns = NamePatterns.of(entries);
        Set<String> unused = new LinkedHashSet<>(entries);
        BitSet found = new BitSet();
        int[] candidates = entries.stream().anyMatch(NamePatterns::isPattern)
                ? mentioned
                : entries.stream()
                        .flatMap(entry -> byName.getOrDefault(NamePatterns.key(entry), List.of()).stream())
                        .mapToInt(Integer::intValue)
                        .toArray();
        for (int unit : candidates) {
            for (String entry : units.get(unit).matching(patterns)) {
                found.set(unit);
                unused.remove(entry);
            }
        }
        unmatched.addAll(NamedRings.unmatched(unused, "order", units));
        return found;
    }

    /// Raises the value of each unit to at least `gap` more than those of the units before it.
    void push(int[] values, int gap) {
        relax(step -> {
            int least = step.first().stream().map(unit -> values[unit]).max().orElseThrow() + gap;
            return set(values, step.then().stream().filter(unit -> values[unit] < least), least);
        });
    }

    /// Lowers the value of each unit to at most those of the units after it.
    void pull(int[] values) {
        relax(step -> {
            int most = step.then().stream().map(unit -> values[unit]).min().orElseThrow();
            return set(values, step.first().stream().filter(unit -> values[unit] > most), most);
        });
    }

    private static boolean set(int[] values, IntStream which, int value) {
        int[] changed = which.toArray();
        for (int unit : changed) {
            values[unit] = value;
        }
        return changed.length > 0;
    }

    /// No chain has more links than there are steps. The limit also ends a cycle that a new machine has closed.
    private void relax(Predicate<Step> changes) {
        boolean changed = true;
        for (int pass = 0; changed && pass < steps.size(); pass++) {
            changed = false;
            for (Step step : steps) {
                changed |= changes.test(step);
            }
        }
    }

    /// For each unit, the highest value among the units directly before it; 0 if there is none.
    int[] highestBefore(int[] values) {
        int[] highest = new int[values.length];
        for (Step step : steps) {
            int value = step.first().stream().map(unit -> values[unit]).max().orElseThrow();
            step.then().stream().forEach(unit -> highest[unit] = Math.max(highest[unit], value));
        }
        return highest;
    }

    /// Of the units for which this one waits, directly or not, the one with the highest value.
    int latestBefore(int unit, int[] values) {
        int[] marks = new int[values.length];
        marks[unit] = -1;
        pull(marks);
        return IntStream.range(0, marks.length)
                .filter(other -> marks[other] < 0 && other != unit)
                .boxed()
                .min(Comparator.<Integer>comparingInt(other -> -values[other])
                        .thenComparing(other -> units.get(other).name()))
                .orElseThrow();
    }

    List<String> cycles() {
        List<String> found = new ArrayList<>(cycles);
        Map<Integer, BitSet> stepsAfter = new HashMap<>();
        for (int i = 0; i < steps.size(); i++) {
            int step = i;
            steps.get(step).first().stream().forEach(unit -> stepsAfter
                    .computeIfAbsent(unit, unused -> new BitSet())
                    .set(step));
        }
        BitSet visited = new BitSet();
        for (int start = 0; start < steps.size(); start = visited.nextClearBit(start)) {
            visit(start, stepsAfter, visited, found);
        }
        return found;
    }

    /// A depth-first search without recursion, because a chain can have thousands of steps.
    private void visit(int start, Map<Integer, BitSet> stepsAfter, BitSet visited, List<String> found) {
        List<Integer> path = new ArrayList<>();
        BitSet onPath = new BitSet();
        List<Iterator<Integer>> open = new ArrayList<>(List.of(List.of(start).iterator()));
        while (!open.isEmpty()) {
            if (!open.getLast().hasNext()) {
                open.removeLast();
                if (!path.isEmpty()) {
                    onPath.clear(path.removeLast());
                }
                continue;
            }
            int step = open.getLast().next();
            if (onPath.get(step)) {
                found.add(describe(path.subList(path.indexOf(step), path.size())));
            } else if (!visited.get(step)) {
                visited.set(step);
                onPath.set(step);
                path.add(step);
                BitSet next = new BitSet();
                steps.get(step).then().stream()
                        .filter(stepsAfter::containsKey)
                        .forEach(unit -> next.or(stepsAfter.get(unit)));
                open.add(next.stream().iterator());
            }
        }
    }

    private String describe(List<Integer> cycle) {
        return IntStream.rangeClosed(0, cycle.size())
                .map(i -> steps.get(cycle.get(i % cycle.size())).first().stream()
                        .filter(steps.get(cycle.get(Math.floorMod(i - 1, cycle.size())))
                                .then()::get)
                        .findFirst()
                        .orElseThrow())
                .mapToObj(unit -> units.get(unit).name())
                .collect(Collectors.joining(" before ", "the order has a cycle: ", ""));
    }
}
