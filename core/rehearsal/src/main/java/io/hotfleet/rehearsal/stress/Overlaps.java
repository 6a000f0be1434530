package io.hotfleet.rehearsal.stress;

import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.domain.simulation.Downtime;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.planner.cluster.HostedMachines;
import io.hotfleet.planner.topology.DeclaredTopology;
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
/// further participant down. Where a group lets several members restart at once, they may be any of them.
final class Overlaps {
    /// Enough for monthly windows to meet.
    private static final Duration WINDOWS_COMPARED = Duration.ofDays(62);

    private final PatchNight night;
    /// For each machine that restarts, those that may do so at the same time.
    private final Map<String, Set<String>> beside = new LinkedHashMap<>();
    private final Map<List<String>, Boolean> windowsMeet = new HashMap<>();

    /// The groups that let several members restart at once. They limit a whole set of restarts, instead of each pair.
    private final List<MachineGroup> wideGroups;

    private final Map<String, List<String>> downDuringRestart = new HashMap<>();

    Overlaps(PatchNight night) {
        this.night = night;
        List<String> restarting = night.hosts.machines.stream()
                .filter(machine -> !night.log(machine).ordered().isEmpty())
                .toList();
        Fleet fleet = night.scenario.start().fleet();
        this.wideGroups =
                fleet.groups().stream().filter(group -> spare(group) > 1).toList();
        Topology topology = DeclaredTopology.of(
                PlannerInput.servers(fleet),
                PlannerInput.layouts(fleet),
                fleet.groups().stream().filter(group -> spare(group) <= 1).toList(),
                fleet.policy());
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
            Optional<Moment> found = beginningWith(first, harmful, failure, lostAnyway);
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    /// @param harmful what the failure also takes down during each machine's restart
    private Optional<Moment> beginningWith(
            String first, Map<String, Set<String>> harmful, SingleFailure failure, Set<String> lostAnyway) {
        List<String> together = new ArrayList<>();
        Set<String> lost = new HashSet<>();
        for (String machine : TestBed.union(List.of(first), List.copyOf(harmful.keySet()))) {
            if (!beside.getOrDefault(machine, Set.of()).containsAll(together)
                    || exceedsGroup(together, machine)
                    || !lost.addAll(harmful.getOrDefault(machine, Set.of()))) {
                continue;
            }
            together.add(machine);
            if (hasEnoughMembers(lost.size() + lostAnyway.size())) {
                continue;
            }
            for (Moment moment : List.of(moment(together, false), moment(together, true))) {
                if (FailureCount.of(night, failure, moment).isSubjectStopped()) {
                    return Optional.of(moment);
                }
            }
        }
        return Optional.empty();
    }

    /// Saves the count for a group whose members go down independently of each other, as they do without hosts.
    private boolean hasEnoughMembers(int lost) {
        TestBed bed = night.bed;
        if (!bed.ownClusters().isEmpty() || !night.calm.terms().hosts().isEmpty()) {
            return false;
        }
        int members = bed.members().size();
        return members - lost >= bed.ownGroup().limits().needed(members);
    }

    /// A host with more members than that restarts too, but without others.
    private boolean exceedsGroup(List<String> together, String further) {
        for (MachineGroup group : wideGroups) {
            Set<String> down = new HashSet<>();
            together.forEach(machine -> down.addAll(downDuringRestart(machine)));
            down.retainAll(group.machines());
            List<String> added = new ArrayList<>(downDuringRestart(further));
            added.retainAll(group.machines());
            if (!down.isEmpty() && down.addAll(added) && down.size() > spare(group)) {
                return true;
            }
        }
        return false;
    }

    private List<String> downDuringRestart(String machine) {
        return downDuringRestart.computeIfAbsent(machine, absent -> {
            FailureCount count = new FailureCount(night, night.quietMinute());
            count.takeDown(List.of(machine), night.quietMinute(), Downtime.Reason.REQUESTED);
            return night.bed.servers().stream()
                    .map(TestBed.Server::name)
                    .filter(count::isDown)
                    .toList();
        });
    }

    private static int spare(MachineGroup group) {
        return group.limits().spare(group.machines().size());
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
