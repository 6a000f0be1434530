package io.hotfleet.rehearsal.stress;

import io.hotfleet.domain.Assumptions;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.inventory.Cluster;
import io.hotfleet.planner.cluster.Quorum;
import io.hotfleet.rehearsal.scenario.ScenarioOutages;
import io.hotfleet.rehearsal.simulation.PlannerInput;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A subject with the machines that it depends on, reduced to what decides its night.
///
/// @param name of its cluster or group
/// @param servers in order of name, followed by those that a remedy has added
/// @param policy its rings name no machines; each server has its ring's number instead
record TestBed(
        String name,
        Kind kind,
        List<Server> servers,
        List<Cluster> clusters,
        List<MachineGroup> groups,
        List<Domain> domains,
        Policy policy,
        Assumptions assumed) {
    enum Kind {
        CLUSTER,
        AVAILABILITY_GROUP,
        GROUP,
        /// Domain controllers that are known only by their role. The bed has them as a group, but its file does not.
        CONTROLLERS;

        String word() {
            return PolicySetting.word(this == CONTROLLERS ? GROUP : this);
        }
    }

    /// A host, a rack or a site.
    ///
    /// @param name unique among all of them
    /// @param host a server or a cluster of the bed; null for any other place
    /// @param staying the machines that do not leave a cluster node when it restarts
    record Domain(
            String name,
            Type type,
            @Nullable String host,
            List<String> machines,
            List<String> witnesses,
            List<String> staying) {
        enum Type {
            /// One machine, which need not belong to the fleet.
            HOST,
            /// Unknown nodes of a cluster. To lose all of them is no single failure.
            CLUSTER,
            /// A site or rack of servers, which counts only for a subject that is not wholly there.
            LOCATION,
            /// Any other entry of `failsTogether`.
            WRITTEN
        }

        Domain reducedTo(Predicate<String> keepsMachine, Predicate<String> keepsWitness) {
            return new Domain(
                    name,
                    type,
                    host,
                    machines.stream().filter(keepsMachine).toList(),
                    witnesses.stream().filter(keepsWitness).toList(),
                    staying.stream().filter(keepsMachine).toList());
        }

        boolean hasMembers() {
            return !machines.isEmpty() || !witnesses.isEmpty();
        }
    }

    /// @param window null for any time
    /// @param isSpareHost whether it only stands for the further hosts of the fleet
    record Server(
            String name,
            String product,
            boolean hotpatches,
            @Nullable String window,
            int ring,
            boolean isSpareHost) {
        Server named(String other) {
            return new Server(other, product, hotpatches, window, ring, isSpareHost);
        }
    }

    List<String> members() {
        return kind == Kind.CLUSTER
                ? ownClusters().getFirst().nodes()
                : ownGroup().machines();
    }

    MachineGroup ownGroup() {
        return groups.stream()
                .filter(group -> group.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /// The clusters with which the subject stops. An availability group needs the quorum of a cluster that has all its
    /// replicas.
    List<Cluster> ownClusters() {
        return clusters.stream()
                .filter(cluster -> switch (kind) {
                    case CLUSTER -> cluster.name().equals(name);
                    case AVAILABILITY_GROUP -> cluster.nodes().containsAll(members());
                    case GROUP, CONTROLLERS -> false;
                })
                .toList();
    }

    /// The members, and the other nodes of its own clusters.
    List<String> nodes() {
        return Stream.concat(members().stream(), ownClusters().stream().flatMap(cluster -> cluster.nodes().stream()))
                .distinct()
                .toList();
    }

    /// The hosts of those nodes and of their witness, at any depth, and the nodes of the [#exposedHostClusters].
    List<String> hosts() {
        Set<String> hosts = new LinkedHashSet<>(hostNames());
        hosts.removeIf(host -> !hasServer(host));
        exposedHostClusters().forEach(cluster -> hosts.addAll(withWitnessHost(cluster)));
        return List.copyOf(hosts);
    }

    /// The clusters of its hosts that one failure might stop, together with their guests.
    List<Cluster> exposedHostClusters() {
        Set<String> hosts = hostNames();
        return clusters.stream()
                .filter(cluster -> cluster.nodes().size() > 1)
                .filter(cluster -> hosts.contains(cluster.name()) || !Collections.disjoint(hosts, cluster.nodes()))
                .filter(this::isExposed)
                .toList();
    }

    private boolean isExposed(Cluster cluster) {
        Quorum votes = PlannerInput.layout(cluster, 0).quorum();
        List<String> machines = withWitnessHost(cluster);
        return IntStream.range(0, votes.nodes()).anyMatch(node -> votes.margin(1L << node) == 0)
                || domains.stream()
                        .anyMatch(domain -> domain.witnesses().contains(cluster.name())
                                || !Collections.disjoint(domain.machines(), machines));
    }

    /// Of servers and clusters.
    private Set<String> hostNames() {
        Set<String> carried = new HashSet<>(nodes());
        ownClusters().forEach(cluster -> carried.addAll(withWitnessHost(cluster)));
        List<String> witnessed = ownClusters().stream().map(Cluster::name).toList();
        Set<String> hosts = new LinkedHashSet<>();
        do {
            for (Domain domain : domains) {
                boolean carries = !Collections.disjoint(domain.machines(), carried)
                        || !Collections.disjoint(domain.witnesses(), witnessed);
                if (carries && domain.host() != null) {
                    hosts.add(domain.host());
                }
            }
        } while (carried.addAll(hosts));
        return hosts;
    }

    private static List<String> withWitnessHost(Cluster cluster) {
        return Stream.concat(cluster.nodes().stream(), Stream.ofNullable(cluster.witnessHost()))
                .toList();
    }

    private boolean hasServer(String machine) {
        return servers.stream().anyMatch(server -> server.name().equals(machine));
    }

    /// Without dots, because a name with a domain would be taken for the machine with its first part.
    String unusedName(String stem) {
        List<String> taken = names();
        return IntStream.rangeClosed(1, taken.size() + 1)
                .mapToObj(number -> stem.replace('.', '-') + "-" + number)
                .filter(candidate -> !taken.contains(candidate))
                .findFirst()
                .orElseThrow();
    }

    boolean isStoppedBy(ScenarioOutages.ServiceOutage outage) {
        if (kind == Kind.CONTROLLERS) {
            return outage.isOfGroup() && outage.loss().machines().containsAll(members());
        }
        return outage.isOfGroup()
                ? kind != Kind.CLUSTER && outage.subject().equals(name)
                : ownClusters().stream().anyMatch(cluster -> cluster.name().equals(outage.subject()));
    }

    Server server(String machine) {
        return servers.stream()
                .filter(server -> server.name().equals(machine))
                .findFirst()
                .orElseThrow();
    }

    Optional<Cluster> clusterOf(String machine) {
        return clusters.stream()
                .filter(cluster -> cluster.nodes().contains(machine))
                .findFirst();
    }

    /// Every name in it. The servers come first, in the order in which the scheduler breaks ties.
    List<String> names() {
        return Stream.of(
                        servers.stream().map(Server::name),
                        clusters.stream().map(Cluster::name),
                        groups.stream().map(MachineGroup::name),
                        domains.stream().map(Domain::name))
                .flatMap(names -> names)
                .distinct()
                .toList();
    }

    TestBed with(Kind other) {
        return new TestBed(name, other, servers, clusters, groups, domains, policy, assumed);
    }

    TestBed with(Policy other) {
        return new TestBed(name, kind, servers, clusters, groups, domains, other, assumed);
    }

    TestBed withDomains(List<Domain> others) {
        return new TestBed(name, kind, servers, clusters, groups, others, policy, assumed);
    }

    /// Adds a server. The following two add a cluster or group, or replace the one with that name.
    TestBed with(Server added) {
        return new TestBed(name, kind, put(servers, added, Server::name), clusters, groups, domains, policy, assumed);
    }

    TestBed with(Cluster changed) {
        return new TestBed(
                name, kind, servers, put(clusters, changed, Cluster::name), groups, domains, policy, assumed);
    }

    TestBed with(MachineGroup changed) {
        return new TestBed(
                name, kind, servers, clusters, put(groups, changed, MachineGroup::name), domains, policy, assumed);
    }

    private static <T> List<T> put(List<T> items, T item, Function<T, String> name) {
        Map<String, T> byName = new LinkedHashMap<>();
        Stream.concat(items.stream(), Stream.of(item)).forEach(one -> byName.put(name.apply(one), one));
        return List.copyOf(byName.values());
    }
}
