package io.hotfleet.system.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.stack.process.Ports;
import io.hotfleet.system.stack.BesideSharedStack;
import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.SQLException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Today's code opens the home folder and the databases that a release left in the middle of two rollouts.
@BesideSharedStack
class StoredDataTest {
    private static final Cli STACK = Cli.inTarget("upgraded home");
    private static final String SIGNING_KEY = "home/signing-key.json";

    @AfterEach
    void stop() {
        STACK.run("down");
    }

    @ParameterizedTest
    @Execution(ExecutionMode.SAME_THREAD)
    @MethodSource("io.hotfleet.system.compatibility.Release#all")
    void opensWholeAndFinishesItsRollouts(Release release) throws IOException, SQLException, InterruptedException {
        StoredHome.restore(release, STACK);

        Client client = start();

        assertThat(release.unlisted(differences(release, client))).isEmpty();
        // the stored token expires one day; its key has to stay for good
        if (Files.exists(release.file(SIGNING_KEY))) {
            assertThat(STACK.home().resolve("signing-key.json")).hasSameTextualContentAs(release.file(SIGNING_KEY));
        }
        finishRollout(client, "restarting", 1);
        finishRollout(client, "hotpatching", 0);
        assertThat(STACK.home().resolve("log/licensing-service.log")).content().contains("\"service\":\"renamed\"");
        assertThat(STACK.run("audit", "verify").exitCode()).isZero();
        assertThat(client.call("node-simulator GET /api/v1/settings", null).at("/body/settings"))
                .as("a setting given by its deprecated name")
                .anyMatch(setting -> setting.path("key").asText().equals("hotfleet.fleet.fleets-max")
                        && setting.path("value").asText().equals("777"));
    }

    private static Client start() {
        Cli.Result up = STACK.start(
                        Map.of(
                                "HOTFLEET_JAVA_OPTIONS",
                                "-XX:TieredStopAtLevel=1 -Dhotfleet.live.fleets-max=777 -Dhotfleet.log.service=renamed"),
                        "up",
                        "--licensing-port=" + Ports.free(),
                        "--patch-port=" + Ports.free(),
                        "--simulator-port=" + Ports.free(),
                        "--console-port=" + Ports.free())
                .await();
        assertThat(up.exitCode()).as("up printed %s", up.err()).isZero();
        return new Client(STACK);
    }

    private static List<String> differences(Release release, Client client) throws IOException {
        JsonNode recorded = release.json("stored-data.json");
        recorded.path("variables")
                .forEachEntry((name, value) -> client.variables().put(name, value.asText()));
        long age = ChronoUnit.DAYS.between(
                LocalDate.parse(release.json("release.json").path("recorded").asText()), LocalDate.now(ZoneOffset.UTC));
        List<String> differences = new ArrayList<>();
        assertThat(recorded.path("checks")).isNotEmpty();
        for (Step step : Step.listOf(recorded.path("checks"))) {
            if (age < step.json().path("validDays").asLong(Long.MAX_VALUE)) {
                Responses.changed(
                                step.json().path("response"),
                                client.run(step),
                                step.texts("ignore"),
                                step.texts("growing"))
                        .forEach(change -> differences.add("stored: " + step.name() + " " + change));
            }
        }
        return differences;
    }

    /// Starts the fleet's clock and acts as its machines. One of them has installed the update, and another has a
    /// command from the release.
    private static void finishRollout(Client client, String name, int restartsEach) {
        String fleet = "/api/v1/fleets/" + name;
        Set<String> commandIds = new HashSet<>();
        succeed(client, "PUT " + fleet + "/clock", "{\"factor\": 60}");

        await("the rollout of " + name)
                .atMost(Client.PATIENCE)
                .pollInSameThread()
                .untilAsserted(() -> {
                    JsonNode commands =
                            succeed(client, "GET " + fleet + "/changes", null).path("items");
                    requireSafe(commands, commandIds);
                    for (JsonNode command : commands) {
                        String outcome = command.path("restart").asBoolean() ? "RESTARTED" : "INSTALLED";
                        succeed(client, "POST " + fleet + "/reports", """
            [{"machine": %s, "seq": 1, "command": %s, "kb": %s, "outcome": "%s", "vbs": "running"}]""".formatted(
                                        command.path("machine"), command.path("id"), command.path("kb"), outcome));
                    }
                    JsonNode rollout = succeed(client, "GET " + fleet + "/rollouts/2025-02-windows-server-2025", null);
                    assertThat(rollout.path("state").asText()).as("%s", rollout).isEqualTo("FINISHED");
                });

        JsonNode machines = succeed(client, "GET " + fleet + "/machines", null).path("items");
        assertThat(commandIds).hasSize(machines.size() - 1);
        assertThat(machines).allSatisfy(machine -> {
            assertThat(machine.path("kb").asText()).isEqualTo(restartsEach == 0 ? "KB5052105" : "KB5051987");
            assertThat(machine.path("restarts").asInt()).isEqualTo(restartsEach);
        });
    }

    /// Throws no `AssertionError`, which the wait would take for "not yet".
    private static void requireSafe(JsonNode commands, Set<String> commandIds) {
        if (commands.valueStream()
                        .filter(command -> command.path("restart").asBoolean())
                        .count()
                > 1) {
            throw new IllegalStateException("Two nodes of one cluster are told to restart: " + commands);
        }
        commands.forEach(command -> commandIds.add(command.path("id").asText()));
    }

    private static JsonNode succeed(Client client, String request, String body) {
        JsonNode response = client.call("patch-service " + request, body == null ? null : Json.parse(body));
        assertThat(response.path("status").asInt())
                .as("%s: %s", request, response)
                .isBetween(200, 299);
        return response.path("body");
    }
}
