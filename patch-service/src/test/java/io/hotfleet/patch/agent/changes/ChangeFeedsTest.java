package io.hotfleet.patch.agent.changes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.patch.fleet.MachineNames;
import io.hotfleet.patch.leadership.Terms;
import io.hotfleet.patch.rollout.RolloutController;
import io.hotfleet.patch.testing.Api;
import io.hotfleet.postgres.Database;
import io.hotfleet.postgres.PrimaryServer;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.Page;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.virtual.threads.VirtualThreads;
import io.restassured.RestAssured;
import io.vertx.core.Vertx;
import jakarta.inject.Inject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import org.junit.jupiter.api.Test;

/// Nodes that wait for commands, and commits that reach them.
@QuarkusTest
class ChangeFeedsTest {
    private static final Duration LONG = Duration.ofSeconds(50);
    private static final String CUT_OFF = """
            select pg_terminate_backend(pid) from pg_stat_activity
            where application_name like 'hotfleet-changes %' and datname = current_database()""";

    private final HttpClient http = HttpClient.newHttpClient();
    private final String fleet = "feed-" + UUID.randomUUID();

    @Inject
    PrimaryServer primary;

    @Inject
    RolloutController controller;

    @Inject
    Terms terms;

    @Inject
    ChangeFeeds feeds;

    @Inject
    ChangeTables tables;

    @Inject
    MachineNames names;

    @Inject
    ChangeConfig config;

    @Inject
    Database database;

    @Inject
    Vertx vertx;

    @Inject
    @VirtualThreads
    ExecutorService threads;

    @Test
    void whoWaitsGetsItsCommandAndNobodyElses() {
        enter("a", "b");
        CompletableFuture<HttpResponse<String>> waiting = ask("?machine=a", "respond-async, wait=50");
        await().atMost(Duration.ofMinutes(1)).until(() -> feeds.waiting() == 1);

        controller.reconcile(terms.begin("test"));

        HttpResponse<String> answer = waiting.join();
        JsonNode commands = Api.tree(answer.body());
        assertThat(commands.get("items")).hasSize(1);
        assertThat(commands.get("items").get(0).get("machine").asText()).isEqualTo("a");
        assertThat(answer.headers().firstValue("Preference-Applied")).hasValue("wait=50");
        await().atMost(Duration.ofMinutes(1)).until(() -> feeds.waiting() == 0);
        assertThat(Api.get("fleets/%s/changes?machine=b".formatted(fleet)).get("items"))
                .hasSize(1);
    }

    @Test
    void anAnsweredCommandIsGoneBeforeTheLeadersNextRound() {
        enter("a");
        controller.reconcile(terms.begin("test"));
        String changes = "fleets/%s/changes?machine=a".formatted(fleet);
        JsonNode command = Api.get(changes).get("items").get(0);
        String report = "[{\"machine\": \"a\", \"seq\": 1, \"command\": %s, \"kb\": %s, \"outcome\": \"RESTARTED\"}]";

        Api.call("POST", "fleets/%s/reports".formatted(fleet), report.formatted(command.get("id"), command.get("kb")));

        assertThat(Api.get(changes).get("items")).isEmpty();
    }

    @Test
    void heartbeatReportsAnIdleMachineWhoseEmptyPollsNeedNoDatabase() {
        enter("a", "b");
        controller.reconcile(terms.begin("test"));
        String changes = "fleets/%s/changes?after=0&machine=a".formatted(fleet);
        JsonNode command = Api.get(changes).get("items").get(0);
        String report = "[{\"machine\": \"a\", \"seq\": 1, \"command\": %s, \"kb\": %s, \"outcome\": \"RESTARTED\"}]";
        assertThat(isIdle("a")).isFalse();

        Api.call("POST", "fleets/%s/reports".formatted(fleet), report.formatted(command.get("id"), command.get("kb")));

        await().atMost(Duration.ofMinutes(1))
                .until(() -> Api.get(changes).get("items").isEmpty() && isIdle("a"));
        assertThat(isIdle("b")).isFalse();
        database.inTransaction(transaction -> {
            transaction.rows("lock table open_command");
            assertThat(Api.get(changes).get("items")).isEmpty();
            return null;
        });
    }

    private boolean isIdle(String machine) {
        return Api.post("fleets/%s/heartbeats".formatted(fleet), "[{\"machine\": \"%s\"}]".formatted(machine))
                .ok()
                .path("idle")
                .asBoolean();
    }

