package io.hotfleet.planner.topology;

import io.hotfleet.domain.application.Applications;
import io.hotfleet.domain.catalog.UpdateSource;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.fleet.ExtraWindows;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.ring.RingAssignment;
import io.hotfleet.domain.ring.RingUnit;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.cluster.Dependencies;
import io.hotfleet.planner.cluster.HostedMachines;
import io.hotfleet.planner.cluster.Quorum;
import io.hotfleet.planner.cluster.ServiceMap;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.topology.Topology.Kind;
import io.hotfleet.planner.topology.Topology.Machines;
import io.hotfleet.planner.topology.Topology.Units;
import io.hotfleet.windows.MachineRole;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;

/// Takes a fleet's machines, then its clusters, each in order of number. The topology keeps its builder, so add nothing
/// after [#build].
public final class TopologyBuilder {
    private static final Comparator<Member> IN_UPDATE_ORDER =
            Comparator.comparingInt(Member::clusteredRoles).thenComparing(Member::name);

    private final Names names;
    private final Names clusterNames;
    private int[] unitOf;
    private int[] kindOf;
    private int[] windowOf;
    private final List<Kind> kinds = new ArrayList<>();
    private final Map<Kind, Integer> placeOfKind = new HashMap<>();
    private final List<MaintenanceWindow> windows = new ArrayList<>();
    private final Map<String, Integer> placeOfWindow = new HashMap<>();
    private final Map<String, Set<String>> roleSets = new HashMap<>();
    private final Map<String, String> domains = new HashMap<>();
    private Map<Integer, Integer> keptRings = new HashMap<>();
    private final List<DependencyResolver.ListedCluster> clusters = new ArrayList<>();
    private final List<MachineGroup> groups = new ArrayList<>();
    private final Map<Quorum, Quorum> quorums = new HashMap<>();
    private final ClaimResolver claims;
    private final VmMatcher vms;
    private List<Order> orders = List.of();
    private Applications applications = Applications.NONE;
    private String[] applicationOf = {};
    private int reports;

    private record Order(List<Dependencies.Place> first, List<Dependencies.Place> then) {}

    /// @param machinesMax the greatest number of a machine, and `unitsMax` of a unit, if known; the tables grow beyond
    public TopologyBuilder(int machinesMax, int unitsMax) {

        names = new Names();
        clusterNames = new Names();
        claims = new ClaimResolver();
        vms = new VmMatcher();
        unitOf = new int[machinesMax + 1];
        kindOf = new int[machinesMax + 1];
        windowOf = new int[unitsMax + 1];
        windows.add(null);
    }

    /// A copy in which only what machines report may be changed. Its claims have yet to learn of the clusters.
    private TopologyBuilder(TopologyBuilder built) {
        names = built.names;
        clusterNames = built.clusterNames;
        claims = built.claims.withoutClusters();
        vms = built.vms.copy();
        unitOf = built.unitOf;
        kindOf = built.kindOf.clone();
        built.kinds.forEach(this::place);
        clusters.addAll(built.clusters);
        groups.addAll(built.groups);
        domains.putAll(built.domains);
        orders = built.orders;
        applications = built.applications;
        applicationOf = built.applicationOf;
    }

    /// @param product of the machine; its clustered roles come with its cluster
    /// @param roles joined by commas
    public void machine(int number, String name, int unit, String product, String roles) {
        names.add(number, name);
        unitOf = holding(unitOf, number);
        kindOf = holding(kindOf, number);
        windowOf = holding(windowOf, unit);
        unitOf[number] = unit;
        Set<String> own = roleSets.computeIfAbsent(roles, TopologyBuilder::roleSet);
        kindOf[number] = place(new Kind(product, own, own, 0, List.of(), null, Minutes.NEVER));
    }

    /// After the machine, before its cluster.
    ///
    /// @param roles joined by commas
    public void reportedRoles(int number, String roles) {
        Kind kind = kinds.get(kindOf[number]);
        if (!roles.isEmpty() || kind.roles().size() > kind.declaredRoles().size()) {
            Set<String> all = new HashSet<>(kind.declaredRoles());
            all.addAll(roleSet(roles));
            kindOf[number] = place(new Kind(
                    kind.product(),
                    Set.copyOf(all),
                    kind.declaredRoles(),
                    kind.position(),
                    kind.clusteredRoles(),
                    kind.source(),
                    kind.unknownSince()));
        }
    }

    /// After the machine.
    ///
    /// @param domain its fact `domain`; null if that is unknown
    public void domain(int number, String domain) {
        if (domain != null) {
            domains.put(names.of(number), domain);
        }
    }

    /// Before the clusters.
    public void claim(int number, MachineClaim claim) {
        claims.claim(number, claim);
    }

    public void hardware(int number, ReportedHardware hardware) {
        vms.add(number, hardware);
    }

