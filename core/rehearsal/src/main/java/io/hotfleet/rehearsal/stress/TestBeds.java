package io.hotfleet.rehearsal.stress;

import io.hotfleet.assessment.SimulatedStart;
import io.hotfleet.domain.Assumptions;
import io.hotfleet.domain.Assumptions.Span;
import io.hotfleet.domain.Product;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.inventory.Cluster;
import io.hotfleet.inventory.FailureDomain;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.FleetRings;
import io.hotfleet.inventory.Machine;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Cuts the subjects out of a fleet.
final class TestBeds {
    private final Fleet fleet;
    private final Policy policy;
    private final boolean withFreezes;
    private final Map<String, TestBed.Server> servers = new HashMap<>();
    private final Map<String, Cluster> clusterOf = new HashMap<>();
    private final Map<String, Cluster> clusters = new HashMap<>();
    private final Map<String, List<MachineGroup>> groupsOf = new HashMap<>();

    /// By machine, the entries that have it or the witness of its cluster.
    private final Map<String, List<FailureDomain>> domainsOf = new HashMap<>();

    TestBeds(SimulatedStart start, boolean withFreezes) {
        this.fleet = start.fleet();
        this.policy = fleet.policy();
        this.withFreezes = withFreezes;
        FleetRings rings = start.assessment().rings(FleetRings.DEFAULT_SEED);
        List<String> ringNames = IntStream.range(0, policy.rings().size())
                .mapToObj(policy::ringName)
                .toList();
        for (Machine machine : fleet.machines()) {
            int index = servers.size();
            int ring = Math.max(0, ringNames.indexOf(rings.of(index)));
            MaintenanceWindow window = machine.window() == null
                    ? policy.windowOfRing(ring)
                    : machine.window().resolve(policy);
            String product = machine.facts().product();
            boolean hotpatches = !Product.predatesHotpatching(product)
                    && !Boolean.FALSE.equals(start.assessment().of(index).licensed());
            String text = window == null
                    ? null
                    : Window.of(new MaintenanceWindow(window.rules(), window.zone(), null))
                            .text();
            servers.put(machine.name(), new TestBed.Server(machine.name(), product, hotpatches, text, ring));
        }
        for (Cluster cluster : fleet.clusters()) {
            clusters.put(cluster.name(), cluster);
            cluster.nodes().forEach(node -> clusterOf.put(node, cluster));
        }
        fleet.groups().forEach(group -> index(groupsOf, group.machines().stream(), group));
        fleet.failsTogether()
                .forEach(domain -> index(
                        domainsOf,
                        Stream.of(
                                        domain.machines().stream(),
                                        Stream.ofNullable(domain.host()),
                                        domain.witnesses().stream().flatMap(this::nodesOf))
                                .flatMap(names -> names),
                        domain));
    }

    List<TestBed> all() {
        List<TestBed> beds = new ArrayList<>();
        fleet.clusters().forEach(cluster -> beds.add(bed(cluster.name(), TestBed.Kind.CLUSTER, cluster.nodes())));
        fleet.groups()
                .forEach(group -> beds.add(bed(
                        group.name(),
                        group.kind() == MachineGroup.Kind.AVAILABILITY_GROUP
                                ? TestBed.Kind.AVAILABILITY_GROUP
                                : TestBed.Kind.GROUP,
                        group.machines())));
        return beds;
    }

    private TestBed bed(String name, TestBed.Kind kind, List<String> members) {
        SortedSet<String> machines = withDependencies(members);
        List<Cluster> own = machines.stream()
                .map(clusterOf::get)
                .filter(Objects::nonNull)
                .distinct()
                .sorted(Comparator.comparing(Cluster::name))
                .toList();
        // A group within one cluster changes nothing about the order of restarts.
        List<MachineGroup> groups = of(groupsOf, machines)
                .map(group -> new MachineGroup(group.name(), group.kind(), among(group.machines(), machines)))
                .filter(group -> (kind != TestBed.Kind.CLUSTER && group.name().equals(name))
                        || (group.machines().size() > 1
                                && own.stream()
                                        .noneMatch(cluster -> cluster.nodes().containsAll(group.machines()))))
                .sorted(Comparator.comparing(MachineGroup::name))
                .toList();
        Set<String> clusterNames = own.stream().map(Cluster::name).collect(Collectors.toSet());
        List<FailureDomain> domains = of(domainsOf, machines)
                .map(domain -> new FailureDomain(
                        domain.name(),
                        among(domain.machines(), machines),
                        among(domain.witnesses(), clusterNames),
                        domain.host()))
                .filter(domain ->
                        !domain.machines().isEmpty() || !domain.witnesses().isEmpty())
                .toList();
        List<TestBed.Server> included = machines.stream().map(servers::get).toList();
        boolean isSoft =
                members.stream().map(clusterOf::get).allMatch(cluster -> cluster != null && cluster.softRestart());
        return new TestBed(name, kind, included, own, groups, domains, policy(machines, clusterNames), usual(isSoft));
    }

