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
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.FleetRings;
import io.hotfleet.inventory.Machine;
import io.hotfleet.planner.cluster.Dependencies;
import io.hotfleet.planner.cluster.Dependencies.Place;
import io.hotfleet.planner.cluster.Service;
import io.hotfleet.planner.topology.ServingGroups;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.rehearsal.simulation.PlannerInput;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Cuts the subjects out of a fleet.
final class TestBeds {
    private final Fleet fleet;
    private final Policy policy;
    private final boolean withFreezes;
    private final Map<String, TestBed.Server> servers = new HashMap<>();
    private final Map<String, Cluster> clusterOf = new HashMap<>();
    private final Map<String, Cluster> clusters = new HashMap<>();
    private final Map<String, List<MachineGroup>> groupsOf = new HashMap<>();

    private final Topology topology;
    private final Dependencies model;
    private final BedDomains domains;

    TestBeds(SimulatedStart start, boolean withFreezes) {
        this.fleet = start.fleet();
        this.policy = fleet.policy();
        this.withFreezes = withFreezes;
        this.topology = PlannerInput.topology(fleet);
        this.model = topology.dependencies();
        this.domains = new BedDomains(topology, fleet.clusters());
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
            servers.put(machine.name(), new TestBed.Server(machine.name(), product, hotpatches, text, ring, false));
        }
        for (Cluster cluster : fleet.clusters()) {
            clusters.put(cluster.name(), cluster);
            cluster.nodes().forEach(node -> clusterOf.put(node, cluster));
        }
        for (Dependencies.Group group : ServingGroups.of(topology)) {
            group.spec().machines().forEach(machine -> groupsOf.computeIfAbsent(machine, absent -> new ArrayList<>())
                    .add(group.spec()));
        }
    }

    List<TestBed> all() {
        List<TestBed> beds = new ArrayList<>();
        fleet.clusters().forEach(cluster -> beds.add(bed(cluster.name(), TestBed.Kind.CLUSTER, cluster.nodes())));
        ServingGroups.of(topology)
                .forEach(group -> beds.add(
                        bed(group.name(), kind(group.spec()), group.spec().machines())));
        return beds;
    }

    private TestBed.Kind kind(MachineGroup group) {
        if (is(group, Service.Kind.CONTROLLERS_BY_ROLE) && !fleet.groups().contains(group)) {
            return TestBed.Kind.CONTROLLERS;
        }
        return group.kind() == MachineGroup.Kind.AVAILABILITY_GROUP
                ? TestBed.Kind.AVAILABILITY_GROUP
                : TestBed.Kind.GROUP;
    }

    private TestBed bed(String name, TestBed.Kind kind, List<String> members) {
        List<String> needed = new ArrayList<>(members);
        Set<String> wholeGroups = new HashSet<>(kind == TestBed.Kind.CLUSTER ? Set.of() : Set.of(name));
        for (Service protector : protectors(name, members)) {
            needed.addAll(names(protector.members()));
            wholeGroups.add(protector.name());
        }
        SortedSet<String> machines = withDependencies(needed);
        List<Cluster> own = machines.stream()
                .map(clusterOf::get)
                .filter(Objects::nonNull)
                .distinct()
                .sorted(Comparator.comparing(Cluster::name))
                .toList();
        List<TestBed.Server> included = machines.stream().map(servers::get).toList();
        boolean isSoft =
                members.stream().map(clusterOf::get).allMatch(cluster -> cluster != null && cluster.softRestart());
        return withSpareHost(new TestBed(
                name,
                kind,
                included,
                own,
                groups(machines, own, wholeGroups),
                domains(members, machines, own),
                policy(machines),
                usual(isSoft)));
    }

    /// The other services that hold a host whose restart would stop the subject.
    private List<Service> protectors(String subject, List<String> members) {
        Predicate<Service> isSubject = service -> service.name().equals(subject);
        List<Service> found = new ArrayList<>();
        for (String machine : withDependencies(members)) {
            List<Service> holding = model.hosts().heldBy(number(machine));
            if (holding.stream().noneMatch(isSubject)
                    && model.hosts().stoppedBy(number(machine)).stream().anyMatch(isSubject)) {
                holding.stream().findFirst().ifPresent(found::add);
            }
        }
        return found;
    }

    /// The engine holds no host in a fleet that has only one, so the bed must not look like such a fleet.
    private TestBed withSpareHost(TestBed bed) {
        return bed.servers().stream()
                .filter(server -> model.hosts().isHeld(number(server.name())))
                .findFirst()
                .map(held -> bed.with(new TestBed.Server(
                        bed.unusedName("further-host"),
                        held.product(),
                        held.hotpatches(),
                        held.window(),
                        held.ring(),
                        true)))
                .orElse(bed);
    }

    /// The groups that are not needed whole only keep restarts apart, which changes nothing within one cluster.
    private List<MachineGroup> groups(Set<String> machines, List<Cluster> own, Set<String> whole) {
        Set<MachineGroup> touched = new TreeSet<>(Comparator.comparing(MachineGroup::name));
        machines.forEach(machine -> touched.addAll(groupsOf.getOrDefault(machine, List.of())));
        List<MachineGroup> groups = new ArrayList<>();
        for (MachineGroup group : touched) {
            List<String> kept =
                    group.machines().stream().filter(machines::contains).toList();
            boolean spansUnits = kept.size() > 1
                    && own.stream().noneMatch(cluster -> cluster.nodes().containsAll(kept));
            if (whole.contains(group.name())) {
                boolean hasControllers = is(group, Service.Kind.CONTROLLER_GROUP);
                groups.add(new MachineGroup(
                        group.name(), hasControllers ? MachineGroup.Kind.DOMAIN_CONTROLLERS : group.kind(), kept));
            } else if (spansUnits && kind(group) != TestBed.Kind.CONTROLLERS) {
                groups.add(new MachineGroup(group.name(), MachineGroup.Kind.GENERAL, kept));
            }
        }
        return groups;
    }

    private boolean is(MachineGroup group, Service.Kind kind) {
        return model.serviceMap().servicesOf(number(group.machines().getFirst())).stream()
                .anyMatch(service -> service.kind() == kind && service.name().equals(group.name()));
    }

    private List<TestBed.Domain> domains(List<String> members, Set<String> machines, List<Cluster> own) {
        Set<String> clusterNames = own.stream().map(Cluster::name).collect(Collectors.toSet());
        return machines.stream()
                .flatMap(machine -> domains.of(machine).stream())
                .distinct()
                .map(domain -> domain.reducedTo(machines::contains, clusterNames::contains))
                .filter(domain -> domain.type() != TestBed.Domain.Type.LOCATION || !areAllIn(domain, members, Set.of()))
                .toList();
    }

    /// Whether each machine is there, or else all its hosts are.
    ///
    /// @param passed the guests above them, because `failsTogether` may have a cycle
    private boolean areAllIn(TestBed.Domain location, List<String> machines, Set<String> passed) {
        Set<String> above = new HashSet<>(passed);
        return above.addAll(machines)
                && machines.stream()
                        .allMatch(machine ->
                                location.machines().contains(machine) || areAllIn(location, hosts(machine), above));
    }

    /// All nodes of a cluster on which it runs count.
    private List<String> hosts(String guest) {
        return domains.of(guest).stream()
                .filter(domain -> domain.machines().contains(guest))
                .flatMap(domain -> carriers(domain).stream())
                .toList();
    }

    private List<String> carriers(TestBed.Domain domain) {
        String host = domain.host();
        if (host == null) {
            return List.of();
        }
        return servers.containsKey(host)
                ? List.of(host)
                : Objects.requireNonNull(clusters.get(host)).nodes();
    }

    /// With their clusters, the servers of their witnesses and their hosts, and whatever those depend on.
    private SortedSet<String> withDependencies(List<String> members) {
        SortedSet<String> found = new TreeSet<>();
        Deque<String> open = new ArrayDeque<>(members);
        while (!open.isEmpty()) {
            String machine = open.remove();
            if (found.add(machine)) {
                open.addAll(voters(number(machine)));
                domains.of(machine).forEach(domain -> open.addAll(carriers(domain)));
            }
        }
        return found;
    }

    /// The nodes of the machine's cluster, and the machines that serve its witness.
    private List<String> voters(int machine) {
        List<String> voters = new ArrayList<>();
        for (Service service : model.serviceMap().servicesOf(machine)) {
            Service.Votes votes = service.votes();
            if (votes != null && service.members().stream().anyMatch(node -> node.machine() == machine)) {
                voters.addAll(names(service.participants()));
                if (votes.witnessCluster() != 0) {
                    voters.addAll(
                            fleet.clusters().get(votes.witnessCluster() - 1).nodes());
                }
            }
        }
        return voters;
    }

    /// The entries of the fleet's order, with the bed's machines in place of their patterns.
    private List<Policy.Order> order(Set<String> machines) {
        Map<List<Integer>, List<String>> followers = new LinkedHashMap<>();
        for (String machine : machines) {
            for (List<Integer> units : model.firsts(number(machine))) {
                followers.computeIfAbsent(units, absent -> new ArrayList<>()).add(machine);
            }
        }
        List<Policy.Order> order = new ArrayList<>();
        followers.forEach((units, then) -> {
            List<String> first = machines.stream()
                    .filter(machine -> units.contains(topology.unitNumberOf(number(machine))))
                    .toList();
            if (!first.isEmpty()) {
                order.add(new Policy.Order(first, then.stream().distinct().toList()));
            }
        });
        return order;
    }

    /// The night is that of the month's own update, so nothing else is installed.
    private Policy policy(Set<String> machines) {
        List<Policy.Order> order = order(machines);
        Set<PolicySetting<?>> omitted = Set.of(
                PolicySetting.PLACEMENTS,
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

    private int number(String machine) {
        return topology.find(machine).orElseThrow().number();
    }

    private List<String> names(List<Place> places) {
        return places.stream()
                .map(place -> topology.machine(place.machine()).name())
                .toList();
    }
}
