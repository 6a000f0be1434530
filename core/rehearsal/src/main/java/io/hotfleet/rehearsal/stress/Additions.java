package io.hotfleet.rehearsal.stress;

import io.hotfleet.domain.message.StressText;
import io.hotfleet.inventory.Cluster;
import io.hotfleet.planner.cluster.Quorum;
import io.hotfleet.rehearsal.stress.TestBed.Domain;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/// The remedies that need further machines.
final class Additions {
    /// The cheapest first.
    static final List<UnaryOperator<Remedy>> ALL = List.of(
            Additions::ownHosts, Additions::spareNode, remedy -> members(remedy, 1), remedy -> members(remedy, 2));

    private Additions() {}

    /// Leaves one node on each host. The others get new hosts of the same kind, which are patched too.
    private static Remedy ownHosts(Remedy before) {
        TestBed next = before.bed();
        List<String> moved = new ArrayList<>();
        for (Domain from : before.bed().domains()) {
            List<String> guests =
                    from.machines().stream().filter(next.nodes()::contains).toList();
            for (int i = 1; from.type() == Domain.Type.HOST && i < guests.size(); i++) {
                String name = next.unusedName("new-host");
                String like = from.host();
                Domain to = new Domain(
                        name, name, from.type(), like == null ? null : name, List.of(), List.of(), List.of());
                next = new GuestMove(guests.get(i), from, Optional.of(to))
                        .applyTo(like == null ? next : withCopy(next, like, name));
                moved.add(guests.get(i));
            }
        }
        return moved.isEmpty()
                ? before
                : before.then(next, StressText.STRESS_ADD_HOSTS.of(moved.size(), String.join(", ", moved)));
    }

    /// Gives a drained guest somewhere to go where every node has a partner.
    private static Remedy spareNode(Remedy before) {
        TestBed bed = before.bed();
        Set<String> occupied = BedHosts.of(bed).drained;
        return bed.clusters().stream()
                .filter(cluster -> occupied.containsAll(cluster.nodes()))
                .findFirst()
                .map(cluster -> before.then(
                        withCopy(bed, cluster.nodes().getLast(), bed.unusedName("new-host")),
                        StressText.STRESS_ADD_HOST_NODE.of(cluster.name())))
                .orElse(before);
    }

    private static TestBed withCopy(TestBed bed, String host, String name) {
        TestBed next = bed.with(bed.server(host).named(name));
        return bed.clusterOf(host)
                .filter(cluster -> cluster.nodes().size() > 1 && cluster.nodes().size() < Quorum.NODES_MAX)
                .map(cluster -> next.with(ClusterEdits.withNode(cluster, name)))
                .orElse(next);
    }

    /// A further replica goes to a node that has none, if there is one.
    private static Remedy members(Remedy before, int count) {
        TestBed bed = before.bed();
        if (bed.ownClusters().stream().anyMatch(own -> own.nodes().size() + count > Quorum.NODES_MAX)) {
            return before;
        }
        TestBed next = bed;
        List<String> spare =
                bed.nodes().subList(bed.members().size(), bed.nodes().size());
        for (int i = 0; i < count; i++) {
            String added = i < spare.size()
                    ? spare.get(i)
                    : next.unusedName(bed.members().getLast() + "-new");
            if (i >= spare.size()) {
                next = next.with(bed.server(bed.members().getLast()).named(added));
                for (Cluster own : next.ownClusters()) {
                    next = next.with(ClusterEdits.withNode(own, added));
                }
            }
            if (bed.kind() != TestBed.Kind.CLUSTER) {
                next = next.with(bed.ownGroup().withMachines(TestBed.union(next.members(), List.of(added))));
            }
        }
        StressText text =
                switch (bed.kind()) {
                    case CLUSTER -> StressText.STRESS_ADD_NODES;
                    case AVAILABILITY_GROUP -> StressText.STRESS_ADD_REPLICAS;
                    case GROUP, CONTROLLERS -> StressText.STRESS_ADD_MEMBERS;
                };
        return before.then(
                next, bed.domains().isEmpty() ? text.of(count) : StressText.STRESS_ELSEWHERE.of(text.of(count)));
    }
}
