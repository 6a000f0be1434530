package io.hotfleet.cli.live;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.api.RolloutView;
import io.hotfleet.cli.connection.JsonApi;
import io.hotfleet.cli.connection.Responses;
import io.hotfleet.planner.action.PreviewRequest;
import io.hotfleet.planner.rollout.MonthDecision;
import io.hotfleet.planner.rollout.MonthDecision.MonthAction;
import io.hotfleet.planner.rollout.MonthDecision.MonthPart;
import io.hotfleet.stack.Failure;
import io.hotfleet.stack.terminal.Messages;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The options with which `rollout approve`, `pause` and `resume` decide about a whole month.
final class AllProducts {

    @Option(
            names = "--all-products",
            description = "apply to the month's regular release of every product, but to no out-of-band release")
    private boolean chosen;

    @Option(
            names = "--dry-run",
            description = "only show what would happen; approve and pause need --all-products for it")
    private boolean dryRun;

    /// Whether it is a dry run for a single rollout.
    boolean previewsOne() {
        return dryRun && !chosen;
    }

    boolean isChosen() {
        if (previewsOne()) {
            throw Failure.badInput("--dry-run needs --all-products");
        }
        return chosen;
    }

    /// @param note the reference of an approval, or else the reason
    /// @param confirmed whether it may accept anything without asking
    int run(
            LiveCommand command,
            RolloutChoice.Chosen choice,
            MonthAction action,
            @Nullable String note,
            boolean confirmed) {
        FleetApi fleet = choice.fleet();
        String month = "/months/" + month(choice.name(), () -> fleet.rollouts().items());
        String path = JsonApi.with(
                fleet.path(month + "/" + verb(action)), action == MonthAction.APPROVE ? "reference" : "reason", note);
        if (dryRun || !confirmed) {
            JsonNode response = fleet.get(month + "/preview?action=" + action);
            MonthDecision preview = Responses.read(response, MonthDecision.class);
            if (dryRun) {
                Runnable asText = () -> lines(preview, "would be ").forEach(Terminal::line);
                PreviewRequest change =
                        PreviewRequest.resumeMonth(preview.month().toString());
                return action == MonthAction.RESUME
                        ? new DryRun(command, fleet, change).printAfter(response, asText)
                        : command.print(response, asText);
            }
            if (preview.acceptsAnything()) {
                lines(preview, "would be ").stream().map(Terminal::safe).forEach(Messages::print);
                Terminal.confirm(false, "What is listed above will no longer count against the updates.");
            }
            path = JsonApi.with(path, "digest", preview.digest());
        }
        JsonNode response = fleet.patch().post(path, null);
        if (action != MonthAction.PAUSE) {
            fleet.warnIfPaused();
        }
        return command.print(response, () -> lines(Responses.read(response, MonthDecision.class), "")
                .forEach(Terminal::line));
    }

    /// An id or a KB is refused, because it names less than a month.
    static String month(@Nullable String name, Supplier<List<RolloutView>> rollouts) {
        if (name != null) {
            if (!name.matches("\\d{4}-(0[1-9]|1[0-2])")) {
                throw Failure.badInput("--all-products needs a month such as 2026-12, not '%s'".formatted(name));
            }
            return name;
        }
        List<String> active = rollouts.get().stream()
                .filter(RolloutText::isActive)
                .map(rollout -> rollout.month().toString())
                .distinct()
                .toList();
        if (active.size() != 1) {
            throw Failure.badInput(
                    "name the month: " + (active.isEmpty() ? "no rollout is active" : Deployment.some(active)));
        }
        return active.getFirst();
    }

    private static List<String> lines(MonthDecision decision, String mood) {
        List<String> lines = new ArrayList<>();
        for (MonthPart part : decision.parts()) {
            lines.add("%s: %s"
                    .formatted(
                            part.rollout() == null
                                    ? part.product()
                                    : "%s (%s)".formatted(part.rollout(), String.join(", ", part.kbs())),
                            part.unchanged() == null
                                    ? mood + verb(decision.action()) + "d"
                                    : "unchanged; " + part.unchanged().text()));
            part.accepts()
                    .forEach(
                            note -> lines.add("  accepts: " + note.why().text(Locale.ENGLISH, ZoneId.systemDefault())));
        }
        return lines;
    }

    private static String verb(MonthAction action) {
        return action.name().toLowerCase(Locale.ROOT);
    }
}
