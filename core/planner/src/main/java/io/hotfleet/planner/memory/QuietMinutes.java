package io.hotfleet.planner.memory;

import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.planner.decision.UnitDecider;
import io.hotfleet.planner.intake.AppliedReport;
import io.hotfleet.planner.intake.ReportApplier;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.machine.Uninstalls;
import io.hotfleet.planner.policy.FleetPlan;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.progress.UnitReader;
import io.hotfleet.planner.restart.Restraints;
import io.hotfleet.planner.ring.RolloutGates;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutState;
import io.hotfleet.planner.round.NextChange;
import io.hotfleet.planner.selection.UpdateSelector;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.planner.unit.UnitSnapshot;
import io.hotfleet.planner.unit.UnitStore;
import io.hotfleet.planner.wait.Decision;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Consumer;

/// Settles the minutes of a new fleet with less work than whole rounds take, and with the same commands.
///
/// A minute is quiet if no machine is in trouble, no entitlement changes, and every report is the successful
/// installation of a machine without related machines. Nothing then has to be withdrawn or checked for heartbeats, so
/// units learn of their reports directly and [UnitDecider] decides them one by one. [FleetRound] still moves the
/// rollouts through their rings, but only in minutes in which that could change something. Any other minute, and any
/// unit that is held or has related machines, gets whole rounds.
final class QuietMinutes {

    private final InMemoryLiveFleet fleet;
    private final InMemoryLiveState state;
    private final Consumer<AppliedReport> history;
    private final BitSet troubled = new BitSet();
    private final NavigableSet<Long> disturbances = new TreeSet<>();
    private Counted counted;

    /// The fleet as it was when its rollouts were last counted.
    ///
    /// @param until the next release, or the next end of a soak
    private record Counted(LiveContext in, UnitReader reader, UnitDecider planner, List<Rollout> open, long until) {

        static Counted of(InMemoryLiveFleet fleet) {
            LiveContext in = fleet.context();
            List<Rollout> rollouts = fleet.rollouts();
            RolloutGates gates = in.gates(rollouts);
            return new Counted(
                    in,
                    new UnitReader(in, gates),
                    new UnitDecider(new UpdateSelector(in.plan(), in.model().entitlements(), gates), Restraints.NONE),
                    rollouts.stream()
                            .filter(rollout -> !rollout.state().ended())
                            .toList(),
                    new NextChange(in, rollouts).ofRollouts());
        }
    }

    /// @param history receives every report
    QuietMinutes(InMemoryLiveFleet fleet, Consumer<AppliedReport> history) {
        this.fleet = fleet;
        this.state = fleet.state();
        this.history = history;
        this.counted = Counted.of(fleet);
        disturb(0);
    }

    /// Makes the next minute get whole rounds, and also this one if it is later.
    void disturb(long minute) {
        disturbances.add(0L);
        disturbances.add(minute);
    }

    void note(Node node) {
        troubled.set(
                node.machine(),
                !node.marks().isEmpty()
                        || node.failure() != null
                        || !node.marks().others().missing().isEmpty());
    }

    /// Stores reports for the next whole round.
    void take(List<NodeReport> reports) {
        for (NodeReport report : reports) {
            AppliedReport applied = fleet.take(report, Uninstalls.ANY_UPDATE);
            note(applied.after());
            history.accept(applied);
        }
    }

    /// Like [InMemoryLiveFleet#settle], after the reports of this minute.
    ///
    /// @param onCount runs if the rollouts may have changed
    List<Command> settle(long minute, List<NodeReport> reports, Runnable onCount) {
        List<Command> commands = new ArrayList<>();
        boolean quiet = isQuiet(minute, reports);
        boolean counts = quiet && (learn(minute, reports) || minute >= counted.until());
        if (counts) {
            fleet.advanceRollouts();
            counted = Counted.of(fleet);
        }
        if (quiet) {
            decide(minute, commands);
        } else {
            take(reports);
            disturbances.headSet(minute, true).clear();
        }
        if (!quiet || state.units().firstDue() <= minute) {
            commands.addAll(fleet.settle());
            counted = Counted.of(fleet);
            counts = true;
        }
        if (counts) {
            onCount.run();
        }
        return commands;
    }

    /// Like [InMemoryLiveFleet#nextDue], right after [#settle].
    long nextDue() {
        return Math.min(counted.until(), state.units().firstDue());
    }

