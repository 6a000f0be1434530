package io.hotfleet.console.decision;

import io.hotfleet.api.FleetMap;
import io.hotfleet.api.RolloutUpdate;
import io.hotfleet.api.RolloutView;
import io.hotfleet.console.decision.Option.Choice;
import io.hotfleet.domain.fleet.FleetProblem;
import io.hotfleet.planner.problem.ProblemKind;
import io.hotfleet.planner.rollout.RolloutState;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/// What an operator has to decide about one rollout and the products that wait for it.
///
/// @param problems those that it settles, the most urgent first
public record Decision(Situation situation, RolloutView rollout, List<FleetProblem> problems, List<Option> options) {

    /// The most urgent comes first.
    public enum Situation {
        /// The rollout is stopped or held for its own failures, harm or findings.
        STOPPED,
        /// Its hotpatch has been undone, and nothing else is planned for its servers.
        UNDONE,
        /// It is held only because another update has done harm.
        SUSPECTED
    }

    public static Optional<Decision> awaited(FleetMap map) {
        return all(map).stream().findFirst();
    }

    /// The fleet's problems without those that a decision settles.
    public static List<FleetProblem> otherProblems(FleetMap map) {
        return unsettled(map, all(map));
    }

    /// The most urgent comes first. No problem belongs to two of them.
    static List<Decision> all(FleetMap map) {
        List<Decision> found = new ArrayList<>();
        for (Situation situation : Situation.values()) {
            for (FleetProblem problem : map.problems()) {
                List<FleetProblem> open = unsettled(map, found);
                if (open.contains(problem)) {
                    arisingFrom(problem, situation, map, open).ifPresent(found::add);
                }
            }
        }
        return found;
    }

    private static List<FleetProblem> unsettled(FleetMap map, List<Decision> decisions) {
        return map.problems().stream()
                .filter(problem -> decisions.stream().noneMatch(one -> one.problems.contains(problem)))
                .toList();
    }

    private static Optional<Decision> arisingFrom(
            FleetProblem problem, Situation situation, FleetMap map, List<FleetProblem> open) {
        String id = situation == Situation.STOPPED ? problem.incident() : problem.rollout();
        Optional<RolloutView> rollout =
                map.rollouts().stream().filter(one -> one.id().equals(id)).findAny();
        return switch (situation) {
            case STOPPED ->
                rollout.filter(SuspectedRollouts::isHaltedByItself)
                        .filter(_ -> !SuspectedRollouts.isSuspicion(problem))
                        .map(one -> stopped(one, map, open));
            case UNDONE ->
                rollout.filter(one -> one.wasUndone() && problem.kind().equals(ProblemKind.HOTPATCH_UNDONE.name()))
                        .map(one -> undone(one, problem, map, open));
            case SUSPECTED ->
                rollout.filter(_ -> SuspectedRollouts.isSuspicion(problem)).flatMap(one -> suspected(one, map, open));
        };
    }

    private static Decision stopped(RolloutView rollout, FleetMap map, List<FleetProblem> open) {
        SuspectedRollouts others = SuspectedRollouts.beside(rollout, map);
        List<RolloutUpdate> present = rollout.updates().stream()
                .filter(update -> !isUndone(update.kb(), rollout, map))
                .sorted(Comparator.comparing(
                                (RolloutUpdate update) -> !rollout.suspects().contains(update.kb()))
                        .thenComparing(update -> !update.hotpatch()))
                .toList();
        List<Option> options = new ArrayList<>();
        if (!present.isEmpty()) {
            RolloutUpdate blamed = present.getFirst();
            Step undo = new Step.Undo(rollout.id(), blamed.kb());
            options.add(others.releasedAfter(Choice.UNDO, blamed.kb(), List.of(undo)));
            present.stream()
                    .filter(update -> blamed.hotpatch() && !update.hotpatch() && isNewestMonth(rollout, map))
                    .filter(update -> !rollout.suspects().contains(update.kb()))
                    .forEach(update -> options.add(cumulative(rollout, update.kb(), map, List.of(undo))));
        }
        options.add(others.releasedBy(new Step.Resume(rollout.id())));
        List<FleetProblem> settled = open.stream()
                .filter(problem -> rollout.id().equals(problem.incident()))
                .filter(problem -> !SuspectedRollouts.isSuspicion(problem) || isOfAny(problem, others.held()))
                .toList();
        return new Decision(Situation.STOPPED, rollout, settled, options);
    }

