package io.hotfleet.planner.slot;

import io.hotfleet.domain.Assumptions;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.cluster.ClusterState;
import io.hotfleet.planner.cluster.HostedMachines;
import io.hotfleet.planner.cluster.HostedMachines.Carried;
import io.hotfleet.planner.cluster.Placements;
import io.hotfleet.planner.machine.HostOutage;
import io.hotfleet.planner.machine.HostOutage.Phase;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.Marks;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.restart.Restraints;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.state.NearbyUnits;
import io.hotfleet.planner.unit.UnitSnapshot;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Moves the [HostOutage] of guests on, from the permission that [RestartMarks] has noted to their return.
///
/// A guest is back with its first heartbeat after its host's return and, if it is a node, with its Cluster service. It
/// need not have been seen down, because a saved guest may miss only one heartbeat. A guest without heartbeats is back
/// once its host has been up for [HostOutage#RETURN_MINUTES], unless the host reports it as stopped.
///
/// A host that goes down without a permission explains the absence only of its declared guests. An instance serves one
/// review.
@NullMarked
public final class GuestWatch {
    /// The silence of a host and that of its guests are not noticed in the same minute.
    private static final long ONSET_MINUTES = 10;

    private final LiveContext in;
    private final NearbyUnits units;
    private final HostedMachines hosts;

    /// By host, when the unprompted restart began that it has just reported.
    private final Map<Integer, Long> restarted = new HashMap<>();

    private Restraints restraints = Restraints.NONE;
    private Map<Integer, Long> lastSeen = Map.of();
    private Set<Integer> neverSeen = Set.of();
    private Set<Integer> stopped = Set.of();

    public GuestWatch(LiveContext in, NearbyUnits units) {
        this.in = in;
        this.units = units;
        this.hosts = in.topology().dependencies().hosts();
    }

    /// Those of some guests that send no heartbeats, and that their hosts report as stopped. Nothing else shows that
    /// they are off, so they count as online.
    static Set<Integer> stoppedUnseen(LiveContext in, List<Integer> guests) {
        Placements placements = in.topology().dependencies().serviceMap().placements();
        Set<Integer> stopped =
                guests.stream().filter(placements::isReportedStopped).collect(Collectors.toCollection(HashSet::new));
        if (!stopped.isEmpty()) {
            stopped.removeAll(
                    in.state().liveness().lastSeen(List.copyOf(stopped)).keySet());
        }
        return stopped;
    }

    /// @param stopped see [#stoppedUnseen]
    static HostOutage restarting(Marks marks, long until, Carried carried, Set<Integer> stopped) {
        HostOutage before = marks.hostOutage();
        boolean continues = before != null && before.phase() == Phase.RESTARTING;
        boolean wasUp = marks.isExcusedByHost()
                || (marks.downSince() == Minutes.NEVER
                        && !stopped.contains(carried.guest().machine()));
        return new HostOutage(
                Phase.RESTARTING,
                before != null && continues ? Math.max(until, before.until()) : until,
                0,
                wasUp,
                carried.declared(),
                hostAfter(before, carried));
    }

    private static int hostAfter(@Nullable HostOutage before, Carried carried) {
        int host = carried.host().machine();
        return before == null || before.phase() == Phase.BACK || before.host() == host ? host : HostOutage.ANY_HOST;
    }

    /// Reviews the guests among some units, and the guests of the hosts among them.
    ///
    /// @param reports those that the units have just learned of
    public void review(List<UnitSnapshot> changed, List<NodeReport> reports) {
        List<Integer> guests = guestsAround(changed);
        if (guests.isEmpty()) {
            return;
        }
        for (NodeReport report : reports) {
            if (report.command() == 0 && report.outcome() == NodeReport.Outcome.RESTARTED) {
                restarted.put(report.machine(), report.at() - report.downMinutes());
            }
        }
        read(guests);
        SortedMap<Integer, UnaryOperator<Marks>> changes = new TreeMap<>();
        for (int machine : guests) {
            Node guest = node(machine);
            long lostSince = lostWithHostSince(machine);
            HostOutage next = next(guest, lostSince);
            if (!Objects.equals(next, guest.marks().hostOutage()) || lostSince < Minutes.NEVER) {
                changes.put(machine, marks -> {
                    Marks rest = withoutRestartSince(lostSince, marks);
                    return next == null ? rest.without(mark -> mark instanceof HostOutage) : rest.with(next);
                });
            }
        }
        units.changeMarks(changes);
    }

