package io.hotfleet.system.live;

import static io.hotfleet.system.live.LiveStack.LICENSING;
import static io.hotfleet.system.live.LiveStack.PATCH;
import static io.hotfleet.system.live.LiveStack.SIMULATOR;
import static io.hotfleet.system.live.LiveStack.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.system.stack.BesideSharedStack;
import io.hotfleet.system.stack.Json;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// November 2026's hotpatch crashes the first node of a two-node and a four-node cluster. The policy stops and
/// undoes it, patch-service is killed during the undo, and the fix follows. The nodes' own timelines are the evidence.
@BesideSharedStack
@Tag("essential")
class BadHotpatchTest {
    @RegisterExtension
    static final LiveStack STACK = LiveStack.shared();

    private static final String BASELINE = "KB5126646";
    private static final String BAD = "KB5131077";
    private static final String FIX = "KB5138318";
    private static final String NOVEMBER = "/rollouts/2026-11-windows-server-2025";
    private static final String START = "2026-11-10T17:50:00Z";
    private static final String POLICY = """
            {'clusterSoakMinutes': %d, 'failureGate': {'number': 0}, 'onFailure': 'undo',
             'rings': [{'name': 'pilot', 'machines': ['sql-*', 'hv-*'], 'sharePercent': 0, 'soakMinutes': 120},
               {'sharePercent': 100}]}""";
    private static final int FACTOR = 1_500;

    private static final List<String> SQL = List.of("sql-1", "sql-2");
    private static final List<String> HV = List.of("hv-1", "hv-2", "hv-3", "hv-4");
    /// The one unit of the second ring.
    private static final String ALONE = "dns";

    private static final List<String> ALL =
            Stream.of(HV, SQL, List.of(ALONE)).flatMap(List::stream).toList();

    private final LiveFleet fleet = new LiveFleet(STACK, "bad-hotpatch");

    private record Downtime(String node, Instant from, Instant to) {}

    @Test
    void itIsStoppedUndoneAcrossAKillAndFollowedByItsFix() {
        create();

        // The hold keeps the undo half done until patch-service has been killed. It comes before the next exchange, in
        // which the node could take its removal.
        runUntil(() -> has(fleet.get(PATCH, "/machines/hv-1"), "{'kb': '%s'}".formatted(BAD)));
        fleet.call(PATCH, "PUT", "/holds/hv", "{'cluster': 'hv', 'reason': 'half done'}");
        runUntil(() -> assertThat(fleet.get(PATCH, "/rollouts").findValuesAsText("state"))
                .contains("UNDOING"));
        fleet.call(PATCH, "PUT", "/policy", POLICY.formatted(0));
        runUntil(() -> assertThat(fleet.get(PATCH, NOVEMBER).at("/undo/removed").asInt())
                .isPositive());
        assertThat(fleet.get(PATCH, NOVEMBER).at("/undo/remaining").asInt())
                .as("%s%n%s", fleet.get(PATCH, NOVEMBER), fleet.get(PATCH, "/machines"))
                .isPositive();
        STACK.restart(PATCH);
        fleet.call(PATCH, "DELETE", "/holds/hv", null);
        runUntil(() -> has(fleet.get(PATCH, NOVEMBER), "{'state': 'UNDONE'}"));

        has(
                fleet.get(PATCH, NOVEMBER),
                "{'done': 0, 'undo': {'kb': '%s', 'remaining': 0, 'removed': 2}}".formatted(BAD));
        has(fleet.get(PATCH, "/blocks"), "{'items': [{'kb': '%s', 'by': 'policy.onFailure'}]}".formatted(BAD));
        assertThatTheServiceAgreesWithTheNodes(BASELINE, 2);
        has(fleet.get(PATCH, "/overview"), "{'track': {'on': 7}, 'compliance': {'missing': 7}}");

        // Slowly, because December's hotpatch would replace the fix if the clock overshot by two weeks.
        fleet.advance(Instant.parse("2026-11-25T17:50:00Z"), Duration.ofSeconds(5), LICENSING, PATCH);
        start();
        runUntil(() -> has(fleet.get(PATCH, "/status"), "{'installed': [{'kb': '%s', 'machines': 7}]}".formatted(FIX)));

        assertThatTheServiceAgreesWithTheNodes(FIX, 2 + 7);
        assertThatTheMonthlyReportAgreesWithTheNodes();
        assertThatOneNodeWasDownAtATime(SQL);
        assertThatOneNodeWasDownAtATime(HV);
        assertThat(fleet.get(SIMULATOR, "/nodes/" + ALONE + "/updates").findValuesAsText("kb"))
                .containsExactly(FIX);
        has(fleet.get(PATCH, "/summary"), "{'quorumLosses': 0, 'maxNodesDownPerCluster': 1, 'restarts': 4}");
    }

