package io.hotfleet.rehearsal.stress;

import io.hotfleet.domain.Assumptions;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.inventory.Cluster;
import io.hotfleet.rehearsal.scenario.ScenarioOutages;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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
    /// @param name unique among all of them, and spelled like a machine
    /// @param label the user's name for it, or for its host
    /// @param host a server or a cluster of the bed; null for any other place
    /// @param staying the machines that do not leave a cluster node when it restarts
    record Domain(
            String name,
            String label,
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
            /// A site or rack that has a part of the subject.
            LOCATION,
            /// A site or rack that has all members, so that no layout of theirs could survive its loss.
            SURROUNDING,
            /// Any other entry of `failsTogether`.
            WRITTEN
        }

        Domain reducedTo(Predicate<String> keepsMachine, Predicate<String> keepsWitness) {
            return new Domain(
                    name,
                    label,
                    type,
                    host,
                    machines.stream().filter(keepsMachine).toList(),
                    witnesses.stream().filter(keepsWitness).toList(),
                    staying.stream().filter(keepsMachine).toList());
        }

        Domain without(String machine) {
            return reducedTo(other -> !other.equals(machine), cluster -> true);
        }

        Domain with(String machine, boolean stays) {
            return with(List.of(machine), List.of(), stays ? List.of(machine) : List.of());
        }

        Domain with(List<String> moreMachines, List<String> moreWitnesses, List<String> moreStaying) {
            return new Domain(
                    name,
                    label,
                    type,
                    host,
                    union(machines, moreMachines),
                    union(witnesses, moreWitnesses),
                    union(staying, moreStaying));
        }

        Domain asLocation(boolean hasAllMembers) {
            Type judged = hasAllMembers ? Type.SURROUNDING : Type.LOCATION;
            return new Domain(name, label, judged, host, machines, witnesses, staying);
        }

        boolean isLocation() {
            return type == Type.LOCATION || type == Type.SURROUNDING;
        }

        boolean isSingleFailure() {
            return type != Type.CLUSTER && type != Type.SURROUNDING;
        }

        /// Whether its machines are virtual.
        boolean hasGuests() {
            return type == Type.HOST || host != null;
        }

        boolean hasMembers() {
            return !machines.isEmpty() || !witnesses.isEmpty();
        }
    }

    /// @param window null for any time
    record Server(
            String name,
            String product,
            boolean hotpatches,
            @Nullable String window,
            int ring,
            Set<Trait> traits) {
        /// A healthy server of the same kind.
        Server named(String other) {
            return new Server(other, product, hotpatches, window, ring, traits).with(Trait.DOWN, false);
        }

        boolean is(Trait trait) {
            return traits.contains(trait);
        }

        Server with(Trait trait, boolean applies) {
            Set<Trait> changed = EnumSet.of(trait);
            changed.addAll(traits);
            if (!applies) {
                changed.remove(trait);
            }
            return new Server(name, product, hotpatches, window, ring, changed);
        }
    }

    enum Trait {
        /// It is down for the whole month.
        DOWN,
        /// It was drawn for its ring, so it may be in another one in the real fleet.
        DRAWN,
        /// It only stands for the further hosts of the fleet.
        SPARE_HOST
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

    /// Those nodes, and the server of their witness.
    List<String> participants() {
        return union(
                nodes(),
                ownClusters().stream()
                        .map(Cluster::witnessHost)
                        .filter(Objects::nonNull)
                        .toList());
    }

    List<String> down() {
        return servers.stream()
                .filter(server -> server.is(Trait.DOWN))
                .map(Server::name)
                .toList();
    }

    Domain domain(String wanted) {
        return domains.stream()
                .filter(domain -> domain.name().equals(wanted))
                .findFirst()
                .orElseThrow();
    }

    /// The cluster among whose nodes the domain's guests can move.
    Optional<Cluster> hostCluster(Domain domain) {
        String host = domain.host();
        if (host == null) {
            return Optional.empty();
        }
        return (domain.type() == Domain.Type.HOST ? clusterOf(host) : cluster(host))
                .filter(cluster -> cluster.nodes().size() > 1);
    }

    Optional<Cluster> cluster(@Nullable String wanted) {
        return clusters.stream()
                .filter(cluster -> cluster.name().equals(wanted))
                .findFirst();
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

    /// Omits those that have become empty.
    TestBed withDomains(List<Domain> others) {
        return new TestBed(
                name,
                kind,
                servers,
                clusters,
                groups,
                others.stream().filter(Domain::hasMembers).toList(),
                policy,
                assumed);
    }

    /// Adds a domain, or replaces the one with its name. So do the following for a server, cluster and group.
    TestBed with(Domain changed) {
        return withDomains(put(domains, changed, Domain::name));
    }

    /// @param place need not be in the bed yet
    TestBed placing(String machine, Domain place, boolean stays) {
        Domain known = domains.stream()
                .filter(domain -> domain.name().equals(place.name()))
                .findFirst()
                .orElse(place);
        return with(known.with(machine, stays));
    }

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

    static <T> List<T> union(List<T> first, List<T> second) {
        return Stream.concat(first.stream(), second.stream()).distinct().toList();
    }
}
