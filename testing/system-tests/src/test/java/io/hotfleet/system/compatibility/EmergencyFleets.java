package io.hotfleet.system.compatibility;

import static io.hotfleet.system.compatibility.StoredFleet.ROLLOUT;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.system.stack.Json;
import java.util.List;

/// Continues the work of the fleets that `stored-data.yaml` has since format 6: a finished scenario, outages, a stored
/// suspicion, extra windows, and an expedite and a request that pass a freeze.
record EmergencyFleets(Client client) {
    private static final String MARCH = "/rollouts/2025-03-windows-server-2025";
    private static final String NOT_UPDATED = "KB5050009, restarts: 0";
    private static final String HOTPATCHED = "KB5052105, restarts: 0";

    void finish() {
        showAndDeleteScenario(new StoredFleet(client, "scenario"));
        countLateOutages(new StoredFleet(client, "outages"));
        resumeSuspectedUpdate(new StoredFleet(client, "suspected"));
        useExtraWindows(new StoredFleet(client, "windowed"));
        finishExpedite(new StoredFleet(client, "expedited"));
        finishRequest(new StoredFleet(client, "acknowledged"));
    }

    private void showAndDeleteScenario(StoredFleet fleet) {
        Step readVerdict = new Step(Json.parse("""
                {"call": "node-simulator GET /api/v1/scenarios/scenario", "headers": {"Accept": "text/plain"}}"""));
        assertThat(client.run(readVerdict).path("body").asText()).contains("FAILED", "quorumLosses", "sql-1, sql-2");

        fleet.call("DELETE", "", "");

        fleet.eventually(() -> assertThat(Client.SERVICES)
                .map(service -> client.call(service + " GET /api/v1/fleets/scenario", null)
                        .path("status")
                        .asInt())
                .containsOnly(404));
    }

    /// Each report causes a loss only with a stored outage: one that ended at 02:10, or one that is still open.
    private static void countLateOutages(StoredFleet fleet) {
        assertLosses(fleet, 1);

        fleet.call("POST", "/reports", """
                [{"machine": "sql-2", "seq": 2, "at": "2025-02-01T02:10:00Z", "outcome": "RESTARTED",
                  "downSeconds": 600, "cause": "POWER_LOSS"},
                 {"machine": "dc-2", "seq": 2, "at": "2025-02-01T02:15:00Z", "outcome": "RESTARTED",
                  "downSeconds": 600, "cause": "CLEAN"},
                 {"machine": "sql-2", "seq": 3, "at": "2025-02-01T03:10:00Z", "outcome": "RESTARTED",
                  "downSeconds": 600, "cause": "POWER_LOSS"},
                 {"machine": "dc-2", "seq": 3, "at": "2025-02-01T03:30:00Z", "outcome": "RESTARTED",
                  "downSeconds": 600, "cause": "CLEAN"}]""");

        fleet.eventually(() -> assertLosses(fleet, 3));
        assertThat(fleet.call("GET", "/clusters/sql", "").path("recentLosses").findValuesAsText("from"))
                .containsExactlyInAnyOrder("2025-02-01T01:00:00Z", "2025-02-01T02:00:00Z", "2025-02-01T03:00:00Z");
    }

    private static void assertLosses(StoredFleet fleet, int count) {
        JsonNode summary = fleet.call("GET", "/summary", "");
        assertThat(summary.path("quorumLosses").asInt()).as("losses of quorum").isEqualTo(count);
        assertThat(summary.at("/groups/0/outages").asInt())
                .as("outages of the group")
                .isEqualTo(count);
    }

    /// The harmed machine is retired, so only the record in February's rollout keeps March's update with its pilot.
    private static void resumeSuspectedUpdate(StoredFleet fleet) {
        assertThat(fleet.carryOutCommands(
                        "machine", () -> assertThat(waitCode(fleet, MARCH)).isEqualTo("SUSPECTED_UPDATE")))
                .containsExactly("test-2");
        assertThat(fleet.call("GET", MARCH, "").at("/waitingFor/reason").asText())
                .contains("test-1", "KB5051987");

        fleet.call("POST", MARCH + "/resume", "");

        assertThat(fleet.carryOutCommands(
                        "machine", () -> assertThat(fleet.machines()).containsOnly("KB5053598, restarts: 1")))
                .containsExactly("app-1");
    }

    /// test-1 restarts in its ring's extra window, and web-1 uses the window for hotpatches. legacy-1 may use neither.
    private static void useExtraWindows(StoredFleet fleet) {
        fleet.call("DELETE", "/holds/backup", "");

        assertThat(fleet.carryOutCommands("machine", () -> {
                    assertThat(fleet.machines()).containsExactly(NOT_UPDATED, "KB5051987, restarts: 1", HOTPATCHED);
                    assertThat(waitCode(fleet, ROLLOUT)).isEqualTo("WINDOW");
                }))
                .containsExactly("test-1", "web-1");
    }

    /// sql-2 gets its command after the upgrade and during the freeze, which still holds the restart of test-2.
    private static void finishExpedite(StoredFleet fleet) {
        assertThat(fleet.carryOutCommands("machine", () -> {
                    assertThat(fleet.machines()).containsExactly(HOTPATCHED, HOTPATCHED, HOTPATCHED, NOT_UPDATED);
                    assertThat(waitCode(fleet, ROLLOUT)).isEqualTo("WINDOW");
                }))
                .containsExactly("sql-1", "sql-2");
        assertThat(problems(fleet)).contains("EXPLOITED");
    }

    /// The restart passes the freeze, and February's update does not.
    private static void finishRequest(StoredFleet fleet) {
        assertThat(problems(fleet)).contains("UNKNOWN_RELEASE").doesNotContain("EXPLOITED");

        fleet.call("DELETE", "/holds/backup", "");

        assertThat(fleet.carryOutCommands(
                        "action", () -> assertThat(fleet.machines()).containsExactly("KB5050009, restarts: 1")))
                .containsExactly("FIX");
    }

    private static String waitCode(StoredFleet fleet, String rollout) {
        return fleet.call("GET", rollout, "").at("/waitingFor/code").asText();
    }

    private static List<String> problems(StoredFleet fleet) {
        return fleet.items("/problems")
                .valueStream()
                .map(problem -> problem.path("kind").asText())
                .toList();
    }
}
