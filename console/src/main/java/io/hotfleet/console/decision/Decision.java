package io.hotfleet.console.decision;

import io.hotfleet.api.FleetMap;
import io.hotfleet.api.RolloutView;
import io.hotfleet.domain.fleet.FleetProblem;
import io.hotfleet.planner.month.AwaitedDecision;
import io.hotfleet.planner.month.DecisionOption;
import io.hotfleet.planner.problem.ProblemKind;
import java.util.List;
import java.util.Optional;

/// An [AwaitedDecision] with the rollouts and problems that it names.
///
/// @param problems those that it settles, the most urgent first
public record Decision(
        AwaitedDecision.Situation situation, RolloutView rollout, List<FleetProblem> problems, List<Option> options) {

    /// The most urgent comes first.
    static List<Decision> all(FleetMap map) {
        return map.awaited().stream()
                .flatMap(awaited -> of(awaited, map).stream())
                .toList();
    }

    /// Empty if the map does not have its rollout yet.
    static Optional<Decision> of(AwaitedDecision awaited, FleetMap map) {
        return find(awaited.rollout(), map)
                .map(rollout -> new Decision(
                        awaited.situation(),
                        rollout,
                        map.problems().stream().filter(awaited::settles).toList(),
                        awaited.options().stream()
                                .map(option -> Option.of(option, map))
                                .toList()));
    }

    static Optional<RolloutView> find(String rollout, FleetMap map) {
        return map.rollouts().stream().filter(one -> one.id().equals(rollout)).findAny();
    }

    /// The fleet's problems without those that a decision settles.
    public static List<FleetProblem> otherProblems(FleetMap map) {
        return map.problems().stream()
                .filter(problem -> map.awaited().stream().noneMatch(decision -> decision.settles(problem)))
                .toList();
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
                .filter(left -> left.reason() == DecisionOption.Reason.NOT_HELD_YET)
                .map(Option.Left::rollout)
                .distinct()
                .toList();
    }

    public boolean offersWaiting() {
        return !options.stream().allMatch(Option::needsAction);
    }

    /// Tells it apart from the decisions before and after it, so that no page shows their figures with it.
    public String key() {
        return situation + "/" + rollout.id();
    }
}
