package io.hotfleet.system.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/// Continues the work of the fleets that `stored-data.yaml` has since format 8: hosts with reported guests, one group
/// with the controllers of two domains, and answers about a table's hosts and states.
record HostedFleets(Client client) {
    void finish() {
        restartHostsInTurn(new StoredFleet(client, "guests"));
        restartControllersInTurn(new StoredFleet(client, "domains"));
        readLaterTableWithStoredAnswers(new StoredFleet(client, "mapped"));
    }

    /// Only the stored reports say that each host carries a domain controller. The host's next list repeats the
    /// dismissed guest, which stays dismissed.
    private static void restartHostsInTurn(StoredFleet fleet) {
        // The restarting host has reported OFFLINE. The fleet has no heartbeats, so only ONLINE ends that.
        String restarting = fleet.items("/changes").path(0).required("machine").asText();
        fleet.call(
                "POST",
                "/reports",
                "[{\"machine\": \"%s\", \"seq\": 2, \"outcome\": \"ONLINE\"}]".formatted(restarting));

        assertThat(fleet.carryOutCommandsOneAtATime()).containsExactlyInAnyOrder("host-1", "host-2");

        fleet.call("PUT", "/machines/host-1/agent/guests", """
                {"vms": [{"name": "web-1", "running": true, "clustered": false},
                         {"name": "dc-1", "running": true, "clustered": false}]}""");

        assertThat(hostsOf(fleet, "dc-1")).containsExactly("host-1");
        assertThat(hostsOf(fleet, "web-1")).isEmpty();
    }

    private static void restartControllersInTurn(StoredFleet fleet) {
        assertThat(fleet.carryOutCommandsOneAtATime())
                .containsExactlyInAnyOrder("dc-1.contoso.example", "dc-2.contoso.example", "dc-3.fabrikam.example");
    }

    private void readLaterTableWithStoredAnswers(StoredFleet fleet) {
        ObjectNode apply = JsonNodeFactory.instance.objectNode().put("run", "apply later.csv --fleet mapped");
        apply.putObject("files").put("later.csv", """
                Asset,OS,Maintenance window,Carrier,Building,Lifecycle,Remarks,Cluster
                host-2,Windows Server 2025,Su 22:00-04:00 UTC,,North,In service,,
                web-1,Windows Server 2025,Sa 22:00-04:00 UTC,host-2,North,In service,Partner of web-2,Sales
                web-2,Windows Server 2025,Sa 22:00-04:00 UTC,,South,Standby,Partner of web-1,Sales
                lab-1,Windows Server 2025,Sa 22:00-04:00 UTC,,South,In service,,
                old-2,Windows Server 2025,Sa 22:00-04:00 UTC,,South,Mothballed,,
                """);

        JsonNode applied = client.run(new Step(apply));

        assertThat(applied.path("status").asInt()).as("%s", applied).isZero();
        assertThat(fleet.items("/machines").findValuesAsText("machine"))
                .containsExactly("fs-1", "fs-2", "host-1", "host-2", "web-1", "web-2");
        assertThat(hostsOf(fleet, "web-1")).containsExactly("host-2");
        assertThat(fleet.items("/groups").findValues("machines"))
                .map(JsonNode::toString)
                .containsExactly("[\"fs-1\",\"fs-2\"]", "[\"web-1\",\"web-2\"]");
        assertThat(fleet.items("/clusters")).isEmpty();
    }

    private static List<String> hostsOf(StoredFleet fleet, String guest) {
        return fleet.call("GET", "/machines/" + guest + "/placement", "")
                .path("hosts")
                .findValuesAsText("name");
    }
}
