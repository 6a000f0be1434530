package io.hotfleet.planner.cluster;

import io.hotfleet.domain.cluster.ControllerDomains;
import io.hotfleet.domain.cluster.GroupLimits;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.WaitText;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The one model of what depends on what in a fleet: its services and placements ([ServiceMap]), its order, and the
/// relations between machines that follow from them.
///
/// Machines are *related* if they must not be unavailable at the same time although they may belong
/// to different units: the host of a cluster's witness and each node of that cluster, and the machines of a group. The
/// relation is symmetric but not transitive: two clusters whose witnesses share a host are not related to each other.
///
/// A group with limits lets several of its members be unavailable, so they are counted instead of compared in pairs.
///
/// Stand-alone machines that report the same cluster are related like those of a group. If that cluster is declared,
/// they also need its nodes, but the nodes do not need them.
///
/// Hosts and their guests count as related, but have no links: [HostedMachines] has what they wait for.
///
/// The same holds for a needed server and those that its restart interrupts, which [Needs] has.
///
/// The two sides of an order are related too, but a machine in `first` does not need those in `then` to be up.
///
/// Domain controllers that no group covers are related to all other controllers, which they need only as a whole.
///
/// Only registered machines appear here. Immutable once built. `RestartCheck` enforces it.
@NullMarked
public final class Dependencies {
    public static final Dependencies NONE = new Builder().build(ServiceMap.NONE, HostedMachines.NONE, Needs.NONE);

    private final Map<Integer, List<Tie>> ties;
    private final Map<Integer, Integer> hostOfCluster;
    private final Map<Integer, List<Integer>> clustersOfHost;
    private final Map<Integer, Integer> serverOfCluster;
    private final Set<Integer> unknownWitnesses;
    private final Map<Integer, Integer> chains;
    private final List<Group> groups;
    private final ServiceMap serviceMap;
    private final HostedMachines hosts;
    private final Needs needs;
    private final ControllerDomains controllerDomains;
    private final Map<Integer, List<Tie>> tiesOfUnit;
    private final BitSet relatedMachines = new BitSet();
    private final BitSet relatedUnits = new BitSet();

    /// A registered machine, by its number and that of its unit.
    public record Place(int machine, int unit) {}

    /// A related machine.
    ///
    /// @param why a clause such as `both are in group dcs`, in which "it" is the related machine
    public record Link(int machine, int unit, Message why, Relation relation) {
        /// See [Relation#isNeeded].
        public boolean needed() {
            return relation.isNeeded();
        }
    }

    /// @param machines the registered ones, in ascending order
    /// @param unregistered the listed names that match no machine
    public record Group(MachineGroup spec, List<Integer> machines, List<String> unregistered) {
        public String name() {
            return spec.name();
        }

        /// Below this number of machines, the group is down.
        public int needed() {
            return spec.limits().needed(machines.size());
        }
    }

    /// The machines to which another one is related for one reason. The members of a group share one instance.
    private record Tie(Message why, SortedMap<Integer, Integer> unitByMachine, List<Integer> units, Relation relation) {
        static Tie of(Message why, Collection<Place> places, Relation relation) {
            SortedMap<Integer, Integer> unitByMachine = new TreeMap<>();
            places.forEach(place -> unitByMachine.put(place.machine(), place.unit()));
            return new Tie(why, unitByMachine, List.copyOf(new TreeSet<>(unitByMachine.values())), relation);
        }

        void addLinks(int machine, List<Link> links) {
            unitByMachine.forEach((other, unit) -> {
                if (other != machine) {
                    links.add(new Link(other, unit, why, relation));
                }
            });
        }
    }

