package io.hotfleet.rehearsal.stress;

import io.hotfleet.domain.fleet.Window;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.cluster.HostedMachines;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.rehearsal.simulation.PlannerInput;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/// Finds the restarts that can coincide in the whole fleet's night, although they do not in a bed's.
///
/// Machines outside the bed, batches and real durations move restarts within their windows. Whatever the engine does
/// not keep apart may therefore meet, or fail to meet: above all a guest's own restart and the drain of a clustered
/// host. For a failure, this tries each restart alone, and then adds every other one that may coincide and takes a
/// further participant down.
final class Overlaps {
    /// Enough for monthly windows to meet.
    private static final Duration WINDOWS_COMPARED = Duration.ofDays(62);

    private final PatchNight night;
    /// For each machine that restarts, those that may do so at the same time.
    private final Map<String, Set<String>> beside = new LinkedHashMap<>();
    private final Map<List<String>, Boolean> windowsMeet = new HashMap<>();

    Overlaps(PatchNight night) {
        this.night = night;
        List<String> restarting = night.hosts.machines.stream()
                .filter(machine -> !night.log(machine).ordered().isEmpty())
                .toList();
        Topology topology = PlannerInput.topology(night.scenario.start().fleet());
        for (String machine : restarting) {
            Set<String> others = new HashSet<>(restarting);
            others.removeIf(other -> takeTurns(topology, machine, other) || !shareTime(machine, other));
            beside.put(machine, others);
        }
    }

    /// A moment at which the failure stops the subject.
    Optional<Moment> stopping(SingleFailure failure) {
        if (beside.values().stream().allMatch(Set::isEmpty)) {
            return Optional.empty();
        }
        Set<String> lostAnyway =
                FailureCount.of(night, failure, moment(List.of(), true)).missing();
        Map<String, Set<String>> harmful = new LinkedHashMap<>();
        for (String machine : beside.keySet()) {
            Set<String> lost = FailureCount.of(night, failure, moment(List.of(machine), false))
                    .missing();
            lost.removeAll(lostAnyway);
            if (!lost.isEmpty()) {
                harmful.put(machine, lost);
            }
        }
        for (String first : harmful.keySet()) {
            StressWorkers.checkCancelled();
            Optional<Moment> found = beginningWith(first, harmful, failure);
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    /// @param harmful what the failure also takes down during each machine's restart
    private Optional<Moment> beginningWith(String first, Map<String, Set<String>> harmful, SingleFailure failure) {
        List<String> together = new ArrayList<>();
        Set<String> lost = new HashSet<>();
        for (String machine : TestBed.union(List.of(first), List.copyOf(harmful.keySet()))) {
            if (!beside.getOrDefault(machine, Set.of()).containsAll(together)
                    || !lost.addAll(harmful.getOrDefault(machine, Set.of()))) {
                continue;
            }
            together.add(machine);
            for (Moment moment : List.of(moment(together, false), moment(together, true))) {
                if (FailureCount.of(night, failure, moment).isSubjectStopped()) {
                    return Optional.of(moment);
                }
            }
        }
        return Optional.empty();
    }

    private Moment moment(List<String> restarting, boolean isOnset) {
        SortedMap<String, Moment.Phase> phases = new TreeMap<>();
        restarting.forEach(machine -> phases.put(machine, Moment.Phase.RESTARTS));
        long minutes = isOnset
                ? 1
                : Math.max(1, Minutes.notBefore(night.bed.assumed().restart().seconds()));
        return new Moment(night.quietMinute(), night.quietMinute() + minutes, phases, isOnset, true);
    }

    private static boolean takeTurns(Topology topology, String machine, String other) {
        int first = topology.find(machine).orElseThrow().number();
        int second = topology.find(other).orElseThrow().number();
        HostedMachines hosts = topology.dependencies().hosts();
        return topology.unitNumberOf(first) == topology.unitNumberOf(second)
                || topology.dependencies().takeTurns(first, second)
                || hosts.carries(first, second)
                || hosts.carries(second, first)
                || hosts.sharedService(first, second).isPresent();
    }

    private boolean shareTime(String machine, String other) {
        TestBed.Server first = night.bed.server(machine);
        TestBed.Server second = night.bed.server(other);
        if (first.ring() != second.ring() && !first.is(TestBed.Trait.DRAWN) && !second.is(TestBed.Trait.DRAWN)) {
            return false;
        }
        if (first.window() == null || second.window() == null) {
            return true;
        }
        long start = Minutes.of(night.scenario.terms().start());
        return windowsMeet.computeIfAbsent(
                List.of(first.window(), second.window()), both -> Window.parse(both.getFirst())
                        .resolve()
                        .overlaps(Window.parse(both.getLast()).resolve(), start, start + WINDOWS_COMPARED.toMinutes()));
    }
}
