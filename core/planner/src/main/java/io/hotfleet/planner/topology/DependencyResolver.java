package io.hotfleet.planner.topology;

import io.hotfleet.domain.application.Applications;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.planner.cluster.Dependencies;
import io.hotfleet.planner.cluster.Dependencies.Place;
import io.hotfleet.planner.cluster.HostedMachines;
import io.hotfleet.planner.cluster.Needs;
import io.hotfleet.planner.cluster.Placements;
import io.hotfleet.planner.cluster.Quorum;
import io.hotfleet.planner.cluster.Service;
import io.hotfleet.planner.cluster.ServiceMap;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Turns the clusters, groups, roles, claims and placements of a fleet into its [Dependencies]. An instance serves one
/// topology.
@NullMarked
final class DependencyResolver {
    private final MachineIndex machines;
    private final Collection<ListedCluster> clusters;
    private final ClaimResolver.Claimants claimants;
    private final Policy policy;
    private final Map<String, Integer> clusterUnits = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final Map<Integer, ListedCluster> clusterOfUnit = new HashMap<>();
    private final Dependencies.Builder builder = new Dependencies.Builder();
    private final List<Service> services = new ArrayList<>();
    private final Map<String, List<Place>> membersByName = new HashMap<>();

    /// @param nodes in order of name; they need not be registered
    /// @param witnessHost a machine or another cluster; null if it is unknown
    record ListedCluster(
            int unit,
            String name,
            List<String> nodes,
            Quorum quorum,
            @Nullable String witnessHost,
            boolean witnessUnknown) {}

    DependencyResolver(
            MachineIndex machines,
            Collection<ListedCluster> clusters,
            ClaimResolver.Claimants claimants,
            Policy policy) {
        this.machines = machines;
        this.clusters = clusters;
        this.claimants = claimants;
        this.policy = policy;
        for (ListedCluster cluster : clusters) {
            clusterUnits.put(cluster.name(), cluster.unit());
            clusterOfUnit.put(cluster.unit(), cluster);
        }
    }

    /// Call it once, before [#resolve].
    ServiceMap services(List<MachineGroup> groups, ControllerServices controllers, VmMatcher reports) {
        Placements placements = placements(reports);
        Map<Integer, List<Place>> witnessCarriers = witnessCarriers(placements);
        clusters.forEach(cluster -> addCluster(cluster, witnessCarriers.getOrDefault(cluster.unit(), List.of())));
        claimants.byCluster().forEach(this::addClaimed);
        Set<Place> isController = Set.copyOf(controllers.withRole());
        groups.stream()
                .sorted(Comparator.comparing(MachineGroup::name))
                .forEach(group -> addGroup(group, isController));
        List<Service> acrossDomains = controllers.addTo(services);
        return new ServiceMap(List.copyOf(services), acrossDomains, placements);
    }

    void order(List<Place> first, List<Place> then) {
        builder.order(first, then);
    }

    Dependencies resolve(
            ServiceMap map, HostedMachines hosts, ControllerServices controllers, Applications applications) {
        builder.controllerDomains(controllers.domains());
        if (policy.coordinated()) {
            builder.controllers(controllers.withRole(), controllers.standingAlone(), controllers.readOnly());
        }
        claimants
                .byCluster()
                .forEach((name, nodes) -> builder.claimedCluster(
                        name, nodes, cluster(name).map(this::nodes).orElse(List.of())));
        Needs needs = applications.isEmpty()
                ? Needs.NONE
                : new NeedResolver(machines, map, membersByName).resolve(applications, hosts);
        return builder.build(map, hosts, needs);
    }

    private Placements placements(VmMatcher reports) {
        if (policy.allPlacements().isEmpty() && reports.isEmpty()) {
            return Placements.NONE;
        }
        PlacementResolver resolver = new PlacementResolver(machines, clusterUnits, nodesWithPeers());
        policy.allPlacements().forEach(placement -> resolver.declare(placement, hosts(placement.host())));
        reports.match(machines)
                .forEach(match ->
                        resolver.add(match.guest(), match.host(), match.vm().clustered(), match.vm()));
        return resolver.build(reports.vmsOfHost());
    }

    /// A cluster of one node is that node, because its guests have nowhere else to go.
    private List<Place> hosts(@Nullable String name) {
        if (name == null) {
            return List.of();
        }
        ListedCluster cluster = cluster(name).orElse(null);
        if (cluster == null || machines.exactly(name).isPresent()) {
            return machines.find(name);
        }
        return cluster.nodes().size() == 1 ? nodes(cluster) : List.of();
    }