    private static Decision undone(RolloutView rollout, FleetProblem problem, FleetMap map, List<FleetProblem> open) {
        SuspectedRollouts others = SuspectedRollouts.beside(rollout, map);
        List<Option> options = new ArrayList<>(List.of(Option.WAIT));
        List<FleetProblem> settled = new ArrayList<>(List.of(problem));
        rollout.updates().stream()
                .filter(update -> !update.hotpatch())
                .forEach(update -> options.add(cumulative(rollout, update.kb(), map, List.of())));
        if (others.canBeReleased()) {
            options.add(others.releasedAfter(Choice.RELEASE, null, List.of()));
            settled.addAll(suspicions(open, others));
        }
        return new Decision(Situation.UNDONE, rollout, settled, options);
    }

    /// Empty if a resume would accept more than the suspicion. The problem then keeps its own button.
    private static Optional<Decision> suspected(RolloutView rollout, FleetMap map, List<FleetProblem> open) {
        SuspectedRollouts all = SuspectedRollouts.with(rollout, map);
        if (!all.canBeReleased() || !all.held().contains(rollout)) {
            return Optional.empty();
        }
        return Optional.of(new Decision(
                Situation.SUSPECTED,
                rollout,
                suspicions(open, all),
                List.of(Option.WAIT, all.releasedAfter(Choice.RELEASE, null, List.of()))));
    }

    /// An operator's pause of the cumulative update stays, and so does one that hides its own failures.
    private static Option cumulative(RolloutView month, String kb, FleetMap map, List<Step> before) {
        List<Step> steps = new ArrayList<>(before);
        steps.add(new Step.Cumulative(month.id()));
        boolean mayBeginPaused = map.rollouts().stream()
                .filter(one -> one.continues(month))
                .allMatch(one -> one.in(RolloutState.Name.PAUSED)
                        && one.changed().equals(one.started())
                        && !SuspectedRollouts.hasTrouble(one));
        if (mayBeginPaused) {
            steps.add(new Step.EndPause(month.id() + "-" + kb));
        }
        return SuspectedRollouts.beside(month, map).releasedAfter(Choice.CUMULATIVE, kb, steps);
    }

    private static List<FleetProblem> suspicions(List<FleetProblem> open, SuspectedRollouts rollouts) {
        return open.stream()
                .filter(problem -> SuspectedRollouts.isSuspicion(problem) && isOfAny(problem, rollouts.held()))
                .toList();
    }

    private static boolean isOfAny(FleetProblem problem, List<RolloutView> rollouts) {
        return rollouts.stream().anyMatch(one -> one.id().equals(problem.rollout()));
    }

    private static boolean isUndone(String kb, RolloutView rollout, FleetMap map) {
        return map.rollouts().stream()
                .filter(other -> other.product().equals(rollout.product()))
                .anyMatch(other -> other.undoneKb().equals(Optional.of(kb)));
    }

    private static boolean isNewestMonth(RolloutView rollout, FleetMap map) {
        return rollout.kb() == null
                && map.rollouts().stream()
                        .noneMatch(other -> other.product().equals(rollout.product())
                                && other.month().isAfter(rollout.month()));
    }

    /// The problems that say what has happened: those of machines, the findings, or else the first.
    public List<FleetProblem> causes() {
        List<FleetProblem> telling = problems.stream()
                .filter(problem ->
                        !problem.machines().isEmpty() || problem.kind().equals(ProblemKind.FINDING.name()))
                .toList();
        return telling.isEmpty() ? problems.subList(0, 1) : telling;
    }

    /// The rollouts that continue whichever option is chosen; empty if the options differ in that.
    public List<RolloutView> coveredByAll() {
        List<RolloutView> first = options.getFirst().covered();
        return options.stream().allMatch(option -> option.covered().equals(first)) ? first : List.of();
    }

    /// The suspected rollouts that some option cannot resume yet. Its figures assume that they stay held.
    public List<RolloutView> stillWithPilots() {
        return options.stream()
                .flatMap(option -> option.left().stream())
                .filter(left -> left.reason() == Option.Reason.NOT_HELD_YET)
                .map(Option.Left::rollout)
                .distinct()
                .toList();
    }

    /// Changes with what the option does, and with the failures and harm that a resume accepts.
    String digest(Option option) {
        Stream<Object> accepted = option.choice() == Choice.RESUME
                ? Stream.of(rollout.failed(), rollout.unhealthy(), rollout.findings(), rollout.suspects())
                : Stream.empty();
        String covered = Stream.concat(Stream.of(situation, option.steps()), accepted)
                .toList()
                .toString();
        return UUID.nameUUIDFromBytes(covered.getBytes(StandardCharsets.UTF_8)).toString();
    }

    /// Tells it apart from the decisions before and after it, so that no page shows their figures with it.
    public String key() {
        return situation + "/" + rollout.id();
    }
}
