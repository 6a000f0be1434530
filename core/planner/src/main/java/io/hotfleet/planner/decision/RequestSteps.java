package io.hotfleet.planner.decision;

import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.message.ExposureText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.RolloutReason;
import io.hotfleet.domain.message.WaitText;
import io.hotfleet.domain.track.Standing;
import io.hotfleet.domain.track.Track;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.RequestStep;
import io.hotfleet.planner.policy.Blocks;
import io.hotfleet.planner.policy.FleetPlan;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.restart.RestartRules;
import io.hotfleet.planner.ring.RingGate;
import io.hotfleet.planner.ring.RolloutGates;
import io.hotfleet.planner.selection.CumulativeChoice;
import io.hotfleet.planner.selection.LiveSelector;
import io.hotfleet.planner.selection.OtherRules;
import io.hotfleet.planner.selection.Selection;
import io.hotfleet.planner.selection.UpdateSelector;
import io.hotfleet.planner.selection.WithoutRings;
import io.hotfleet.planner.unit.SelectedUpdate;
import io.hotfleet.planner.unit.UnitSnapshot;
import io.hotfleet.planner.unit.Work;
import io.hotfleet.planner.wait.Obstacle;
import io.hotfleet.planner.wait.WaitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/// Works out the steps of a request with the scheduler's own selection, by assuming that each step succeeds.
@NullMarked
public final class RequestSteps {
    private static final int STEPS_MAX = 8;

    private final FleetPlan plan;
    private final UpdateSelector selector;
    private final WorkSelector works;
    private final long minute;

    public RequestSteps(UpdateSelector selector, RestartRules rules, long minute) {
        this.plan = selector.plan();
        this.selector = selector;
        this.works = new WorkSelector(selector, rules);
        this.minute = minute;
    }

    /// Includes what waits for an approval or for a rollout to be resumed.
    public List<RequestStep> update(UnitSnapshot unit, Member member) {
        List<RequestStep> steps = new ArrayList<>();
        Node node = CumulativeChoice.ifUrgent(plan, unit.node(member.number()), member.product(), minute);
        for (boolean resumed : new boolean[] {false, true}) {
            node = install(WithoutRings.selector(selector, resumed), unit.with(node), member, work -> true, steps);
        }
        // A Windows update that restarts takes the other updates along.
        boolean shared = steps.stream().anyMatch(RequestStep::restart);
        if (!steps.isEmpty() && node.fix() == Node.Fix.PENDING) {
            steps.addFirst(RequestStep.RESTART);
        }
        if (!shared) {
            new OtherRules(plan, selector.ringGate())
                    .owed(node, member)
                    .forEach(update -> steps.add(RequestStep.of(update)));
        }
        return steps;
    }

    /// A hotpatch's removal leaves the machine on its baseline, so the hotpatches that it may have follow at once.
    /// What another removal leaves is unknown until the machine reports it.
    public List<RequestStep> undo(UnitSnapshot unit, Member member, String kb) {
        List<RequestStep> steps = new ArrayList<>(List.of(new RequestStep(Command.Action.UNINSTALL, kb, true)));
        Release baseline = plan.baselineUnder(member.product(), kb);
        if (baseline == null) {
            return steps;
        }
        Node without =
                unit.node(member.number()).withInstall(true, false, 0).installed(baseline.kb(), Track.of(baseline));
        install(selector, unit.with(without), member, work -> !work.restart(), steps);
        return steps;
    }

    /// Adds to the steps, and returns the node after them.
    private Node install(
            UpdateSelector from, UnitSnapshot unit, Member member, Predicate<Work> wanted, List<RequestStep> steps) {
        Node node = unit.node(member.number());
        while (steps.size() < STEPS_MAX) {
            Work work = works.installation(from, unit, node, member, minute);
            if (work == null || work.selected() == null || !wanted.test(work) || steps.contains(work.step())) {
                break;
            }
            steps.add(work.step());
            Standing after = plan.standing(member.product(), node.kb(), node.track())
                    .after(work.selected().row().release(), plan.catalogue());
            node = node.installed(after.last().kb(), after.track());
        }
        return node;
    }

    /// Why the machine is not offered the newest update that it lacks; empty if it lacks none.
    public Optional<Obstacle> withheld(Node node, Member member) {
        Offer.Dated has = plan.row(member.product(), node.certainUpdate(plan, member.product()));
        Node urgent = CumulativeChoice.ifUrgent(plan, node, member.product(), minute);
        Optional<SelectedUpdate> next = new LiveSelector(
                        new UpdateSelector(plan, selector.entitlements(), RingGate.ALL, Blocks.NONE))
                .select(CumulativeChoice.alone(plan, urgent, member.product(), minute), member, 0, minute)
                .map(Selection::update);
        return next.map(update -> withheld(node, update))
                .or(() -> plan.offers(member.product()).reversed().stream()
                        .filter(offer -> offer instanceof Offer.Regular && offer.appears() <= minute)
                        .filter(offer -> has == null || has.appears() < offer.appears())
                        .findFirst()
                        .map(month -> new Obstacle(
                                WaitCode.NOT_OFFERED,
                                selector.whySkipped(node, member, minute)
                                        .orElseGet(() -> WaitText.MONTH_WITHHELD.of(month.month())))))
                .or(() -> Optional.of(node)
                        .filter(one -> one.doubtsHotpatch(plan, member.product()))
                        .map(one -> new Obstacle(WaitCode.NOT_OFFERED, ExposureText.WHY_VBS_STOPPED.of(one.kb()))))
                .or(() -> new OtherRules(plan, selector.ringGate())
                        .wanted(node, member).stream()
                                .findFirst()
                                .map(other -> new Obstacle(
                                        WaitCode.NOT_OFFERED, WaitText.OTHER_UPDATE_SCHEDULED.of(other.kb()))));
    }

    private Obstacle withheld(Node node, SelectedUpdate update) {
        String kb = update.kb();
        Optional<Message> blocked = plan.blocks().reason(kb);
        if (blocked.isPresent()) {
            return new Obstacle(WaitCode.BLOCKED, blocked.get());
        }
        RolloutGates.Entry rollout = selector.ringGate()
                .of(selector.ringGate().part(update.offer(), kb))
                .orElse(null);
        if (rollout == null) {
            return new Obstacle(WaitCode.SCHEDULER, RolloutReason.UPDATE_NOT_STARTED.of(kb));
        }
        if (node.marks().isSuperseded(kb, minute)) {
            return new Obstacle(WaitCode.SUPERSEDED, WaitText.REPLACED.of(kb));
        }
        boolean declined = node.hasGivenUp(kb)
                || node.marks().has(Mark.Kind.REMOVED, kb)
                || node.marks().has(Mark.Kind.RETURNED_WITHOUT, kb)
                || node.marks().has(Mark.Ruling.SKIPPED, selector.ringGate().skippedAs(update.offer()));
        return switch (rollout.status()) {
            case HALTED -> new Obstacle(WaitCode.ROLLOUT_HALTED, RolloutReason.PAUSED_OR_STOPPED.of(rollout.id()));
            case ABORTED -> new Obstacle(WaitCode.NOT_OFFERED, RolloutReason.ABORTED_OR_UNDONE.of(rollout.id()));
            case ACTIVE, FINISHED ->
                new Obstacle(WaitCode.NOT_OFFERED, (declined ? WaitText.DECLINED : WaitText.NOT_CONFIRMED).of(kb));
        };
    }
}
