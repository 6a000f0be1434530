package io.hotfleet.scenarios.chaos;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.scenarios.kubernetes.PodCluster.Seen;
import io.hotfleet.scenarios.kubernetes.Workload;
import io.hotfleet.scenarios.suite.Outcome;
import io.hotfleet.scenarios.suite.Suite;
import io.hotfleet.stack.Service;
import io.hotfleet.stack.terminal.Messages;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/// A rolling upgrade of all three services, while rehearsals are played one after another and both rollouts run.
final class RollingUpgrade implements Disturbance {
    /// A probe's first requests can time out, because its JVM is starting and the network policies do not know its
    /// pod yet. They have all been counted this long after its first response: the time limit in `probe.yaml`, plus
    /// the age of the probe's last line.
    private static final Duration SETTLING = Duration.ofSeconds(12);

    private static final List<String> ASKED = List.of("licensing", "patch", "simulator");
    private static final String FLEET = """
            {"fleet": "upgraded", "defaults": {"product": "windows-server-2025"},
             "clusters": [{"name": "sql-ag-01", "nodes": 4}], "servers": [{"name": "web-[001-120]"}]}""";

    private final Suite suite;
    private final BaselineMonth baseline;
    private final List<byte[]> reports = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();
    /// What the clients of the services had seen when the upgrade began.
    private final Map<String, Seen> before = new LinkedHashMap<>();
    private Duration probesAnswered;
    private boolean begun;
    private boolean upgraded;
    private String rehearsal;

    RollingUpgrade(BaselineMonth baseline) {
        this.baseline = baseline;
        this.suite = baseline.suite();
    }

    @Override
    public void turn(Duration since) {
        if (probesAnswered == null) {
            if (!probesHaveResponses()) {
                return;
            }
            probesAnswered = since;
        }
        rehearse();
        if (!begun && since.minus(probesAnswered).compareTo(SETTLING) >= 0) {
            Messages.print("restarting all three services at once, each one pod at a time");
            ASKED.forEach(service -> before.put(service, seen(service)));
            suite.services().forEach(Workload::restart);
            begun = true;
        } else if (begun && !upgraded) {
            upgraded = suite.services().stream().allMatch(Workload::isRolledOut);
        }
    }

    /// One rehearsal more than the upgrade met.
    @Override
    public boolean isOver() {
        return upgraded && rehearsal == null;
    }

    @Override
    public void judge(Outcome outcome) {
        ASKED.forEach(service -> {
            Seen seen = seen(service);
            long requests = seen.requests() - before.get(service).requests();
            long failed = seen.requestsFailed() - before.get(service).requestsFailed();
            outcome.note(
                    "requests to %s since the upgrade began: %,d, %,d failed".formatted(service, requests, failed));
            if (seen.requestsFailed() > 0) {
                outcome.note("probe of %s: %,d requests failed before the upgrade; its own longest stall was %,d ms"
                        .formatted(service, before.get(service).requestsFailed(), seen.longestStallMs()));
                outcome.note("attempts to reach %s without a response since the probe began: %s"
                        .formatted(service, seen.unanswered()));
            }
            outcome.promise("the upgrade fails no request to " + service, requests > 0 && failed == 0);
        });
        outcome.note("rehearsals during the upgrade: %d".formatted(reports.size() + failures.size()));
        failures.forEach(failure -> outcome.note("a rehearsal failed: " + failure));
        outcome.promise("no rehearsal fails", failures.isEmpty() && !reports.isEmpty());
        outcome.promise(
                "all reports are the same, byte for byte",
                reports.stream().allMatch(report -> Arrays.equals(report, reports.getFirst())));
    }

    private boolean probesHaveResponses() {
        return suite.namespace().deployment("probe").isRolledOut()
                && ASKED.stream().map(this::seen).allMatch(seen -> seen.requests() > seen.requestsFailed());
    }

    private Seen seen(String service) {
        return baseline.cluster().seenBy("app=probe", service);
    }

    private void rehearse() {
        if (rehearsal == null) {
            if (!upgraded) {
                begin();
            }
            return;
        }
        JsonNode now = suite.api(Service.SIMULATOR).get("/api/v1/rehearsals/" + rehearsal);
        switch (now.path("state").asText()) {
            case "DONE" -> {
                reports.add(suite.api(Service.SIMULATOR)
                        .bytes("/api/v1/rehearsals/" + rehearsal + "/report", "application/json"));
                rehearsal = null;
            }
            case "FAILED", "CANCELLED" -> {
                failures.add(now.path("reason").asText());
                rehearsal = null;
            }
            default -> {
                // it goes on
            }
        }
    }

    private void begin() {
        String boundary = "part";
        String body = """
                --part\r
                Content-Disposition: form-data; name="files"; filename="fleet.json"\r
                Content-Type: application/json\r
                \r
                %s\r
                --part--\r
                """.formatted(FLEET);
        rehearsal = suite.api(Service.SIMULATOR)
                .post(
                        "/api/v1/rehearsals",
                        Map.of(
                                "Content-Type",
                                "multipart/form-data; boundary=" + boundary,
                                "Idempotency-Key",
                                UUID.randomUUID().toString()),
                        body.getBytes(StandardCharsets.UTF_8))
                .path("id")
                .asText();
    }
}
