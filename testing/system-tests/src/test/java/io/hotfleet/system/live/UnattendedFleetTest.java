package io.hotfleet.system.live;

import static io.hotfleet.system.live.LiveStack.LICENSING;
import static io.hotfleet.system.live.LiveStack.PATCH;
import static io.hotfleet.system.live.LiveStack.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.system.stack.BesideSharedStack;
import io.hotfleet.system.stack.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// What a live fleet has to get through without an operator: entitlements that expire or change, and outages of the
/// services.
@BesideSharedStack
@Tag("slow")
class UnattendedFleetTest {
    @RegisterExtension
    static final LiveStack STACK = LiveStack.own("unattended");

    private static final String BASELINE = "KB5050009";
    private static final String HOTPATCH = "KB5052105";
    private static final Instant PATCH_TUESDAY = Instant.parse("2025-02-11T18:00:00Z");
    private static final String TWO_DAYS_BEFORE = "{'clock': {'at': '2025-02-09T18:00:00Z', 'factor': 0}}";
    private static final String SIGNED = "hotfleet_licensing_entitlements_signed_total";
    private static final String FAILING = "hotfleet_patch_entitlement_renewals_failing";
    private static final int HEARTBEAT_SECONDS = 20;

    private final LiveFleet fleet = new LiveFleet(STACK, "unattended-" + UUID.randomUUID());

    @AfterEach
    void delete() {
        STACK.resumeAll();
        fleet.delete();
    }

    @Test
    void entitlementsAreRenewedInPlaceAndTheHotpatchIsInstalled() {
        createInBoth(List.of("web"));
        eventually(() -> assertThat(spans("web").findValuesAsText("until")).containsExactly("2025-02-10T18:00:00Z"));

        fleet.advance(PATCH_TUESDAY, PATCH);
        fleet.advance(PATCH_TUESDAY, LICENSING);
        fleet.pace(PATCH, 60);

        eventually(() -> assertThat(fleet.commands()).isNotEmpty());
        assertThat(fleet.commands())
                .singleElement()
                .satisfies(command -> has(command, "{'kb': '%s', 'restart': false}".formatted(HOTPATCH)));
        assertThat(spans("web")).hasSize(1);
    }

    @Test
    void whatLicensingServiceDoesNotKnowIsShownAndIsNeverNotEligible() {
        fleet.call(PATCH, "PUT", "", TWO_DAYS_BEFORE);
        fleet.register(List.of("web", "zeta"), null, BASELINE);
        awaitRenewal("{'state': 'FLEET_UNKNOWN', 'missing': 2}");

        fleet.call(LICENSING, "PUT", "", TWO_DAYS_BEFORE);
        // these fill the first page
        fleet.facts(IntStream.range(0, 1_000).mapToObj("other-%04d"::formatted).toList(), "running");
        fleet.facts(List.of("web"), "running");
        awaitRenewal("{'state': 'INCOMPLETE', 'missing': 1, 'examples': ['zeta']}");
        assertThat(spans("zeta")).isEmpty();
        assertThat(gauge("hotfleet_machines_without_entitlement")).isEqualTo(1);

        fleet.facts(List.of("zeta"), "unknown");
        awaitRenewal("{'state': 'INCOMPLETE', 'missing': 0, 'unknownFacts': 1}");
        has(spans("zeta"), "[{'hotpatch': false, 'unknown': true}]");

        fleet.facts(List.of("zeta"), "running");
        awaitRenewal("{'state': 'CURRENT', 'unknownFacts': 0}");

        fleet.register(List.of("other-0007"), null, BASELINE);
        eventually(() -> has(spans("other-0007"), "[{'hotpatch': true}]"));
    }

    @Test
    void changedFactsArriveAndUnchangedOnesAreNotFetched() {
        createInBoth(List.of("web"));
        awaitRenewal("{'state': 'CURRENT'}");
        fleet.advance(Instant.parse("2025-02-09T18:10:00Z"), LICENSING);

        fleet.facts(List.of("web"), "off");
        eventually(() -> has(spans("web"), "[{'hotpatch': true}, {'hotpatch': false}]"));

        // undone within its minute, so licensing-service keeps no trace of it
        fleet.facts(List.of("web"), "running");
        eventually(() -> assertThat(spans("web").findValuesAsText("hotpatch")).containsOnly("true"));

        awaitChecks();
        double signed = STACK.metric(LICENSING, SIGNED);
        awaitChecks();
        assertThat(STACK.metric(LICENSING, SIGNED)).isEqualTo(signed);
    }