    /// Everything that a machine reports, and that [Topology#withReports] can therefore change.
    void reported(RegisteredMachine machine) {
        reportedRoles(machine.number(), machine.reportedRoles());
        domain(machine.number(), machine.domain());
        claim(machine.number(), machine.claim());
        hardware(machine.number(), machine.hardware());
    }

    /// See [Topology#reports].
    public void reports(int count) {
        reports = count;
    }

    /// Whether a machine of this name was added.
    public boolean has(String name) {
        return names.find(name) != 0;
    }

    /// After the machine, before its cluster.
    ///
    /// @param source null where nobody knows
    public void source(int number, String source) {
        if (source != null) {
            Kind kind = kinds.get(kindOf[number]);
            kindOf[number] = place(new Kind(
                    kind.product(),
                    kind.roles(),
                    kind.declaredRoles(),
                    kind.position(),
                    kind.clusteredRoles(),
                    UpdateSource.parse(source),
                    kind.unknownSince()));
        }
    }

    /// @param minute null where the machine's installed update was known when it was registered
    public void unknownSince(int number, Integer minute) {
        if (minute != null) {
            Kind kind = kinds.get(kindOf[number]);
            kindOf[number] = place(new Kind(
                    kind.product(),
                    kind.roles(),
                    kind.declaredRoles(),
                    kind.position(),
                    kind.clusteredRoles(),
                    kind.source(),
                    minute));
        }
    }

    /// @param window null for any time
    public void window(int unit, String window) {
        windowOf = holding(windowOf, unit);
        windowOf[unit] = window == null ? 0 : placeOfWindow.computeIfAbsent(window, this::parsed);
    }

    /// After all machines. Nodes that the cluster lists need never have come.
    ///
    /// @param typesAndCounts as `generic:2`
    public void cluster(int unit, String name, String[] nodes, String[] typesAndCounts) {
        clusterNames.add(unit, name);
        claims.cluster(name, nodes, names);
        if (nodes.length == 0) {
            return;
        }
        String[] inOrder = nodes.clone();
        Arrays.sort(inOrder);
        List<List<String>> roles = RolePlacement.byNode(inOrder.length, typesAndCounts);
        for (int position = 0; position < inOrder.length; position++) {
            int machine = names.find(inOrder[position]);
            if (machine != 0 && unitOf[machine] == unit) {
                Kind alone = kinds.get(kindOf[machine]);
                kindOf[machine] = place(new Kind(
                        alone.product(),
                        alone.roles(),
                        alone.declaredRoles(),
                        position,
                        roles.get(position),
                        alone.source(),
                        alone.unknownSince()));
            }
        }
    }

    /// The unit keeps the ring that it has had, whichever units have joined or left since.
    public void ring(int unit, int ring) {
        keptRings.put(unit, ring);
    }

    /// @param votes only its settings count, and not which nodes are up
    /// @param witnessHost null if it is unknown; it need not be registered
    public void quorum(
            int unit, String cluster, List<String> nodes, Quorum votes, String witnessHost, boolean witnessUnknown) {
        Quorum allUp = Quorum.of(nodes.size(), votes.witness(), votes.voteless(), votes.mode());
        clusters.add(new DependencyResolver.ListedCluster(
                unit,
                cluster,
                nodes.stream().sorted().toList(),
                quorums.computeIfAbsent(allUp, same -> same),
                witnessHost,
                witnessUnknown));
    }

    /// Its machines need not be registered.
    public void group(MachineGroup group) {
        groups.add(group);
    }

    public Topology build(int revision, Policy policy, long seed) {
        Map<Integer, Integer> kept = keptRings;
        keptRings = Map.of();
        applications = registered(Applications.of(policy.allApplications()));
        applicationOf = new String[applications.isEmpty() ? 0 : names.last() + 1];
        applications.machines().forEach(name -> applicationOf[names.find(name)] = applications.applicationOf(name));
        return build(
                revision,
                new Source(this, policy, seed),
                machines -> divided(
                        machines, undivided(machines), policy, seed, unit -> kept.getOrDefault(unit, RingUnit.NEW)));
    }

    private Applications registered(Applications declared) {
        if (declared.isEmpty()) {
            return declared;
        }
        Set<String> services = new HashSet<>();
        groups.forEach(group -> services.add(group.name()));
        clusters.forEach(cluster -> services.add(cluster.name()));
        return declared.retaining(this::has, need -> has(need) || services.contains(need));
    }

    Applications applications() {
        return applications;
    }

    /// What a topology was built from.
    record Source(TopologyBuilder builder, Policy policy, long seed) {
        /// See [Topology#withReports].
        Topology withReports(Topology before, int reports, Collection<RegisteredMachine> changed) {
            TopologyBuilder next = new TopologyBuilder(builder);
            next.reports(reports);
            changed.forEach(next::reported);
            next.clusters.forEach(cluster ->
                    next.claims.cluster(cluster.name(), cluster.nodes().toArray(String[]::new), next.names));
            return next.build(
                    before.revision(),
                    new Source(next, policy, seed),
                    machines -> machines.hasRingInputsOf(before.machineTable())
                            ? before.unitTable()
                            : next.divided(machines, before.unitTable(), policy, seed, before::keptRing));
        }
    }

