package io.hotfleet.planner.round;

import io.hotfleet.planner.action.RequestEndings;
import io.hotfleet.planner.cluster.Dependencies;
import io.hotfleet.planner.intake.ReportApplier;
import io.hotfleet.planner.intake.ReportMarks;
import io.hotfleet.planner.intake.StatedUpdate;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.progress.UnitReader;
import io.hotfleet.planner.restart.RelatedEvents;
import io.hotfleet.planner.restart.RestartSlot;
import io.hotfleet.planner.ring.RolloutGates;
import io.hotfleet.planner.rollout.Incident;
import io.hotfleet.planner.slot.GuestWatch;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.state.LiveState;
import io.hotfleet.planner.state.Liveness;
import io.hotfleet.planner.state.NearbyUnits;
import io.hotfleet.planner.state.WorkingSet;
import io.hotfleet.planner.step.StepGate;
import io.hotfleet.planner.unit.Unit;
import io.hotfleet.planner.unit.UnitSnapshot;
import io.hotfleet.planner.unit.UnitStore;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// A live fleet's turn: its units learn of what nodes have reported, then what is due is
/// decided. It looks at what has changed or is due, and at the few units of the sweep, never at all machines.
final class LiveRound {
    private static final int REPORTS_MAX = 5_000;

    private final LiveContext in;
    private final LiveState state;
    private final FleetMemory memory;
    private final WorkingSet units;
    private final NearbyUnits nearby;
    private final LivenessCheck liveness;
    private final LiveDecisions decisions;
    private final GroupOutages groups;
    private final InterruptionWatch interruptions;
    private final List<Liveness.Change> reached = new ArrayList<>();

    private boolean backlog;

    /// @param notBefore decisions that came due earlier are taken for this minute
    LiveRound(LiveContext in, long notBefore, FleetMemory memory, int unitsMax) {
        this.memory = memory;
        this.in = in;
        this.state = in.state();
        this.units = new WorkingSet(state, in.topology(), unitsMax);
        this.nearby = new NearbyUnits(in, units);
        this.groups = new GroupOutages(in);
        this.liveness = new LivenessCheck(in);
        this.interruptions = new InterruptionWatch(in, units, nearby);
        this.decisions = new LiveDecisions(in, notBefore, units, nearby, liveness, memory.trials(), interruptions);
    }

    /// Has the units counted again that the turn has looked at so far.
    void noteChanges() {
        units.numbers().forEach(memory.counts()::changed);
    }

    boolean hasReadUnits() {
        return !units.numbers().isEmpty();
    }

    /// Units learn of what their nodes have reported since the last round, and of machines that went or came without a
    /// word. Returns whether that is all there is to learn.
    boolean learn() {
        if (in.plan().definition().policy().rings().size() > 1) {
            state.saveRings(in.minute());
        }
        List<NodeReport> pending = state.takeReports(REPORTS_MAX);
        backlog = pending.size() == REPORTS_MAX;
        // Reports of machines that have left are nobody's.
        List<NodeReport> reports = new ArrayList<>(pending);
        reports.removeIf(report -> in.topology().unitNumberOf(report.machine()) == 0);
        if (!reports.isEmpty()) {
            learn(reports);
            extendSlots(reports);
        }
        reach(liveness.changes(in.minute()));
        groups.save(units);
        interruptions.save();
        new GuestWatch(in, nearby).review(units.snapshots(), reports);
        memory.outages().update(in, units, memory.counts());
        new MalfunctionReview(in, units).run();
        wakePartnersOfGuests(reports);
        reports.removeIf(report -> !in.topology().isClustered(report.machine())
                && !in.topology().dependencies().hasMachine(report.machine()));
        state.withdrawals().lift(reports, report -> in.topology().unitNumberOf(report.machine()));

        units.save();
        backlog |= liveness.more();
        // No ring may open before the next round has looked for a missing pilot.
        backlog |= memory.pilots().areOutdated(in, units.snapshots());
        return !backlog && !memory.outages().isActive();
    }

    /// Decides everything that is due.
    ///
    /// @param swept units that decide again although nothing has woken them
    RoundResult decide(RolloutGates rollouts, List<Unit> swept) {
        StepGate.wakeAnswered(in);
        // At least one, so that a steady stream of reports cannot starve the units that are only due.
        UnitStore.Due due = state.loadOverdue(in.minute() + 1, units.numbers(), Math.max(1, units.room()));
        units.add(due.units());
        new GuestWatch(in, nearby).review(units.snapshots(), List.of());
        if (new MalfunctionReview(in, units).run()) {
            decisions.awaitCount();
        }
        new MachineReview(in, rollouts, units).run();
        boolean others = in.policy().installsOtherUpdates();
        boolean woken = others
                && memory.trials()
                        .update(new UnitReader(in, rollouts), memory.counts().generation(), units, due.more());
        boolean identified = identifyBuilds();
        new RequestEndings(in, units).settle();
        boolean more = memory.pilots().areOutdated(in, identified || woken ? units.snapshots() : due.units())
                || (due.more() && !liveness.postponesAll())
                || backlog
                || woken;
        RoundResult result = decisions.decide(rollouts, more ? List.of() : swept);
        // A unit that has just been decided may sleep until its next window.
        new MachineReview(in, rollouts, units).endCommandMarks();
        if (!result.withdrawn().isEmpty()) {
            new RequestEndings(in, units).settle();
        }
        liveness.settle(reached);
        if (others) {
            memory.trials().decided(in, units);
        }
        // A command of this round may have changed what the units of the sweep wait for.
        boolean waking = others && memory.trials().hasWoken();
        return new RoundResult(
                result.commands(),
                result.withdrawn(),
                waking ? List.of() : result.missed(),
                more || waking || result.more() || liveness.more());
    }

