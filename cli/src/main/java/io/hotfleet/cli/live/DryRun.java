package io.hotfleet.cli.live;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.cli.connection.Responses;
import io.hotfleet.domain.apply.ChangePreview;
import io.hotfleet.domain.fleet.FleetProblem;
import io.hotfleet.planner.action.PreviewRequest;
import io.hotfleet.stack.Failure;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// Requests and prints patch-service's preview of a change.
record DryRun(LiveCommand command, FleetApi fleet, PreviewRequest proposal) {
    static final String DESCRIPTION = "only show what it would do to the fleet's plan";

    private static final int NOT_FOUND = 404;

    /// Returns the exit code.
    int print() {
        JsonNode response = request()
                .orElseThrow(() -> Failure.badInput(
                        "this version of patch-service cannot preview a change; upgrade it. Nothing was changed"));
        return command.print(response, () -> {
            ChangePreview preview = Responses.read(response, ChangePreview.class);
            lines(preview.risks());
            lines(preview.summary());
            Terminal.line("This was a dry run: nothing was changed.");
        });
    }

    /// Adds the effect to another preview that lists the risks itself.
    int printAfter(JsonNode other, Runnable asText) {
        Optional<JsonNode> response = request();
        response.ifPresent(effect -> ((ObjectNode) other).set("effect", effect));
        return command.print(other, () -> {
            asText.run();
            response.ifPresent(
                    effect -> lines(Responses.read(effect, ChangePreview.class).summary()));
        });
    }

    /// Empty for an older service. The caller has already found the fleet and the rollout.
    private Optional<JsonNode> request() {
        ObjectNode change = LiveCommand.object();
        proposal.body().forEach(change::putPOJO);
        try {
            return Optional.of(fleet.patch().post(fleet.path("/change-preview"), change));
        } catch (Failure failure) {
            if (failure.status() != NOT_FOUND) {
                throw failure;
            }
            return Optional.empty();
        }
    }

    /// Shows the preview of a change that is about to be confirmed.
    void printFirst() {
        request().map(response -> Responses.read(response, ChangePreview.class)).ifPresent(preview -> {
            lines(preview.risks());
            lines(preview.summary());
        });
    }

    static void lines(List<FleetProblem.Text> sentences) {
        ZoneId zone = Terminal.isReadByPerson() ? ZoneId.systemDefault() : ZoneOffset.UTC;
        sentences.forEach(sentence -> Terminal.line(sentence.words().text(Locale.ENGLISH, zone) + "."));
    }
}
