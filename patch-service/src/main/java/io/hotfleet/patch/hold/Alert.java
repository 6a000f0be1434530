package io.hotfleet.patch.hold;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.planner.FleetHold;
import io.hotfleet.rest.ForeignJson;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.windows.MachineRole;
import java.util.List;
import java.util.stream.IntStream;

/// One alert of Alertmanager's webhook payload, version 4; fields that later versions add are passed over.
/// https://prometheus.io/docs/alerting/latest/configuration/#webhook_config
///
/// @param fleet its label of that name; null without one
/// @param hold what it places while it fires
record Alert(boolean firing, String fleet, FleetHold hold) {

    static List<Alert> all(JsonNode payload) {
        if (!"4".equals(payload.path("version").textValue())
                || !payload.path("alerts").isArray()) {
            throw ProblemException.invalid(
                    "/version", "Alertmanager's payload of version \"4\" with its alerts is needed");
        }
        JsonNode alerts = payload.get("alerts");
        return IntStream.range(0, alerts.size())
                .mapToObj(i -> of(alerts.get(i), "/alerts/" + i))
                .toList();
    }

    /// Its name, and the labels that say what it holds.
    String inWords() {
        return "%s (fleet %s, ring %s, cluster %s, role %s)"
                .formatted(hold.reason(), told(fleet), told(hold.ring()), told(hold.cluster()), told(hold.role()));
    }

    private static String told(String label) {
        return label == null ? "any" : "'" + label + "'";
    }

    private static Alert of(JsonNode alert, String pointer) {
        String status = alert.path("status").asText();
        String fingerprint = alert.path("fingerprint").asText();
        if (!status.matches("firing|resolved")) {
            throw ProblemException.invalid(pointer + "/status", "firing or resolved is needed");
        }
        if (!fingerprint.matches("[0-9a-f]{1,64}")) {
            throw ProblemException.invalid(pointer + "/fingerprint", "at most 64 hexadecimal digits are needed");
        }
        JsonNode labels = alert.path("labels");
        String summary = alert.at("/annotations/summary").asText();
        String role = text(labels.path("role").asText());
        return new Alert(
                status.equals("firing"),
                text(labels.path("fleet").asText()),
                new FleetHold(
                        "alert-" + fingerprint,
                        text(labels.path("ring").asText()),
                        text(labels.path("cluster").asText()),
                        role == null ? null : MachineRole.named(role),
                        text(labels.path("alertname").asText("an alert") + " fires"
                                + (summary.isEmpty() ? "" : ": " + summary)),
                        ForeignJson.instant(alert, pointer, "startsAt"),
                        null));
    }

    /// As in Prometheus, an empty label is none.
    private static String text(String value) {
        return value.isEmpty() ? null : ForeignJson.line(value, Holds.REASON_CHARACTERS_MAX);
    }
}
