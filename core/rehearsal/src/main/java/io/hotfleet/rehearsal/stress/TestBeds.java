package io.hotfleet.rehearsal.stress;

import io.hotfleet.assessment.Assessment;
import io.hotfleet.domain.Assumptions;
import io.hotfleet.domain.Assumptions.Span;
import io.hotfleet.domain.cluster.ControllerDomains;
import io.hotfleet.domain.cluster.GroupLimits;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.cluster.MemberCount;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.inventory.Cluster;
import io.hotfleet.planner.cluster.Dependencies;
import io.hotfleet.planner.cluster.Dependencies.Place;
import io.hotfleet.planner.cluster.Service;
import io.hotfleet.planner.cluster.ServiceMap;
import io.hotfleet.planner.topology.ServingGroups;
import io.hotfleet.planner.topology.Topology;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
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
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/// Cuts the subjects out of a fleet.
final class TestBeds {
    final BedDomains domains;
    final StressedFleet fleet;
    final Topology topology;

    private final boolean withFreezes;
    private final Policy policy;

    private final Map<String, TestBed.Server> servers;
    private final Map<String, Cluster> clusterOf = new HashMap<>();
    private final Map<String, Cluster> clusters = new HashMap<>();
    private final Map<String, List<MachineGroup>> groupsOf = new HashMap<>();

    private final Dependencies model;

    TestBeds(StressedFleet fleet, Assessment assessment, boolean withFreezes) {
        this(fleet, BedServers.of(fleet, assessment), withFreezes);
    }

    private TestBeds(StressedFleet fleet, Map<String, TestBed.Server> servers, boolean withFreezes) {
        this.withFreezes = withFreezes;
        this.fleet = fleet;
        this.topology = fleet.topology();
        this.model = topology.dependencies();
        this.policy = nightPolicy(
                model.serviceMap().allowingOutagesOfDomains(fleet.files().policy()), withFreezes);
        this.domains = new BedDomains(topology, fleet.clusters());
        this.servers = servers;
        for (Cluster cluster : fleet.clusters()) {
            clusters.put(cluster.name(), cluster);
            cluster.nodes().forEach(node -> clusterOf.put(node, cluster));
        }
        for (Dependencies.Group group : ServingGroups.of(topology)) {
            group.spec().machines().forEach(machine -> groupsOf.computeIfAbsent(machine, absent -> new ArrayList<>())
                    .add(group.spec()));
        }
    }

    TestBeds after(List<GuestMove> moves) {
        return new TestBeds(fleet.after(moves), servers, withFreezes);
    }

    /// See [ServiceMap#isAuxiliary].
    boolean isAuxiliary(TestBed bed) {
        ServiceMap services = model.serviceMap();
        return bed.kind() == TestBed.Kind.GROUP
                && services.servicesOf(number(bed.members().getFirst())).stream()
                        .anyMatch(service -> service.name().equals(bed.name()) && services.isAuxiliary(service));
    }

    /// Without the proposed groups.
    List<TestBed> all() {
        List<TestBed> beds = new ArrayList<>();
        fleet.clusters()
                .forEach(cluster -> beds.add(bed(cluster.name(), TestBed.Kind.CLUSTER, cluster.nodes(), List.of())));
        ServingGroups.of(topology).stream()
                .filter(group -> !group.spec().limits().isProposed())
                .forEach(group -> beds.add(
                        bed(group.name(), kind(group.spec()), group.spec().machines(), List.of())));
        return beds;
    }

    /// The same subject with further hosts of the fleet.
    TestBed including(TestBed bed, List<String> machines) {
        return bed(bed.name(), bed.kind(), bed.members(), machines);
    }

    List<String> hostsHeldBy(TestBed bed) {
        List<String> own = TestBed.union(
                List.of(bed.name()),
                bed.ownClusters().stream().map(Cluster::name).toList());
        return withDependencies(bed.members()).stream()
                .filter(host ->
                        model.hosts().heldBy(number(host)).stream().anyMatch(service -> own.contains(service.name())))
                .toList();
    }

    /// The machines that share any service with this one.
    private Set<String> partnersOf(String machine) {
        Set<String> partners = new HashSet<>();
        model.serviceMap().servicesOf(number(machine)).stream()
                .filter(service -> !model.serviceMap().acrossDomains().contains(service))
                .forEach(service -> partners.addAll(names(service.participants())));
        partners.remove(machine);
        return partners;
    }

    private TestBed.Kind kind(MachineGroup group) {
        boolean isTiedByRole = is(group, Service.Kind.CONTROLLERS_BY_ROLE) || is(group, Service.Kind.DOMAIN);
        if (isTiedByRole && !isKeptApart(group)) {
            return TestBed.Kind.CONTROLLERS;
        }
        return group.kind() == MachineGroup.Kind.AVAILABILITY_GROUP
                ? TestBed.Kind.AVAILABILITY_GROUP
                : TestBed.Kind.GROUP;
    }

    private boolean isKeptApart(MachineGroup controllers) {
        return fleet.files().groups().contains(controllers)
                || (is(controllers, Service.Kind.DOMAIN)
                        && fleet.files().groups().stream()
                                .anyMatch(group -> group.machines().containsAll(controllers.machines())));
    }

    /// Whether the subject is made of controllers, of which some may belong to another domain.
    boolean assumesOneDomain(TestBed bed) {
        ControllerDomains controllers = model.controllerDomains();
        return bed.kind() != TestBed.Kind.CLUSTER
                && bed.members().stream().allMatch(controllers::isController)
                && bed.members().stream()
                        .anyMatch(member -> controllers.domainOf(member).isEmpty());
    }

