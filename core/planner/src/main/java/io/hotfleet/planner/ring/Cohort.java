package io.hotfleet.planner.ring;

import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.planner.cluster.Dependencies;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.planner.unit.Unit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Units that get an update at the same time, and need equally long for it.
///
/// @param nodes of each unit
/// @param roles the clustered roles that a node moves, on average
/// @param queue how many turns the machines of its group take that share its batch and window, together with the other
///     tiers of its application
/// @param group how many that whole group would take; 0 without one
/// @param leads whether no earlier ring or batch has a machine of that group, so that its first one soaks for the rest
/// @param after the entries of the order for which it waits, and `before` those that wait for it
/// @param machines of all its units
/// @param stepMinutes the usual time of the steps before each update
@NullMarked
record Cohort(
        int ring,
        int batch,
        List<String> products,
        @Nullable MaintenanceWindow window,
        int nodes,
        int roles,
        int queue,
        int group,
        boolean leads,
        Set<Integer> after,
        Set<Integer> before,
        int machines,
        int stepMinutes) {

    /// The numbers of each cohort's units. No cohort comes before one for which the order makes it wait.
    static Map<Cohort, List<Integer>> of(Topology topology, Policy policy) {
        Map<Integer, Relations> related = relations(topology);
        Relations none = new Relations();
        Map<Cohort, List<Integer>> found = new LinkedHashMap<>();
        topology.units().forEach(unit -> {
            Relations own = related.getOrDefault(unit.number(), none);
            int nodes = unit.members().size();
            Cohort cohort = new Cohort(
                    unit.ring(),
                    topology.batch(unit.number()),
                    nodes == 1
                            ? List.of(unit.product())
                            : unit.members().stream()
                                    .map(Member::product)
                                    .distinct()
                                    .toList(),
                    unit.window(),
                    nodes,
                    nodes == 1
                            ? 0
                            : unit.members().stream()
                                            .mapToInt(Member::clusteredRoles)
                                            .sum()
                                    / nodes,
                    own.queue,
                    own.group,
                    own.leads,
                    own.after,
                    own.before,
                    nodes,
                    stepMinutes(unit, policy));
            found.computeIfAbsent(cohort, absent -> new ArrayList<>()).add(unit.number());
        });
        Map<Cohort, List<Integer>> sorted = new LinkedHashMap<>();
        while (!found.isEmpty()) {
            Set<Integer> open = new HashSet<>();
            found.keySet().forEach(cohort -> open.addAll(cohort.before));
            List<Cohort> free = found.keySet().stream()
                    .filter(cohort -> Collections.disjoint(open, cohort.after))
                    .toList();
            // A cycle leaves none free, and is reported elsewhere.
            for (Cohort cohort : free.isEmpty() ? List.copyOf(found.keySet()) : free) {
                List<Integer> units = Objects.requireNonNull(found.remove(cohort));
                sorted.put(cohort.ofUnits(units.size()), units);
            }
        }
        return sorted;
    }

    /// Of the node whose steps take longest.
    static int stepMinutes(Unit unit, Policy policy) {
        return policy.allSteps().isEmpty()
                ? 0
                : unit.members().stream()
                        .mapToInt(member -> policy.stepMinutesFor(member.roles()))
                        .max()
                        .orElse(0);
    }

    Cohort in(@Nullable MaintenanceWindow other) {
        return new Cohort(
                ring, batch, products, other, nodes, roles, queue, group, leads, after, before, machines, stepMinutes);
    }

    /// In a batch that may contain its whole group.
    Cohort inBatch(int other) {
        return new Cohort(
                ring, other, products, window, nodes, roles, group, group, leads, after, before, machines, stepMinutes);
    }

    /// One machine in its ring and window that waits for no other.
    Cohort firstMachine() {
        return new Cohort(ring, 0, products, window, 1, roles, 0, 0, false, Set.of(), Set.of(), 1, stepMinutes);
    }

    private Cohort ofUnits(int units) {
        return new Cohort(
                ring,
                batch,
                products,
                window,
                nodes,
                roles,
                queue,
                group,
                leads,
                after,
                before,
                units * nodes,
                stepMinutes);
    }

    private static final class Relations {
        int queue;
        int group;
        boolean leads;
        final Set<Integer> after = new HashSet<>();
        final Set<Integer> before = new HashSet<>();
    }

    /// One machine goes first, and then as many at a time as the group can spare.
    private static int turns(Dependencies.Group group, int machines) {
        int atOnce = Math.max(1, group.spec().limits().spare(group.machines().size()));
        return 1 + Math.ceilDiv(machines - 1, atOnce);
    }

    private static Map<Integer, Relations> relations(Topology topology) {
        Map<Integer, Relations> byUnit = new HashMap<>();
        IntFunction<Relations> of = unit -> byUnit.computeIfAbsent(unit, absent -> new Relations());
        Dependencies dependencies = topology.dependencies();
        for (Dependencies.Group group : dependencies.groups()) {
            Comparator<Unit> inTurn =
                    Comparator.comparingInt(Unit::ring).thenComparingInt(unit -> topology.batch(unit.number()));
            Optional<Unit> first =
                    group.machines().stream().map(topology::unitOf).min(inTurn);
            group.machines().stream()
                    .map(topology::unitOf)
                    .collect(Collectors.groupingBy(
                            unit -> Arrays.asList(unit.ring(), topology.batch(unit.number()), unit.window())))
                    .values()
                    .forEach(queue -> queue.forEach(unit -> {
                        Relations own = of.apply(unit.number());
                        own.leads |= inTurn.compare(unit, first.orElseThrow()) == 0;
                        own.queue = Math.max(own.queue, turns(group, queue.size()));
                        own.group = Math.max(
                                own.group, turns(group, group.machines().size()));
                    }));
        }
        TierTurns.of(
                        topology,
                        unit -> Math.max(
                                of.apply(unit).queue,
                                topology.unit(unit).members().size()))
                .forEach((unit, turns) -> of.apply(unit).queue = turns);
        IdentityHashMap<List<Integer>, Integer> entries = new IdentityHashMap<>();
        for (int machine : topology.machinesOf(dependencies.units())) {
            for (List<Integer> firsts : dependencies.firsts(machine)) {
                of.apply(topology.unitNumberOf(machine))
                        .after
                        .add(entries.computeIfAbsent(firsts, absent -> entries.size()));
            }
        }
        entries.forEach(
                (firsts, entry) -> firsts.forEach(unit -> of.apply(unit).before.add(entry)));
        return byUnit;
    }
}
