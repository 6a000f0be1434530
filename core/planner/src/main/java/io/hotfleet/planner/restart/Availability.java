package io.hotfleet.planner.restart;

import io.hotfleet.domain.message.HostText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.WaitText;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.cluster.Absence;
import io.hotfleet.planner.cluster.HostedMachines.Carried;
import io.hotfleet.planner.cluster.Placements;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.HostOutage;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.Marks;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.unit.UnitSnapshot;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Says whether a machine, a witness or a storage pool is available: it serves, is busy until some time, or is absent
/// for a reason. No restart rule reads silence, pauses, cluster membership, hosts' lists, restores, fences or
/// resynchronisation anywhere else. It does not know who asks; [io.hotfleet.planner.cluster.RestartException] does.
@NullMarked
public record Availability(RestartRules rules) {
    /// Doubts and turns are not among them.
    private static final Set<Absence> OUT_OF_SERVICE =
            EnumSet.of(Absence.DOWN, Absence.HOST_DOWN, Absence.STOPPED, Absence.OUTSIDE_CLUSTER, Absence.PAUSED);

    /// @param state says so: as a clause without a subject if [#isClause], and otherwise as a sentence
    /// @param again when time alone may end it; or NEVER
    /// @param expected the minute by which a busy machine should be done; 0 if that is unknown
    record Fact(Absence absence, Message state, long again, long expected) {
        Fact(Absence absence, Message state) {
            this(absence, state, Minutes.NEVER, 0);
        }

        boolean isRestartOnTime(long minute) {
            return absence == Absence.WITH_HOST || (absence == Absence.RESTARTING && minute <= expected);
        }

        boolean isClause() {
            return switch (absence) {
                case WITH_HOST,
                        LATE_WITH_HOST,
                        NEVER_SEEN,
                        WITHOUT_AGENT,
                        HOST_NEVER_SEEN,
                        HOST_DOWN,
                        WITHDRAWN,
                        STOPPED -> false;
                case CLAIMED_TURN, HOTPATCHING, RESTARTING, DOWN, OUTSIDE_CLUSTER, SILENT, UNCONFIRMED, PAUSED -> true;
            };
        }
    }

    /// A command or another tool's slot, as far as a host has to wait for it.
    ///
    /// @param expected 0 if it is unknown
    /// @param overdue NEVER if only a report or the return of the slot ends it
    /// @param isUnderWay whether its agent is alive and has begun, so that it is awaited even when it is overdue
    record Work(long expected, long overdue, boolean isUnderWay) {}

    /// Everything that keeps the machine from serving; empty if it serves.
    List<Fact> of(UnitSnapshot unit, int machine, long minute) {
        List<Fact> facts = new ArrayList<>();
        Node node = unit.node(machine);
        Fact restart = restart(unit, node, minute);
        if (restart != null) {
            facts.add(restart);
        }
        if (isHotpatching(unit, node)) {
            facts.add(new Fact(Absence.HOTPATCHING, WaitText.IS_BEING_UPDATED.of()));
        }
        if (isInClaimedTurn(unit, node, restart != null, minute)) {
            facts.add(new Fact(Absence.CLAIMED_TURN, WaitText.IS_RESTARTING.of()));
        }
        HostOutage outage = node.marks().hostOutage();
        if (outage != null && outage.holdsPartners() && !hostsOf(machine).isEmpty()) {
            facts.add(withHost(outage, name(unit, machine)));
        }
        if (isHostGranted(machine)) {
            facts.add(withGrantedHost(unit, machine));
        }
        if (isNeverSeen(machine)) {
            addWithoutAgent(unit, machine, facts);
        } else {
            addReported(unit, node, facts);
        }
        if (isStopped(machine)) {
            facts.add(new Fact(Absence.STOPPED, HostText.GUEST_STOPPED.of(name(unit, machine))));
        }
        if (!rules.restraints().fences().isEmpty()) {
            rules.restraints()
                    .fence(unit.unit(), fenced -> fenced == machine, minute, rules.fleet())
                    .ifPresent(why -> facts.add(new Fact(Absence.WITHDRAWN, why)));
        }
        return facts;
    }

    /// Whether the machine is known not to serve, other than for a restart that is on time.
    public boolean isOutOfService(UnitSnapshot unit, int machine, long minute) {
        List<Fact> facts = of(unit, machine, minute);
        return facts.stream().anyMatch(fact -> OUT_OF_SERVICE.contains(fact.absence()))
                && facts.stream().noneMatch(fact -> fact.isRestartOnTime(minute));
    }

