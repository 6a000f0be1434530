package io.hotfleet.planner.simulation;

import io.hotfleet.planner.cluster.ClusterLayout;
import io.hotfleet.planner.cluster.Dependencies.Place;
import io.hotfleet.planner.cluster.Placements;
import io.hotfleet.planner.cluster.Service;
import io.hotfleet.planner.topology.Topology;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/// Turns the [Placements] of a fleet into [Hosting]s, which have names and can be stored. Hosts outside the fleet,
/// racks and sites fail only through events, and have none.
public final class HostingReader {
    private final Topology topology;
    private final Placements placements;
    private final Function<Service, ClusterLayout> layoutOf;
    private final Map<Integer, Service> clusters = new HashMap<>();
    private final Map<Integer, Integer> clusterOfNode = new HashMap<>();
    private final Map<Integer, Load> staying = new TreeMap<>();
    private final Map<Integer, Load> migrating = new TreeMap<>();
    private final Map<Integer, Load> onClusters = new TreeMap<>();

    /// @param witnesses the units of their clusters
    private record Load(Set<Place> guests, Set<Integer> witnesses) {}

    private HostingReader(Topology topology, Function<Service, ClusterLayout> layoutOf) {
        this.topology = topology;
        this.placements = topology.dependencies().serviceMap().placements();
        this.layoutOf = layoutOf;
    }

    /// @param layoutOf of a declared cluster. Its witness host is taken from the topology
    public static List<Hosting> read(Topology topology, Function<Service, ClusterLayout> layoutOf) {
        return new HostingReader(topology, layoutOf).read();
    }

    private List<Hosting> read() {
        if (placements.guests().isEmpty() && placements.domains().isEmpty()) {
            return List.of();
        }
        indexClusters();
        for (Placements.Guest guest : placements.guests()) {
            loads(guest.host().machine(), guest.stays())
                    .forEach(load -> load.guests().add(guest.place()));
        }
        placements.domains().forEach(this::addDomain);

        List<Hosting> all = new ArrayList<>();
        staying.forEach((host, load) -> all.add(hosting(name(host), false, load, List.of(), List.of())));
        DrainTargets targets = new DrainTargets(topology.dependencies().serviceMap());
        migrating.forEach((host, load) -> byRefuges(host, load, targets)
                .forEach((refuges, part) -> all.add(hosting(name(host), true, part, List.of(), refuges))));
        onClusters.forEach((unit, load) -> {
            Service cluster = Objects.requireNonNull(clusters.get(unit));
            cluster.members().forEach(load.guests()::remove);
            all.add(hosting(cluster.name(), true, load, withWitnessClusters(cluster), List.of()));
        });
        all.removeIf(
                hosting -> hosting.guests().isEmpty() && hosting.witnessed().isEmpty());
        return all;
    }

    private void indexClusters() {
        for (Service service : topology.dependencies().serviceMap().services()) {
            if (service.kind() == Service.Kind.CLUSTER && !service.members().isEmpty()) {
                int unit = votes(service).cluster();
                clusters.put(unit, service);
                service.members().forEach(node -> clusterOfNode.put(node.machine(), unit));
            }
        }
    }

    private void addDomain(Placements.Domain domain) {
        if (domain.host() != 0) {
            loads(domain.host(), !placements.drains(domain.host()))
                    .forEach(load -> load.witnesses().addAll(domain.witnesses()));
        } else if (clusters.containsKey(domain.hostCluster())) {
            Load load = load(onClusters, domain.hostCluster());
            load.guests().addAll(domain.machines());
            load.witnesses().addAll(domain.witnesses());
        }
    }

    /// A clustered role stops with a failure of its node, and with its cluster.
    private List<Load> loads(int host, boolean stays) {
        Load own = load(stays ? staying : migrating, host);
        Integer cluster = clusterOfNode.get(host);
        return stays || cluster == null ? List.of(own) : List.of(own, load(onClusters, cluster));
    }

    /// The nodes of a cluster that is only claimed have no refuges.
    private Map<List<Place>, Load> byRefuges(int host, Load load, DrainTargets targets) {
        Service cluster = clusters.get(clusterOfNode.getOrDefault(host, 0));
        if (cluster == null) {
            return Map.of(List.of(), load);
        }
        Map<List<Place>, Load> parts = new LinkedHashMap<>();
        for (Place guest : load.guests()) {
            List<Service> services = topology.dependencies().serviceMap().servicesOf(guest.machine());
            load(parts, targets.of(host, cluster, services)).guests().add(guest);
        }
        for (int unit : load.witnesses()) {
            List<Service> services =
                    Optional.ofNullable(clusters.get(unit)).stream().toList();
            load(parts, targets.of(host, cluster, services)).witnesses().add(unit);
        }
        return parts;
    }

    private Hosting hosting(
            String host, boolean isClustered, Load load, List<ClusterLayout> layouts, List<Place> refuges) {
        List<List<String>> witnessed = load.witnesses().stream()
                .map(clusters::get)
                .filter(Objects::nonNull)
                .map(cluster -> names(cluster.members()))
                .toList();
        return new Hosting(host, isClustered, names(load.guests()), witnessed, layouts, names(refuges));
    }

    /// A cluster that closes a circle of witnesses is judged as if its own were up.
    private List<ClusterLayout> withWitnessClusters(Service first) {
        List<Service> chain = new ArrayList<>();
        for (Service next = first;
                next != null && !chain.contains(next);
                next = clusters.get(votes(next).witnessCluster())) {
            chain.add(next);
        }
        List<Place> hosts = votes(chain.getLast()).witnessHosts();
        String server = hosts.isEmpty() ? null : name(hosts.getLast().machine());
        List<ClusterLayout> layouts = new ArrayList<>();
        for (Service cluster : chain.reversed()) {
            layouts.addFirst(layoutOf.apply(cluster).withWitnessHost(server));
            server = cluster.name();
        }
        return layouts;
    }

    private List<String> names(Collection<Place> places) {
        return places.stream().map(place -> name(place.machine())).toList();
    }

    private String name(int machine) {
        return topology.machine(machine).name();
    }

    private static Service.Votes votes(Service cluster) {
        return Objects.requireNonNull(cluster.votes());
    }

    private static <K> Load load(Map<K, Load> loads, K key) {
        return loads.computeIfAbsent(key, absent -> new Load(new LinkedHashSet<>(), new TreeSet<>()));
    }
}