    private Dependencies(Builder built, ServiceMap serviceMap, HostedMachines hosts, Needs needs) {
        this.serviceMap = serviceMap;
        this.needs = needs;
        this.hosts = hosts;
        controllerDomains = built.controllerDomains;
        relatedMachines.or(hosts.machines());
        hosts.units().forEach(unit -> built.tiesOfUnit.putIfAbsent(unit, List.of()));
        for (Place place : needs.concerned()) {
            relatedMachines.set(place.machine());
            built.tiesOfUnit.putIfAbsent(place.unit(), List.of());
        }
        ties = built.ties;
        tiesOfUnit = new LinkedHashMap<>(built.tiesOfUnit);
        ties.keySet().forEach(relatedMachines::set);
        tiesOfUnit.keySet().forEach(relatedUnits::set);
        hostOfCluster = built.hostOfCluster;
        clustersOfHost = built.clustersOfHost;
        serverOfCluster = built.serverOfCluster;
        unknownWitnesses = Set.copyOf(built.unknownWitnesses);
        chains = OrderChains.byUnit(built.orders);
        groups = List.copyOf(built.groups);
    }

    public ServiceMap serviceMap() {
        return serviceMap;
    }

    public HostedMachines hosts() {
        return hosts;
    }

    public Needs needs() {
        return needs;
    }

    public ControllerDomains controllerDomains() {
        return controllerDomains;
    }

    /// The guests that go down with the machine's restart, and the servers that it interrupts.
    public List<Place> affectedBy(int machine) {
        if (!hasMachine(machine)) {
            return List.of();
        }
        return Stream.concat(
                        hosts.guestsOf(machine).stream().map(HostedMachines.Carried::guest),
                        needs.interruptedBy(machine).stream().map(Needs.Interrupted::server))
                .distinct()
                .toList();
    }

    /// Whether no machine is related to another.
    public boolean isEmpty() {
        return relatedMachines.isEmpty();
    }

    public boolean hasMachine(int machine) {
        return machine >= 0 && relatedMachines.get(machine);
    }

    /// Whether nothing but needs can relate it to machines outside its own cluster.
    public boolean hasOnlyNeeds(int machine) {
        return !ties.containsKey(machine) && !hosts.concerns(machine);
    }

    public boolean hasUnit(int unit) {
        return unit >= 0 && relatedUnits.get(unit);
    }

    /// The units that have a related machine, in ascending order.
    public Set<Integer> units() {
        return Collections.unmodifiableSet(tiesOfUnit.keySet());
    }

    /// The machines to which this one is related. One that is related for several reasons appears once for each.
    public List<Link> links(int machine) {
        List<Link> links = new ArrayList<>();
        for (Tie tie : ties.getOrDefault(machine, List.of())) {
            if (tie.relation() != Relation.CLAIMANT) {
                tie.addLinks(machine, links);
            }
        }
        return links;
    }

    /// The units that are updated before this machine: one list for each entry of the order, which all its machines
    /// share.
    public List<List<Integer>> firsts(int machine) {
        return ties.containsKey(machine)
                ? ties(machine, Relation.FIRST).map(Tie::units).toList()
                : List.of();
    }

    public boolean hasOrder() {
        return !chains.isEmpty();
    }

    /// How many machines wait for the unit one after another, at most.
    public int chainAfter(int unit) {
        return chains.getOrDefault(unit, 0);
    }

    /// The domain controllers from which only their role keeps this one apart.
    public List<Link> controllers(int machine) {
        return linksOn(Relation.CONTROLLER, machine);
    }

    /// The nodes of the declared cluster that this machine claims.
    public List<Link> claimedNodes(int machine) {
        return linksOn(Relation.CLAIMED_NODE, machine);
    }

    /// The stand-alone machines that claim this node's cluster.
    public List<Link> claimants(int machine) {
        return linksOn(Relation.CLAIMANT, machine);
    }

    private List<Link> linksOn(Relation relation, int machine) {
        List<Link> links = new ArrayList<>();
        for (Tie tie : ties.getOrDefault(machine, List.of())) {
            if (tie.relation() == relation) {
                tie.addLinks(machine, links);
            }
        }
        return links;
    }

