package io.hotfleet.planner.month;

import io.hotfleet.planner.month.AwaitedDecision.Settled;
import io.hotfleet.planner.month.AwaitedDecision.Situation;
import io.hotfleet.planner.month.DecisionOption.Choice;
import io.hotfleet.planner.month.RolloutStanding.Update;
import io.hotfleet.planner.problem.Problem;
import io.hotfleet.planner.problem.ProblemKind;
import io.hotfleet.planner.rollout.RolloutId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds the decisions that a fleet awaits, and their options.
///
/// @param rollouts those that are active, have open findings, or are of the latest month
/// @param problems the most urgent first
record DecisionRules(List<RolloutStanding> rollouts, List<Problem> problems) {

    /// The most urgent comes first. No problem belongs to two of them, and no option has its digest yet.
    List<AwaitedDecision> all() {
        List<AwaitedDecision> found = new ArrayList<>();
        List<Problem> open = new ArrayList<>(problems);
        for (Situation situation : Situation.values()) {
            for (Problem problem : problems) {
                Optional<AwaitedDecision> decision =
                        open.contains(problem) ? arisingFrom(problem, situation, open) : Optional.empty();
                decision.ifPresent(one -> {
                    found.add(one);
                    open.removeIf(other -> one.problems().contains(Settled.of(other)));
                });
            }
        }
        return found;
    }

    Optional<RolloutStanding> find(@Nullable RolloutId id) {
        return rollouts.stream()
                .filter(one -> id != null && one.id().equals(id.value()))
                .findAny();
    }

    private Optional<AwaitedDecision> arisingFrom(Problem problem, Situation situation, List<Problem> open) {
        boolean isSuspicion = SuspectedRollouts.isSuspicion(problem);
        return switch (situation) {
            case STOPPED ->
                find(problem.incident())
                        .filter(one -> one.isHalted() && !isSuspicion)
                        .map(one -> stopped(one, open));
            case UNDONE ->
                find(problem.rollout())
                        .filter(one -> one.wasUndone() && problem.kind() == ProblemKind.HOTPATCH_UNDONE)
                        .map(one -> undone(one, problem, open));
            case SUSPECTED -> find(problem.rollout()).filter(one -> isSuspicion).flatMap(one -> suspected(one, open));
        };
    }

    private AwaitedDecision stopped(RolloutStanding rollout, List<Problem> open) {
        SuspectedRollouts others = SuspectedRollouts.beside(rollout, this);
        List<String> suspects = rollout.trouble().suspects();
        List<Update> present = rollout.updates().stream()
                .filter(update -> !isUndone(update.kb(), rollout))
                .sorted(Comparator.comparing((Update update) -> !suspects.contains(update.kb()))
                        .thenComparing(update -> !update.hotpatch()))
                .toList();
        List<DecisionOption> options = new ArrayList<>();
        if (!present.isEmpty()) {
            Update blamed = present.getFirst();
            DecisionStep undo = new DecisionStep(DecisionStep.Action.UNDO, rollout.id(), blamed.kb());
            options.add(others.releasedAfter(Choice.UNDO, blamed.kb(), List.of(undo)));
            present.stream()
                    .filter(update -> blamed.hotpatch() && !update.hotpatch() && isNewestMonth(rollout))
                    .filter(update -> !suspects.contains(update.kb()))
                    .forEach(update -> options.add(cumulative(rollout, update.kb(), List.of(undo))));
        }
        options.add(others.releasedBy(new DecisionStep(DecisionStep.Action.RESUME, rollout.id())));
        Stream<Problem> settled = open.stream()
                .filter(problem -> find(problem.incident()).equals(Optional.of(rollout)))
                .filter(problem -> !SuspectedRollouts.isSuspicion(problem) || isOfHeld(problem, others));
        return decision(Situation.STOPPED, rollout, settled, options);
    }

    private AwaitedDecision undone(RolloutStanding rollout, Problem problem, List<Problem> open) {
        SuspectedRollouts others = SuspectedRollouts.beside(rollout, this);
        List<DecisionOption> options = new ArrayList<>(List.of(DecisionOption.WAIT));
        rollout.updates().stream()
                .filter(update -> !update.hotpatch())
                .forEach(update -> options.add(cumulative(rollout, update.kb(), List.of())));
        if (!others.canBeReleased()) {
            return decision(Situation.UNDONE, rollout, Stream.of(problem), options);
        }
        options.add(others.releasedAfter(Choice.RELEASE, null, List.of()));
        return decision(
                Situation.UNDONE, rollout, Stream.concat(Stream.of(problem), suspicions(open, others)), options);
    }

    /// Empty if a resume would accept more than the suspicion. The problem then keeps its own action.
    private Optional<AwaitedDecision> suspected(RolloutStanding rollout, List<Problem> open) {
        SuspectedRollouts all = SuspectedRollouts.with(rollout, this);
        if (!all.canBeReleased() || !all.held().contains(rollout)) {
            return Optional.empty();
        }
        List<DecisionOption> options = List.of(DecisionOption.WAIT, all.releasedAfter(Choice.RELEASE, null, List.of()));
        return Optional.of(decision(Situation.SUSPECTED, rollout, suspicions(open, all), options));
    }

    /// An operator's pause of the cumulative update stays, and so does one that hides its own failures.
    private DecisionOption cumulative(RolloutStanding month, String kb, List<DecisionStep> before) {
        List<DecisionStep> steps = new ArrayList<>(before);
        steps.add(new DecisionStep(DecisionStep.Action.INSTALL_CUMULATIVE, month.id()));
        String installing = month.id() + "-" + kb;
        boolean mayBeginPaused = rollouts.stream()
                .filter(one -> one.id().equals(installing))
                .allMatch(one -> one.beganPaused() && !one.hasTrouble());
        if (mayBeginPaused) {
            steps.add(new DecisionStep(DecisionStep.Action.END_PAUSE, installing));
        }
        return SuspectedRollouts.beside(month, this).releasedAfter(Choice.CUMULATIVE, kb, steps);
    }

    private static AwaitedDecision decision(
            Situation situation, RolloutStanding rollout, Stream<Problem> settled, List<DecisionOption> options) {
        return new AwaitedDecision(
                situation, rollout.id(), settled.map(Settled::of).toList(), options);
    }

    private Stream<Problem> suspicions(List<Problem> open, SuspectedRollouts suspected) {
        return open.stream().filter(problem -> SuspectedRollouts.isSuspicion(problem) && isOfHeld(problem, suspected));
    }

    private boolean isOfHeld(Problem problem, SuspectedRollouts suspected) {
        return find(problem.rollout()).filter(suspected.held()::contains).isPresent();
    }

    private boolean isUndone(String kb, RolloutStanding rollout) {
        return rollouts.stream()
                .anyMatch(other -> other.product().equals(rollout.product()) && kb.equals(other.undoneKb()));
    }

    private boolean isNewestMonth(RolloutStanding rollout) {
        return rollout.kb() == null
                && rollouts.stream()
                        .noneMatch(other -> other.product().equals(rollout.product())
                                && other.month().isAfter(rollout.month()));
    }
}
