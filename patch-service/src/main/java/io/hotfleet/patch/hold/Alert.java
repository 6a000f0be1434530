package io.hotfleet.patch.hold;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.domain.message.CommonText;
import io.hotfleet.domain.message.HoldText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.planner.action.Holds;
import io.hotfleet.planner.restart.FleetHold;
import io.hotfleet.rest.ForeignJson;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.windows.MachineRole;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;

/// One alert of Alertmanager's webhook payload, version 4; fields that later versions add are passed over.
/// https://prometheus.io/docs/alerting/latest/configuration/#webhook_config
///
/// @param fleet its label of that name; null without one
/// @param hold what it places while it fires
/// @param lastFiring the latest time at which it is known to have been firing: its end, or else its start
record Alert(boolean firing, String name, String fleet, FleetHold hold, Instant lastFiring) {

    private static final int NAME_CHARACTERS_MAX = 200;

    static List<Alert> all(JsonNode payload) {
        if (!"4".equals(payload.path("version").textValue())
                || !payload.path("alerts").isArray()) {
            throw ProblemException.invalid(
                    "/version", "must be \"4\", with an array of alerts, as Alertmanager's webhook sends it");
        }
        JsonNode alerts = payload.get("alerts");
        return IntStream.range(0, alerts.size())
                .mapToObj(i -> of(alerts.get(i), "/alerts/" + i))
                .toList();
    }

    /// Its name, and the labels that say what it holds.
    String inWords() {
        return "%s (fleet %s, ring %s, cluster %s, role %s)"
                .formatted(name, told(fleet), told(hold.ring()), told(hold.cluster()), told(hold.role()));
    }

    private static String told(String label) {
        return label == null ? "any" : "'" + label + "'";
    }

    private static Alert of(JsonNode alert, String pointer) {
        String status = alert.path("status").asText();
        String fingerprint = alert.path("fingerprint").asText();
        if (!status.matches("firing|resolved")) {
            throw ProblemException.invalid(pointer + "/status", "must be firing or resolved");
        }
        if (!fingerprint.matches("[0-9a-f]{1,64}")) {
            throw ProblemException.invalid(pointer + "/fingerprint", "must be 1 to 64 lower-case hexadecimal digits");
        }
        JsonNode labels = alert.path("labels");
        String summary = alert.at("/annotations/summary").asText();
        String role = text(labels.path("role").asText());
        String name = ForeignJson.line(labels.path("alertname").asText("an alert"), NAME_CHARACTERS_MAX);
        Instant start = ForeignJson.instant(alert, pointer, "startsAt");
        boolean firing = status.equals("firing");
        Instant end = !firing && alert.hasNonNull("endsAt") ? ForeignJson.instant(alert, pointer, "endsAt") : start;
        Message why = summary.isEmpty()
                ? HoldText.ALERT_FIRING.of(name)
                : CommonText.EXPLAINED.of(HoldText.ALERT_FIRING.of(name), text(summary));
        return new Alert(
                firing,
                name,
                text(labels.path("fleet").asText()),
                new FleetHold(
                        "alert-" + fingerprint,
                        text(labels.path("ring").asText()),
                        text(labels.path("cluster").asText()),
                        role == null ? null : MachineRole.named(role),
                        text(why.toString()),
                        start,
                        null,
                        null,
                        why,
                        false,
                        null,
                        null),
                end.isAfter(start) ? end : start);
    }

    /// As in Prometheus, an empty label is none.
    private static String text(String value) {
        return value.isEmpty() ? null : ForeignJson.line(value, Holds.REASON_CHARACTERS_MAX);
    }
}