    private Stream<Tie> ties(int machine, Relation relation) {
        return ties.getOrDefault(machine, List.of()).stream().filter(tie -> tie.relation() == relation);
    }

    /// The reason of a [Link] between two members of a group.
    public static Message whyInGroup(String name, GroupLimits limits, int members) {
        if (limits.isProposed()) {
            return WaitText.SAME_PROPOSED_GROUP.of(name);
        }
        int spare = limits.spare(members);
        return spare > 1 ? WaitText.SAME_LIMITED_GROUP.of(name, spare) : WaitText.SAME_GROUP.of(name);
    }

    /// Whether two machines never restart at once, because they are linked or their group can spare only one.
    public boolean takeTurns(int machine, int other) {
        return link(machine, other).isPresent()
                || serviceMap.servicesOf(machine).stream()
                        .filter(service -> service.isLimited() && service.spare() <= 1)
                        .anyMatch(serviceMap.servicesOf(other)::contains);
    }

    /// How the other machine is related to the first; empty if it is not, or only through a group with limits.
    public Optional<Link> link(int machine, int other) {
        for (Tie tie : ties.getOrDefault(machine, List.of())) {
            Integer unit = tie.unitByMachine().get(other);
            boolean isBinding = tie.relation() != Relation.CLAIMANT && tie.relation() != Relation.LIMITED_GROUP;
            if (unit != null && other != machine && isBinding) {
                return Optional.of(new Link(other, unit, tie.why(), tie.relation()));
            }
        }
        return Optional.empty();
    }

    /// The units that can be reached from these through any number of links, in ascending order. A unit without
    /// related machines contributes nothing, not even itself.
    public List<Integer> connected(Collection<Integer> units) {
        BitSet reached = new BitSet();
        List<Integer> found = new ArrayList<>();
        Set<Tie> followed = Collections.newSetFromMap(new IdentityHashMap<>());
        reach(units, reached, found);
        for (int i = 0; i < found.size(); i++) {
            for (Tie tie : tiesOfUnit.getOrDefault(found.get(i), List.of())) {
                if (followed.add(tie)) {
                    reach(tie.units(), reached, found);
                }
            }
        }
        found.sort(null);
        return found;
    }

    /// These units, and all whose state a decision about them may read. That includes what their neighbours wait for,
    /// because a unit yields only to one that is ready.
    public Set<Integer> readFor(Collection<Integer> units) {
        Set<Integer> neighbours = hosts.withNeighbours(needs.withNeighbours(units));
        neighbours.addAll(connected(neighbours));
        return hosts.withNeighbours(neighbours);
    }

    /// These units, and those that are one step away across hosts or needs.
    public Set<Integer> withNeighbours(Collection<Integer> units) {
        Set<Integer> found = hosts.withNeighbours(units);
        found.addAll(needs.withNeighbours(units));
        return found;
    }

    /// The other participants of the machine's services that can move between hosts, each with its last known host.
    public Stream<Placements.Guest> migratingPartners(int machine) {
        return serviceMap.servicesOf(machine).stream()
                .flatMap(service -> service.participants().stream())
                .filter(partner -> partner.machine() != machine)
                .flatMap(partner -> serviceMap.placements().hostsOf(partner.machine()).stream())
                .filter(guest -> !guest.stays());
    }

    /// The units that have one of the [#migratingPartners] on this host.
    public IntStream unitsWithPartnersOn(int host) {
        return serviceMap.placements().guestsOf(host).stream()
                .filter(guest -> !guest.stays())
                .flatMap(guest -> serviceMap.servicesOf(guest.place().machine()).stream())
                .flatMap(service -> service.participants().stream())
                .mapToInt(Place::unit);
    }

