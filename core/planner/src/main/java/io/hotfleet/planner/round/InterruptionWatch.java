package io.hotfleet.planner.round;

import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.planner.cluster.HostedMachines;
import io.hotfleet.planner.cluster.Needs;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Interruption;
import io.hotfleet.planner.machine.Interruption.State;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.Marks;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.restart.Reconnections;
import io.hotfleet.planner.restart.RestartSlot;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.state.NearbyUnits;
import io.hotfleet.planner.state.WorkingSet;
import io.hotfleet.planner.unit.Unit;
import io.hotfleet.planner.unit.UnitSnapshot;
import io.hotfleet.planner.wait.WaitCode;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Gives an [Interruption] to the servers that a restart interrupts, and moves it on once what they need is back. An
/// instance serves one round.
///
/// Only a restart that Hotfleet has ordered or permitted counts. After any other, somebody may have stopped the
/// application on purpose.
@NullMarked
final class InterruptionWatch {

    private final LiveContext in;
    private final WorkingSet inHand;
    private final NearbyUnits units;
    private final Needs needs;
    private final List<Restart> restarts = new ArrayList<>();
    private final List<Restart> reconnected = new ArrayList<>();

    /// The servers that may have been interrupted, and have restarted. Their update has taken their marks along.
    private final Set<Integer> cured = new HashSet<>();

    /// @param at when the machine was known to be down
    private record Restart(int machine, long since, long at) {}

    InterruptionWatch(LiveContext in, WorkingSet inHand, NearbyUnits units) {
        this.in = in;
        this.inHand = inHand;
        this.units = units;
        this.needs = in.topology().dependencies().needs();
    }

    /// @param before the unit before it has learned of the reports
    void reported(UnitSnapshot before, List<NodeReport> reports) {
        for (NodeReport report : needs.hasInterruptions() ? reports : List.<NodeReport>of()) {
            boolean wentDown = report.outcome() == Outcome.OFFLINE
                    || report.outcome() == Outcome.RESTARTED
                    || (report.outcome() == Outcome.FAILED && report.downSeconds() > 0);
            if (wentDown && isInterrupter(report.machine()) && isOrdered(before, report)) {
                note(before, report.machine(), report.at() - report.downMinutes(), report.at());
            }
            if (report.outcome() == Outcome.RESTARTED
                    && !needs.interrupters(report.machine()).isEmpty()) {
                cured.add(report.machine());
            }
            if (report.outcome() == Outcome.RECONNECTED && isInterrupter(report.machine())) {
                reconnected.add(new Restart(report.machine(), report.at(), report.at()));
            }
        }
    }

    void fellSilent(UnitSnapshot unit, int machine) {
        if (isInterrupter(machine) && hasPermission(unit, machine)) {
            note(unit, machine, in.minute(), in.minute());
        }
    }

    private boolean isInterrupter(int machine) {
        return !needs.interruptedBy(machine).isEmpty();
    }

    /// Another installer may return its slot before the agent reports the installation.
    private boolean isOrdered(UnitSnapshot unit, NodeReport report) {
        boolean isByOtherInstaller = in.policy().installer() == Policy.Installer.EXTERNAL
                && report.outcome() == Outcome.RESTARTED
                && !report.isBareRestart();
        return report.command() != 0 || isByOtherInstaller || hasPermission(unit, report.machine());
    }

    private boolean hasPermission(UnitSnapshot unit, int machine) {
        Command open = unit.state().open();
        boolean hasBegun =
                restartOf(unit, machine) != null && unit.node(machine).marks().has(Mark.Kind.STARTED);
        return hasBegun
                || in.state()
                        .slots()
                        .find(unit.unit().member(machine).name())
                        .filter(slot -> !RestartSlot.staysUp(slot.holder(), open))
                        .isPresent();
    }

    private static @Nullable Command restartOf(UnitSnapshot unit, int machine) {
        Command open = unit.state().open();
        return open != null && open.mayHaveRestarted() && open.machine() == machine ? open : null;
    }

    /// A pre-script or the installer may stop the needed service long before Windows goes down.
    private void note(UnitSnapshot unit, int machine, long since, long at) {
        Command open = restartOf(unit, machine);
        restarts.add(new Restart(machine, open == null ? since : Math.min(since, open.at()), at));
    }

    /// Marks the servers that the restarts of this round have interrupted. A server that reconnects late, because it
    /// was down, interrupts those above it that have not waited for it.
    void save() {
        SortedMap<Integer, UnaryOperator<Marks>> changes = new TreeMap<>();
        restarts.forEach(restart -> interrupt(restart, marks -> true, changes));
        reconnected.forEach(script -> interrupt(script, InterruptionWatch::hasRunScript, changes));
        units.changeMarks(changes);
    }

    private static boolean hasRunScript(Marks marks) {
        return Reconnections.canRunScript(marks)
                && Interruption.among(marks).stream().noneMatch(Interruption::isOpen);
    }

    private void interrupt(Restart restart, Predicate<Marks> applies, Map<Integer, UnaryOperator<Marks>> changes) {
        for (Needs.Interrupted one : needs.interruptedBy(restart.machine())) {
            changes.merge(
                    one.server().machine(),
                    marks -> applies.test(marks)
                            ? interrupted(marks, restart, one.needed().machine())
                            : marks,
                    (earlier, later) -> marks -> later.apply(earlier.apply(marks)));
        }
    }

