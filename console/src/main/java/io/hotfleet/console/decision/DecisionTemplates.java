package io.hotfleet.console.decision;

import io.hotfleet.api.FleetMap;
import io.hotfleet.api.RolloutView;
import io.hotfleet.domain.fleet.FleetProblem;
import io.hotfleet.planner.month.AwaitedDecision;
import io.hotfleet.planner.problem.ProblemKind;
import io.hotfleet.planner.rollout.RolloutState;
import io.hotfleet.planner.wait.WaitCode;
import io.quarkus.qute.TemplateExtension;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/// What pages ask about a fleet's decisions.
@TemplateExtension
final class DecisionTemplates {
    /// On the fleet's clock. An option's days can move by weeks once its first work no longer fits into an open window.
    private static final Duration FORECAST_AGE_MAX = Duration.ofMinutes(5);

    private DecisionTemplates() {}

    static List<Decision> decisions(FleetMap map) {
        return Decision.all(map);
    }

    /// Changes when the options' figures should be forecast again. Until then, the old ones are nearly right.
    static int forecastRevision(FleetMap map) {
        return List.of(
                        map.at().getEpochSecond() / FORECAST_AGE_MAX.toSeconds(),
                        map.protection(),
                        map.rollouts().stream().map(RolloutView::state).toList())
                .hashCode();
    }

    /// Changes when the options' figures become wrong, so that a page must not show them any longer.
    static int situationRevision(FleetMap map) {
        List<String> held = Optional.ofNullable(map.census()).stream()
                .flatMap(census -> census.rings().stream())
                .flatMap(ring -> ring.tiles().stream())
                .filter(FleetMap.Tile::onHold)
                .map(FleetMap.Tile::machine)
                .toList();
        return Arrays.asList(
                        map.paused(),
                        map.freezes(),
                        map.unapproved(),
                        held,
                        map.awaited().stream().findFirst().map(decision -> situation(decision, map)))
                .toString()
                .hashCode();
    }

    /// With the failures and the harm that a resume accepts.
    private static List<Object> situation(AwaitedDecision decision, FleetMap map) {
        return List.of(
                decision.options(),
                Decision.find(decision.rollout(), map)
                        .map(one -> List.of(one.failed(), one.unhealthy(), one.findings(), one.suspects())));
    }

    /// Whether the fleet's first page has a decision about it.
    static boolean awaitsDecision(RolloutView rollout) {
        boolean isHeldByItself = rollout.in(RolloutState.Name.HELD)
                && (rollout.waitsFor(WaitCode.UNHEALTHY) || rollout.waitsFor(WaitCode.RETRY));
        return rollout.in(RolloutState.Name.STOPPED) || isHeldByItself;
    }

    /// The same for the most urgent problem of an incident, with the others.
    static boolean awaitsDecision(FleetProblem problem, List<FleetProblem> related) {
        return isDecided(problem) || related.stream().anyMatch(DecisionTemplates::isDecided);
    }

    private static boolean isDecided(FleetProblem problem) {
        boolean isHeldByItself = problem.kind().equals(ProblemKind.HELD.name())
                && (problem.id().equals(WaitCode.UNHEALTHY.name())
                        || problem.id().equals(WaitCode.RETRY.name()));
        return isHeldByItself
                || problem.kind().equals(ProblemKind.STOPPED.name())
                || problem.kind().equals(ProblemKind.HOTPATCH_UNDONE.name());
    }
}
