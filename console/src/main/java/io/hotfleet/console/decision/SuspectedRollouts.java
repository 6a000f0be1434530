package io.hotfleet.console.decision;

import io.hotfleet.api.FleetMap;
import io.hotfleet.api.RolloutView;
import io.hotfleet.console.decision.Option.Left;
import io.hotfleet.console.decision.Option.Reason;
import io.hotfleet.domain.fleet.FleetProblem;
import io.hotfleet.planner.problem.ProblemKind;
import io.hotfleet.planner.rollout.RolloutState;
import io.hotfleet.planner.wait.WaitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Sorts some rollouts of one month into those that a decision may release, and those that it must leave.
///
/// Resuming a suspected rollout ends the suspicion for all products, whatever its causes. So none is resumed while a
/// further product has harm that nobody has decided about, or would go on with failures of its own.
///
/// @param held those that a resume would release now
/// @param soaking those that are suspected, but still have to pass their pilots
/// @param troubled those with failures or findings of their own
record SuspectedRollouts(List<RolloutView> held, List<RolloutView> soaking, List<RolloutView> troubled) {

    /// The other products of a month whose update has been stopped or undone.
    static SuspectedRollouts beside(RolloutView source, FleetMap map) {
        boolean causesSuspicion = source.wasUndone() || hasHarm(source);
        List<RolloutView> others = map.rollouts().stream()
                .filter(other -> other.month().equals(source.month()))
                .filter(other -> !other.product().equals(source.product()))
                .toList();
        // A problem may then name the third product as its cause. Nothing is released, but the option says so.
        boolean sharesCause =
                causesSuspicion && others.stream().anyMatch(other -> !other.wasUndone() && hasHarm(other));
        return of(
                others.stream()
                        .filter(other -> hasTrouble(other)
                                || sharesCause
                                || suspicion(other, map)
                                        .map(problem -> isDecided(problem.incident(), source, map))
                                        .orElse(causesSuspicion))
                        .toList(),
                map);
    }

    /// A problem names only one of its causes, which may be another product's update that has been undone already.
    private static boolean isDecided(@Nullable String cause, RolloutView source, FleetMap map) {
        return source.id().equals(cause)
                || map.rollouts().stream()
                        .anyMatch(one -> one.id().equals(cause)
                                && one.wasUndone()
                                && one.month().equals(source.month()));
    }

    /// A suspected rollout, and those that its resume would release too.
    static SuspectedRollouts with(RolloutView suspected, FleetMap map) {
        return of(
                map.rollouts().stream()
                        .filter(other -> other.month().equals(suspected.month()))
                        .filter(other -> other.equals(suspected)
                                || hasTrouble(other)
                                || (other.kb() == null && suspected.kb() == null))
                        .toList(),
                map);
    }

    private static SuspectedRollouts of(List<RolloutView> rollouts, FleetMap map) {
        SuspectedRollouts sorted = new SuspectedRollouts(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        for (RolloutView one : rollouts) {
            if (one.wasUndone() || (one.ended() && !hasHarm(one))) {
                continue;
            }
            if (hasTrouble(one)) {
                sorted.troubled.add(one);
            } else if (one.suspected()) {
                (suspicion(one, map).isPresent() ? sorted.held : sorted.soaking).add(one);
            }
        }
        return sorted;
    }

    static boolean isSuspicion(FleetProblem problem) {
        return problem.rollout() != null
                && problem.id().equals(WaitCode.SUSPECTED_UPDATE.name())
                && problem.kind().equals(ProblemKind.HELD.name());
    }

    private static Optional<FleetProblem> suspicion(RolloutView rollout, FleetMap map) {
        return map.problems().stream()
                .filter(problem -> isSuspicion(problem) && rollout.id().equals(problem.rollout()))
                .findAny();
    }

    static boolean hasTrouble(RolloutView rollout) {
        return isHaltedByItself(rollout)
                || hasHarm(rollout)
                || !rollout.suspects().isEmpty();
    }

    /// Whether its own failures, harm or findings keep it from going on.
    static boolean isHaltedByItself(RolloutView rollout) {
        return rollout.in(RolloutState.Name.STOPPED)
                || (rollout.in(RolloutState.Name.HELD)
                        && (rollout.waitsFor(WaitCode.UNHEALTHY) || rollout.waitsFor(WaitCode.RETRY)));
    }

    private static boolean hasHarm(RolloutView rollout) {
        return rollout.unhealthy() > rollout.accepted() || rollout.findings() > 0;
    }

    private boolean hasOpenHarm() {
        return troubled.stream().anyMatch(SuspectedRollouts::hasHarm);
    }

    private boolean wouldReleaseTrouble() {
        return hasOpenHarm() || troubled.stream().anyMatch(one -> one.suspected() && !isHaltedByItself(one));
    }

    boolean canBeReleased() {
        return !held.isEmpty() && !wouldReleaseTrouble();
    }

    /// An option whose own steps leave the suspicion in place, and are followed by the resumes that end it.
    Option releasedAfter(Option.Choice choice, @Nullable String kb, List<Step> own) {
        if (!canBeReleased()) {
            return new Option(
                    choice,
                    kb,
                    own,
                    List.of(),
                    allLeft(wouldReleaseTrouble() ? Reason.THIRD_PRODUCT : Reason.NOT_HELD_YET));
        }
        List<Step> steps = new ArrayList<>(own);
        held.forEach(one -> steps.add(new Step.Release(one.id())));
        return new Option(choice, kb, steps, suspected(), troubledLeft());
    }

    /// The resume of the rollout that has caused the suspicion, which thereby ends.
    Option releasedBy(Step.Resume resume) {
        return hasOpenHarm()
                ? new Option(Option.Choice.RESUME, null, List.of(resume), List.of(), allLeft(Reason.THIRD_PRODUCT))
                : new Option(Option.Choice.RESUME, null, List.of(resume), suspected(), troubledLeft());
    }

    private List<RolloutView> suspected() {
        List<RolloutView> all = new ArrayList<>(held);
        all.addAll(soaking);
        return all;
    }

    private List<Left> troubledLeft() {
        return troubled.stream().map(one -> new Left(one, Reason.OWN_TROUBLE)).toList();
    }

    private List<Left> allLeft(Reason reason) {
        List<Left> left = new ArrayList<>(troubledLeft());
        suspected().forEach(one -> left.add(new Left(one, reason)));
        return left;
    }
}