    /// One restart is reported several times. An earlier one of the same machine that is still open continues.
    private Marks interrupted(Marks marks, Restart restart, int needed) {
        long since = restart.since();
        for (Interruption earlier : Interruption.among(marks)) {
            if (earlier.cause() != restart.machine()) {
                continue;
            }
            if (earlier.state() == State.WAITING || earlier.at() >= restart.at()) {
                return marks;
            }
            since = earlier.isOpen() ? earlier.since() : since;
        }
        return marks.with(new Interruption(State.WAITING, restart.machine(), needed, since, in.minute(), ""));
    }

    /// The units that are not in hand, and may be waiting for one that is: for their turn, or to reconnect.
    List<Unit> waiting() {
        if (!needs.hasInterruptions()) {
            return List.of();
        }
        BitSet beside = new BitSet();
        BitSet above = new BitSet();
        for (UnitSnapshot unit : inHand.snapshots()) {
            for (Node node : unit.nodes()) {
                needs.forUnitsBeside(node.machine(), beside::set);
                needs.interruptedBy(node.machine())
                        .forEach(one -> above.set(one.server().unit()));
                boolean wasInterrupted =
                        node.marks().first(Interruption.class) != null || cured.contains(node.machine());
                if (wasInterrupted || hasInterruptingHost(node)) {
                    needs.above(node.machine()).forEach(server -> above.set(server.unit()));
                }
            }
        }
        for (int number : inHand.numbers()) {
            beside.clear(number);
            above.clear(number);
        }
        Set<Integer> found = new TreeSet<>();
        if (!beside.isEmpty()) {
            in.state().restraints().held(beside.stream().boxed().toList()).get().forEach((number, held) -> {
                if (held.code() == WaitCode.RELATED_MACHINE || held.code() == WaitCode.HOLD) {
                    found.add(number);
                }
            });
        }
        units.prefetch(above.stream().boxed().toList());
        above.stream()
                .filter(number -> has(State.WAITING, units.unit(number)) || has(State.OWED, units.unit(number)))
                .forEach(found::add);
        return found.stream().map(in.topology()::unit).toList();
    }

    private boolean hasInterruptingHost(Node guest) {
        for (HostedMachines.Carried carried :
                in.topology().dependencies().hosts().hostsOf(guest.machine())) {
            if (isInterrupter(carried.host().machine())) {
                return true;
            }
        }
        return false;
    }

    private static boolean has(State state, UnitSnapshot unit) {
        for (Node node : unit.nodes()) {
            if (Interruption.anyIs(state, node.marks())) {
                return true;
            }
        }
        return false;
    }

    private State nextState(Node server, Reconnections rules) {
        if (rules.awaited(server, in.minute()).isPresent()) {
            return State.WAITING;
        }
        return Reconnections.canRunScript(server.marks()) ? State.OWED : State.LEFT;
    }

    /// Ends the turns of withdrawn commands whose scripts cannot be running any more.
    private void endWithdrawnTurns() {
        SortedMap<Integer, UnaryOperator<Marks>> changes = new TreeMap<>();
        for (UnitSnapshot unit : inHand.snapshots()) {
            for (Node node : unit.hasMarks() ? unit.nodes() : List.<Node>of()) {
                Mark.Event withdrawn = node.marks().first(Mark.Kind.RECONNECT_WITHDRAWN);
                if (withdrawn != null && !Reconnections.mayStillRun(node, withdrawn.at(), in.minute())) {
                    changes.put(node.machine(), marks -> marks.without(Mark.Kind.RECONNECT_WITHDRAWN));
                }
            }
        }
        units.changeMarks(changes);
    }

    /// Moves on the marks of the units in hand.
    void review(Reconnections rules) {
        endWithdrawnTurns();
        SortedMap<Integer, UnaryOperator<Marks>> changes = new TreeMap<>();
        for (UnitSnapshot unit : inHand.snapshots()) {
            for (Node node : unit.hasMarks() ? unit.nodes() : List.<Node>of()) {
                Command open = unit.state().open();
                boolean isRunningScript = open != null && open.reconnects() && open.machine() == node.machine();
                if (isRunningScript || !Interruption.anyIsPending(node.marks())) {
                    continue;
                }
                State next = nextState(node, rules);
                List<Interruption> moving = Interruption.among(node.marks()).stream()
                        .filter(mark -> mark.isPending() && mark.state() != next)
                        .toList();
                if (!moving.isEmpty()) {
                    changes.put(
                            node.machine(),
                            marks -> Interruption.changing(
                                    marks, mark -> moving.contains(mark) ? mark.entering(next, in.minute()) : mark));
                }
            }
        }
        units.changeMarks(changes);
        // Not even the pause after a deferral delays a reconnection.
        for (UnitSnapshot unit : inHand.snapshots()) {
            if (unit.state().open() == null && has(State.OWED, unit)) {
                inHand.put(unit.due(in.minute()));
            }
        }
    }
}
