package io.hotfleet.planner.cluster;

import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.message.HostText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.planner.cluster.Dependencies.Place;
import io.hotfleet.planner.machine.Member;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// What the placements of a [ServiceMap] mean for restarts. A host's restart is an outage of each guest that stays on
/// it, and of that guest's own guests. Guests that migrate, hosts outside the fleet, racks and sites play no part.
/// Immutable.
@NullMarked
public final class HostedMachines {
    public static final HostedMachines NONE = new HostedMachines();

    private final Map<Integer, Map<Integer, Carried>> byHost = new TreeMap<>();
    private final Map<Integer, List<Carried>> byGuest = new HashMap<>();
    private final Map<Integer, List<Stake>> stakes = new HashMap<>();
    private final Map<Integer, List<OrderStake>> orderStakes = new HashMap<>();
    private final Map<Integer, List<Service>> stopped = new HashMap<>();
    private final Map<Integer, List<Service>> holding = new HashMap<>();
    private final Map<Integer, List<int[]>> neighbours = new HashMap<>();
    private final BitSet machines = new BitSet();

    /// A guest that goes down when a host restarts.
    ///
    /// @param declared false if that is known only from a host's report
    public record Carried(Place guest, Place host, boolean declared) {}

    /// A restart takes a participant of a service down, and at least one participant is a guest.
    ///
    /// @param via that participant: the restarting machine itself, or its guest
    /// @param hosts those of all participants
    public record Stake(Place via, Service service, List<Place> hosts) {}

    /// One entry of the policy's order.
    record Order(List<Place> first, List<Place> then) {}

    /// A restart takes a machine on one side of an order down, and a machine on either side is a guest.
    ///
    /// @param via that machine: the restarting one itself, or its guest
    /// @param others the other side
    /// @param relation what they are to it
    /// @param hosts those of the other side
    public record OrderStake(Place via, List<Place> others, Relation relation, List<Place> hosts) {}

    private HostedMachines() {}

    /// @param hypervisors the machines that have that role or have listed virtual machines, even if no guest is known
    public static HostedMachines of(ServiceMap map, Policy policy, List<Place> hypervisors) {
        if (map.placements().guests().isEmpty() || !policy.coordinated()) {
            return NONE;
        }
        HostedMachines built = new HostedMachines();
        Placements placements = map.placements();
        Set<Place> allHosts = new HashSet<>(hypervisors);
        placements.guests().forEach(guest -> allHosts.add(guest.host()));
        boolean hasHostOutside = placements.domainsOn(0).stream()
                .anyMatch(domain -> domain.spec().host() != null);
        List<Place> hosts = placements.guests().stream()
                .filter(Placements.Guest::stays)
                .map(Placements.Guest::host)
                .distinct()
                .toList();
        for (Place host : hosts) {
            ServiceMap.Loss loss = map.lossOf(Set.of(host.machine()), Set.of());
            built.addHost(host, loss, placements);
            boolean hasOtherHost = hasHostOutside
                    || placements.drains(host.machine())
                    || allHosts.stream().anyMatch(other -> !loss.machines().contains(other.machine()));
            built.addStopped(
                    host.machine(), loss, service -> !RestartException.mayStop(service, map, policy, hasOtherHost));
        }
        map.takingTurns().forEach(built::addService);
        return built;
    }

    private void addHost(Place host, ServiceMap.Loss loss, Placements placements) {
        Map<Integer, Carried> carried = new TreeMap<>();
        Deque<Carried> open = new ArrayDeque<>(List.of(new Carried(host, host, true)));
        while (!open.isEmpty()) {
            Carried outer = open.remove();
            for (Placements.Guest guest : placements.guestsOf(outer.guest().machine())) {
                int machine = guest.place().machine();
                // Only the restarting host is drained. A nested one is saved with all its guests.
                boolean goesDown = guest.stays()
                        || (!outer.guest().equals(host) && loss.machines().contains(machine));
                Carried inner = new Carried(guest.place(), host, outer.declared() && guest.report() == null);
                Carried known = carried.get(machine);
                if (goesDown && (known == null || (inner.declared() && !known.declared()))) {
                    carried.put(machine, inner);
                    open.add(inner);
                }
            }
        }
        byHost.put(host.machine(), carried);
        int[] ofHost = {host.unit()};
        for (Carried one : carried.values()) {
            byGuest.computeIfAbsent(one.guest().machine(), absent -> new ArrayList<>(1))
                    .add(one);
            relate(one.guest(), ofHost);
        }
        relate(
                host,
                carried.values().stream().mapToInt(one -> one.guest().unit()).toArray());
    }

    /// A cluster that cannot spare the host as its own node or witness is left to the rule of quorum.
    private void addStopped(int host, ServiceMap.Loss loss, Predicate<Service> mayNotStop) {
        for (Service service : loss.services()) {
            if (service.participants().stream().anyMatch(one -> carries(host, one.machine()))) {
                stopped.computeIfAbsent(host, absent -> new ArrayList<>()).add(service);
                if (mayNotStop.test(service)) {
                    holding.computeIfAbsent(host, absent -> new ArrayList<>()).add(service);
                }
            }
        }
    }

    private void addService(Service service) {
        Set<Place> involved = new LinkedHashSet<>(service.participants());
        List<Place> hosts = hostsOf(involved);
        involved.addAll(service.claimants());
        if (involved.stream().noneMatch(one -> byGuest.containsKey(one.machine()))) {
            return;
        }
        for (Place via : List.copyOf(involved)) {
            Stake stake = new Stake(via, service, hosts);
            stakes.computeIfAbsent(via.machine(), absent -> new ArrayList<>(1)).add(stake);
            for (Carried carried : hostsOf(via.machine())) {
                stakes.computeIfAbsent(carried.host().machine(), absent -> new ArrayList<>())
                        .add(stake);
                involved.add(carried.host());
            }
        }
        int[] units = involved.stream().mapToInt(Place::unit).distinct().toArray();
        involved.forEach(place -> relate(place, units));
    }

