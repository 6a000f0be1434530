package io.hotfleet.planner.registry;

import io.hotfleet.planner.cluster.Placements;
import io.hotfleet.planner.cluster.Placements.Guest;
import io.hotfleet.planner.cluster.ReportedVm;
import io.hotfleet.planner.machine.HostOutage;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.state.FleetTransaction;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/// Finds the stopped virtual machines that cannot be the machines which they seem to be, because those are alive.
///
/// A guest that has just been shut down has a recent heartbeat too. So either the heartbeat must have followed the
/// stop, or the machine must be known to run on another host.
@NullMarked
record StoppedCopies(FleetTransaction in, Placements placements) {

    Set<ReportedVm> on(int host) {
        List<Guest> stopped = placements.guestsOf(host).stream()
                .filter(guest -> guest.report() != null && !guest.report().running())
                .toList();
        if (stopped.isEmpty() || in.live().heartbeatSeconds() == null) {
            return Set.of();
        }
        List<Integer> machines = stopped.stream()
                .map(guest -> guest.place().machine())
                .distinct()
                .toList();
        Map<Integer, Long> lastSeen = in.context().state().liveness().lastSeen(machines);
        Map<Integer, Node> nodes = in.members().nodes(machines);
        Set<ReportedVm> copies = new HashSet<>();
        Set<ReportedVm> possiblyReal = new HashSet<>();
        for (Guest guest : stopped) {
            ReportedVm vm = Objects.requireNonNull(guest.report());
            int machine = guest.place().machine();
            long seen = lastSeen.getOrDefault(machine, 0L);
            Node node = Objects.requireNonNull(nodes.get(machine));
            boolean isAlive = node.online() && seen > in.live().lateBefore(in.real());
            boolean isCopy = isAlive && (seen > vm.sinceMs() || (runsElsewhere(guest) && !isAwayWith(host, node)));
            (isCopy ? copies : possiblyReal).add(vm);
        }
        // A clone may count as several machines.
        copies.removeAll(possiblyReal);
        return copies;
    }

    /// What runs elsewhere while this host restarts may itself be the copy.
    private static boolean isAwayWith(int host, Node guest) {
        HostOutage outage = guest.marks().hostOutage();
        return outage != null && outage.isOnTime() && (outage.host() == host || outage.host() == HostOutage.ANY_HOST);
    }

    private boolean runsElsewhere(Guest stopped) {
        List<Guest> placed = placements.hostsOf(stopped.place().machine()).stream()
                .filter(guest -> guest.report() == null || guest.report().running())
                .toList();
        return !placed.isEmpty()
                && placed.stream().noneMatch(guest -> guest.host().equals(stopped.host()));
    }
}
