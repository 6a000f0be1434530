package io.hotfleet.planner.ring;

import io.hotfleet.planner.cluster.Dependencies.Place;
import io.hotfleet.planner.cluster.Needs;
import io.hotfleet.planner.topology.Topology;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The tiers of an application restart one after another, so those that share a window need the sum of their turns.
@NullMarked
final class TierTurns {

    private TierTurns() {}

    /// By unit, the turns of the longest chain of tiers that it is part of. It omits units that are in none.
    ///
    /// @param own how many turns a unit takes together with its cluster or group
    static Map<Integer, Integer> of(Topology topology, IntUnaryOperator own) {
        Needs needs = topology.dependencies().needs();
        if (!needs.hasInterruptions()) {
            return Map.of();
        }
        List<Step> steps = new ArrayList<>();
        topology.machinesOf(topology.dependencies().units()).stream()
                .sorted(Comparator.comparingInt(needs::tier))
                .forEach(machine -> addSteps(machine, topology, steps));
        Map<Integer, Integer> below = new HashMap<>();
        Map<Integer, Integer> above = new HashMap<>();
        for (Step step : steps) {
            below.merge(step.then, below.getOrDefault(step.first, 0) + own.applyAsInt(step.first), Math::max);
        }
        for (Step step : steps.reversed()) {
            above.merge(step.first, above.getOrDefault(step.then, 0) + own.applyAsInt(step.then), Math::max);
        }
        Map<Integer, Integer> turns = new HashMap<>();
        Stream.concat(below.keySet().stream(), above.keySet().stream())
                .forEach(unit -> turns.put(
                        unit, below.getOrDefault(unit, 0) + own.applyAsInt(unit) + above.getOrDefault(unit, 0)));
        return turns;
    }

    /// Two units with the same window, of which the first one's restart interrupts the second.
    private record Step(int first, int then) {}

    private static void addSteps(int machine, Topology topology, List<Step> steps) {
        Needs needs = topology.dependencies().needs();
        int unit = topology.unitNumberOf(machine);
        for (Place other : needs.interrupters(machine)) {
            boolean isLower = needs.tier(other.machine()) < needs.tier(machine) && other.unit() != unit;
            if (isLower && Objects.equals(topology.window(unit), topology.window(other.unit()))) {
                steps.add(new Step(other.unit(), unit));
            }
        }
    }
}