    private void addReported(UnitSnapshot unit, Node node, List<Fact> facts) {
        if (!node.online()) {
            facts.add(new Fact(Absence.DOWN, WaitText.IS_DOWN.of()));
        }
        if (node.isOutsideCluster()) {
            facts.add(new Fact(Absence.OUTSIDE_CLUSTER, WaitText.IS_OUTSIDE_CLUSTER.of()));
        }
        if (isSilent(node.machine())) {
            facts.add(new Fact(Absence.SILENT, WaitText.IS_SILENT.of()));
        }
        if (!rules.restraints().holds().isEmpty()
                && rules.restraints().isRestored(unit.unit(), rules.fleet().policy())) {
            facts.add(new Fact(Absence.UNCONFIRMED, WaitText.IS_UNKNOWN_AFTER_RESTORE.of()));
        }
        if (node.isPaused()) {
            facts.add(new Fact(Absence.PAUSED, WaitText.IS_PAUSED_NODE.of()));
        }
    }

    /// Only its hosts can show that a machine without an agent is up.
    private void addWithoutAgent(UnitSnapshot unit, int machine, List<Fact> facts) {
        String name = name(unit, machine);
        List<Carried> carriers = hostsOf(machine);
        facts.add(new Fact(
                carriers.isEmpty() ? Absence.NEVER_SEEN : Absence.WITHOUT_AGENT, WaitText.NEVER_SEEN.of(name)));
        for (Carried carried : carriers) {
            int host = carried.host().machine();
            UnitSnapshot ofHost = rules.related().units().unit(carried.host().unit());
            if (isNeverSeen(host)) {
                facts.add(new Fact(Absence.HOST_NEVER_SEEN, WaitText.NEVER_SEEN.of(name(ofHost, host))));
            } else if (!ofHost.node(host).online() || isSilent(host)) {
                facts.add(new Fact(Absence.HOST_DOWN, HostText.HOST_IS_DOWN.of(name)));
            }
        }
    }

    /// Null unless the machine has permission to restart.
    private @Nullable Fact restart(UnitSnapshot unit, Node node, long minute) {
        if (isGranted(node.machine())) {
            return new Fact(Absence.RESTARTING, WaitText.WOULD_RESTART_TOO.of());
        }
        Command open = unit.state().open();
        if (open != null && open.restart() && open.machine() == node.machine()) {
            long expected = open.expectedEnd(rules.fleet().assumptions());
            // A machine that stays down is absent, so a cluster goes on with the nodes that do not depend on it.
            long absentFrom = node.marks().has(Mark.Kind.SILENT)
                    ? expected
                    : work(unit, node, open).overdue();
            if (node.online() || minute < absentFrom) {
                long again = node.online() ? Minutes.NEVER : absentFrom;
                return new Fact(Absence.RESTARTING, WaitText.IS_RESTARTING.of(), again, expected);
            }
        }
        return slotOf(unit, node.machine())
                .filter(slot -> !RestartSlot.staysUp(slot.holder(), open))
                .map(slot -> new Fact(Absence.RESTARTING, WaitText.HOLDS_SLOT.of(slot.holder(), slot.until())))
                .orElse(null);
    }

    /// Whether it has a restart command or a slot, and has not stayed down beyond that.
    boolean mayRestart(UnitSnapshot unit, int machine, long minute) {
        return restart(unit, unit.node(machine), minute) != null;
    }

    private static boolean isHotpatching(UnitSnapshot unit, Node node) {
        Command open = unit.state().open();
        return open != null && !open.restart() && open.machine() == node.machine() && node.online();
    }

    private boolean isInClaimedTurn(UnitSnapshot unit, Node node, boolean mayRestart, long minute) {
        if (isGranted(node.machine()) || isHostGranted(node.machine())) {
            return !rules.related().dependencies().claimedNodes(node.machine()).isEmpty();
        }
        if (node.marks().first(Mark.ClaimTurn.class) == null) {
            return false;
        }
        boolean hasTurn = node.marks().entries().stream()
                .anyMatch(mark -> mark instanceof Mark.ClaimTurn turn && minute < turn.until());
        boolean isAway = !node.online()
                || node.isOutsideCluster()
                || node.marks().restartsWithHost()
                || !rules.restraints().fences(unit.unit()).isEmpty();
        return hasTurn && (isAway || mayRestart);
    }

    /// Null unless the machine is away with its own host, so that it cannot begin any work.
    @Nullable
    Fact awayWithOwnHost(UnitSnapshot unit, int machine) {
        if (isHostGranted(machine)) {
            return withGrantedHost(unit, machine);
        }
        HostOutage outage = unit.node(machine).marks().hostOutage();
        boolean isAway = outage != null && (outage.isOnTime() || outage.phase() == HostOutage.Phase.HOST_DOWN);
        return outage != null && isAway ? withHost(outage, name(unit, machine)) : null;
    }

    private static Fact withGrantedHost(UnitSnapshot unit, int guest) {
        return new Fact(Absence.WITH_HOST, HostText.HOST_RESTARTS.of(name(unit, guest)));
    }

    private static Fact withHost(HostOutage outage, String guest) {
        HostText text =
                switch (outage.phase()) {
                    case RESTARTING, OVERDUE -> HostText.HOST_RESTARTS;
                    case HOST_DOWN -> HostText.HOST_IS_DOWN;
                    case RETURNING, MISSING, BACK -> HostText.GUEST_NOT_BACK;
                };
        return new Fact(outage.isOnTime() ? Absence.WITH_HOST : Absence.LATE_WITH_HOST, text.of(guest));
    }