    /// The units whose state decides whether a machine of this unit may restart.
    public Set<Integer> unitsBeside(int machine, int unit) {
        Set<Integer> found = hosts.withNeighbours(List.of(unit));
        needs.forUnitsBeside(machine, found::add);
        ties.getOrDefault(machine, List.of()).forEach(tie -> found.addAll(tie.units()));
        for (Service service : hasMachine(machine) ? serviceMap.servicesOf(machine) : List.<Service>of()) {
            service.participants().forEach(place -> found.add(place.unit()));
        }
        migratingPartners(machine)
                .forEach(guest ->
                        found.addAll(List.of(guest.place().unit(), guest.host().unit())));
        return found;
    }

    private void reach(Collection<Integer> units, BitSet reached, List<Integer> found) {
        for (Integer unit : units) {
            if (hasUnit(unit) && !reached.get(unit)) {
                reached.set(unit);
                found.add(unit);
            }
        }
    }

    /// The machine that hosts the witness of the cluster with this unit number; 0 if no registered machine does.
    public int witnessHost(int cluster) {
        return hostOfCluster.getOrDefault(cluster, 0);
    }

    /// The units of the clusters whose witness may be on any machine.
    public Set<Integer> unknownWitnesses() {
        return unknownWitnesses;
    }

    /// The unit number of the other cluster that serves this cluster's witness; empty if none does. Only figures follow
    /// from this, because a group keeps the restarts of both clusters apart.
    public Optional<Integer> witnessCluster(int cluster) {
        return Optional.ofNullable(serverOfCluster.get(cluster));
    }

    /// The unit numbers of the clusters whose witness this machine hosts.
    public List<Integer> witnessed(int machine) {
        return clustersOfHost.getOrDefault(machine, List.of());
    }

    /// In the order in which they were added.
    public List<Group> groups() {
        return groups;
    }

    /// Build only once.
    public static final class Builder {
        private final Map<Integer, List<Tie>> ties = new HashMap<>();
        private final SortedMap<Integer, List<Tie>> tiesOfUnit = new TreeMap<>();
        private final Map<Integer, Integer> hostOfCluster = new HashMap<>();
        private final Map<Integer, List<Integer>> clustersOfHost = new HashMap<>();
        private final Map<Integer, Integer> serverOfCluster = new HashMap<>();
        private final Set<Integer> unknownWitnesses = new HashSet<>();
        private final List<Group> groups = new ArrayList<>();
        private final List<HostedMachines.Order> orders = new ArrayList<>();
        private ControllerDomains controllerDomains = ControllerDomains.NONE;

        /// @param unit of the cluster. Without coordination its nodes are units of their own, and it has no votes
        public void witness(String cluster, int unit, List<Place> nodes, Place host) {
            if (nodes.isEmpty()) {
                return;
            }
            add(host, Tie.of(WaitText.NODE_OF_WITNESSED.of(cluster), nodes, Relation.WITNESS));
            Tie toHost = Tie.of(WaitText.HOSTS_WITNESS.of(cluster), List.of(host), Relation.WITNESS);
            nodes.forEach(node -> add(node, toHost));
            if (nodes.getFirst().unit() == unit) {
                hostOfCluster.put(unit, host.machine());
                clustersOfHost
                        .computeIfAbsent(host.machine(), unused -> new ArrayList<>())
                        .add(unit);
            }
        }

        public void unknownWitness(int cluster) {
            unknownWitnesses.add(cluster);
        }

        public void witnessCluster(int cluster, int server) {
            serverOfCluster.put(cluster, server);
        }

        public void group(MachineGroup group, Collection<Place> machines, List<String> unregistered) {
            Tie tie = Tie.of(
                    whyInGroup(group.name(), group.limits(), machines.size()),
                    machines,
                    group.limits().isDefault() ? Relation.GROUP : Relation.LIMITED_GROUP);
            groups.add(new Group(group, List.copyOf(tie.unitByMachine().keySet()), unregistered));
            if (tie.unitByMachine().size() > 1) {
                tie.unitByMachine().forEach((machine, unit) -> add(new Place(machine, unit), tie));
            }
        }

