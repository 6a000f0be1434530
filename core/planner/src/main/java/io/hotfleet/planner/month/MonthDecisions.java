package io.hotfleet.planner.month;

import io.hotfleet.planner.action.RolloutAction;
import io.hotfleet.planner.action.Steering;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.policy.FleetPlan;
import io.hotfleet.planner.problem.Problem;
import io.hotfleet.planner.problem.Problems;
import io.hotfleet.planner.progress.RolloutActions;
import io.hotfleet.planner.progress.RolloutCounts;
import io.hotfleet.planner.progress.UnitReader;
import io.hotfleet.planner.rollout.ActionRefused;
import io.hotfleet.planner.rollout.Remark;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutId;
import io.hotfleet.planner.rollout.RolloutState;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.topology.FleetModel;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The decisions that a live fleet awaits, and the one operation that makes them.
public record MonthDecisions(LiveContext in) {

    /// With the counts that the leader stored last, so no machine is read. The options have no digests.
    ///
    /// @param problems the most urgent first
    public static List<AwaitedDecision> among(List<RolloutActions> counted, List<Problem> problems) {
        return new DecisionRules(counted.stream().map(RolloutStanding::of).toList(), problems).all();
    }

    /// The most urgent comes first.
    ///
    /// @param alone whether the options leave the other products held
    public List<AwaitedDecision> awaited(boolean alone) {
        DecisionRules rules = new DecisionRules(counted(), Problems.of(in));
        return rules.all().stream()
                .map(decision -> {
                    RolloutStanding rollout =
                            rules.find(new RolloutId(decision.rollout())).orElseThrow();
                    return decision.withOptions(
                            option -> (alone ? option.alone() : option).withDigest(concerned(option, rollout)));
                })
                .toList();
    }

    /// Takes all steps of an option. The caller's transaction must be rolled back if one is refused.
    ///
    /// @param digest that of the option which was confirmed; null to accept whatever it does now
    /// @throws ActionRefused before any step if the option is not offered, or differs from the confirmed one
    public DecisionOption decide(
            RolloutId rollout, DecisionOption.Choice choice, boolean alone, @Nullable String digest, Remark remark) {
        DecisionOption option = awaited(alone).stream()
                .filter(decision -> decision.rollout().equals(rollout.value()))
                .flatMap(decision -> decision.option(choice).stream())
                .findFirst()
                .orElseThrow(() -> new ActionRefused(
                        ActionRefused.Why.PREVIEW_OUTDATED,
                        "Rollout '%s' does not await the decision '%s'. Nothing was changed."
                                .formatted(rollout, choice.word())));
        if (digest != null && !digest.equals(option.digest())) {
            throw new ActionRefused(
                    ActionRefused.Why.PREVIEW_OUTDATED,
                    "The fleet has changed since the preview of this decision. Nothing was changed; look at it again.");
        }
        option.steps().forEach(step -> take(step, remark));
        return option;
    }

    private void take(DecisionStep step, Remark remark) {
        RolloutAction action = step.toAction();
        Steering steering = Steering.of(
                withPresentBlocks(),
                new RolloutId(step.rollout()),
                new Remark(remark.by(), action.note(remark.note())));
        if (step.action() != DecisionStep.Action.END_PAUSE
                || steering.before().state() instanceof RolloutState.Paused) {
            action.applyTo(steering);
        }
    }

    /// An undo blocks its update, which the later steps must see.
    private LiveContext withPresentBlocks() {
        FleetPlan plan = in.plan().with(in.state().rollouts().blocks());
        FleetModel model = new FleetModel(plan, in.topology(), in.model().entitlements());
        return new LiveContext(in.name(), in.state(), model, in.live(), in.real(), in.minute());
    }

    /// A resume accepts the present trouble, and the cumulative update restarts the product's machines.
    private Object concerned(DecisionOption option, RolloutStanding rollout) {
        return switch (option.choice()) {
            case RESUME -> rollout.trouble();
            case CUMULATIVE ->
                in.topology()
                        .machines()
                        .filter(member -> member.product().equals(rollout.product()))
                        .map(Member::number)
                        .sorted()
                        .toList();
            case WAIT, UNDO, RELEASE -> "";
        };
    }

    /// Counted now, because a machine may have failed since the last round.
    private List<RolloutStanding> counted() {
        List<Rollout> all = in.state().rollouts().all().get();
        List<Rollout> listed = Rollout.ofInterest(all, in.plan(), in.minute());
        RolloutCounts counts = new RolloutCounts();
        counts.count(new UnitReader(in, in.gates(all)), listed);
        return listed.stream()
                .map(rollout -> RolloutStanding.of(
                        new RolloutActions(rollout, counts.of(rollout).progress(), in.plan(), all)))
                .toList();
    }
}
