package io.hotfleet.planner.topology;

import io.hotfleet.domain.cluster.Placement;
import io.hotfleet.planner.cluster.Dependencies.Place;
import io.hotfleet.planner.cluster.Placements;
import io.hotfleet.planner.cluster.Placements.Guest;
import io.hotfleet.planner.cluster.ReportedVm;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Builds the [Placements] from the declared ones and from the hosts' reports. A reported placement counts beside a
/// declared one. A placement that would close a cycle is ignored, and the declared ones come first.
@NullMarked
final class PlacementResolver {
    private final MachineIndex machines;
    private final Map<String, Integer> clusters;
    private final Set<Integer> clustered;
    private final List<Guest> guests = new ArrayList<>();
    private final List<Placements.Domain> domains = new ArrayList<>();
    private final Map<Integer, List<Integer>> hostsOf = new HashMap<>();

    /// @param clusters their units by name, ignoring case
    /// @param clustered the machines whose declared or claimed cluster has another node
    PlacementResolver(MachineIndex machines, Map<String, Integer> clusters, Set<Integer> clustered) {
        this.machines = machines;
        this.clusters = clusters;
        this.clustered = clustered;
    }

    /// @param hosts the machines that its host's name stands for
    void declare(Placement placement, List<Place> hosts) {
        List<Place> members = machines.findAll(placement.machines());
        Set<Place> staying = Set.copyOf(machines.findAll(placement.staying()));
        List<Integer> witnesses = placement.witnesses().stream()
                .map(clusters::get)
                .filter(Objects::nonNull)
                .toList();
        if (hosts.isEmpty()) {
            int cluster = placement.host() == null ? 0 : clusters.getOrDefault(placement.host(), 0);
            domains.add(new Placements.Domain(placement, members, witnesses, 0, cluster));
        }
        for (Place host : hosts) {
            domains.add(new Placements.Domain(placement, members, witnesses, host.machine(), 0));
            members.forEach(guest -> add(guest, host, !staying.contains(guest), null));
        }
    }

    /// @param report null if it is declared
    void add(Place guest, Place host, boolean mayMigrate, @Nullable ReportedVm report) {
        if (!runsOn(host.machine(), guest.machine())) {
            guests.add(new Guest(guest, host, !mayMigrate || !clustered.contains(host.machine()), report));
            hostsOf.computeIfAbsent(guest.machine(), absent -> new ArrayList<>(1))
                    .add(host.machine());
        }
    }

    Placements build(Map<Integer, List<ReportedVm>> vmsOfHost) {
        return new Placements(withAgreedDeclarations(), List.copyOf(domains), clustered, vmsOfHost);
    }

    /// An entry of `failsTogether` cannot say that a guest stays, so another declaration for the same host decides.
    /// Otherwise the guest would both stay and migrate, and stop with its node's partners and cluster too.
    private List<Guest> withAgreedDeclarations() {
        Set<Guest> staying = guests.stream()
                .filter(guest -> guest.stays() && guest.report() == null)
                .collect(Collectors.toSet());
        if (staying.isEmpty()) {
            return List.copyOf(guests);
        }
        return guests.stream()
                .map(guest -> {
                    Guest pinned = new Guest(guest.place(), guest.host(), true, guest.report());
                    return staying.contains(pinned) ? pinned : guest;
                })
                .toList();
    }

    /// Whether the machine is the host itself, or runs on it at any depth.
    private boolean runsOn(int machine, int host) {
        if (!hostsOf.containsKey(machine)) {
            return machine == host;
        }
        Set<Integer> reached = new HashSet<>(Set.of(machine));
        Deque<Integer> open = new ArrayDeque<>(reached);
        while (!open.isEmpty()) {
            hostsOf.getOrDefault(open.remove(), List.of()).stream()
                    .filter(reached::add)
                    .forEach(open::add);
        }
        return reached.contains(host);
    }
}