    private void learn(List<NodeReport> reports) {
        Map<Integer, List<NodeReport>> byUnit = HashMap.newHashMap(reports.size());
        for (NodeReport report : reports) {
            byUnit.computeIfAbsent(in.topology().unitNumberOf(report.machine()), absent -> new ArrayList<>(1))
                    .add(report);
        }
        units.prefetch(byUnit.keySet());
        ReportApplier reporting = new ReportApplier(in.plan(), in.patience().pause());
        Set<String> slotHolders = liveness.leavingWithSlot(reports, in.topology());
        Map<Long, Long> issued = new HashMap<>();
        byUnit.forEach((unit, own) -> {
            UnitSnapshot before = units.unit(unit);
            if (before.state().open() != null) {
                issued.put(before.state().open().id(), before.state().open().at());
            }
            UnitSnapshot after = reporting.learned(before, own, slotHolders);
            units.put(beginsSoak(before.unit(), own) ? after.soakingFrom(in.minute()) : after);
            decisions.reported(before, own);
            interruptions.reported(before, own);
        });
        Dependencies dependencies = in.topology().dependencies();
        if (!dependencies.isEmpty()) {
            RelatedEvents related = new RelatedEvents(dependencies, units, units::put);
            for (NodeReport report : NodeReport.inTime(reports)) {
                related.reported(report, issued.getOrDefault(report.command(), 0L));
                groups.reported(report, issued.getOrDefault(report.command(), 0L));
            }
        }
        state.addIncidents(reports.stream()
                .<Incident>mapMulti((report, found) -> Incident.of(report).ifPresent(found))
                .toList());
    }

    /// A host is no neighbour of the guests that migrate, but its health can hold their partners.
    private void wakePartnersOfGuests(List<NodeReport> reports) {
        Dependencies dependencies = in.topology().dependencies();
        if (dependencies.serviceMap().placements().guests().isEmpty()) {
            return;
        }
        int[] woken = Stream.concat(
                        reports.stream().map(NodeReport::machine),
                        reached.stream().map(Liveness.Change::machine))
                .flatMapToInt(dependencies::unitsWithPartnersOn)
                .distinct()
                .toArray();
        if (woken.length > 0) {
            state.restraints().wakeUnits(woken, in.minute());
        }
    }

    /// A clock that is behind looks like a delayed report, so the soak counts from when the result is known.
    private boolean beginsSoak(Unit unit, List<NodeReport> reports) {
        return unit.cluster()
                && in.plan().definition().live()
                && reports.stream()
                        .anyMatch(report -> report.command() != 0
                                && (report.outcome().installs() || report.outcome() == NodeReport.Outcome.FAILED));
    }

    /// Under the lock of their nodes' rows: who has reported since it was found silent is not.
    private void reach(List<Liveness.Change> changes) {
        if (changes.isEmpty()) {
            return;
        }
        List<Integer> machines = changes.stream().map(Liveness.Change::machine).toList();
        Map<Integer, Node> nodes = state.lockNodes(machines);
        List<LiveState.NodeChange> wentOrCame = new ArrayList<>();
        units.load(changes.stream()
                .map(change -> in.topology().unitOf(change.machine()))
                .filter(unit -> unit != null && !units.has(unit))
                .toList());
        ReportApplier reporting = new ReportApplier(in.plan());
        for (Liveness.Change change : changes) {
            Unit unit = in.topology().unitOf(change.machine());
            Node node = nodes.get(change.machine());
            if (unit == null || node == null || node.seq() != change.seq()) {
                continue;
            }
            reached.add(change);
            if (node.online() != change.up()) {
                Node now = ReportMarks.reached(node, change.up(), in.minute());
                units.put(reporting
                        .reached(units.of(unit), change.machine(), change.up(), in.minute())
                        .with(now));
                groups.reached(change.machine(), change.up());
                if (!change.up()) {
                    interruptions.fellSilent(units.of(unit), change.machine());
                }
                wentOrCame.add(new LiveState.NodeChange(node, now));
            }
        }
        state.saveNodes(wentOrCame);
    }

    /// Keeps the slot of a machine that reports a failed health check from expiring, so that the next node keeps
    /// waiting. The machine cannot renew it: a renewal is a permission to go down, and is denied outside the
    /// window.
    private void extendSlots(List<NodeReport> reports) {
        List<String> machines = reports.stream()
                .filter(NodeReport::isUnhealthy)
                .map(report -> in.topology().machine(report.machine()).name())
                .toList();
        if (!machines.isEmpty()) {
            state.slots().extend(machines, in.real().plus(RestartSlot.EXTENSION));
        }
    }

    /// An import wakes every unit, and may have added the release that a machine has stated. Returns whether so.
    private boolean identifyBuilds() {
        List<Integer> machines = new ArrayList<>();
        for (UnitSnapshot unit : units.snapshots()) {
            for (Node node : unit.nodes()) {
                if (node.kb() == null && identified(node).isPresent()) {
                    machines.add(node.machine());
                }
            }
        }
        if (!machines.isEmpty()) {
            List<LiveState.NodeChange> changes = state.lockNodes(machines).values().stream()
                    .flatMap(node -> identified(node).map(now -> new LiveState.NodeChange(node, now)).stream())
                    .toList();
            state.saveNodes(changes);
            changes.forEach(change ->
                    units.put(units.ofMachine(change.after().machine()).with(change.after())));
        }
        return !machines.isEmpty();
    }

    private Optional<Node> identified(Node node) {
        return new StatedUpdate(in::plan, in.topology().machine(node.machine())).imported(node);
    }
}