    private List<Integer> guestsAround(List<UnitSnapshot> changed) {
        Set<Integer> guests = new TreeSet<>();
        for (UnitSnapshot unit : changed) {
            for (Node node : unit.nodes()) {
                if (hosts.concerns(node.machine())) {
                    hosts.guestsOf(node.machine())
                            .forEach(carried -> guests.add(carried.guest().machine()));
                }
                if (node.marks().hostOutage() != null
                        || (!node.online() && !hosts.hostsOf(node.machine()).isEmpty())) {
                    guests.add(node.machine());
                }
            }
        }
        return List.copyOf(guests);
    }

    private void read(List<Integer> guests) {
        Set<Integer> numbers = new HashSet<>();
        for (int guest : guests) {
            hosts.hostsOf(guest).forEach(carried -> numbers.add(carried.host().unit()));
        }
        restraints = in.state().restraints().restraints(List.copyOf(numbers)).get();
        guests.forEach(guest -> numbers.add(in.topology().unitNumberOf(guest)));
        units.prefetch(numbers);
        lastSeen = in.state().liveness().lastSeen(guests);
        neverSeen = Set.copyOf(in.state().liveness().neverSeen(guests).get());
        stopped = stoppedUnseen(in, guests);
    }

    /// Null if the guest needs no mark.
    private @Nullable HostOutage next(Node guest, long lostSince) {
        HostOutage before = guest.marks().hostOutage();
        HostOutage late = null;
        for (Carried carried : hosts.hostsOf(guest.machine())) {
            HostOutage away = awayWith(carried, guest);
            if (away != null && away.phase() == Phase.RESTARTING) {
                return away;
            }
            late = late == null || (away != null && away.declared()) ? away : late;
        }
        if (late != null) {
            return late;
        }
        if (lostSince < Minutes.NEVER) {
            boolean wasUp = guest.marks().isExcusedByHost()
                    || (guest.marks().downSince() >= lostSince && !stopped.contains(guest.machine()));
            return returning(
                    guest, new HostOutage(Phase.HOST_DOWN, Minutes.NEVER, 0, wasUp, true, HostOutage.ANY_HOST));
        }
        if (before == null) {
            return null;
        }
        return switch (before.phase()) {
            case RESTARTING, OVERDUE, HOST_DOWN -> returning(guest, before);
            case RETURNING, MISSING -> awaited(guest, before);
            case BACK -> in.minute() < before.until() && guest.online() ? before : null;
        };
    }

    /// Null if this host does not keep the guest away.
    private @Nullable HostOutage awayWith(Carried carried, Node guest) {
        UnitSnapshot unit = units.unit(carried.host().unit());
        Node host = unit.node(carried.host().machine());
        RestartPermission permission =
                new RestartPermission(in, unit, unit.unit().member(host.machine()), restraints);
        HostOutage before = guest.marks().hostOutage();
        boolean isPermitted =
                permission.exists() && !(carried.declared() && host.online() && permission.needsRenewal());
        if (isPermitted || (before != null && (permission.slot().isPresent() || !host.online()))) {
            long until = before == null && isPermitted ? permission.overdueAfterGrant() : permission.overdue();
            HostOutage restarting = restarting(guest.marks(), until, carried, stopped);
            boolean isBackButForItsHost = !isPermitted && host.marks().isExcusedByHost();
            if (restarting.until() > in.minute() && !isBackButForItsHost) {
                return restarting;
            }
            if (isPermitted && (host.online() || !carried.declared())) {
                return restarting.entering(Phase.OVERDUE, Minutes.NEVER, 0);
            }
        }
        boolean showsLife =
                guest.online() && in.live().heartbeatSeconds() != null && !neverSeen.contains(guest.machine());
        if (host.online() || host.marks().restartsWithHost() || !carried.declared() || showsLife) {
            return null;
        }
        // A guest that has outlived its host does not run there, or only the host's agent has failed.
        long lag = guest.marks().downSince() - host.marks().downSince();
        boolean wentTogether =
                lag >= -ONSET_MINUTES && lag <= ONSET_MINUTES + in.patience().grace();
        boolean wasUp = guest.marks().isExcusedByHost() || runs(guest) || wentTogether;
        return new HostOutage(Phase.HOST_DOWN, Minutes.NEVER, 0, wasUp, true, hostAfter(before, carried));
    }