    /// The order is resolved after the rings, which depend on the hosts that are held.
    HostedMachines withOrders(List<Order> orders) {
        if (isEmpty() || orders.isEmpty()) {
            return this;
        }
        HostedMachines built = new HostedMachines();
        built.byHost.putAll(byHost);
        built.byGuest.putAll(byGuest);
        built.stakes.putAll(stakes);
        built.stopped.putAll(stopped);
        built.holding.putAll(holding);
        neighbours.forEach((unit, others) -> built.neighbours.put(unit, new ArrayList<>(others)));
        built.machines.or(machines);
        for (Order order : orders) {
            if (!hostsOf(order.first()).isEmpty() || !hostsOf(order.then()).isEmpty()) {
                built.addSide(order.then(), order.first(), Relation.FIRST);
                built.addSide(order.first(), order.then(), Relation.THEN);
            }
        }
        return built;
    }

    private void addSide(List<Place> side, List<Place> others, Relation relation) {
        List<Place> hosts = hostsOf(others);
        int[] units = Stream.concat(others.stream(), hosts.stream())
                .mapToInt(Place::unit)
                .distinct()
                .toArray();
        Set<Place> involved = new LinkedHashSet<>(side);
        for (Place via : side) {
            OrderStake stake = new OrderStake(via, others, relation, hosts);
            orderStakes
                    .computeIfAbsent(via.machine(), absent -> new ArrayList<>(1))
                    .add(stake);
            for (Carried carried : hostsOf(via.machine())) {
                // A host needs one stake, however many of its guests are on this side.
                if (involved.add(carried.host())) {
                    orderStakes
                            .computeIfAbsent(carried.host().machine(), absent -> new ArrayList<>(1))
                            .add(stake);
                }
            }
        }
        involved.forEach(place -> relate(place, units));
    }

    private List<Place> hostsOf(Collection<Place> guests) {
        return guests.stream()
                .flatMap(one -> hostsOf(one.machine()).stream())
                .map(Carried::host)
                .distinct()
                .toList();
    }

    private void relate(Place place, int[] units) {
        machines.set(place.machine());
        neighbours.computeIfAbsent(place.unit(), absent -> new ArrayList<>(1)).add(units);
    }

    public boolean isEmpty() {
        return byHost.isEmpty();
    }

    /// Whether it is a host, a guest that stays, or a partner of such a guest in a service or an order.
    public boolean concerns(int machine) {
        return machines.get(machine);
    }

    public boolean concernsUnit(int unit) {
        return neighbours.containsKey(unit);
    }

    BitSet machines() {
        return machines;
    }

    Set<Integer> units() {
        return neighbours.keySet();
    }

    /// In ascending order.
    public Set<Integer> hosts() {
        return Collections.unmodifiableSet(byHost.keySet());
    }

    public Collection<Carried> guestsOf(int host) {
        return byHost.getOrDefault(host, Map.of()).values();
    }

    public List<Carried> hostsOf(int guest) {
        return byGuest.getOrDefault(guest, List.of());
    }

    public boolean carries(int host, int guest) {
        return byHost.getOrDefault(host, Map.of()).containsKey(guest);
    }

    public List<Stake> stakes(int machine) {
        return stakes.getOrDefault(machine, List.of());
    }

    public List<OrderStake> orderStakes(int machine) {
        return orderStakes.getOrDefault(machine, List.of());
    }

    /// A service from which the restart of either machine takes a participant, and that cannot spare both.
    public Optional<Service> sharedService(int machine, int other) {
        List<Service> theirs = stakes(other).stream().map(Stake::service).toList();
        return stakes(machine).stream()
                .map(Stake::service)
                .filter(service -> service.spare() <= 1 && theirs.contains(service))
                .findFirst();
    }

    /// The services that the host's restart stops even if everything else is up.
    public List<Service> stoppedBy(int host) {
        return stopped.getOrDefault(host, List.of());
    }

    /// Those of them that may not stop, so that the host may not restart.
    public List<Service> heldBy(int host) {
        return holding.getOrDefault(host, List.of());
    }

    public boolean isHeld(int host) {
        return !holding.isEmpty() && holding.containsKey(host);
    }

    public Optional<Message> whyHeld(Member host) {
        if (!isHeld(host.number())) {
            return Optional.empty();
        }
        String services = heldBy(host.number()).stream().map(Service::name).collect(Collectors.joining(", "));
        return Optional.of(HostText.RESTART_STOPS_SERVICES.of(host.name(), services));
    }

    /// These units, their hosts and guests, and the units with a stake in the same services and orders. Unlike
    /// [Dependencies#connected], it goes only one step, because hosts connect almost all of a virtual estate.
    public Set<Integer> withNeighbours(Collection<Integer> units) {
        Set<Integer> found = new HashSet<>(units);
        Set<int[]> followed = Collections.newSetFromMap(new IdentityHashMap<>());
        for (Integer unit : isEmpty() ? List.<Integer>of() : units) {
            for (int[] others : neighbours.getOrDefault(unit, List.of())) {
                if (followed.add(others)) {
                    for (int other : others) {
                        found.add(other);
                    }
                }
            }
        }
        return found;
    }
}