    private Topology build(int revision, Source source, Function<Machines, Units> division) {
        Policy policy = source.policy();

        MachineIndex index = new MachineIndex(names, unitOf);
        DependencyResolver dependencies = new DependencyResolver(index, clusters, claims.claimants(index), policy);
        ControllerServices controllers = new ControllerServices(
                index,
                withRole(MachineRole.DOMAIN_CONTROLLER, index),
                withRole(MachineRole.READ_ONLY_CONTROLLER, index),
                groups,
                domains);
        ServiceMap services = dependencies.services(groups, controllers, vms);
        List<Dependencies.Place> hypervisors = new ArrayList<>(withRole(MachineRole.HYPER_V, index));
        vms.hosts().map(index::place).forEach(hypervisors::add);
        HostedMachines hosts = HostedMachines.of(services, services.allowingOutagesOfDomains(policy), hypervisors);
        Machines machines = new Machines(
                names,
                unitOf,
                kindOf,
                List.copyOf(kinds),
                applicationOf,
                claims.open(machine -> kinds.get(kindOf[machine]).product()),
                hosts,
                controllers.domains());
        Units units = division.apply(machines);
        orders.forEach(order -> dependencies.order(order.first(), order.then()));
        return new Topology(
                revision,
                reports,
                source,
                machines,
                units,
                dependencies.resolve(services, hosts, controllers, applications),
                policy.windowsOfRings(),
                IntStream.range(0, policy.rings().size())
                        .mapToObj(ring -> ExtraWindows.ofRing(policy, ring))
                        .toList());
    }

    private Units undivided(Machines machines) {
        int[] starts = starts();
        return new Units(
                clusterNames,
                starts,
                members(machines, starts),
                windowOf,
                windows,
                new int[starts.length],
                new int[0],
                new int[0],
                new BitSet(),
                false);
    }

    /// Assigns the rings and batches, and notes the order.
    private Units divided(Machines machines, Units units, Policy policy, long seed, IntUnaryOperator kept) {
        if (policy.rings().size() <= 1
                && !policy.hasBatchesOrOrder()
                && policy.allExtraWindows().isEmpty()) {
            return units;
        }
        RingUnits all = new RingUnits(machines, units, policy, kept, machine -> RingUnit.Takes.UNKNOWN);
        RingAssignment assignment = RingAssignment.of(all, policy, seed, RingAssignment.Moves.NONE);
        orders = assignment.order().stream()
                .map(step -> new Order(all.places(step.first()), all.places(step.then())))
                .toList();
        return units.assigned(assignment);
    }

    private List<Dependencies.Place> withRole(String role, MachineIndex index) {
        return IntStream.rangeClosed(1, names.last())
                .filter(machine ->
                        names.has(machine) && kinds.get(kindOf[machine]).roles().contains(role))
                .mapToObj(index::place)
                .toList();
    }

    private static int[] holding(int[] table, int index) {
        return index < table.length ? table : Arrays.copyOf(table, index + index / 4 + 1);
    }

    private int place(Kind kind) {
        return placeOfKind.computeIfAbsent(kind, one -> {
            kinds.add(one);
            return kinds.size() - 1;
        });
    }

    private int parsed(String window) {
        windows.add(MaintenanceWindow.parse(window));
        return windows.size() - 1;
    }

    private static Set<String> roleSet(String joined) {
        return joined.isEmpty() ? Set.of() : Set.copyOf(new HashSet<>(List.of(joined.split(","))));
    }

    /// Counts the machines of each unit, and adds up.
    private int[] starts() {
        int[] starts = new int[windowOf.length + 1];
        for (int machine = 1; machine <= names.last(); machine++) {
            if (names.has(machine)) {
                starts[unitOf[machine] + 1]++;
            }
        }
        Arrays.parallelPrefix(starts, Integer::sum);
        return starts;
    }

    private int[] members(Machines machines, int[] starts) {
        int[] members = new int[starts[starts.length - 1]];
        int[] next = starts.clone();
        for (int machine = 1; machine <= names.last(); machine++) {
            if (names.has(machine)) {
                members[next[unitOf[machine]]++] = machine;
            }
        }
        for (int unit = 1; unit < starts.length - 1; unit++) {
            if (starts[unit + 1] - starts[unit] > 1) {
                int[] own = Arrays.stream(members, starts[unit], starts[unit + 1])
                        .mapToObj(machines::member)
                        .sorted(IN_UPDATE_ORDER)
                        .mapToInt(Member::number)
                        .toArray();
                System.arraycopy(own, 0, members, starts[unit], own.length);
            }
        }
        return members;
    }
}
