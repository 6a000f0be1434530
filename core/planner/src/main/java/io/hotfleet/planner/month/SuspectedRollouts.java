package io.hotfleet.planner.month;

import io.hotfleet.planner.month.DecisionOption.Choice;
import io.hotfleet.planner.month.DecisionOption.Left;
import io.hotfleet.planner.month.DecisionOption.Reason;
import io.hotfleet.planner.problem.Problem;
import io.hotfleet.planner.problem.ProblemKind;
import io.hotfleet.planner.rollout.RolloutId;
import io.hotfleet.planner.wait.WaitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Sorts some rollouts of one month into those that a decision may release, and those that it must leave.
///
/// Resuming a suspected rollout ends the suspicion for all products, whatever its causes. So none is resumed while a
/// further product has harm that nobody has decided about, or would go on with failures of its own.
///
/// @param held those that a resume would release now
/// @param soaking those that are suspected, but still have to pass their pilots
/// @param troubled those with failures or findings of their own
record SuspectedRollouts(List<RolloutStanding> held, List<RolloutStanding> soaking, List<RolloutStanding> troubled) {

    /// The other products of a month whose update has been stopped or undone.
    static SuspectedRollouts beside(RolloutStanding source, DecisionRules fleet) {
        boolean causesSuspicion = source.wasUndone() || source.hasHarm();
        List<RolloutStanding> others = fleet.rollouts().stream()
                .filter(other -> other.month().equals(source.month()))
                .filter(other -> !other.product().equals(source.product()))
                .toList();
        // A problem may then name the third product as its cause. Nothing is released, but the option says so.
        boolean sharesCause =
                causesSuspicion && others.stream().anyMatch(other -> !other.wasUndone() && other.hasHarm());
        return of(
                others.stream()
                        .filter(other -> other.hasTrouble()
                                || sharesCause
                                || suspicion(other, fleet)
                                        .map(problem -> isDecided(problem.incident(), source, fleet))
                                        .orElse(causesSuspicion))
                        .toList(),
                fleet);
    }

    /// A problem names only one of its causes, which may be another product's update that has been undone already.
    private static boolean isDecided(@Nullable RolloutId cause, RolloutStanding source, DecisionRules fleet) {
        return fleet.find(cause)
                .filter(one ->
                        one.equals(source) || (one.wasUndone() && one.month().equals(source.month())))
                .isPresent();
    }

    /// A suspected rollout, and those that its resume would release too.
    static SuspectedRollouts with(RolloutStanding suspected, DecisionRules fleet) {
        return of(
                fleet.rollouts().stream()
                        .filter(other -> other.month().equals(suspected.month()))
                        .filter(other -> other.equals(suspected)
                                || other.hasTrouble()
                                || (other.kb() == null && suspected.kb() == null))
                        .toList(),
                fleet);
    }

    private static SuspectedRollouts of(List<RolloutStanding> rollouts, DecisionRules fleet) {
        SuspectedRollouts sorted = new SuspectedRollouts(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        for (RolloutStanding one : rollouts) {
            if (one.wasUndone() || (one.hasEnded() && !one.hasHarm())) {
                continue;
            }
            if (one.hasTrouble()) {
                sorted.troubled.add(one);
            } else if (one.isSuspected()) {
                (suspicion(one, fleet).isPresent() ? sorted.held : sorted.soaking).add(one);
            }
        }
        return sorted;
    }

    static boolean isSuspicion(Problem problem) {
        return problem.rollout() != null
                && problem.id().equals(WaitCode.SUSPECTED_UPDATE.name())
                && problem.kind() == ProblemKind.HELD;
    }

    private static Optional<Problem> suspicion(RolloutStanding rollout, DecisionRules fleet) {
        return fleet.problems().stream()
                .filter(problem -> isSuspicion(problem) && new RolloutId(rollout.id()).equals(problem.rollout()))
                .findAny();
    }

    private boolean hasOpenHarm() {
        return troubled.stream().anyMatch(RolloutStanding::hasHarm);
    }

    private boolean wouldReleaseTrouble() {
        return hasOpenHarm() || troubled.stream().anyMatch(one -> one.isSuspected() && !one.isHalted());
    }

    boolean canBeReleased() {
        return !held.isEmpty() && !wouldReleaseTrouble();
    }

    /// An option whose own steps leave the suspicion in place, and are followed by the resumes that end it.
    DecisionOption releasedAfter(Choice choice, @Nullable String kb, List<DecisionStep> own) {
        if (!canBeReleased()) {
            return new DecisionOption(
                    choice,
                    kb,
                    own,
                    List.of(),
                    allLeft(wouldReleaseTrouble() ? Reason.THIRD_PRODUCT : Reason.NOT_HELD_YET));
        }
        List<DecisionStep> steps = new ArrayList<>(own);
        held.forEach(one -> steps.add(new DecisionStep(DecisionStep.Action.RELEASE, one.id())));
        return new DecisionOption(choice, kb, steps, suspected(), troubledLeft());
    }

    /// The resume of the rollout that has caused the suspicion, which thereby ends.
    DecisionOption releasedBy(DecisionStep resume) {
        return hasOpenHarm()
                ? new DecisionOption(Choice.RESUME, null, List.of(resume), List.of(), allLeft(Reason.THIRD_PRODUCT))
                : new DecisionOption(Choice.RESUME, null, List.of(resume), suspected(), troubledLeft());
    }

    private List<String> suspected() {
        return Stream.concat(held.stream(), soaking.stream())
                .map(RolloutStanding::id)
                .toList();
    }

    private List<Left> troubledLeft() {
        return troubled.stream()
                .map(one -> new Left(one.id(), Reason.OWN_TROUBLE))
                .toList();
    }

    private List<Left> allLeft(Reason reason) {
        List<Left> left = new ArrayList<>(troubledLeft());
        suspected().forEach(one -> left.add(new Left(one, reason)));
        return left;
    }
}
