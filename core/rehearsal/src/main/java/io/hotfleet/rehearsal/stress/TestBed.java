package io.hotfleet.rehearsal.stress;

import io.hotfleet.domain.Assumptions;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.inventory.Cluster;
import io.hotfleet.inventory.FailureDomain;
import io.hotfleet.rehearsal.scenario.ScenarioOutages;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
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
        List<FailureDomain> domains,
        Policy policy,
        Assumptions assumed) {
    enum Kind {
        CLUSTER,
        AVAILABILITY_GROUP,
        GROUP
    }

    /// @param window null for any time
    record Server(
            String name,
            String product,
            boolean hotpatches,
            @Nullable String window,
            int ring) {
        Server named(String other) {
            return new Server(other, product, hotpatches, window, ring);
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
                    case GROUP -> false;
                })
                .toList();
    }

    /// The members, and the other nodes of its own clusters.
    List<String> nodes() {
        return Stream.concat(members().stream(), ownClusters().stream().flatMap(cluster -> cluster.nodes().stream()))
                .distinct()
                .toList();
    }

    /// The hosts of those nodes and of their witness.
    List<String> hosts() {
        List<String> nodes = nodes();
        return domains.stream()
                .filter(domain -> !Collections.disjoint(domain.machines(), nodes)
                        || ownClusters().stream()
                                .anyMatch(cluster -> domain.witnesses().contains(cluster.name())))
                .map(FailureDomain::host)
                .filter(Objects::nonNull)
                .distinct()
                .toList();
    }

    boolean isStoppedBy(ScenarioOutages.ServiceOutage outage) {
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
                        domains.stream().map(FailureDomain::name))
                .flatMap(names -> names)
                .distinct()
                .toList();
    }

    TestBed with(Policy other) {
        return new TestBed(name, kind, servers, clusters, groups, domains, other, assumed);
    }

    TestBed withDomains(List<FailureDomain> others) {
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