    private TestBed bed(String name, TestBed.Kind kind, List<String> members, List<String> further) {
        StressWorkers.checkCancelled();
        List<String> needed = new ArrayList<>(members);
        needed.addAll(further);
        withDependencies(members).forEach(machine -> needed.addAll(partnersOnItsHostCluster(machine)));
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
        TestBed bed = new TestBed(
                name,
                kind,
                included,
                own,
                groups(machines, own, wholeGroups),
                domains.ofAll(machines),
                policy(machines),
                usual(isSoft));
        TestBed placed = spread(new BedLocations(domains, bed).classified());
        return further.isEmpty() ? withSpareHost(placed) : placed;
    }

    /// They decide where a drain moves the guest. One for each node is enough.
    private Collection<String> partnersOnItsHostCluster(String guest) {
        Map<String, String> byNode = new TreeMap<>();
        for (String host : hosts(guest)) {
            Cluster cluster = clusterOf.get(host);
            if (cluster == null || byNode.containsKey(host)) {
                continue;
            }
            Set<String> partners = partnersOf(guest);
            for (String node : cluster.nodes()) {
                byNode.put(
                        node,
                        domains.machinesIn(domains.onHost(node)).stream()
                                .filter(partners::contains)
                                .findFirst()
                                .orElse(guest));
            }
        }
        return byNode.values();
    }

    /// Guests on unknown nodes are assumed to be apart. If they need every node for that, a drain joins two of them, so
    /// they are placed as evenly as possible.
    private TestBed spread(TestBed bed) {
        TestBed next = bed;
        for (TestBed.Domain unknown : bed.domains()) {
            if (unknown.type() != TestBed.Domain.Type.CLUSTER) {
                continue;
            }
            List<String> guests = new ArrayList<>(unknown.machines());
            guests.retainAll(bed.participants());
            List<String> nodes = carriers(unknown).stream()
                    .filter(node -> !fleet.down().contains(node))
                    .toList();
            List<String> occupied = new ArrayList<>();
            for (String node : nodes) {
                List<String> there = domains.machinesIn(domains.onHost(node));
                bed.participants().stream().filter(there::contains).forEach(guest -> occupied.add(node));
                guests.removeAll(there);
            }
            if (nodes.isEmpty() || Set.copyOf(occupied).size() + guests.size() < nodes.size()) {
                continue;
            }
            for (String guest : guests) {
                occupied.add(
                        Collections.min(nodes, Comparator.comparingInt(node -> Collections.frequency(occupied, node))));
                next = next.placing(guest, domains.onHost(occupied.getLast()), false);
                next = next.with(next.domain(unknown.name()).without(guest));
            }
        }
        return next;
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
                .map(held -> bed.with(held.named(bed.unusedName("further-host")).with(TestBed.Trait.SPARE_HOST, true)))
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
            // A share of the group is one of all its members, also of those outside the bed.
            int spare = Math.max(1, group.limits().spare(group.machines().size()));
            if (whole.contains(group.name())) {
                groups.add(wholeGroup(group.withMachines(kept)));
            } else if (spansUnits && spare < kept.size()) {
                GroupLimits turns = new GroupLimits(MemberCount.of(spare), null, null).withoutDefaults();
                groups.add(new MachineGroup(group.name(), MachineGroup.Kind.GENERAL, kept, turns));
            }
        }
        return groups;
    }

    /// A bed's machines have no roles, so a group of controllers holds their host through its kind. Only a general
    /// group has limits, and that does so through a minimum.
    private MachineGroup wholeGroup(MachineGroup group) {
        GroupLimits limits = group.limits().withoutDefaults();
        if (!is(group, Service.Kind.CONTROLLER_GROUP)) {
            return new MachineGroup(group.name(), group.kind(), group.machines(), limits);
        }
        return limits.isDefault()
                ? new MachineGroup(group.name(), MachineGroup.Kind.DOMAIN_CONTROLLERS, group.machines())
                : new MachineGroup(
                        group.name(),
                        group.kind(),
                        group.machines(),
                        limits.over(new GroupLimits(null, MemberCount.ONE, null)));
    }

    private boolean is(MachineGroup group, Service.Kind kind) {
        return model.serviceMap().servicesOf(number(group.machines().getFirst())).stream()
                .anyMatch(service -> service.kind() == kind && service.name().equals(group.name()));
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

    private Policy policy(Set<String> machines) {
        List<Policy.Order> order = order(machines);
        return order.isEmpty() ? policy : policy.with(PolicySetting.ORDER, order);
    }

    /// The night is that of the month's own update, so nothing else is installed.
    private static Policy nightPolicy(Policy policy, boolean withFreezes) {
        Set<PolicySetting<?>> omitted = Set.of(
                PolicySetting.PLACEMENTS,
                PolicySetting.EXCLUDE_OTHER_UPDATES,
                PolicySetting.SLOTS_MAX,
                PolicySetting.RING_WINDOWS,
                PolicySetting.EXTRA_WINDOWS,
                PolicySetting.TABLES,
                PolicySetting.HEALTH_CHECKS,
                PolicySetting.DEADLINE,
                PolicySetting.EXPLOITED_DEADLINE);
        return Policy.of(setting -> omitted.contains(setting) ? null : setting.setIn(policy))
                .with(PolicySetting.OUT_OF_BAND, Policy.OutOfBand.NONE)
                .with(PolicySetting.KNOWN_ISSUES, Policy.KnownIssues.WARN)
                .with(PolicySetting.OTHER_UPDATES, Policy.OtherUpdates.REPORT)
                .with(PolicySetting.SCHEDULES, policy.hotpatchSchedule() == null ? null : policy.schedules())
                .with(PolicySetting.ORDER, null)
                .with(PolicySetting.FREEZES, withFreezes ? policy.freezes() : null);
    }

    private Assumptions usual(boolean isSoft) {
        Assumptions stated = fleet.files().assumptions();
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
