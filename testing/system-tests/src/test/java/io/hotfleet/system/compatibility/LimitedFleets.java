package io.hotfleet.system.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

/// Continues the work of the fleets that `stored-data.yaml` has since format 9: groups with limits, and a fleet from
/// plain REST calls, without a policy or heartbeats.
record LimitedFleets(Client client) {
    void finish() {
        StoredFleet limited = new StoredFleet(client, "limited");
        assertThat(limited.carryOutCommandsInTurns("mq-.*"))
                .containsExactlyInAnyOrder("mq-1", "mq-2", "mq-3", "web-1", "web-2", "web-3", "web-4");
        assertThat(limited.machines()).containsOnly("KB5051987, restarts: 1");

        StoredFleet plain = new StoredFleet(client, "plain");
        answerWithdrawnRestarts(plain);
        assertThat(plain.carryOutCommandsInTurns("sql-.*"))
                .containsExactlyInAnyOrder("app-1", "dc-1", "dc-2", "sql-1", "sql-2", "sql-3");
        assertThat(plain.machines()).containsOnly("KB5051987, restarts: 1");
    }

    /// The release told both controllers to restart at once. Each now waits until the other has shown that it did not.
    private static void answerWithdrawnRestarts(StoredFleet fleet) {
        fleet.call("PUT", "/clock", "{\"factor\": 600}");
        fleet.eventually(
                () -> assertThat(fleet.call("GET", "/clock", "").required("at").asText())
                        .isGreaterThan("2025-02-11T20:00"));
        assertThat(fleet.items("/changes").findValuesAsText("machine")).doesNotContain("dc-1", "dc-2");
        fleet.call("POST", "/reports", """
                [{"machine": "dc-1", "seq": 1, "outcome": "ONLINE"}, {"machine": "dc-2", "seq": 1, "outcome": "ONLINE"}]""");
    }
}
