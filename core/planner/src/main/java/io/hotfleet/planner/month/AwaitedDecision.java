package io.hotfleet.planner.month;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.hotfleet.domain.fleet.FleetProblem;
import io.hotfleet.planner.problem.Problem;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/// What an operator has to decide about one rollout and the products that wait for it.
///
/// @param problems those that it settles, the most urgent first
public record AwaitedDecision(
        Situation situation, String rollout, List<Settled> problems, List<DecisionOption> options) {

    /// The most urgent comes first.
    @Schema(name = "DecisionSituation")
    public enum Situation {
        /// The rollout is stopped or held for its own failures, harm or findings.
        STOPPED,
        /// Its hotpatch has been undone, and nothing else is planned for its servers.
        UNDONE,
        /// It is held only because another update has done harm.
        SUSPECTED
    }

    /// Names a problem.
    @Schema(name = "SettledProblem")
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Settled(String kind, @Nullable String rollout, String id) {

        static Settled of(Problem problem) {
            return new Settled(
                    problem.kind().name(),
                    problem.rollout() == null ? null : problem.rollout().value(),
                    problem.id());
        }
    }

    public boolean settles(FleetProblem problem) {
        return problems.contains(new Settled(problem.kind(), problem.rollout(), problem.id()));
    }

    public Optional<DecisionOption> option(DecisionOption.Choice choice) {
        return options.stream().filter(option -> option.choice() == choice).findFirst();
    }

    AwaitedDecision withOptions(UnaryOperator<DecisionOption> change) {
        return new AwaitedDecision(
                situation, rollout, problems, options.stream().map(change).toList());
    }
}