    @Test
    void whoFindsNothingGoesOnFromWhereTheFleetIs() {
        enter("a", "b");
        controller.reconcile(terms.begin("test"));
        JsonNode first = Api.get("fleets/%s/changes?machine=a".formatted(fleet));

        JsonNode then = Api.get("fleets/%s/changes?machine=a&after=%s"
                .formatted(fleet, first.get("next").asText()));

        assertThat(first.get("items")).hasSize(1);
        assertThat(then.get("items")).isEmpty();
        assertThat(then.get("next").asText()).isEqualTo("2");
    }

    @Test
    void aMachineThatIsNotThereIsNamed() {
        enter("a");

        JsonNode problem = Api.call("GET", "fleets/%s/changes?machine=x".formatted(fleet), null)
                .body();

        assertThat(problem.get("type").asText()).isEqualTo("urn:hotfleet:problem:unknown-machine");
    }

    @Test
    void whoWaitsForAFleetThatIsRemovedIsTold() {
        enter("a");
        CompletableFuture<HttpResponse<String>> waiting = ask("?machine=a", "wait=50");
        await().atMost(Duration.ofMinutes(1)).until(() -> feeds.waiting() == 1);

        Api.call("DELETE", "fleets/" + fleet, null);

        assertThat(waiting.join().statusCode()).isEqualTo(404);
        assertThat(Api.call("GET", "fleets/%s/changes".formatted(fleet), null).status())
                .isEqualTo(404);
    }

    /// The leader tells its own feeds; another instance hears of it by the database, also when its session was cut off.
    @Test
    void aCommitReachesThoseWhoWaitAtAnotherInstance() {
        enter("a");
        ChangeFeeds other = new ChangeFeeds(tables, names, threads, config, new SimpleMeterRegistry());
        ChangeListener listener = new ChangeListener(other, vertx, primary, config);
        listener.start(null);
        try {
            ChangeQuery query = new ChangeQuery(new FleetId(fleet), "a", 0, 10, LONG);
            await().atMost(Duration.ofMinutes(1)).until(other::isListening);
            database.inTransaction(transaction -> transaction.rows(CUT_OFF).size());
            CompletableFuture<Page<CommandView>> waiting = other.ask(query);
            await().atMost(Duration.ofMinutes(1)).until(() -> other.waiting() == 1);

            controller.reconcile(terms.begin("test"));

            assertThat(waiting.join().items()).hasSize(1);
        } finally {
            listener.stop(null);
        }
    }

    @Test
    void aStreamSendsCommandsAndGoesOnAfterTheLastOne() throws IOException {
        enter("a", "b");
        controller.reconcile(terms.begin("test"));

        List<String> all = events(0, 2);
        List<String> rest = events(1, 1);

        assertThat(all).containsExactly("id: 1", "id: 2");
        assertThat(rest).containsExactly("id: 2");
    }

    @Test
    void whereNobodyElseMayWaitAStreamIsRefused() {
        ChangeFeeds full =
                new ChangeFeeds(tables, names, threads, new Small(0, 1, "", "", ""), new SimpleMeterRegistry());

        assertThat(full.hasRoom()).isFalse();
        assertThatThrownBy(full::requireRoom).hasMessageContaining("limit of 0 requests waiting for commands");
    }

    private record Small(
            int waitingMax, int recentMax, String databaseUrl, String databaseUser, String databasePassword)
            implements ChangeConfig {}

    private List<String> events(int last, int count) throws IOException {
        HttpRequest request = request("?limit=100")
                .header("Accept", "text/event-stream")
                .header("Last-Event-ID", Integer.toString(last))
                .build();
        try (InputStream body = http.sendAsync(request, BodyHandlers.ofInputStream())
                        .join()
                        .body();
                BufferedReader lines = new BufferedReader(new InputStreamReader(body, StandardCharsets.UTF_8))) {
            return lines.lines()
                    .filter(line -> line.startsWith("id:"))
                    .map(line -> line.replaceFirst("id: ?", "id: "))
                    .limit(count)
                    .toList();
        }
    }

    private void enter(String... machines) {
        Api.put("fleets/" + fleet, """
                {"clock": {"factor": 1}, "policy": {"rings": [{"sharePercent": 100}]}}""").ok();
        for (String machine : machines) {
            Api.put("fleets/%s/machines".formatted(fleet), """
                    [{"machine": "%s", "product": "windows-server-2025", "kb": "KB5048794"}]""".formatted(machine))
                    .ok();
        }
    }

    private CompletableFuture<HttpResponse<String>> ask(String query, String prefer) {
        return http.sendAsync(request(query).header("Prefer", prefer).build(), BodyHandlers.ofString());
    }

    private HttpRequest.Builder request(String query) {
        return HttpRequest.newBuilder(URI.create(
                        "http://127.0.0.1:%d/api/v1/fleets/%s/changes%s".formatted(RestAssured.port, fleet, query)))
                .timeout(LONG);
    }
}