    private boolean isQuiet(long minute, List<NodeReport> reports) {
        Topology topology = counted.in().topology();
        for (NodeReport report : reports) {
            if (report.command() == 0
                    || report.kb() == null
                    || !report.outcome().installs()
                    || topology.dependencies().hasUnit(topology.unitNumberOf(report.machine()))) {
                return false;
            }
        }
        return troubled.isEmpty()
                && !state.hasPendingReports()
                && disturbances.floor(minute) == null
                && counted.in().plan().blocks().isEmpty()
                && counted.in().policy().allSteps().isEmpty()
                && counted.in().policy().slotLimit() == Policy.SLOTS_MAX;
    }

    /// Returns whether the reports could change a rollout.
    private boolean learn(long minute, List<NodeReport> reports) {
        FleetPlan plan = counted.in().plan();
        ReportApplier applier = new ReportApplier(plan);
        Map<String, Long> newestInstalled = new HashMap<>();
        boolean changes = false;
        for (NodeReport report : reports) {
            int number = counted.in().topology().unitNumberOf(report.machine());
            UnitSnapshot before = state.snapshot(number);
            Member member = before.unit().member(report.machine());
            Command command = applier.answered(before.state().open(), member, report);
            Node had = before.node(report.machine());
            Node node = applier.node(had, command, member, report);
            state.units().save(node.with(node.marks().installed(node.kb(), minute)));
            state.units().save(applier.unit(before, command, report));
            state.withdrawals().remove(number, command.id());
            fleet.recount(number);
            history.accept(new AppliedReport(report, command, had, node));

            long appeared = plan.row(member.product(), report.kb()).appears();
            newestInstalled.merge(member.product(), appeared, Math::max);
            changes = changes
                    || (plan.nextOffer(member.product(), appeared) <= minute
                            && changesLaterOffers(member, had, node, appeared, minute));
        }
        for (Rollout rollout : counted.open()) {
            changes = changes
                    || (newestInstalled.getOrDefault(rollout.key().product(), Long.MIN_VALUE) >= rollout.appeared()
                            && !isUnderWay(rollout));
        }
        return changes;
    }

    /// Whether an installation has changed which of the later releases the machine is offered.
    private boolean changesLaterOffers(Member member, Node before, Node after, long appeared, long minute) {
        UnitReader reader = counted.reader();
        for (Offer offer : reader.plan().offers(member.product())) {
            if (offer.appears() > appeared
                    && offer.appears() <= minute
                    && reader.towards(offer, before, member).isPresent()
                            != reader.towards(offer, after, member).isPresent()) {
                return true;
            }
        }
        return false;
    }

    /// While a machine of its last open ring is installing its update, a rollout can neither move on nor be held,
    /// unless it may pass late machines or has done so.
    private boolean isUnderWay(Rollout rollout) {
        Topology topology = counted.in().topology();
        Offer offer = rollout.offer(counted.in().plan()).orElseThrow();
        return rollout.state() instanceof RolloutState.Running
                && !counted.in().policy().mayPassLate(rollout.rings().open() - 1)
                && rollout.rings().passed().isEmpty()
                && state.withdrawals()
                        .hasAny(command -> offer.has(command.kb())
                                && topology.product(command.machine()).equals(offer.product())
                                && topology.ring(topology.unitNumberOf(command.machine()))
                                        == rollout.rings().open() - 1);
    }

    /// Leaves the units due that need a whole round.
    private void decide(long minute, List<Command> commands) {
        UnitStore.Position position = state.position();
        MemoryUnits units = state.units();
        for (int number = units.nextDue(0, minute);
                number < Integer.MAX_VALUE;
                number = units.nextDue(number + 1, minute)) {
            UnitSnapshot unit = state.snapshot(number);
            if (unit.state().open() != null
                    || unit.state().next() != minute
                    || units.obstacles().containsKey(number)
                    || counted.in().topology().dependencies().hasUnit(number)) {
                continue;
            }
            Decision decision = counted.planner().decide(unit, minute);
            UnitSnapshot after = unit.after(decision, position.cursor() + commands.size() + 1);
            Command command = after.state().open();
            if (command != null) {
                commands.add(command);
                fleet.recount(number);
                state.withdrawals().addStarted(number, command);
                units.save(after.due(counted.reader().deadline(command)));
            } else if (!(decision instanceof Decision.Hold)) {
                units.save(after.due(
                        Math.min(after.state().due(), counted.planner().nextChange(unit, minute))));
            }
        }
        state.savePosition(new UnitStore.Position(minute + 1, position.cursor() + commands.size()));
    }
}
