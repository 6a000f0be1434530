package io.hotfleet.system.compatibility;

import static io.hotfleet.system.compatibility.StoredFleet.ROLLOUT;
import static org.assertj.core.api.Assertions.assertThat;

/// Finishes the work of the fleets that `stored-data.yaml` has since format 5: schedules and freezes, the automatic
/// gate, the undo of a cumulative update, and simulated nodes with faults.
record ScheduledFleets(Client client) {
    private static final String NOT_UPDATED = "KB5050009, restarts: 0";

    void finish() {
        StoredFleet scheduled = new StoredFleet(client, "scheduled");
        StoredFleet gated = new StoredFleet(client, "gated");
        scheduled.startClock();
        gated.startClock();
        finishUndo(new StoredFleet(client, "undoing-cumulative"));
        endFreeze(scheduled);
        resumeAfterGate(gated);
        undoFaultyHotpatch(new StoredFleet(client, "faulty"));
    }

    private static void finishUndo(StoredFleet fleet) {
        assertThat(fleet.carryOutCommandsUntil("UNDONE")).containsExactly("UNINSTALL", "UNINSTALL");
        assertThat(fleet.machines())
                .hasSize(3)
                .allMatch(machine -> machine.endsWith("restarts: 2"))
                .noneMatch(machine -> machine.contains("KB5051987"));
    }

    /// The test ring's window is open, so the freeze alone has held it. The other machines wait for their schedules.
    private static void endFreeze(StoredFleet fleet) {
        assertThat(fleet.items("/changes")).isEmpty();

        fleet.call("DELETE", "/holds/audit", "");

        assertThat(fleet.carryOutCommands("machine", () -> assertThat(fleet.machines())
                        .containsExactlyInAnyOrder("KB5051987, restarts: 1", NOT_UPDATED, NOT_UPDATED)))
                .containsExactly("test-1");
    }

    private static void resumeAfterGate(StoredFleet fleet) {
        fleet.assertRolloutIs("STOPPED");
        assertThat(fleet.items("/changes")).isEmpty();

        fleet.call("POST", ROLLOUT + "/resume", "");
        fleet.call("PUT", "/policy", "{\"rings\": [{\"sharePercent\": 100}]}");

        assertThat(fleet.carryOutCommands(
                        "machine", () -> assertThat(fleet.machines()).doesNotContain(NOT_UPDATED)))
                .containsExactlyInAnyOrder("app-1", "app-2");
    }

    private static void undoFaultyHotpatch(StoredFleet fleet) {
        fleet.assertRolloutIs("STOPPED");
        fleet.call("POST", ROLLOUT + "/undo?reason=crashes", "");
        fleet.call("PUT", "/clock", "{\"factor\": 600}");
        fleet.call("POST", "/resume", "");

        fleet.eventually(() -> assertThat(
                        fleet.call("GET", "/machines/test-1", "").path("kb").asText())
                .isEqualTo("KB5050009"));
        // The simulation would go on through all later releases.
        fleet.call("POST", "/pause", "{}");
    }
}
