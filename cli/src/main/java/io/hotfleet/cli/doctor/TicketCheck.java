package io.hotfleet.cli.doctor;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.api.FleetView;
import io.hotfleet.api.ProbeCheck;
import io.hotfleet.api.Webhook;
import io.hotfleet.api.WebhookProbe;
import io.hotfleet.cli.connection.JsonApi;
import io.hotfleet.cli.connection.Responses;
import io.hotfleet.cli.doctor.Finding.Result;
import io.hotfleet.stack.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// Has patch-service probe each webhook of each live fleet. The service does it because only it has the secrets, and
/// because its own network route is the one that matters. A probe creates nothing in the receiving system.
record TicketCheck(JsonApi patch) {
    private static final String CHECK = "tickets";
    private static final String ADMINISTRATOR =
            "Probing needs a token with the admin role for all fleets, and a patch-service of this version.";

    static Finding withoutPatchService(String fix) {
        return Finding.skipped(CHECK, "This check needs patch-service.", fix);
    }

    List<Finding> run() {
        List<Finding> findings = new ArrayList<>();
        try {
            for (JsonNode item : patch.list("fleets")) {
                FleetView fleet = Responses.read(item, FleetView.class);
                findings.addAll(probeAll(fleet.fleet()));
            }
        } catch (Failure e) {
            findings.add(notProbed("The fleets could not be listed.", e));
        }
        return findings.isEmpty()
                ? List.of(Finding.skipped(
                        CHECK,
                        "No live fleet has a webhook.",
                        "To connect ServiceNow, Jira or another receiver, see docs/integrations/tickets.md."))
                : findings;
    }

    private List<Finding> probeAll(String fleet) {
        String webhooks = "fleets/" + JsonApi.encode(fleet) + "/webhooks";
        try {
            return patch.list(webhooks).stream()
                    .map(webhook -> Responses.read(webhook, Webhook.class).webhook())
                    .flatMap(name -> probe(webhooks + "/" + JsonApi.encode(name) + "/probe", fleet + "/" + name))
                    .toList();
        } catch (Failure e) {
            return List.of(notProbed("The webhooks of " + fleet + " could not be listed.", e));
        }
    }

    private Stream<Finding> probe(String path, String webhook) {
        try {
            WebhookProbe probe = Responses.read(patch.get(path), WebhookProbe.class);
            return probe.checks().stream()
                    .map(check -> new Finding(
                            CHECK + "." + check.check(),
                            result(check),
                            "%s (%s): %s".formatted(webhook, probe.kind(), check.detail()),
                            Objects.requireNonNullElse(check.fix(), "")));
        } catch (Failure e) {
            return Stream.of(notProbed(webhook + " was not probed.", e));
        }
    }

    /// A result that this version does not know is not a pass.
    private static Result result(ProbeCheck check) {
        return check.result() == null
                ? Result.FAIL
                : Result.valueOf(check.result().name());
    }

    /// A missing role, or a webhook that was just deleted, says nothing about the webhook; any other error is a fault.
    private static Finding notProbed(String what, Failure failure) {
        String detail = what + " " + Finding.sentence(failure);
        return failure.status() == 403 || failure.status() == 404
                ? Finding.skipped(CHECK, detail, ADMINISTRATOR)
                : Finding.fail(CHECK, detail, "Read the log of patch-service, and run this command again.");
    }
}
