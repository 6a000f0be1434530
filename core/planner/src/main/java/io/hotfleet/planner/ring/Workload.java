package io.hotfleet.planner.ring;

import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.planner.cluster.Dependencies.Place;
import io.hotfleet.planner.cluster.HostedMachines;
import io.hotfleet.planner.cluster.Service;
import io.hotfleet.planner.topology.Topology;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// How much of its window a unit needs for a month, together with the machines that it takes turns with.
///
/// @param turns how many updates follow each other in that window
/// @param soaks how many of them begin only after `clusterSoak`
/// @param roles the clustered roles that a node moves
/// @param hasPool whether each node resynchronises its storage before the next begins
/// @param after the entries of the order for which it waits, and `before` those that wait for it
@NullMarked
record Workload(
        int ring,
        @Nullable MaintenanceWindow window,
        int turns,
        int soaks,
        int roles,
        boolean hasPool,
        Set<Integer> after,
        Set<Integer> before,
        int stepMinutes) {

    private record Turns(int count, int soaks) {

        static final Turns ONE = new Turns(1, 0);

        Turns max(Turns other) {
            return new Turns(Math.max(count, other.count), Math.max(soaks, other.soaks));
        }
    }

    /// The numbers of each workload's units. No workload comes before one for which the order makes it wait.
    static Map<Workload, List<Integer>> of(Topology topology, Policy policy) {
        Map<Integer, Turns> related = turnsOfRelatedUnits(topology);
        Map<Cohort, List<Integer>> cohorts = Cohort.of(topology, policy);
        Map<@Nullable MaintenanceWindow, Integer> machines = new HashMap<>();
        cohorts.forEach(
                (cohort, units) -> machines.merge(cohort.window(), cohort.nodes() * units.size(), Integer::sum));
        Set<Integer> pools = topology.dependencies().serviceMap().services().stream()
                .flatMap(service -> Stream.ofNullable(service.votes()))
                .filter(votes -> votes.quorum().mode().pool())
                .map(Service.Votes::cluster)
                .collect(Collectors.toSet());
        Map<Workload, List<Integer>> found = new LinkedHashMap<>();
        cohorts.forEach((cohort, units) -> {
            int shifts = Math.ceilDiv(machines.getOrDefault(cohort.window(), 1), Math.max(1, policy.slotLimit()));
            Turns alone = new Turns(Math.max(cohort.nodes(), shifts), cohort.nodes() - 1);
            for (Integer unit : units) {
                Turns turns = related.getOrDefault(unit, Turns.ONE).max(alone);
                Workload load = new Workload(
                        cohort.ring(),
                        cohort.window(),
                        turns.count,
                        turns.soaks,
                        cohort.roles(),
                        pools.contains(unit),
                        cohort.after(),
                        cohort.before(),
                        cohort.stepMinutes());
                found.computeIfAbsent(load, absent -> new ArrayList<>()).add(unit);
            }
        });
        return found;
    }

    private static Map<Integer, Turns> turnsOfRelatedUnits(Topology topology) {
        Map<Integer, Turns> byUnit = new HashMap<>();
        HostedMachines hosts = topology.dependencies().hosts();
        for (Service service : topology.dependencies().serviceMap().takingTurns()) {
            for (List<Place> sharing : byWindow(service.participants(), topology)) {
                Turns turns = turns(service, sharing, topology);
                sharing.forEach(place -> byUnit.merge(place.unit(), turns, Turns::max));
            }
        }
        // A host restarts while none of its guests works, so it needs as long as they do, and at least one turn more.
        for (int host : hosts.hosts()) {
            int hostUnit = topology.unitNumberOf(host);
            for (HostedMachines.Carried carried : hosts.guestsOf(host)) {
                int guestUnit = carried.guest().unit();
                if (Objects.equals(topology.window(hostUnit), topology.window(guestUnit))) {
                    int withHost = topology.unit(hostUnit).members().size() + 1;
                    byUnit.merge(hostUnit, byUnit.merge(guestUnit, new Turns(withHost, 0), Turns::max), Turns::max);
                }
            }
        }
        TierTurns.of(
                        topology,
                        unit -> Math.max(
                                byUnit.getOrDefault(unit, Turns.ONE).count,
                                topology.unit(unit).members().size()))
                .forEach((unit, turns) -> byUnit.merge(unit, new Turns(turns, 0), Turns::max));
        return byUnit;
    }

    /// @param sharing the participants that have one window
    private static Turns turns(Service service, List<Place> sharing, Topology topology) {
        MaintenanceWindow window = topology.window(sharing.getFirst().unit());
        int followers = sharing.size() - 1;
        int own = 1 + (service.isLimited() ? Math.ceilDiv(followers, Math.max(1, service.spare())) : followers);
        int soaks = service.votes() == null ? Math.min(1, followers) : followers;
        int hosts = (int) sharing.stream()
                .flatMap(place -> topology.dependencies().hosts().hostsOf(place.machine()).stream())
                .map(HostedMachines.Carried::host)
                .filter(host -> Objects.equals(window, topology.window(host.unit())))
                .distinct()
                .count();
        return new Turns(own + hosts, soaks + (hosts > 1 ? 1 : 0));
    }

    private static Collection<List<Place>> byWindow(List<Place> places, Topology topology) {
        Map<@Nullable MaintenanceWindow, List<Place>> groups = new HashMap<>();
        places.forEach(place -> groups.computeIfAbsent(topology.window(place.unit()), absent -> new ArrayList<>())
                .add(place));
        return groups.values();
    }
}
