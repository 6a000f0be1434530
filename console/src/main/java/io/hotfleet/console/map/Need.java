package io.hotfleet.console.map;

import io.hotfleet.domain.fleet.ActionKind;
import io.hotfleet.domain.fleet.FleetProblem;
import io.hotfleet.domain.fleet.OfferedAction;
import io.hotfleet.planner.problem.ProblemKind;
import io.hotfleet.planner.wait.WaitCode;
import io.quarkus.qute.TemplateExtension;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// One line in a list of problems: an incident, the same wait of a month's rollouts, or a single problem.
public record Need(String fleet, FleetProblem problem, List<FleetProblem> related) {

    /// The most urgent of its problems that names machines.
    public @Nullable FleetProblem withMachines() {
        return Stream.concat(Stream.of(problem), related.stream())
                .filter(one -> !one.machines().isEmpty())
                .findFirst()
                .orElse(null);
    }

    /// The rollouts that are held because of this one's update.
    public long heldElsewhere() {
        return related.stream()
                .filter(one -> one.id().equals(WaitCode.SUSPECTED_UPDATE.name()))
                .count();
    }

    /// In the engine's order. The pages show a fleet's pause once, and not again for each rollout.
    @TemplateExtension
    static List<Need> asNeeds(List<FleetProblem> problems, String fleet) {
        List<FleetProblem> shown = problems.stream()
                .filter(problem -> !problem.id().equals(WaitCode.FLEET_PAUSED.name()))
                .toList();
        Map<Object, Need> lines = new LinkedHashMap<>();
        for (FleetProblem.Entry entry : FleetProblem.entries(shown)) {
            lines.merge(lineOf(entry.problem()), new Need(fleet, entry.problem(), entry.related()), Need::with);
        }
        return List.copyOf(lines.values());
    }

    private static Object lineOf(FleetProblem problem) {
        if (problem.id().equals(WaitCode.HOLD.name()) && problem.rollout() != null) {
            return WaitCode.HOLD;
        }
        if (problem.kind().equals(ProblemKind.APPROVAL.name())
                && problem.actions().isEmpty()) {
            return ProblemKind.APPROVAL;
        }
        return monthApproval(problem).<Object>map(OfferedAction::page).orElse(problem);
    }

    private static Optional<OfferedAction> monthApproval(FleetProblem problem) {
        return problem.actions().stream()
                .filter(action -> action.is(ActionKind.APPROVE_MONTH))
                .findFirst();
    }

    private Need with(Need other) {
        return new Need(
                fleet,
                problem,
                Stream.concat(related.stream(), Stream.of(other.problem)).toList());
    }

    /// How many rollouts wait for the same hold or approval; 1 for any other line.
    public int rollouts() {
        return problem.incident() == null ? related.size() + 1 : 1;
    }

    /// The one that settles the whole line comes first.
    public List<OfferedAction> actions() {
        return rollouts() == 1
                ? problem.actions()
                : monthApproval(problem).map(List::of).orElse(problem.actions());
    }
}
