package io.hotfleet.planner.registry;

import io.hotfleet.domain.cluster.Placement;
import io.hotfleet.planner.cluster.Dependencies.Place;
import io.hotfleet.planner.cluster.Placements;
import io.hotfleet.planner.cluster.Service;
import io.hotfleet.planner.cluster.ServiceMap;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.restart.Availability;
import io.hotfleet.planner.restart.RelatedMachines;
import io.hotfleet.planner.restart.RestartRules;
import io.hotfleet.planner.restart.Restraints;
import io.hotfleet.planner.state.FleetTransaction;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.planner.unit.UnitSnapshot;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/// The services of a live fleet as they stand now: where their members run, and what is down.
///
/// @param down the machines that are down, paused or outside their cluster, other than for a restart that is on time
/// @param failedWitnesses the units of their clusters
public record PresentServices(Topology topology, ServiceMap map, Set<Integer> down, Set<Integer> failedWitnesses) {
    /// This reads the whole fleet.
    ///
    /// @param neverSeen the names of the machines without an agent, which are down only if their host is, or
    ///     says so
    public static PresentServices of(FleetTransaction in, Set<String> neverSeen) {
        LiveContext context = in.context();
        Topology topology = context.topology();
        List<Service> services = topology.dependencies().serviceMap().services();
        Placements placements = topology.dependencies().serviceMap().placements();
        Set<Integer> units = new HashSet<>();
        services.forEach(service -> service.participants().forEach(place -> units.add(place.unit())));
        placements.guests().forEach(guest -> units.add(guest.host().unit()));
        Set<Integer> down = new TreeSet<>();
        Set<Integer> failedWitnesses = new TreeSet<>();
        Map<Integer, UnitSnapshot> snapshots = context.load(units);
        Availability availability = availability(context, snapshots, neverSeen);
        for (UnitSnapshot unit : snapshots.values()) {
            for (Member member : unit.unit().members()) {
                if (availability.isOutOfService(unit, member.number(), context.minute())) {
                    down.add(member.number());
                }
            }
            if (unit.cluster() != null && availability.hasFailedWitness(unit)) {
                failedWitnesses.add(unit.unit().number());
            }
        }
        return new PresentServices(
                topology,
                new ServiceMap(services, placements.without(guest -> hasMoved(guest, placements, down))),
                down,
                failedWitnesses);
    }

    /// The services as they are while everything is up. This reads no state.
    static PresentServices allUp(Topology topology, List<Service> services) {
        Placements placements = topology.dependencies().serviceMap().placements();
        ServiceMap map = new ServiceMap(services, placements.without(guest -> hasMoved(guest, placements, Set.of())));
        return new PresentServices(topology, map, Set.of(), Set.of());
    }

    /// Holds, slots and withdrawn commands take no machine out of service, so they are not read.
    private static Availability availability(LiveContext in, Map<Integer, UnitSnapshot> units, Set<String> neverSeen) {
        Set<Integer> unseen = in.topology()
                .machines()
                .filter(member -> neverSeen.contains(member.name()))
                .map(Member::number)
                .collect(Collectors.toSet());
        RelatedMachines related =
                new RelatedMachines(in.topology().dependencies(), unit -> Objects.requireNonNull(units.get(unit)));
        return new RestartRules(
                        in.plan().definition(),
                        Restraints.NONE,
                        related,
                        Set.of(),
                        unseen,
                        in.patience().grace())
                .availability();
    }

    /// A clustered guest has left a node if it runs while that is down, or if only another node of the cluster reports
    /// it.
    private static boolean hasMoved(Placements.Guest guest, Placements placements, Set<Integer> down) {
        if (guest.stays()) {
            return false;
        }
        boolean outlivesHost = down.contains(guest.host().machine())
                && !down.contains(guest.place().machine());
        boolean isReportedInCluster = placements.hostsOf(guest.place().machine()).stream()
                .anyMatch(other -> other.report() != null
                        && other.host().unit() == guest.host().unit());
        return outlivesHost || (guest.report() == null && isReportedInCluster);
    }

    /// The declared placements, followed by the reported ones. A machine can have several hosts.
    public List<Placement> placements() {
        List<Placement> all = new ArrayList<>();
        for (Placements.Domain domain : map.placements().domains()) {
            Placement spec = domain.spec();
            all.add(new Placement(
                    spec.kind(), spec.name(), spec.host(), names(domain.machines()), spec.witnesses(), spec.staying()));
        }
        for (Placements.Guest guest : map.placements().guests()) {
            if (guest.report() != null) {
                List<String> own = names(List.of(guest.place()));
                all.add(Placement.on(name(guest.host().machine()), own, guest.stays() ? own : List.of()));
            }
        }
        return all;
    }

    /// For each service that still serves, the hosts whose failure would stop it, inside and outside the fleet. Others
    /// are omitted.
    public Map<Service, List<String>> stoppingHosts() {
        Set<Service> stopped = stoppedIn(map.lossOf(down, Set.of(), failedWitnesses));
        Map<Service, List<String>> found = new LinkedHashMap<>();
        lossByHost().forEach((host, loss) -> {
            for (Service service : stoppedIn(loss)) {
                if (!stopped.contains(service)) {
                    found.computeIfAbsent(service, absent -> new ArrayList<>()).add(host);
                }
            }
        });
        return found;
    }

    /// What is down after the failure of each host, in order of name.
    Map<String, ServiceMap.Loss> lossByHost() {
        Map<String, Set<Integer>> machines = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        Map<String, Set<Integer>> witnesses = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        UnaryOperator<String> spelling = map.placements().foreignHostSpelling();
        map.placements()
                .guests()
                .forEach(guest -> machines.put(
                        name(guest.host().machine()), Set.of(guest.host().machine())));
        for (Placements.Domain domain : map.placements().domains()) {
            String host = domain.spec().host();
            if (domain.host() != 0) {
                machines.put(name(domain.host()), Set.of(domain.host()));
            } else if (host != null && domain.hostCluster() == 0) {
                machines.computeIfAbsent(spelling.apply(host), absent -> new HashSet<>())
                        .addAll(domain.machines().stream().map(Place::machine).toList());
                witnesses
                        .computeIfAbsent(spelling.apply(host), absent -> new HashSet<>(failedWitnesses))
                        .addAll(domain.witnesses());
            }
        }
        Map<String, ServiceMap.Loss> losses = new LinkedHashMap<>();
        // The machines that are down have lost their votes already, like those that restart.
        machines.forEach((host, failed) ->
                losses.put(host, map.lossOf(down, failed, witnesses.getOrDefault(host, failedWitnesses))));
        return losses;
    }

    /// An availability group stops with the cluster that has all its replicas.
    private Set<Service> stoppedIn(ServiceMap.Loss loss) {
        Set<Service> stopped = new LinkedHashSet<>(loss.services());
        for (Service cluster : loss.services()) {
            for (Place node : cluster.votes() == null ? List.<Place>of() : cluster.members()) {
                map.servicesOf(node.machine()).stream()
                        .filter(group -> group.kind() == Service.Kind.AVAILABILITY_GROUP
                                && cluster.members().containsAll(group.members()))
                        .forEach(stopped::add);
            }
        }
        return stopped;
    }

    public List<String> names(List<Place> places) {
        return places.stream().map(place -> name(place.machine())).toList();
    }

    public String name(int machine) {
        return topology.machine(machine).name();
    }
}
