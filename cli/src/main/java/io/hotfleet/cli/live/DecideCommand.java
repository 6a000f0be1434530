package io.hotfleet.cli.live;

import io.hotfleet.planner.month.AwaitedDecision;
import io.hotfleet.planner.month.DecisionOption;
import io.hotfleet.stack.Failure;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@NullMarked
@Command(
        name = "decide",
        description = {
            "Show the options after a bad update, or carry one out.",
            "An option also resumes the other products that wait for it. All of its steps are taken, or none."
        })
final class DecideCommand extends LiveCommand {

    @Mixin
    private RolloutChoice rollout = new RolloutChoice();

    @Option(
            names = "--choice",
            paramLabel = "OPTION",
            description = "undo, cumulative, resume or release (default: list them)")
    private DecisionOption.@Nullable Choice choice;

    @Option(names = "--alone", description = "leave the other products held")
    private boolean alone;

    @Option(names = "--reason", paramLabel = "TEXT", description = "the reason, which is shown with the rollouts")
    private @Nullable String reason;

    @Option(names = "--dry-run", description = DryRun.DESCRIPTION)
    private boolean dryRun;

    @Option(
            names = {"-y", "--yes"},
            description = "do not ask for confirmation")
    private boolean yes;

    @Override
    int run(Deployment deployment) {
        RolloutChoice.Chosen chosen = rollout.in(deployment);
        FleetDecisions decisions = new FleetDecisions(this, chosen.fleet(), alone);
        if (choice == null) {
            return decisions.list();
        }
        List<String> awaited =
                decisions.awaited().stream().map(AwaitedDecision::rollout).toList();
        if (awaited.isEmpty()) {
            throw Failure.badInput(
                    "fleet %s awaits no decision".formatted(chosen.fleet().name()));
        }
        List<String> meant = RolloutChoice.ids(
                        chosen.among(chosen.fleet().rollouts().items(), all -> all))
                .stream()
                .filter(awaited::contains)
                .toList();
        if (meant.size() != 1) {
            throw Failure.badInput("name one of the rollouts that await a decision: " + Deployment.some(awaited));
        }
        DecisionOption option = decisions.option(meant.getFirst(), choice);
        return dryRun ? decisions.preview(option) : decisions.carryOut(meant.getFirst(), option, reason, yes);
    }
}