    private Set<Integer> nodesWithPeers() {
        List<Place> found = new ArrayList<>();
        for (ListedCluster cluster : clusters) {
            if (cluster.nodes().size() > 1 || !claimants.of(cluster.name()).isEmpty()) {
                found.addAll(nodes(cluster));
            }
        }
        claimants.byCluster().forEach((name, nodes) -> {
            if (nodes.size() > 1 || clusterUnits.containsKey(name)) {
                found.addAll(nodes);
            }
        });
        return found.stream().map(Place::machine).collect(Collectors.toSet());
    }

    /// By cluster, the hosts on which its witness stays during their restart.
    private Map<Integer, List<Place>> witnessCarriers(Placements placements) {
        Map<Integer, List<Place>> carriers = new HashMap<>();
        for (Placements.Domain domain : placements.domains()) {
            if (domain.host() != 0 && !placements.drains(domain.host())) {
                for (int cluster : domain.witnesses()) {
                    carriers.computeIfAbsent(cluster, absent -> new ArrayList<>())
                            .add(machines.place(domain.host()));
                }
            }
        }
        return carriers;
    }

    private void addCluster(ListedCluster cluster, List<Place> witnessCarriers) {
        List<Place> nodes = nodes(cluster);
        membersByName.put(cluster.name(), nodes);
        Set<Place> witnessHosts = new LinkedHashSet<>(witnessCarriers);
        int server = 0;
        if (cluster.witnessHost() != null) {
            List<Place> named = machines.find(cluster.witnessHost());
            witnessHosts.addAll(named);
            int other = clusterUnits.getOrDefault(cluster.witnessHost(), 0);
            if (named.isEmpty() && other != 0 && other != cluster.unit()) {
                server = other;
                builder.witnessCluster(cluster.unit(), server);
            }
        }
        if (cluster.witnessUnknown()) {
            builder.unknownWitness(cluster.unit());
        }
        witnessHosts.forEach(host -> builder.witness(cluster.name(), cluster.unit(), nodes, host));
        if (cluster.nodes().size() > 1) {
            List<Integer> positions = IntStream.range(0, cluster.nodes().size())
                    .filter(position ->
                            machines.exactly(cluster.nodes().get(position)).isPresent())
                    .boxed()
                    .toList();
            Service.Votes votes = new Service.Votes(
                    cluster.unit(),
                    cluster.quorum(),
                    positions,
                    List.copyOf(witnessHosts),
                    server,
                    claimants.of(cluster.name()));
            services.add(new Service(cluster.name(), Service.Kind.CLUSTER, nodes, votes));
        }
    }

    private void addClaimed(String name, List<Place> nodes) {
        if (nodes.size() > 1 && nodes.size() <= Quorum.NODES_MAX && !clusterUnits.containsKey(name)) {
            List<Integer> positions = IntStream.range(0, nodes.size()).boxed().toList();
            Service.Votes votes =
                    new Service.Votes(0, Quorum.of(nodes.size(), true), positions, List.of(), 0, List.of());
            services.add(new Service(name, Service.Kind.CLAIMED_CLUSTER, nodes, votes));
        }
    }

    private void addGroup(MachineGroup group, Set<Place> controllers) {
        List<Place> members = machines.findAll(group.machines());
        membersByName.putIfAbsent(group.name(), members);
        builder.group(
                group,
                members,
                group.machines().stream()
                        .filter(name -> machines.find(name).isEmpty())
                        .toList());
        Service.Kind kind =
                switch (group.kind()) {
                    case AVAILABILITY_GROUP -> Service.Kind.AVAILABILITY_GROUP;
                    case DOMAIN_CONTROLLERS -> Service.Kind.CONTROLLER_GROUP;
                    case GENERAL ->
                        controllers.containsAll(members) ? Service.Kind.CONTROLLER_GROUP : Service.Kind.GENERAL_GROUP;
                };
        if (members.size() > 1) {
            services.add(new Service(group.name(), kind, members, null, group.limits()));
        }
    }

    private List<Place> nodes(ListedCluster cluster) {
        return cluster.nodes().stream()
                .flatMap(node -> machines.exactly(node).stream())
                .toList();
    }

    private Optional<ListedCluster> cluster(String name) {
        return Optional.ofNullable(clusterUnits.get(name)).map(clusterOfUnit::get);
    }
}
