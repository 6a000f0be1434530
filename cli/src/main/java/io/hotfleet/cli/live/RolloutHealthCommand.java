package io.hotfleet.cli.live;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.api.RolloutHealth;
import io.hotfleet.api.RolloutHealth.FindingView;
import io.hotfleet.api.RolloutView;
import io.hotfleet.cli.connection.Responses;
import io.hotfleet.health.HealthVerdict;
import io.hotfleet.health.HealthWords;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/// `hotfleet rollout health`.
@Command(
        name = "health",
        description = "Show whether a rollout's update has changed how its machines behave.",
        footer = {
            "",
            "Without ROLLOUT it shows the current rollouts, and those with open findings.",
            "The exit code is 3 if a finding is open."
        })
final class RolloutHealthCommand extends LiveCommand {
    private static final int NAMES_MAX = 20;

    @Mixin
    private RolloutChoice choice = new RolloutChoice();

    @Override
    int run(Deployment deployment) {
        RolloutChoice.Chosen chosen = choice.in(deployment);
        List<RolloutView> all = chosen.fleet().rollouts().items();
        List<RolloutView> rollouts = chosen.among(all, RolloutHealthCommand::relevant);
        String name = chosen.name();
        if (rollouts.isEmpty() && name != null) {
            throw Deployment.unknown("rollout", name, RolloutChoice.ids(all));
        }
        List<JsonNode> responses = rollouts.stream()
                .<JsonNode>map(rollout -> object().put("rollout", rollout.id())
                        .setAll((ObjectNode) chosen.fleet().get(path(rollout))))
                .toList();
        List<RolloutHealth> verdicts = responses.stream()
                .map(response -> Responses.read(response, RolloutHealth.class))
                .toList();
        print(responses, () -> {
            if (rollouts.isEmpty()) {
                Terminal.line("No rollout has begun.");
            }
            for (int i = 0; i < rollouts.size(); i++) {
                if (i > 0) {
                    Terminal.line("");
                }
                text(chosen.fleet(), rollouts.get(i), verdicts.get(i));
            }
        });
        return verdicts.stream().anyMatch(health -> health.verdict() == HealthVerdict.UNHEALTHY)
                ? RolloutResult.FAILED.exitCode()
                : 0;
    }

    static String path(RolloutView rollout) {
        return RolloutCommand.path(rollout) + "/health";
    }

    static List<RolloutView> relevant(List<RolloutView> all) {
        List<RolloutView> current = RolloutChoice.currentOrHarmful(all);
        return RolloutChoice.filter(
                all, rollout -> current.contains(rollout) || (rollout.findings() > 0 && rollout.undo() == null));
    }

    private static void text(FleetApi fleet, RolloutView rollout, RolloutHealth health) {
        HealthWords words = HealthWords.of(Locale.ENGLISH);
        Terminal.field("Rollout", "%s (%s)".formatted(rollout.id(), Terminal.word(rollout.state())));
        int unhealthy = rollout.unhealthy() - rollout.accepted();
        if (unhealthy > 0) {
            Terminal.field(
                    "Unhealthy",
                    "%d %s crashed, went down or lost the update; see 'hotfleet rollout status %s %s'"
                            .formatted(
                                    unhealthy, unhealthy == 1 ? "machine" : "machines", rollout.fleet(), rollout.id()));
            Terminal.field("", "The verdict below covers only metrics and events, so it does not clear the update.");
        }
        Terminal.field("Verdict", Terminal.word(health.verdict()));
        if (health.judgedAt() == null) {
            Terminal.field("", "No machine has sent signals since it installed this update.");
        } else {
            Terminal.field("", words.summary(health.report()));
            Terminal.field("Judged", Terminal.time(health.judgedAt()));
        }
        for (FindingView finding : health.findingsAndLeaks()) {
            Terminal.line("");
            Terminal.field(
                    health.leaks().contains(finding) ? "Leak" : "Finding",
                    finding.id()
                            + (finding.open()
                                    ? ""
                                    : " (dismissed for this %s)".formatted(Terminal.word(finding.dismissed()))));
            Terminal.field("", finding.text());
            Terminal.field("Machines", Deployment.some(finding.evidence().machines()));
        }
        List<String> notes = words.notes(health.report(), NAMES_MAX);
        if (!health.findingsAndLeaks().isEmpty() && !notes.isEmpty()) {
            Terminal.line("");
        }
        notes.forEach(note -> Terminal.field("Note", note));
        if (rollout.undo() != null && health.judgedAt() != null) {
            Terminal.line(
                    "This is the last verdict before the undo. It does not show whether machines have recovered.");
        } else if (health.verdict() == HealthVerdict.UNHEALTHY) {
            Terminal.line("");
            if (!health.holds()) {
                Terminal.line(
                        "These findings do not hold the rollout, because the policy states 'healthFindings: warn'.");
            }
            RolloutAdvice advice = RolloutAdvice.read(fleet, rollout);
            health.suspects().stream()
                    .map(advice::about)
                    .filter(text -> !text.isEmpty())
                    .forEach(Terminal::line);
            Terminal.line("If a finding is harmless, run 'hotfleet rollout dismiss %s %s --finding ID'."
                    .formatted(rollout.fleet(), rollout.id()));
        }
    }
}
