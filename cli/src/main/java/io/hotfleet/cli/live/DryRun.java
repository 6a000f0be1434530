package io.hotfleet.cli.live;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.cli.connection.Responses;
import io.hotfleet.domain.apply.Change;
import io.hotfleet.domain.apply.ChangePreview;
import io.hotfleet.domain.fleet.FleetProblem;
import io.hotfleet.planner.action.PreviewRequest;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;

/// Requests and prints patch-service's preview of a change.
record DryRun(LiveCommand command, FleetApi fleet, PreviewRequest proposal) {
    static final String DESCRIPTION = "only show what it would do to the fleet's plan";

    /// Returns the exit code.
    int print() {
        JsonNode response = request();
        return command.print(response, () -> {
            ChangePreview preview = Responses.read(response, ChangePreview.class);
            changes(preview);
            lines(preview.risks());
            lines(preview.summary());
            Terminal.line("This was a dry run: nothing was changed.");
        });
    }

    /// Adds the effect to another preview that lists the risks itself.
    int printAfter(JsonNode other, Runnable asText) {
        JsonNode effect = request();
        ((ObjectNode) other).set("effect", effect);
        return command.print(other, () -> {
            asText.run();
            lines(Responses.read(effect, ChangePreview.class).summary());
        });
    }

    private JsonNode request() {
        ObjectNode change = LiveCommand.object();
        proposal.body().forEach(change::putPOJO);
        return fleet.patch().post(fleet.path("/change-preview"), change);
    }

    /// Shows the preview of a change that is about to be confirmed.
    void printFirst() {
        ChangePreview preview = Responses.read(request(), ChangePreview.class);
        lines(preview.risks());
        lines(preview.summary());
    }

    private static void changes(ChangePreview preview) {
        for (Change change : preview.changes()) {
            String names = Deployment.some(change.names());
            if (change.field() == null) {
                Terminal.line("%s %s".formatted(change.action() == Change.Action.ADD ? "+" : "-", names));
            } else {
                String subject = change.subject() == Change.Subject.POLICY ? "policy" : names;
                Terminal.line("~ %s: %s".formatted(subject, Terminal.message(change.sentence())));
            }
        }
    }

    static void lines(List<FleetProblem.Text> sentences) {
        ZoneId zone = Terminal.isReadByPerson() ? ZoneId.systemDefault() : ZoneOffset.UTC;
        sentences.forEach(sentence -> Terminal.line(sentence.words().text(Locale.ENGLISH, zone) + "."));
    }
}
