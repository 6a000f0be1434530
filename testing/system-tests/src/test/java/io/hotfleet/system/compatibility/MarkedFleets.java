package io.hotfleet.system.compatibility;

import static io.hotfleet.system.compatibility.StoredFleet.ROLLOUT;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

/// Continues the work that format 4 added to `stored-data.yaml`: rings, findings, marks, requests, other updates and
/// the monthly report. It passes on any date, because the fleets have their own clocks.
record MarkedFleets(Client client, Receiver receiver) {
    private static final String UPDATED = "KB5051987, restarts: 1";

    void finish() {
        StoredFleet ringed = new StoredFleet(client, "ringed");
        ringed.startClock();
        finishRequests(new StoredFleet(client, "requested"));
        dismissFinding(ringed);
        finishRequestedUndo(new StoredFleet(client, "undoing-now"));
        resumeAfterCrashes(new StoredFleet(client, "marked"));
        reportAbandonedCommand(new StoredFleet(client, "silent"));
        finishOtherUpdate(new StoredFleet(client, "dotnet"));
        changeFleetOfFinalReport(new StoredFleet(client, "reported"));

        ringed.eventually(
                () -> assertThat(receiver.messages()).anyMatch(message -> message.matches("(?is).*finished.*")));
        assertThat(receiver.messages())
                .as("the release has sent the findings")
                // An open finding is repeated from a week after the recording.
                .filteredOn(message -> !message.contains("ringed: Reminder: "))
                .hasSize(1)
                .noneMatch(message -> message.contains("Kdc"));
    }

    /// hv-1 has restarted and app-2 has failed, so neither gets another command.
    private static void finishRequests(StoredFleet fleet) {
        fleet.call("DELETE", "/holds/backup", "");

        assertThat(fleet.carryOutCommands("machine", () -> {
                    assertThat(states(fleet, "driver")).containsExactly("FAILED", "DONE", "DONE", "DONE");
                    assertThat(states(fleet, "update")).containsExactly("DONE");
                }))
                .containsExactlyInAnyOrder("app-1", "hv-2", "hv-3");
    }

    /// The soak is over and the other finding is dismissed, so this one alone has kept the next ring closed.
    private static void dismissFinding(StoredFleet fleet) {
        fleet.assertRolloutIs("HELD");
        assertThat(fleet.items("/changes")).isEmpty();

        fleet.call("PUT", ROLLOUT + "/health/dismissals/${finding}", "{}");

        assertThat(fleet.carryOutCommands("machine", () -> fleet.assertRolloutIs("FINISHED")))
                .containsExactly("db-1", "app-1", "erp-1");
    }

    private static void finishRequestedUndo(StoredFleet fleet) {
        assertThat(fleet.carryOutCommandsUntil("UNDONE")).containsExactly("UNINSTALL");
        assertThat(states(fleet, "undo")).containsExactly("DONE");
    }

    /// The machines that removed the update, or are offered only its successor, do not get it again.
    private static void resumeAfterCrashes(StoredFleet fleet) {
        fleet.call("POST", ROLLOUT + "/resume", "");

        assertThat(fleet.carryOutCommands("machine", () -> assertThat(fleet.call("GET", "/machines/deferred", "")
                                .path("kb")
                                .asText())
                        .isEqualTo("KB5051987")))
                .containsExactlyInAnyOrder("started", "deferred");
    }

    private static void reportAbandonedCommand(StoredFleet fleet) {
        fleet.call("POST", "/reports", """
                [{"machine": "app-1", "seq": 2, "command": ${abandoned}, "kb": "KB5051987", "outcome": "RESTARTED"}]""");

        assertThat(fleet.machines()).containsExactly(UPDATED);
    }

    private static void finishOtherUpdate(StoredFleet fleet) {
        fleet.call("POST", ROLLOUT + "/offer?machine=app-2", "");

        assertThat(fleet.carryOutCommands("kb", () -> assertThat(fleet.machines())
                        .containsExactly(UPDATED, "KB5051987, restarts: 2", UPDATED)))
                .containsExactly("KB5051987", "KB9100002");
        fleet.eventually(() -> fleet.assertRolloutIs("FINISHED"));
    }

    /// A report that was computed again would have the new policy's deadline.
    private static void changeFleetOfFinalReport(StoredFleet fleet) {
        JsonNode before = fleet.call("GET", "/monthly-reports/2025-02", "");

        fleet.call("PUT", "/policy", "{\"approvalRequired\": true, \"deadlineMinutes\": 43200}");
        fleet.call("DELETE", "/machines/app-2", "");

        assertThat(fleet.call("GET", "/monthly-reports/2025-02", "")).isEqualTo(before);
    }

    private static List<String> states(StoredFleet fleet, String request) {
        return fleet.call("GET", "/requests/" + request, "").findValuesAsText("state");
    }
}