        public void controllerDomains(ControllerDomains domains) {
            controllerDomains = domains;
        }

        /// After the groups. One covers a controller if it is meant for controllers, or has a second one.
        ///
        /// @param standingAlone those that a group without other members covers
        /// @param readOnly those that cannot be the second one for a writable controller
        public void controllers(List<Place> all, Set<Place> standingAlone, Set<Place> readOnly) {
            Set<Integer> replicas = readOnly.stream().map(Place::machine).collect(Collectors.toSet());
            Set<Integer> numbers = all.stream().map(Place::machine).collect(Collectors.toSet());
            Set<Integer> covered = groups.stream()
                    .filter(group -> group.spec().machines().size() > 1)
                    .filter(group -> group.spec().kind() == MachineGroup.Kind.DOMAIN_CONTROLLERS
                            || group.machines().stream()
                                            .filter(numbers::contains)
                                            .count()
                                    > 1)
                    // A group with limits may let its controllers restart together.
                    .filter(group -> group.spec().limits().isDefault())
                    .flatMap(group -> coveredBy(group, replicas))
                    .collect(Collectors.toSet());
            List<Place> uncovered = all.stream()
                    .filter(one -> !covered.contains(one.machine()) && !standingAlone.contains(one))
                    .toList();
            if (all.size() > 1 && !uncovered.isEmpty()) {
                Tie toAll = Tie.of(WaitText.BOTH_CONTROLLERS.of(), all, Relation.CONTROLLER);
                Tie toUncovered = Tie.of(WaitText.BOTH_CONTROLLERS.of(), uncovered, Relation.CONTROLLER);
                all.forEach(
                        one -> add(one, toUncovered.unitByMachine().containsKey(one.machine()) ? toAll : toUncovered));
            }
        }

        private static Stream<Integer> coveredBy(Group group, Set<Integer> readOnly) {
            List<Integer> replicas =
                    group.machines().stream().filter(readOnly::contains).toList();
            boolean hasOneWritable = !replicas.isEmpty() && group.machines().size() - replicas.size() == 1;
            return hasOneWritable ? replicas.stream() : group.machines().stream();
        }

        /// @param declared the cluster's registered nodes; empty if it is not declared
        public void claimedCluster(String name, List<Place> nodes, List<Place> declared) {
            if (!declared.isEmpty()) {
                Tie toDeclared = Tie.of(WaitText.SAME_CLAIM.of(name), declared, Relation.CLAIMED_NODE);
                Tie toClaimants = Tie.of(WaitText.SAME_CLAIM.of(name), nodes, Relation.CLAIMANT);
                nodes.forEach(node -> add(node, toDeclared));
                declared.forEach(node -> add(node, toClaimants));
            }
            if (nodes.size() > 1) {
                Tie tie = Tie.of(WaitText.SAME_CLAIM.of(name), nodes, Relation.FELLOW_CLAIMANT);
                nodes.forEach(node -> add(node, tie));
            }
        }

        public void order(List<Place> first, List<Place> then) {
            orders.add(new HostedMachines.Order(first, then));
            Tie toFirst = Tie.of(WaitText.COMES_FIRST.of(), first, Relation.FIRST);
            Tie toThen = Tie.of(WaitText.COMES_LATER.of(), then, Relation.THEN);
            first.forEach(place -> add(place, toThen));
            then.forEach(place -> add(place, toFirst));
        }

        public Dependencies build(ServiceMap serviceMap, HostedMachines hosts, Needs needs) {
            return new Dependencies(this, serviceMap, hosts.withOrders(orders), needs);
        }

        private void add(Place place, Tie tie) {
            ties.computeIfAbsent(place.machine(), unused -> new ArrayList<>()).add(tie);
            tiesOfUnit
                    .computeIfAbsent(place.unit(), unused -> new ArrayList<>())
                    .add(tie);
        }
    }
}