    @Test
    void aLicenceArrivesWhenItTakesEffect() {
        createInBoth(List.of("web"));
        fleet.call(LICENSING, "PUT", "/machines/web/licence", "{'enabled': false}");
        awaitRenewal("{'state': 'CURRENT'}");
        assertThat(spans("web").findValuesAsText("hotpatch")).containsOnly("true");

        fleet.advance(Instant.parse("2025-02-09T18:15:00Z"), LICENSING);

        eventually(() -> has(spans("web"), "[{'hotpatch': true}, {'gates': ['LICENCE']}]"));
    }

    @Test
    void theLastListHoldsWhileLicensingServiceIsUnavailable() {
        createInBoth(List.of("web"));
        awaitRenewal("{'state': 'CURRENT'}");

        STACK.suspend(LICENSING);
        awaitRenewal("{'state': 'UNAVAILABLE', 'missing': 0, 'expired': 0}");
        eventually(() -> assertThat(STACK.metric(PATCH, FAILING)).isEqualTo(1));
        assertThat(gauge("hotfleet_entitlement_renewal_failing")).isEqualTo(1);

        fleet.advance(Instant.parse("2025-02-10T18:00:00Z"), PATCH);
        has(fleet.renewal(), "{'state': 'UNAVAILABLE', 'expired': 1}");

        STACK.resume(LICENSING);
        fleet.advance(fleet.now(PATCH), LICENSING);
        awaitRenewal("{'state': 'CURRENT', 'expired': 0}");
        eventually(() -> assertThat(STACK.metric(PATCH, FAILING)).isZero());
    }

    @Test
    void anOutageOfPatchServiceIsNoLossOfQuorumAndNobodyRestartsUnseen() {
        List<String> nodes = List.of("sql-1", "sql-2", "sql-3");
        fleet.call(PATCH, "PUT", "", """
                {'strategy': 'CUMULATIVE', 'heartbeatSeconds': %d,
                 'clock': {'at': '2025-02-11T17:50:00Z', 'factor': 0}}""".formatted(HEARTBEAT_SECONDS));
        fleet.cluster("sql", "none", nodes, BASELINE);
        // Patch Tuesday comes 15 seconds into the outage
        fleet.pace(PATCH, 40);

        standStill();
        STACK.resume(PATCH);
        STACK.awaitRound();
        assertThat(fleet.commands()).isEmpty();

        standStill();
        STACK.restart(PATCH);
        STACK.awaitRound();
        assertThat(fleet.commands()).isEmpty();

        eventually(() -> {
            fleet.heartbeats(nodes);
            assertThat(fleet.commands()).hasSize(1);
        });
        has(fleet.get(PATCH, "/summary"), "{'quorumLosses': 0, 'serviceDowntimeMinutes': 0}");
    }

    /// For longer than a node may be silent.
    private static void standStill() {
        STACK.suspend(PATCH);
        Instant end = Instant.now().plus(Duration.ofSeconds(HEARTBEAT_SECONDS + 2));
        eventually(() -> assertThat(Instant.now()).isAfter(end));
    }

    private void createInBoth(List<String> machines) {
        fleet.call(PATCH, "PUT", "", TWO_DAYS_BEFORE);
        fleet.call(LICENSING, "PUT", "", TWO_DAYS_BEFORE);
        fleet.facts(machines, "running");
        fleet.register(machines, null, BASELINE);
    }

    /// Until a check of the fleet's revision has begun and another has followed it.
    private static void awaitChecks() {
        double before = checks();
        eventually(() -> assertThat(checks()).isGreaterThanOrEqualTo(before + 2));
    }

    private static double checks() {
        return STACK.metric(
                LICENSING,
                "http_server_requests_seconds_count{method=\"GET\",outcome=\"SUCCESS\",status=\"200\","
                        + "uri=\"/api/v1/entitlement-revisions\"");
    }

    private double gauge(String name) {
        return STACK.metric(PATCH, fleet.path("/metrics"), name);
    }

    private JsonNode spans(String machine) {
        return fleet.get(PATCH, "/entitlements")
                .path("items")
                .valueStream()
                .filter(item -> item.path("machine").asText().equals(machine))
                .findFirst()
                .orElseThrow()
                .path("spans");
    }

    private void awaitRenewal(String expected) {
        eventually(() -> has(fleet.renewal(), expected));
    }

    private static void has(JsonNode actual, String expected) {
        assertThat(Json.differences(LiveFleet.json(expected), actual))
                .as("%s", actual)
                .isEmpty();
    }
}
