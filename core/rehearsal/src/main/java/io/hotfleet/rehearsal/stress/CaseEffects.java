package io.hotfleet.rehearsal.stress;

import io.hotfleet.inventory.Cluster;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// What one failure at one moment does to a subject. A [FailureCount] says whether it stops at once. A whole run is
/// needed only where a later restart might not wait for the failure's end.
///
/// Members are interchangeable if they have the same vote, cluster, groups and placements. Of the cases that differ
/// only in such members, the earliest is judged, because it has the most restarts still ahead of it.
final class CaseEffects {
    private final PatchNight night;
    private final Map<String, String> kinds = new HashMap<>();
    private final Map<List<Object>, Boolean> atOnce = new HashMap<>();
    private final Map<List<Object>, Boolean> later = new HashMap<>();

    CaseEffects(PatchNight night) {
        this.night = night;
        boolean hasHosts = !night.calm.terms().hosts().isEmpty();
        night.hosts.machines.forEach(machine -> kinds.put(machine, hasHosts ? machine : kindOf(machine)));
    }

    /// Those of the failures that stop the subject in their own minute.
    List<SingleFailure> stoppingAtOnce(List<SingleFailure> failures, Moment moment) {
        Map<String, Moment.Phase> absences = moment.absences();
        List<String> state = state(absences);
        // Without an absence it is as good as quiet. A drain begins in the minute of the last node's return, and a node
        // that fails then would never have rejoined.
        return failures.stream()
                .filter(failure -> atOnce.computeIfAbsent(
                        List.of(state, moment.isOnset(), moment.isArranged(), target(failure, absences)),
                        absent -> FailureCount.of(night, failure, moment).isSubjectStopped()))
                .toList();
    }

    boolean stopsLater(SingleFailure failure, Moment moment) {
        return later.computeIfAbsent(
                List.of(state(moment.phases()), moment.isOnset(), failure.kind(), target(failure, moment.phases())),
                absent -> night.losses(night.with(failure, moment, moment.minute()))
                                .size()
                        > night.ownLosses.size());
    }

    /// Whether something can restart without regard to a partner, witness or pool that has failed earlier.
    boolean mayStopLater() {
        TestBed bed = night.bed;
        boolean hasPoolOnGuests = bed.assumed().storageResyncMinutes() > 0
                && bed.ownClusters().stream().anyMatch(Cluster::storageSpacesDirect)
                && night.hosts.machines.size() > bed.nodes().size();
        return !bed.policy().coordinated()
                || hasPoolOnGuests
                || night.hosts.clusters.stream().anyMatch(cluster -> cluster.witnessCluster() != null);
    }

    private List<String> state(Map<String, Moment.Phase> phases) {
        return phases.entrySet().stream()
                .map(phase -> kinds.get(phase.getKey()) + phase.getValue())
                .sorted()
                .toList();
    }

    private Object target(SingleFailure failure, Map<String, Moment.Phase> phases) {
        return failure.isOfNode() ? kinds.get(failure.target()) + phases.get(failure.target()) : failure;
    }

    private String kindOf(String machine) {
        TestBed bed = night.bed;
        List<Object> traits = new ArrayList<>();
        for (Cluster cluster : bed.clusters()) {
            traits.add(List.of(
                    cluster.nodes().contains(machine),
                    cluster.withoutVote().contains(machine),
                    machine.equals(cluster.witnessHost())));
        }
        bed.groups().forEach(group -> traits.add(group.machines().contains(machine)));
        bed.domains().forEach(domain -> traits.add(domain.machines().contains(machine)));
        return traits.toString();
    }
}
