package io.hotfleet.system.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.system.stack.Json;
import java.util.List;

/// Continues the work of the fleets that `stored-data.yaml` has since format 7, whose relations are derived from
/// machines' claims, from answers about a table's columns, and from a scenario's hosts.
record DerivedFleets(Client client) {
    void finish() {
        restartInTurnAndRecordCluster(new StoredFleet(client, "claimed"));
        readLaterTableWithStoredAnswers(new StoredFleet(client, "answered"));
        showAndDeleteScenario();
    }

    /// The web servers' claim stays dismissed. [StoredFleet] fails if two of the others have a command at once.
    private static void restartInTurnAndRecordCluster(StoredFleet fleet) {
        assertThat(claimedClusters(fleet)).containsExactly("hvcl");
        assertThat(fleet.carryOutCommands("machine", () -> fleet.assertRolloutIs("FINISHED")))
                .containsExactlyInAnyOrder("hv-1", "hv-2", "hv-3");

        fleet.call("POST", "/machine-edits", """
                {"machines": ["hv-1", "hv-2", "hv-3"], "claims": "RECORD", "witness": "cloud"}""");

        assertThat(fleet.call("GET", "/clusters/HVCL", "").path("nodes")).hasSize(3);
        fleet.eventually(() -> assertThat(claimedClusters(fleet)).isEmpty());
    }

    private static List<String> claimedClusters(StoredFleet fleet) {
        return fleet.items("/problems")
                .valueStream()
                .filter(problem -> problem.path("kind").asText().equals("CLUSTER_CLAIMED"))
                .map(problem -> problem.path("id").asText())
                .toList();
    }

    private void readLaterTableWithStoredAnswers(StoredFleet fleet) {
        ObjectNode apply = JsonNodeFactory.instance.objectNode().put("run", "apply later.csv --fleet answered");
        apply.putObject("files").put("later.csv", """
                Server,OS,Maintenance window,Status,Partner,Sequence,Blackout
                old-2,Windows Server 2025,Su 22:00-04:00 UTC,Standby,,,
                web-1,Windows Server 2025,Su 22:00-04:00 UTC,In service,web-2,,month end
                web-2,Windows Server 2025,Su 22:00-04:00 UTC,In service,web-1,,
                """);

        JsonNode applied = client.run(new Step(apply));

        assertThat(applied.path("status").asInt()).as("%s", applied).isZero();
        assertThat(fleet.items("/machines").findValuesAsText("machine"))
                .containsExactly("app-1", "db-1", "fs-1", "fs-2", "web-1", "web-2");
        assertThat(fleet.items("/groups").findValues("machines"))
                .containsExactly(Json.parse("[\"fs-1\", \"fs-2\"]"), Json.parse("[\"web-1\", \"web-2\"]"));
    }

    private void showAndDeleteScenario() {
        Step readVerdict = new Step(Json.parse("""
                {"call": "node-simulator GET /api/v1/scenarios/hosted", "headers": {"Accept": "text/plain"}}"""));
        assertThat(client.run(readVerdict).path("body").asText()).contains("FAILED", "quorumLosses", "hv-1");

        JsonNode deleted = client.call("node-simulator DELETE /api/v1/scenarios/hosted", null);

        assertThat(deleted.path("status").asInt()).isEqualTo(204);
    }
}
