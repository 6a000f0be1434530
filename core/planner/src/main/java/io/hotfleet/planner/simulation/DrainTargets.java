package io.hotfleet.planner.simulation;

import io.hotfleet.planner.cluster.Dependencies.Place;
import io.hotfleet.planner.cluster.Placements;
import io.hotfleet.planner.cluster.Service;
import io.hotfleet.planner.cluster.ServiceMap;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Chooses the node that takes a guest or witness from a drained host: one without a partner if there is any, as
/// anti-affinity does, and otherwise one with a partner. Among those, it stays in its site and rack if it can.
final class DrainTargets {
    private final ServiceMap map;
    private final Map<Integer, Set<Integer>> locationsOf = new HashMap<>();
    private final Map<Integer, Set<Integer>> witnessHostsOf = new HashMap<>();

    DrainTargets(ServiceMap map) {
        this.map = map;
        List<Placements.Domain> domains = map.placements().domains();
        for (int number = 0; number < domains.size(); number++) {
            Placements.Domain domain = domains.get(number);
            for (Place place : domain.machines()) {
                if (map.placements().drains(place.machine())) {
                    locationsOf
                            .computeIfAbsent(place.machine(), absent -> new HashSet<>())
                            .add(number);
                }
            }
            for (int cluster : domain.witnesses()) {
                witnessHostsOf
                        .computeIfAbsent(cluster, absent -> new HashSet<>())
                        .add(domain.host());
            }
        }
    }

    /// The other nodes of the host's cluster, the best first.
    ///
    /// @param services those in which the guest or witness has a part
    List<Place> of(int host, Service cluster, List<Service> services) {
        Set<Integer> occupied = new HashSet<>();
        for (Service service : services) {
            for (Place partner : service.participants()) {
                occupied.add(partner.machine());
                map.placements()
                        .hostsOf(partner.machine())
                        .forEach(guest -> occupied.add(guest.host().machine()));
            }
            if (service.votes() != null) {
                occupied.addAll(witnessHostsOf.getOrDefault(service.votes().cluster(), Set.of()));
            }
        }
        return cluster.members().stream()
                .filter(node -> node.machine() != host)
                .sorted(Comparator.comparing((Place node) -> occupied.contains(node.machine()))
                        .thenComparingLong(node -> -sharedLocations(host, node.machine())))
                .toList();
    }

    private long sharedLocations(int host, int other) {
        return locationsOf.getOrDefault(host, Set.of()).stream()
                .filter(locationsOf.getOrDefault(other, Set.of())::contains)
                .count();
    }
}
