package io.hotfleet.rehearsal.stress;

import io.hotfleet.inventory.Cluster;
import io.hotfleet.planner.cluster.Quorum;
import io.hotfleet.rehearsal.simulation.PlannerInput;
import io.hotfleet.rehearsal.stress.TestBed.Domain;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// What the participants of a subject run on, at any depth. A bed has further machines, which only shape its night.
final class BedHosts {
    /// The participants, and every machine whose restart or failure can reach one of them.
    final Set<String> machines;
    /// The subject's own clusters, and those of its hosts that one failure might stop.
    final Set<Cluster> clusters;
    /// Those that contain one of these machines, or the witness of one of these clusters.
    final Set<Domain> domains = new LinkedHashSet<>();
    /// The nodes whose drain moves one of these machines or witnesses.
    final Set<String> drained = new HashSet<>();

    private final TestBed bed;

    private BedHosts(TestBed bed, List<String> guests) {
        this.bed = bed;
        this.machines = new LinkedHashSet<>(guests);
        this.clusters = new LinkedHashSet<>(bed.ownClusters());
    }

    static BedHosts of(TestBed bed) {
        BedHosts found = new BedHosts(bed, bed.participants());
        found.follow((cluster, isNodeKnown) -> found.addIfExposed(cluster));
        return found;
    }

    /// The members, the witness and the hosts of either. Where a guest's node is unknown, every node counts.
    static Set<String> ofMembersAndWitness(TestBed bed) {
        List<String> guests = new ArrayList<>(bed.participants());
        guests.removeIf(
                machine -> bed.nodes().contains(machine) && !bed.members().contains(machine));
        BedHosts found = new BedHosts(bed, guests);
        found.follow((cluster, isNodeKnown) -> found.machines.addAll(isNodeKnown ? List.of() : cluster.nodes()));
        return found.machines;
    }

    /// @param hostClusters is given each cluster that carries something, and whether the node is known
    private void follow(BiConsumer<Cluster, Boolean> hostClusters) {
        int known;
        do {
            known = machines.size() + clusters.size();
            for (Domain domain : bed.domains()) {
                Domain carried = domain.reducedTo(machines::contains, this::hasCluster);
                if (carried.hasMembers()) {
                    domains.add(domain);
                    addHost(carried, hostClusters);
                }
            }
            for (Cluster cluster : List.copyOf(clusters)) {
                bed.cluster(cluster.witnessCluster()).ifPresent(server -> hostClusters.accept(server, false));
            }
        } while (machines.size() + clusters.size() > known);
    }

    private void addHost(Domain carried, BiConsumer<Cluster, Boolean> hostClusters) {
        List<String> host = carried.type() == Domain.Type.HOST
                ? Optional.ofNullable(carried.host()).stream().toList()
                : List.of();
        machines.addAll(host);
        if (carried.machines().size() + carried.witnesses().size()
                > carried.staying().size()) {
            bed.hostCluster(carried).ifPresent(cluster -> {
                drained.addAll(host);
                hostClusters.accept(cluster, !host.isEmpty());
            });
        }
    }

    private boolean hasCluster(String name) {
        return clusters.stream().anyMatch(cluster -> cluster.name().equals(name));
    }

    private void addIfExposed(Cluster cluster) {
        List<String> voters = TestBed.union(
                cluster.nodes(), Stream.ofNullable(cluster.witnessHost()).toList());
        if (!clusters.contains(cluster) && isExposed(cluster, voters)) {
            clusters.add(cluster);
            machines.addAll(voters);
        }
    }

    private boolean isExposed(Cluster cluster, List<String> voters) {
        Quorum votes = PlannerInput.layout(cluster, 0).quorum();
        return IntStream.range(0, votes.nodes()).anyMatch(node -> votes.margin(1L << node) == 0)
                || !Collections.disjoint(bed.down(), voters)
                || bed.domains().stream()
                        .filter(domain -> domain.type() != Domain.Type.SURROUNDING)
                        .anyMatch(domain -> domain.witnesses().contains(cluster.name())
                                || !Collections.disjoint(domain.machines(), voters));
    }
}
