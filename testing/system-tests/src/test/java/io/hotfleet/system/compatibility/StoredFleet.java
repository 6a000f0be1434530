package io.hotfleet.system.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.system.stack.Json;
import io.hotfleet.system.stack.OwnStack;
import io.hotfleet.system.windows.RecordedAgent;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.awaitility.core.ThrowingRunnable;

/// A live fleet of `stored-data.yaml` in patch-service.
record StoredFleet(Client client, String name) {
    static final String ROLLOUT = "/rollouts/2025-02-windows-server-2025";

    /// No fleet has more than one cluster.
    private static final String CLUSTER_NODE = "(sql|hv)-\\d";

    /// Above the sequence number of every stored report.
    private static final int FIRST_SEQUENCE_NUMBER = 10;

    /// Starts the fleet's clock and acts as its machines until February's rollout has this state.
    ///
    /// @return the action of each command that was carried out
    List<String> carryOutCommandsUntil(String state) {
        return carryOutCommands("action", () -> assertRolloutIs(state));
    }

    /// Finishes February's rollout, and fails if two machines have a command to restart at once.
    ///
    /// @return the machine of each command
    List<String> carryOutCommandsOneAtATime() {
        return carryOutCommandsInTurns(".*");
    }

    /// The same for the machines whose names match the pattern.
    List<String> carryOutCommandsInTurns(String partners) {
        return carryOutCommands("machine", partners, () -> assertRolloutIs("FINISHED"));
    }

    /// @return this field of each command that was carried out
    List<String> carryOutCommands(String field, ThrowingRunnable until) {
        return carryOutCommands(field, CLUSTER_NODE, until);
    }

    /// @param partners a pattern for the names of the machines that take turns
    private List<String> carryOutCommands(String field, String partners, ThrowingRunnable until) {
        Map<Long, String> done = new LinkedHashMap<>();
        startClock();
        eventually(() -> {
            JsonNode commands = items("/changes");
            requireSafe(commands, partners);
            for (JsonNode command : commands) {
                done.put(command.path("id").asLong(), command.path(field).asText());
                report(command, FIRST_SEQUENCE_NUMBER + done.size());
            }
            until.run();
        });
        return List.copyOf(done.values());
    }

    void startClock() {
        call("PUT", "/clock", "{\"factor\": 60}");
    }

    void assertRolloutIs(String state) {
        JsonNode rollout = call("GET", ROLLOUT, "");
        assertThat(rollout.path("state").asText()).as("%s", rollout).isEqualTo(state);
    }

    /// The installed update and the number of restarts of each machine.
    List<String> machines() {
        return items("/machines")
                .valueStream()
                .map(machine -> machine.path("kb").asText() + ", restarts: " + machine.path("restarts"))
                .toList();
    }

    RecordedAgent agent() throws IOException {
        JsonNode script =
                client.call("licensing-service POST /api/v1/fleets/" + name + "/onboarding-scripts", Json.parse("{}"));
        return new RecordedAgent(script.path("body").asText(), client.address("patch-service"));
    }

    JsonNode items(String path) {
        return call("GET", path, "").required("items");
    }

    /// @param body empty for none
    JsonNode call(String method, String path, String body) {
        ObjectNode step = JsonNodeFactory.instance
                .objectNode()
                .put("call", "patch-service %s /api/v1/fleets/%s%s".formatted(method, name, path));
        // The machines of the other fleets act as agents that predate this header.
        if (name.startsWith("undoing")) {
            step.putObject("headers")
                    .put(
                            "Hotfleet-Capabilities",
                            name.endsWith("cumulative") ? "uninstall, uninstall-cumulative" : "uninstall");
        }
        JsonNode response = client.run(new Step(body.isEmpty() ? step : step.put("body", body)));
        assertThat(response.path("status").asInt()).as("%s: %s", step, response).isBetween(200, 299);
        return response.path("body");
    }

    void eventually(ThrowingRunnable assertion) {
        await("the fleet " + name)
                .atMost(Client.PATIENCE)
                .pollInterval(OwnStack.POLL_INTERVAL)
                .pollInSameThread()
                .untilAsserted(assertion);
    }

    private void report(JsonNode command, int sequenceNumber) {
        ObjectNode report = JsonNodeFactory.instance
                .objectNode()
                .put("machine", command.path("machine").asText())
                .put("seq", sequenceNumber)
                .put("command", command.path("id").asLong())
                .put("kb", command.path("kb").textValue())
                .put("outcome", command.path("restart").asBoolean() ? "RESTARTED" : "INSTALLED")
                .put("vbs", "running");
        command.path("others").forEach(kb -> report.withArrayProperty("others")
                .addObject()
                .put("kb", kb.asText())
                .put("outcome", "INSTALLED"));
        call("POST", "/reports", "[" + report + "]");
    }

    /// Throws no `AssertionError`, which the wait would take for "not yet".
    private static void requireSafe(JsonNode commands, String partners) {
        if (commands.valueStream()
                        .filter(command -> command.path("restart").asBoolean()
                                && command.path("machine").asText().matches(partners))
                        .count()
                > 1) {
            throw new IllegalStateException("Two partners have a command to restart: " + commands);
        }
    }
}
