package io.hotfleet.system.integration;

import static io.hotfleet.system.integration.SampleFleet.eventually;
import static io.hotfleet.system.integration.SampleFleet.send;
import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.azure.ArmDouble;
import io.hotfleet.system.stack.BesideSharedStack;
import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.Json;
import io.hotfleet.system.stack.OwnStack;
import io.hotfleet.system.stack.SharedStack;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/// Event Grid and zincati, as they call, against a stack that asks for tokens.
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@BesideSharedStack
class AddressOnlyClientsTest {

    private static final Cli CLI = Cli.inTarget("gate home");
    private static final ArmDouble ARM = new ArmDouble();
    private static final String GROUP = "/subscriptions/" + ArmDouble.SUBSCRIPTION + "/resourcegroups/rg";
    private static final String RUN =
            "/providers/microsoft.maintenance/maintenanceconfigurations/w/providers/microsoft.maintenance/applyupdates/";

    private static SampleFleet fleet;

    @BeforeAll
    static void up() {
        Map<String, String> environment = new HashMap<>(ARM.environment());
        environment.put(
                "HOTFLEET_JAVA_OPTIONS", "-XX:TieredStopAtLevel=1 -Dhotfleet.update-manager.scopes=gated=" + GROUP);
        SharedStack.up(CLI, environment);
        fleet = SampleFleet.enter(CLI, "gated", "{'installer': 'external'}");
    }

    @AfterAll
    static void down() {
        CLI.run("down");
        ARM.close();
    }

    @Test
    void bothHandshakesNeedAToken() {
        String validation =
                "[{'eventType': 'Microsoft.EventGrid.SubscriptionValidationEvent', 'data': {'validationCode': 'c0de'}}]";

        assertThat(send("POST", events(fleet.token()), validation, "Content-Type", "application/json")
                        .body())
                .contains("\"validationResponse\":\"c0de\"");
        assertThat(send("OPTIONS", events(fleet.token()), "", "WebHook-Request-Origin", "eventgrid.azure.net")
                        .headers()
                        .firstValue("WebHook-Allowed-Origin"))
                .contains("*");
        assertThat(List.of("POST", "OPTIONS"))
                .map(method ->
                        send(method, events("wrong"), "", "Accept", "*/*").statusCode())
                .containsOnly(401);
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void aRunThatHasAWholeClusterIsCancelledAndSoIsOneWhileTheDatabaseIsDead() {
        ARM.route("PUT", GROUP + RUN + ".*", call -> ArmDouble.Reply.ok(call.body()));
        ARM.graph().table("maintenanceresources", _ -> Stream.of("sql-1", "sql-2")
                .map(name ->
                        Json.parse("{\"run\": \"%s\", \"machine\": \"%s/%s\"}".formatted(GROUP + RUN + 1, GROUP, name)))
                .toList());

        assertThat(announce(GROUP + RUN + 1)).isEqualTo(200);

        eventually(() -> assertThat(fleet.items("/maintenance-runs").toString())
                .contains("CANCELLED", "sql-1 of sql would go down with it"));
        new OwnStack(CLI).kill("postgresql");
        eventually(() -> assertThat(send("GET", fleet.url(), "", "Authorization", "Bearer " + fleet.token())
                        .statusCode())
                .isEqualTo(503));
        assertThat(announce(GROUP + RUN + 2)).isEqualTo(503);
        eventually(() -> assertThat(ARM.calls("PUT", GROUP + RUN + 2)).hasSize(1));
    }

    @Test
    void noEventLeadsOutOfItsScope() {
        assertThat(announce(GROUP + "2" + RUN + 1)).isEqualTo(403);
        assertThat(announce(GROUP + "/../other" + RUN + 1)).isEqualTo(400);
    }

    @Test
    void aNodeLocksWithItsTokenAsAPasswordAndForItselfAlone() {
        String token = CLI.run("token", "--role=node", "--fleet=gated", "--machine=a1")
                .out()
                .strip();

        assertThat(fleetLock("pre-reboot", "a1", "wrong")).isEqualTo(401);
        assertThat(fleetLock("pre-reboot", "a1", token)).isEqualTo(200);
        assertThat(fleetLock("steady-state", "b2", token)).isEqualTo(403);
        assertThat(send("DELETE", fleet.url() + "/slots/sql-1", "", "Authorization", "Bearer " + token)
                        .statusCode())
                .isEqualTo(403);
        assertThat(fleetLock("steady-state", "a1", token)).isEqualTo(200);
    }

    private static int fleetLock(String call, String id, String token) {
        return send(
                        "POST",
                        fleet.url() + "/fleetlock/v1/" + call,
                        "{'client_params': {'id': '%s', 'group': 'sql'}}".formatted(id),
                        "fleet-lock-protocol",
                        "true",
                        "Authorization",
                        "Basic "
                                + Base64.getEncoder()
                                        .encodeToString(("node:" + token).getBytes(StandardCharsets.UTF_8)))
                .statusCode();
    }

    /// Four minutes ahead: too late to wait for anything.
    private static int announce(String run) {
        String event = """
                {'specversion': '1.0', 'type': 'Microsoft.Maintenance.PreMaintenanceEvent', 'data': {'CorrelationId': '%s',
                 'StartDateTime': '%2$s', 'EndDateTime': '%2$s', 'CancellationCutOffDateTime': '%2$s'}}""".formatted(run, Instant.now().plusSeconds(240));
        return send("POST", events(fleet.token()), event, "Content-Type", "application/cloudevents+json; charset=utf-8")
                .statusCode();
    }

    private static String events(String token) {
        return fleet.url() + "/maintenance-events?access_token=" + token;
    }
}
