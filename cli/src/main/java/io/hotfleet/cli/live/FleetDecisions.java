package io.hotfleet.cli.live;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.cli.connection.JsonApi;
import io.hotfleet.planner.month.AwaitedDecision;
import io.hotfleet.planner.month.DecisionOption;
import io.hotfleet.planner.month.DecisionStep;
import io.hotfleet.stack.Failure;
import io.hotfleet.stack.terminal.Messages;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Reads, describes and carries out the decisions that one fleet awaits.
///
/// @param alone whether the options leave the other products held
@NullMarked
record FleetDecisions(LiveCommand command, FleetApi fleet, boolean alone) {

    List<AwaitedDecision> awaited() {
        return listing().items();
    }

    private Listing<AwaitedDecision> listing() {
        return Listing.ofPage(fleet.get("/decisions?alone=" + alone), AwaitedDecision.class);
    }

    /// Returns the exit code, like the other methods that print.
    int list() {
        Listing<AwaitedDecision> listing = listing();
        return command.print(listing, () -> {
            if (listing.items().isEmpty()) {
                Terminal.line("Fleet %s awaits no decision.".formatted(fleet.name()));
            }
            for (AwaitedDecision decision : listing.items()) {
                Terminal.line("Rollout %s %s. The options:".formatted(decision.rollout(), situation(decision)));
                decision.options()
                        .forEach(option -> Terminal.line(
                                "  %-10s  %s".formatted(option.choice().word(), words(option))));
                Terminal.line("To see the effect of one: hotfleet rollout decide %s %s --choice OPTION --dry-run"
                        .formatted(fleet.name(), decision.rollout()));
            }
        });
    }

    /// @throws Failure if it is not offered
    DecisionOption option(String rollout, DecisionOption.Choice choice) {
        List<DecisionOption> offered = awaited().stream()
                .filter(decision -> decision.rollout().equals(rollout))
                .flatMap(decision -> decision.options().stream())
                .filter(option -> !option.steps().isEmpty())
                .toList();
        if (offered.isEmpty()) {
            throw Failure.badInput(
                    "rollout %s awaits no decision, so no other product waits for one".formatted(rollout));
        }
        return offered.stream()
                .filter(option -> option.choice() == choice)
                .findFirst()
                .orElseThrow(() -> Failure.badInput("the options for rollout %s are: %s"
                        .formatted(
                                rollout,
                                offered.stream()
                                        .map(option -> option.choice().word())
                                        .collect(Collectors.joining(", ")))));
    }

    int preview(DecisionOption option) {
        Messages.print(words(option));
        return new DryRun(command, fleet, option.preview()).print();
    }

    int carryOut(String rollout, DecisionOption option, @Nullable String reason, boolean yes) {
        Terminal.confirm(yes, words(option));
        String path = fleet.path("/decisions/%s?choice=%s&alone=%s".formatted(rollout, option.choice(), alone));
        JsonNode response =
                fleet.patch().post(JsonApi.with(JsonApi.with(path, "digest", option.digest()), "reason", reason), null);
        fleet.warnIfPaused();
        return command.print(response, () -> Terminal.line("Done. " + words(option)));
    }

    private static String situation(AwaitedDecision decision) {
        return switch (decision.situation()) {
            case STOPPED -> "is stopped";
            case UNDONE -> "has been undone";
            case SUSPECTED -> "is held as a precaution";
        };
    }

    private static String words(DecisionOption option) {
        List<String> sentences = new ArrayList<>();
        option.steps().stream().flatMap(step -> words(step, option).stream()).forEach(sentences::add);
        if (option.steps().isEmpty()) {
            sentences.add("The servers wait for a later update. That needs no command.");
        }
        if (!option.covered().isEmpty()) {
            sentences.add("These rollouts continue, although they may have the same fault: %s."
                    .formatted(String.join(", ", option.covered())));
        }
        option.left().forEach(left -> sentences.add("%s %s.".formatted(left.rollout(), words(left.reason()))));
        return String.join(" ", sentences);
    }

    private static Optional<String> words(DecisionStep step, DecisionOption option) {
        return switch (step.action()) {
            case UNDO ->
                Optional.of("%s is blocked, and each server that has it restarts to remove it.".formatted(step.kb()));
            case INSTALL_CUMULATIVE ->
                Optional.of("The servers install %s instead, with a restart.".formatted(option.kb()));
            case RESUME ->
                Optional.of("Its failures and its harm are accepted, and the remaining servers get the update.");
            case END_PAUSE, RELEASE -> Optional.empty();
        };
    }

    private static String words(DecisionOption.Reason reason) {
        return switch (reason) {
            case OWN_TROUBLE -> "is not resumed, because it has failures or findings of its own";
            case THIRD_PRODUCT -> "stays held until you have decided about those";
            case NOT_HELD_YET -> "stays with its pilots";
            case BY_CHOICE -> "stays held";
        };
    }
}