    /// With their clusters, the servers of their witnesses and their hosts, and whatever those depend on.
    private SortedSet<String> withDependencies(List<String> members) {
        SortedSet<String> found = new TreeSet<>();
        Deque<String> open = new ArrayDeque<>(members);
        while (!open.isEmpty()) {
            String machine = open.remove();
            if (found.add(machine)) {
                Cluster cluster = clusterOf.get(machine);
                if (cluster != null) {
                    open.addAll(cluster.nodes());
                    Stream.concat(
                                    Stream.ofNullable(cluster.witnessHost()),
                                    Stream.ofNullable(cluster.witnessCluster()).flatMap(this::nodesOf))
                            .forEach(open::add);
                }
                of(domainsOf, List.of(machine))
                        .map(FailureDomain::host)
                        .filter(Objects::nonNull)
                        .forEach(open::add);
            }
        }
        return found;
    }

    /// The night is that of the month's own update, so nothing else is installed.
    private Policy policy(Set<String> machines, Set<String> clusterNames) {
        Set<String> names =
                Stream.concat(machines.stream(), clusterNames.stream()).collect(Collectors.toSet());
        List<Policy.Order> order = policy.orders().stream()
                .map(one -> new Policy.Order(among(one.first(), names), among(one.then(), names)))
                .filter(one -> !one.first().isEmpty() && !one.then().isEmpty())
                .toList();
        Set<PolicySetting<?>> omitted = Set.of(
                PolicySetting.OTHER_UPDATES,
                PolicySetting.EXCLUDE_OTHER_UPDATES,
                PolicySetting.RING_WINDOWS,
                PolicySetting.EXTRA_WINDOWS,
                PolicySetting.TABLES,
                PolicySetting.HEALTH_CHECKS,
                PolicySetting.DEADLINE,
                PolicySetting.EXPLOITED_DEADLINE);
        return Policy.of(setting -> omitted.contains(setting) ? null : setting.setIn(policy))
                .with(PolicySetting.OUT_OF_BAND, Policy.OutOfBand.NONE)
                .with(PolicySetting.SCHEDULES, policy.hotpatchSchedule() == null ? null : policy.schedules())
                .with(PolicySetting.ORDER, order.isEmpty() ? null : order)
                .with(PolicySetting.FREEZES, withFreezes ? policy.freezes() : null);
    }

    private Assumptions usual(boolean isSoft) {
        Assumptions stated = fleet.assumptions();
        Span restart = fixed(isSoft ? stated.softRestart() : stated.restart());
        return new Assumptions(
                fixed(stated.hotpatchInstall()),
                fixed(stated.cumulativeInstall()),
                restart,
                restart,
                stated.storageResync(),
                fixed(stated.drainPerRole()),
                Map.of(),
                0);
    }

    private static Span fixed(Span span) {
        return new Span(span.seconds(), true);
    }

    private Stream<String> nodesOf(String cluster) {
        return Objects.requireNonNull(clusters.get(cluster)).nodes().stream();
    }

    private static List<String> among(List<String> names, Set<String> kept) {
        return names.stream().filter(kept::contains).toList();
    }

    private static <T> void index(Map<String, List<T>> byMachine, Stream<String> machines, T item) {
        machines.forEach(machine ->
                byMachine.computeIfAbsent(machine, absent -> new ArrayList<>()).add(item));
    }

    private static <T> Stream<T> of(Map<String, List<T>> byMachine, Collection<String> machines) {
        return machines.stream()
                .flatMap(machine -> byMachine.getOrDefault(machine, List.of()).stream())
                .distinct();
    }
}
