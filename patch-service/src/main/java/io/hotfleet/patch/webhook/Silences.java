package io.hotfleet.patch.webhook;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.planner.machine.HostOutage;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A silence in Alertmanager (API v2) for each machine that is to restart. It includes the machine's guests and the
/// servers that it interrupts, so overlapping restarts never shorten each other's silence.
record Silences(Endpoint endpoint) {

    private static final String PATH = "/api/v2/silences";

    /// A command has no lease that would tell.
    private static final Duration COMMAND = Duration.ofHours(1);

    /// Alerts of a machine that is back fire until Prometheus has looked again.
    private static final Duration AFTERWARDS = Duration.ofMinutes(5);

    /// Guests start, and applications reconnect, only after the machine is back.
    private static final Duration OTHERS_AFTERWARDS = AFTERWARDS.plusMinutes(HostOutage.RETURN_MINUTES);

    /// Returns the silence's id; null where its time was over before it could be made.
    String tell(Notice notice, Restart restart, Instant now) {
        Instant othersEnd = notice.at().plus(OTHERS_AFTERWARDS);
        if (notice.ends() && !restart.others().isEmpty() && othersEnd.isAfter(now)) {
            endpoint.call("POST", PATH, silence(notice, restart.others(), othersEnd, now));
        }
        Instant end =
                Objects.requireNonNullElse(restart.until(), notice.at().plus(notice.ends() ? AFTERWARDS : COMMAND));
        if (!end.isAfter(now) && notice.reference() == null) {
            return null;
        }
        List<String> machines = Stream.concat(Stream.of(notice.subject()), restart.others().stream())
                .toList();
        ObjectNode silence = silence(notice, machines, end, now);
        // with an id it replaces the earlier one, unless Alertmanager has forgotten that
        return Endpoint.id(Optional.ofNullable(notice.reference())
                .flatMap(id -> endpoint.find("POST", PATH, silence.deepCopy().put("id", id)))
                .orElseGet(() -> endpoint.call("POST", PATH, silence))
                .path("silenceID"));
    }

    private ObjectNode silence(Notice notice, List<String> machines, Instant end, Instant now) {
        ObjectNode silence = endpoint.object()
                .put("startsAt", notice.at().toString())
                .put(
                        "endsAt",
                        Collections.max(List.of(end, now.plus(Transport.RESPONSE_TIME_MAX)))
                                .toString())
                .put("createdBy", "hotfleet")
                .put("comment", "Planned restart of %s in fleet %s".formatted(notice.subject(), notice.fleet()));
        ArrayNode matchers = silence.putArray("matchers");
        labels(machines).forEach((name, value) -> matchers.addObject()
                .put("name", name)
                .put("value", value)
                .put("isRegex", true));
        return silence;
    }

    /// One label always names the machines, with or without domain and port.
    private Map<String, String> labels(List<String> machines) {
        Map<String, String> labels = new TreeMap<>(endpoint.target().fields());
        String label = Objects.requireNonNullElse(labels.remove("machineLabel"), "instance");
        String names = machines.stream()
                .map(machine -> machine.replaceAll("[\\p{Punct}&&[^_-]]", "\\\\$0"))
                .collect(Collectors.joining("|"));
        labels.put(label, "(?i)(" + names + ")([.:].*)?");
        return labels;
    }
}