    /// Null if the machine has no work, or has been silent for longer than any work allows.
    @Nullable
    Work workOf(UnitSnapshot unit, int machine) {
        if (isGranted(machine)) {
            return new Work(0, Minutes.NEVER, true);
        }
        Marks marks = unit.node(machine).marks();
        if (marks.has(Mark.Kind.SILENT)) {
            return null;
        }
        Command open = unit.state().open();
        if (open != null && open.machine() == machine) {
            return work(unit, unit.node(machine), open);
        }
        // Without a command, an agent has its slot only because a check has failed.
        return slotOf(unit, machine)
                .filter(slot -> !slot.holder().equals(RestartSlot.AGENT))
                .map(slot -> new Work(0, Minutes.NEVER, true))
                .orElse(null);
    }

    private Work work(UnitSnapshot unit, Node node, Command open) {
        Marks marks = node.marks();
        Mark.Event slotTaken = marks.first(Mark.Kind.SLOT_TAKEN);
        long delay = slotTaken == null ? 0 : Math.max(0, slotTaken.at() - open.at());
        long expected = open.expectedEnd(rules.fleet().assumptions()) + delay;
        Mark.Event failedCheck = marks.failedCheck();
        boolean hasBegun =
                marks.has(Mark.Kind.STARTED) || slotOf(unit, node.machine()).isPresent();
        boolean onlyRepeatsCheck = failedCheck != null && failedCheck.at() >= open.at();
        boolean isAwaited = hasBegun && !onlyRepeatsCheck && !marks.has(Mark.Kind.OVERRUN_ACCEPTED);
        // After a slow installation, the restart still gets its time.
        Mark.Event signedOff = isAwaited ? marks.first(Mark.Kind.DOWN) : null;
        long end = signedOff == null ? expected : Math.max(expected, signedOff.at());
        return new Work(expected, end + rules.graceMinutes(), isAwaited && node.online() && !isSilent(node.machine()));
    }

    /// Whether a guest may be serving. One whose agent has failed is off only if its host does not contradict that.
    public boolean isRunning(UnitSnapshot unit, int guest) {
        if (isNeverSeen(guest)) {
            return !placements().isReportedStopped(guest);
        }
        Node node = unit.node(guest);
        return node.online() || node.marks().isExcusedByHost() || placements().isReportedRunning(guest);
    }

    /// Whether an agent has reported that the cluster's witness is not online. A witness that is down with the machine
    /// that hosts it is the absence of that machine.
    public boolean hasFailedWitness(UnitSnapshot cluster) {
        return cluster.cluster().outages().hasFailedWitness();
    }

    boolean hasReportedDanger(UnitSnapshot unit) {
        return unit.cluster() != null
                && (hasFailedWitness(unit) || unit.nodes().stream().anyMatch(Node::isPaused));
    }

    /// The minute until which the cluster's storage pool resynchronises after its last restart; 0 without a pool.
    long resynchronised(UnitSnapshot cluster) {
        return cluster.cluster().quorum().mode().pool() ? cluster.state().restedFrom() : 0;
    }

    /// Where a machine sends no heartbeats, nothing but its host's report shows that it has stopped.
    boolean isStopped(int machine) {
        boolean lacksHeartbeats = rules.fleet().heartbeatSeconds() == null || isNeverSeen(machine);
        return lacksHeartbeats
                && !placements().hostsOf(machine).isEmpty()
                && (placements().isReportedStopped(machine)
                        || placements().hasStoppedAfterMove(machine)
                        || placements().runsOnlyOnStoppedHosts(machine));
    }

    /// False if the machine is down, silent or has never been seen.
    boolean isInTouch(Node node) {
        return node.online() && !isSilent(node.machine()) && !isNeverSeen(node.machine());
    }

    private boolean isGranted(int machine) {
        return !rules.granted().isEmpty() && rules.granted().contains(machine);
    }

    private boolean isHostGranted(int guest) {
        return !rules.granted().isEmpty()
                && hostsOf(guest).stream()
                        .anyMatch(carried -> isGranted(carried.host().machine()));
    }

    private boolean isNeverSeen(int machine) {
        return !rules.neverSeen().isEmpty() && rules.neverSeen().contains(machine);
    }

    private boolean isSilent(int machine) {
        return !rules.silent().isEmpty() && rules.silent().contains(machine);
    }

    private Optional<RestartSlot> slotOf(UnitSnapshot unit, int machine) {
        return rules.restraints().slots().isEmpty()
                ? Optional.empty()
                : rules.restraints().slot(unit.unit()).filter(slot -> slot.machine()
                        .equals(name(unit, machine)));
    }

    private List<Carried> hostsOf(int guest) {
        return rules.related().hosts().hostsOf(guest);
    }

    private Placements placements() {
        return rules.related().dependencies().serviceMap().placements();
    }

    private static String name(UnitSnapshot unit, int machine) {
        return unit.unit().member(machine).name();
    }
}
