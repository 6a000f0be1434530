package io.hotfleet.system.access;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.system.stack.BesideSharedStack;
import io.hotfleet.system.stack.Json;
import io.hotfleet.system.stack.OwnStack;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// From the onboarding token at licensing-service to the report at patch-service.
@ExtendWith(AccessStack.class)
@BesideSharedStack
class NodeTokenTest {
    @Test
    void aNodeWritesForItselfAlone() {
        Tenant fleet = Tenant.enter("writes");
        Api node = fleet.node("web-1");
        String beats = fleet.path() + "/heartbeats";

        assertThat(fleet.report(node, "web-1")).isEqualTo(200);
        assertThat(fleet.report(node, "web-1", "web-2")).isEqualTo(403);
        assertThat(fleet.report(node, "nobody")).isEqualTo(403);
        assertThat(node.ask("POST", beats, "[{\"machine\": \"web-1\"}]").status())
                .isEqualTo(200);
        assertThat(node.ask("POST", beats, "[{\"machine\": \"web-2\"}]").status())
                .isEqualTo(403);
        Map.of("web-1", 200, "web-2", 403).forEach((machine, status) -> {
            String signals = "[{\"machine\": \"%s\", \"hour\": \"2025-01-14T19:00:00Z\"}]".formatted(machine);
            assertThat(node.ask("POST", fleet.path() + "/signals", signals).status())
                    .isEqualTo(status);
            assertThat(node.ask("GET", fleet.path() + "/machines/" + machine + "/checks", null)
                            .status())
                    .isEqualTo(status);
        });
        assertThat(node.ask("GET", fleet.path() + "/machines", null).status()).isEqualTo(403);
        assertThat(Tenant.enter("neighbour").report(node, "web-1")).isEqualTo(404);
    }

    @Test
    void aNodeReadsItsOwnCommandsAndAShareThoseOfItsMachines() throws IOException {
        Tenant fleet = Tenant.enter("reads");
        String changes = fleet.path() + "/changes";
        Api node = fleet.node("web-2");
        String token = AccessStack.CLI
                .run("token", "--role=node", "--fleet=reads", "--machine=web-*")
                .out();
        Api share = node.as(token.strip(), null);
        OwnStack.await(() -> fleet.patch().get(changes).path("items").size() == 3);

        assertThat(node.get(changes).findValuesAsText("machine")).containsExactly("web-2");
        assertThat(node.ask("GET", changes + "?machine=web-1", null).status()).isEqualTo(403);
        assertThat(share.get(changes).findValuesAsText("machine")).containsExactlyInAnyOrder("web-1", "web-2");
        assertThat(fleet.report(share, "sql-1")).isEqualTo(403);
        assertThat(firstEvent(node, changes)).contains("web-2");
        assertThat(firstEvent(fleet.node("sql-1"), changes)).contains("sql-1");
    }

    @Test
    void aStolenTokenIsWorthNothingAndNeitherIsAWholeRequest() {
        Tenant fleet = Tenant.enter("stolen");
        Api node = fleet.node("web-1");
        String changes = fleet.path() + "/changes";
        HttpRequest.Builder overheard = node.request("GET", changes, null);

        assertThat(Api.send(overheard).status()).isEqualTo(200);
        assertThat(Api.send(overheard).body()).contains("already been used");
        assertThat(fleet.report(node.as(node.token(), null), "web-1")).isEqualTo(401);
        assertThat(fleet.report(node.as(node.token(), Tenant.newKey()), "web-1"))
                .isEqualTo(401);
        assertThat(node.as(null, null)
                        .ask("GET", changes + "?access_token=" + node.token(), null)
                        .status())
                .isEqualTo(401);
    }

    @Test
    void anOnboardingTokenDoesNotTakeOverAMachineThatHasAKey() {
        Tenant fleet = Tenant.enter("taken");
        Api node = fleet.node("web-1");

        assertThat(fleet.connect("web-1", Tenant.newKey()).status()).isEqualTo(409);
        assertThat(fleet.connect("web-1", null).status()).isEqualTo(409);
        assertThat(fleet.connect("web-2", node.key()).status()).isEqualTo(409);
        assertThat(fleet.connect("web-1", node.key()).status()).isEqualTo(200);
    }

    @Test
    void aTokenIsRenewedUntilItsKeyIsRevoked() {
        Tenant fleet = Tenant.enter("renewed");
        Api node = fleet.node("web-1");
        Api renewal = fleet.licensing().as(null, node.key());

        JsonNode next = renewal.change("POST", "node-tokens", null);
        assertThat(next.path("expiresInSeconds").asInt()).isEqualTo(900);
        assertThat(fleet.report(node.as(next.path("accessToken").asText(), node.key()), "web-1"))
                .isEqualTo(200);

        assertThat(fleet.licensing()
                        .ask("DELETE", fleet.path() + "/machines/wbe-1/key", null)
                        .status())
                .isEqualTo(404);
        fleet.licensing().change("DELETE", fleet.path() + "/machines/web-1/key", null);
        assertThat(renewal.ask("POST", "node-tokens", null).status()).isEqualTo(401);
        assertThat(fleet.report(fleet.node("web-1"), "web-1")).isEqualTo(200);
    }