    private void create() {
        String clock = "'clock': {'at': '%s', 'factor': 0}".formatted(START);
        // The pause between nodes outlasts a crash and its report, however slow the computer is.
        fleet.call(PATCH, "PUT", "", "{%s, 'policy': %s}".formatted(clock, POLICY.formatted(10_000)));
        fleet.call(LICENSING, "PUT", "", "{%s}".formatted(clock));
        fleet.facts(ALL, "running");
        fleet.cluster("sql", "cloud", SQL, BASELINE);
        fleet.cluster("hv", "none", HV, BASELINE);
        fleet.register(List.of(ALONE), null, BASELINE);
        fleet.call(
                SIMULATOR,
                "PUT",
                "",
                "{'from': '%s', 'patchFleet': '%s', 'faultyReleases': ['%s'], 'nodes': %s}"
                        .formatted(START, fleet.name(), BAD, LiveFleet.each(ALL, "{'names': '%s'}"::formatted)));
        // Both clusters have to begin in the same round, before the first crash stops the rollout.
        eventually(() -> assertThat(fleet.get(PATCH, "/machines").findValuesAsText("hotpatch"))
                .hasSameSizeAs(ALL)
                .containsOnly("true"));
        start();
    }

    private void start() {
        fleet.pace(LICENSING, FACTOR);
        fleet.pace(PATCH, FACTOR);
    }

    /// The nodes follow the clock of patch-service and exchange reports for commands.
    private void runUntil(ThrowingRunnable assertion) {
        eventually(() -> {
            Instant now = fleet.now(PATCH).truncatedTo(ChronoUnit.SECONDS);
            fleet.call(SIMULATOR, "POST", "/clock", "{'to': '%s'}".formatted(now));
            fleet.call(SIMULATOR, "POST", "/exchange", null);
            assertion.run();
        });
    }

    private void assertThatTheServiceAgreesWithTheNodes(String kb, int hotpatches) {
        for (String node : ALL) {
            JsonNode disk = fleet.get(SIMULATOR, "/nodes/" + node).path("disk");
            assertThat(disk.path("registered").asText(disk.path("release").asText()))
                    .as(node)
                    .isEqualTo(kb);
            assertThat(downtimes(node)).as("a crash and a removal").hasSize(node.endsWith("-1") ? 2 : 0);
            has(
                    fleet.get(PATCH, "/machines/" + node),
                    "{'kb': '%s', 'track': 'on', 'restarts': %d}"
                            .formatted(kb, downtimes(node).size()));
        }
        has(
                fleet.get(PATCH, "/status"),
                "{'restarts': 4, 'hotpatches': %d, 'failed': 0, 'installed': [{'kb': '%s', 'machines': 7}]}"
                        .formatted(hotpatches, kb));
    }

    private void assertThatTheMonthlyReportAgreesWithTheNodes() {
        NodeLogs.assertThatTheReportsAgree(fleet, ALL);
        JsonNode report = fleet.get(PATCH, "/monthly-reports/2026-11");
        assertThat(report.path("exceptions").findValuesAsText("kind")).contains("BLOCK", "ROLLOUT_UNDONE", "HOLD");
        assertThat(report.path("machines").findValuesAsText("kind")).contains("STOP_ERROR");
        assertThat(report.path("machines")).hasSameSizeAs(ALL).allSatisfy(line -> assertThat(
                        line.at("/exposure/days").asDouble())
                .isCloseTo(
                        NodeLogs.daysWithoutHotpatch(
                                fleet, line.path("name").asText(), Instant.parse("2026-11-10T18:00:00Z")),
                        within(0.06)));
    }

    private void assertThatOneNodeWasDownAtATime(List<String> cluster) {
        List<Downtime> all = cluster.stream()
                .flatMap(node -> downtimes(node).stream())
                .sorted(Comparator.comparing(Downtime::from))
                .toList();
        for (int i = 1; i < all.size(); i++) {
            assertThat(all.get(i).from())
                    .as("%s", all)
                    .isAfterOrEqualTo(all.get(i - 1).to());
        }
    }

    private List<Downtime> downtimes(String node) {
        List<JsonNode> states = fleet.get(SIMULATOR, "/nodes/" + node + "/timeline")
                .path("items")
                .valueStream()
                .filter(event -> event.path("kind").asText().equals("state"))
                .toList();
        List<Downtime> found = new ArrayList<>();
        for (int i = 1; i < states.size(); i++) {
            if (states.get(i - 1).path("text").asText().equals("restarting")) {
                found.add(new Downtime(node, at(states.get(i - 1)), at(states.get(i))));
            }
        }
        return found;
    }

    private static Instant at(JsonNode event) {
        return Instant.parse(event.path("at").asText());
    }

    private static void has(JsonNode actual, String expected) {
        assertThat(Json.differences(LiveFleet.json(expected), actual))
                .as("%s", actual)
                .isEmpty();
    }
}