    private @Nullable HostOutage returning(Node guest, HostOutage before) {
        boolean hasHeartbeats = lastSeen.containsKey(guest.machine());
        if (!before.wasUp() && !runs(guest)) {
            return null;
        }
        ClusterState cluster =
                units.unit(in.topology().unitNumberOf(guest.machine())).cluster();
        boolean hasPool = cluster != null && cluster.quorum().mode().pool();
        if (!hasHeartbeats) {
            long resync = hasPool ? in.patience().assumed().storageResyncMinutes() : 0;
            return before.entering(Phase.RETURNING, in.minute() + Math.max(resync, HostOutage.RETURN_MINUTES), 0);
        }
        Duration resync = hasPool ? Duration.ofSeconds(Assumptions.STORAGE_RESYNC.seconds()) : Duration.ZERO;
        long until = in.minute()
                + in.live().clock().minutesIn(resync)
                + in.patience().grace();
        return before.entering(Phase.RETURNING, until, in.real().plus(resync).toEpochMilli());
    }

    private @Nullable HostOutage awaited(Node guest, HostOutage before) {
        Long seen = lastSeen.get(guest.machine());
        boolean isLate = before.phase() == Phase.MISSING || before.until() <= in.minute();
        // Once it is late, a stopped Cluster service is a problem of its own, and holds its partners by itself.
        boolean runs = guest.online() && (isLate || !guest.isOutsideCluster());
        if (runs && seen != null && seen > before.returnedMs()) {
            return before.entering(Phase.BACK, in.minute() + HostOutage.RETURN_MINUTES, 0);
        }
        if (!isLate) {
            return before;
        }
        if (seen == null && runs(guest)) {
            return null;
        }
        return before.entering(Phase.MISSING, Minutes.NEVER, runs && seen != null ? before.returnedMs() : 0);
    }

    /// NEVER unless a declared host of the guest has just reported a restart that nobody had ordered.
    private long lostWithHostSince(int guest) {
        long since = Minutes.NEVER;
        for (Carried carried : hosts.hostsOf(guest)) {
            Long began = restarted.get(carried.host().machine());
            if (began != null && carried.declared()) {
                since = Math.min(since, began - ONSET_MINUTES);
            }
        }
        return since;
    }

    /// A guest may report its restart before its host does. If it was a repeated one, the first one still counts.
    private static Marks withoutRestartSince(long since, Marks marks) {
        Marks once = marks.without(mark ->
                mark instanceof Mark.Event event && event.kind() == Mark.Kind.REPEATED_RESTART && event.at() >= since);
        if (!once.equals(marks)) {
            return once;
        }
        return marks.without(mark -> mark instanceof Mark.Event event
                && event.kind().isCrash()
                && event.kind() != Mark.Kind.STOP_ERROR
                && event.at() >= since);
    }

    private boolean runs(Node guest) {
        return guest.online() && !stopped.contains(guest.machine());
    }

    private Node node(int machine) {
        return units.unit(in.topology().unitNumberOf(machine)).node(machine);
    }
}
