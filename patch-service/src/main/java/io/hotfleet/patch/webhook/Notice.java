package io.hotfleet.patch.webhook;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.planner.rollout.RolloutProgress;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.UUID;

/// What happened, on its way to one webhook.
///
/// @param id the same with each attempt
/// @param type such as `rollout.started` or `restart.planned`
/// @param subject a rollout or a machine
/// @param reference the ticket or silence that an earlier notice of this subject has made; null if none did
record Notice(String id, String fleet, String type, String subject, Instant at, JsonNode data, String reference) {

    boolean ends() {
        return isAborted() || type.equals("rollout.finished") || type.equals("restart.ended");
    }

    /// Its subject is a machine, and its data a [Restart].
    boolean concernsRestart() {
        return type.startsWith("restart.");
    }

    boolean starts() {
        return type.equals("rollout.started");
    }

    /// The first machines are being updated. Only ServiceNow gets this notice.
    boolean beginsWork() {
        return type.equals("rollout.implementing");
    }

    /// An undone rollout has not delivered its update either.
    boolean isAborted() {
        return type.equals("rollout.aborted") || type.equals("rollout.undone");
    }

    /// More machines are unhealthy than before. A ticket gets this notice only after the rollout has ended.
    boolean reportsHarm() {
        return type.equals("rollout.harmed");
    }

    /// Of all rings together.
    RolloutProgress.Ring totals() {
        return RolloutProgress.of(figures("rings"), figures("health")).total();
    }

    private Integer[] figures(String name) {
        return data.path(name).valueStream().map(JsonNode::asInt).toArray(Integer[]::new);
    }

    /// By this a ticket is found again whose number was lost with an answer.
    String correlation() {
        return "hotfleet-" + UUID.nameUUIDFromBytes((fleet + "/" + subject).getBytes(StandardCharsets.UTF_8));
    }

    String title() {
        if (data.hasNonNull("kb")) {
            return "Update %s for %s in fleet %s"
                    .formatted(data.path("kb").asText(), data.path("product").asText(), fleet);
        }
        return "%s updates for %s in fleet %s"
                .formatted(data.path("month").asText(), data.path("product").asText(), fleet);
    }

    String description(Target target) {
        return "%d of %d machines need %s.\nIf the fleet requires approval, grant it with PUT /api/v1/fleets/%s/approvals/%s"
                        .formatted(
                                totals().machines() - totals().done(),
                                totals().machines(),
                                data.hasNonNull("kb") ? data.path("kb").asText() : "this month's updates",
                                fleet,
                                subject)
                + (target.report() == null ? "" : "\nRehearsal report: " + target.report());
    }

    String outcome() {
        if (reportsHarm()) {
            return "The rollout has ended, and machines have become unhealthy." + concerns();
        }

        if (type.equals("rollout.undone")) {
            return "Undone: " + data.path("reason").asText();
        }
        return "%s: %d of %d machines have the update, and %d failed."
                        .formatted(
                                isAborted() ? "Aborted" : "Finished",
                                totals().done(),
                                totals().machines(),
                                totals().failed())
                + concerns();
    }

    private String concerns() {
        RolloutProgress.Ring all = totals();
        return count("Unhealthy", all.unhealthy())
                + count("With a stop error", all.stopErrors())
                + count("Accepted by an operator", all.accepted())
                + count("Skipped", all.skipped())
                + count("Superseded", all.superseded());
    }

    private static String count(String label, int machines) {
        return machines == 0 ? "" : " %s: %d.".formatted(label, machines);
    }
}
