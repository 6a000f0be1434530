package io.hotfleet.planner.decision;

import io.hotfleet.domain.message.RolloutReason;
import io.hotfleet.domain.message.WaitText;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.Marks;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.policy.FleetPlan;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.restart.Restraints;
import io.hotfleet.planner.ring.RingGate;
import io.hotfleet.planner.ring.RolloutGates;
import io.hotfleet.planner.selection.OtherRules;
import io.hotfleet.planner.unit.SelectedUpdate;
import io.hotfleet.planner.unit.UnitSnapshot;
import io.hotfleet.planner.unit.Work;
import io.hotfleet.planner.wait.Obstacle;
import io.hotfleet.planner.wait.WaitCode;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Finds what stops a command that has been started, but has not yet changed its machine.
///
/// - The fleet's pause and a hold stop every command.
/// - A block stops the installation of its update.
/// - A rollout that is paused, stopped, aborted, undone or held stops the installation of its updates.
/// - A skip, a missing approval, a suspicion or a harmed partner stops an installation on the machine that it concerns.
///
/// Each of these also keeps [UnitDecider] from issuing the command. The agent can therefore return it without a
/// deferral's pause, and does not get it again before the stop has ended.
@NullMarked
public record CommandStops(UnitDecider decider) {
    /// Empty if the unit's open command may go on.
    public Optional<Obstacle> of(UnitSnapshot unit, long minute) {
        Command open = unit.state().open();
        Member member = unit.unit().member(open.machine());
        Restraints restraints = decider.rules.restraints();
        return restraints
                .hold(unit.unit(), member, plan().definition().policy())
                .map(reason -> new Obstacle(restraints.holdCode(), reason))
                .or(() -> block(plan(), open))
                .or(() -> open.action() == Command.Action.INSTALL ? ofRollout(unit, minute) : Optional.empty());
    }

    /// Whether the unit's open command, which is an installation, belongs to the rollout with this id.
    public boolean isOf(UnitSnapshot unit, String rollout) {
        return rollouts(unit).anyMatch(own -> own.id().equals(rollout));
    }

    /// Empty unless the command installs a blocked update.
    public static Optional<Obstacle> block(FleetPlan plan, Command command) {
        return command.kbs().stream()
                .flatMap(kb -> plan.blocks().reason(kb).stream())
                .findFirst()
                .map(reason -> new Obstacle(WaitCode.BLOCKED, reason));
    }

    private Optional<Obstacle> ofRollout(UnitSnapshot unit, long minute) {
        Work work = decider.commandedWork(unit, minute);
        if (work != null) {
            Obstacle doubt = work.doubt();
            if (doubt == null) {
                // Also if an undo has ended its rollout, and the machine gets back an update that it had before.
                return Optional.empty();
            }
            if (doubt.code().has(WaitCode.Trait.STOPS_WORK)) {
                return Optional.of(doubt);
            }
        }
        return rollouts(unit)
                .flatMap(rollout -> halt(rollout).stream())
                .findFirst()
                .or(() -> work == null ? skip(unit) : Optional.empty())
                .or(() -> objection(unit, minute));
    }

    private Optional<Obstacle> skip(UnitSnapshot unit) {
        Marks marks = unit.node(unit.state().open().machine()).marks();
        return offers(unit)
                .map(decider.selector.ringGate()::skippedAs)
                .filter(rollout -> marks.has(Mark.Ruling.SKIPPED, rollout))
                .findFirst()
                .map(rollout -> new Obstacle(WaitCode.NOT_OFFERED, WaitText.SKIPPED_IN_ROLLOUT.of(rollout)));
    }

    /// The decider no longer judges an update that it would not choose again, for example after a licence has expired.
    private Optional<Obstacle> objection(UnitSnapshot unit, long minute) {
        Command open = unit.state().open();
        Member member = unit.unit().member(open.machine());
        Offer.Dated row = plan().row(member.product(), open.kb());
        if (row == null || !decider.selector.ringGate().hasRollouts()) {
            return Optional.empty();
        }
        return offers(unit)
                .findFirst()
                .map(offer -> new SelectedUpdate(offer, row, open.restart(), open.reason()))
                .flatMap(update -> decider.works.objection(unit, member, update, minute))
                .filter(obstacle -> obstacle.code().has(WaitCode.Trait.STOPS_WORK));
    }

    private Stream<RolloutGates.Entry> rollouts(UnitSnapshot unit) {
        return offers(unit).flatMap(offer -> decider.selector.ringGate().of(offer).stream());
    }

    /// A missed baseline belongs first to the month with which it comes, and then to its own.
    private Stream<Offer> offers(UnitSnapshot unit) {
        Command open = unit.state().open();
        Member member = unit.unit().member(open.machine());
        RingGate gates = decider.selector.ringGate();
        return Stream.concat(
                new OtherRules(plan(), gates).offerOf(open, unit.node(member.number()), member).stream(),
                plan().offerOf(member.product(), open.kb()).map(offer -> gates.part(offer, open.kb())).stream());
    }

    private static Optional<Obstacle> halt(RolloutGates.Entry rollout) {
        return switch (rollout.status()) {
            case HALTED ->
                Optional.of(new Obstacle(WaitCode.ROLLOUT_HALTED, RolloutReason.PAUSED_OR_STOPPED.of(rollout.id())));
            case ABORTED ->
                Optional.of(new Obstacle(WaitCode.NOT_OFFERED, RolloutReason.ABORTED_OR_UNDONE.of(rollout.id())));
            case ACTIVE, FINISHED -> rollout.harm() == null ? Optional.empty() : Optional.of(Health.held(rollout));
        };
    }

    private FleetPlan plan() {
        return decider.selector.plan();
    }
}