    @Test
    void aResetEndsTheKeysTokenAndItsStream() {
        Tenant fleet = Tenant.enter("reset");
        Api node = fleet.node("web-1");
        Api other = fleet.node("web-2");
        HttpRequest request = node.request("GET", fleet.path() + "/changes?machine=web-1&after=0", null)
                .header("Accept", "text/event-stream")
                .build();
        Stream<String> body = AccessStack.http()
                .sendAsync(request, BodyHandlers.ofLines())
                .join()
                .body();
        CompletableFuture<Long> stream = CompletableFuture.supplyAsync(body::count, Thread::startVirtualThread);
        assertThat(fleet.report(node, "web-1")).isEqualTo(200);
        assertThat(stream).isNotDone();

        fleet.licensing().change("POST", fleet.path() + "/machines/web-1/reset", null);

        OwnStack.await(stream::isDone);
        assertThat(fleet.report(node, "web-1")).isEqualTo(401);
        assertThat(node.ask("GET", fleet.path() + "/changes", null).body()).contains("has been revoked");
        assertThat(fleet.report(other, "web-2")).isEqualTo(200);
    }

    @Test
    void aKeyHasAQuotaThatAdmitsItsBacklog() {
        Tenant fleet = Tenant.enter("quota");
        Api node = fleet.node("web-1");
        String[] backlog = Collections.nCopies(600, "web-1").toArray(String[]::new);
        String signals = Collections.nCopies(600, "{\"machine\": \"web-1\", \"hour\": \"2025-01-14T19:00:00Z\"}")
                .toString();

        for (int status : List.of(200, 429)) {
            assertThat(fleet.report(node, backlog)).isEqualTo(status);
            assertThat(node.ask("POST", fleet.path() + "/signals", signals).status())
                    .isEqualTo(status);
            assertThat(fleet.report(fleet.patch(), backlog))
                    .as("a token for the fleet")
                    .isEqualTo(200);
        }
        assertThat(fleet.report(fleet.node("web-2"), "web-2")).isEqualTo(200);
    }

    @Test
    void aUsedUpOnboardingTokenGivesNoKnownMachineANewKey() {
        Tenant entered = Tenant.enter("used-up");
        JsonNode token = entered.licensing()
                .change("POST", entered.path() + "/onboarding-tokens", "{\"usesMax\": 1, \"membersOnly\": false}");
        Tenant fleet = new Tenant(entered.path(), token.path("secret").asText(), entered.licensing(), entered.patch());
        Api node = fleet.node("web-1");
        assertThat(fleet.connect("web-1", node.key()).status()).isEqualTo(200);

        fleet.licensing().change("DELETE", fleet.path() + "/machines/web-1/key", null);

        assertThat(fleet.connect("web-1", node.key()).status()).isEqualTo(401);
        assertThat(fleet.licensing()
                        .as(null, node.key())
                        .ask("POST", "node-tokens", null)
                        .status())
                .isEqualTo(401);
    }

    @Test
    void aStreamEndsWithItsToken() throws IOException {
        Tenant fleet = Tenant.enter("streamed");
        String token = AccessStack.CLI
                .run("token", "--role=node", "--fleet=streamed")
                .out()
                .strip();
        String claims = new String(Base64.getUrlDecoder().decode(token.split("\\.")[1]), StandardCharsets.UTF_8);
        HttpRequest request = fleet.patch()
                .as(token, null)
                .request("GET", fleet.path() + "/changes?machine=web-1&after=0", null)
                .header("Accept", "text/event-stream")
                .build();
        List<String> lines = new CopyOnWriteArrayList<>();
        Stream<String> body = AccessStack.http()
                .sendAsync(request, BodyHandlers.ofLines())
                .join()
                .body();
        CompletableFuture<Void> stream =
                CompletableFuture.runAsync(() -> body.forEach(lines::add), Thread::startVirtualThread);
        OwnStack.await(() -> lines.stream().anyMatch(line -> line.startsWith("data:")));
        assertThat(stream).isNotDone();

        AccessStack.CLI.run("token", "--revoke", Json.parse(claims).path("jti").asText());

        OwnStack.await(stream::isDone);
    }

    private static String firstEvent(Api node, String changes) throws IOException {
        HttpRequest request = node.request("GET", changes, null)
                .header("Accept", "text/event-stream")
                .build();
        try (Stream<String> lines = AccessStack.http()
                .sendAsync(request, BodyHandlers.ofLines())
                .join()
                .body()) {
            return lines.filter(line -> line.startsWith("data:")).findFirst().orElseThrow();
        }
    }
}
