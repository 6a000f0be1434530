package io.hotfleet.patch.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.patch.testing.Api;
import io.hotfleet.patch.testing.Api.Answer;
import io.hotfleet.postgres.Database;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// A live fleet is told to install an imported release, and somebody removes that release.
@QuarkusTest
class ReleaseInUseTest extends LiveTest {
    private static final String KB = "KB9100005";
    private static final String PATH = "releases/windows-server-2025/" + KB;
    private static final String RELEASE = """
            [{"product": "windows-server-2025", "month": "2090-01", "releaseDate": %s, "kind": "BASELINE",
              "kb": "KB9100005", "planned": true, "restart": "ALWAYS", "track": "SETS", "baseline": "KB9100005"}]""";
    private static final String FLEET = """
            {"strategy": "CUMULATIVE", "clock": {"at": "2090-01-11T00:00:00Z"}}""";
    private static final ConditionFactory SOON = Awaitility.await().atMost(Duration.ofMinutes(1));

    @Inject
    Database database;

    @Inject
    MeterRegistry metrics;

    @BeforeEach
    void importRelease() {
        Api.post("releases", RELEASE.formatted("\"2090-01-10\"")).ok();
        fleet = new LiveFleetDriver(FLEET).machines(null, List.of("web"));
    }

    @AfterEach
    void removeRelease() {
        fleet.remove();
        assertThat(Api.call("DELETE", PATH, null).status()).isIn(204, 404);
    }

    @Test
    void releaseCannotBeRemovedWhileItIsCommandedOrInstalled() {
        JsonNode command = command();

        assertInUse(Api.call("DELETE", PATH, null), "machine 'web' of fleet '%s' has an open command");
        assertInUse(Api.post("releases?replace=true", RELEASE.formatted("null")), "of fleet '%s' has an open command");

        fleet.done(command);
        assertInUse(Api.call("DELETE", PATH, null), "machines of fleet '%s' have it installed");

        fleet.leave("web");
        assertThat(Api.call("DELETE", PATH, null).status()).isEqualTo(204);
    }

    @Test
    void removalWaitsForARoundThatIsAboutToIssueACommand() {
        CompletableFuture<Answer> removal = database.inTransaction(transaction -> {
            transaction.rows("select from fleet where id = $1 for update", fleet.id());
            CompletableFuture<Void> round =
                    CompletableFuture.runAsync(() -> controller.reconcile(term), Thread::startVirtualThread);
            awaitBlocked(1);
            CompletableFuture<Answer> started = async(() -> Api.call("DELETE", PATH, null));
            SOON.until(() -> started.isDone() || blocked() == 2);
            return round.thenCompose(_ -> started);
        });

        assertInUse(removal.join(), "of fleet '%s' has an open command");
    }

    @Test
    void commandWhoseReleaseIsAlreadyGoneCanBeAnswered() {
        JsonNode command = command();
        database.inTransaction(transaction -> {
            transaction.write("update catalogue_version set version = version + 1");
            return transaction.rows("delete from release where kb = $1", KB);
        });

        fleet.done(command);

        JsonNode machine = Api.get(fleet.path("/machines/web"));
        assertThat(machine.get("kb").asText()).isEqualTo(KB);
        assertThat(machine.get("track").asText()).isEqualTo("unknown");
        assertThat(machine.get("restarts").asInt()).isEqualTo(1);
        assertThat(Api.get(fleet.path("/changes")).get("items")).isEmpty();
        settle(Duration.ofMinutes(2));
        List.of("/summary", "/status", "/rollouts", "/machines/web/updates")
                .forEach(below -> Api.get(fleet.path(below)));
    }

    /// The writer is kept waiting, so that the two calls after the first share a commit.
    @Test
    void reportThatFailsUnexpectedlyFailsNoOtherInItsCommit() {
        LiveFleetDriver broken = new LiveFleetDriver(FLEET).machines(null, List.of("web"));
        database.inTransaction(transaction ->
                transaction.rows("update fleet set edited = '[]', version = version + 1 where id = $1", broken.id()));
        try {
            List<CompletableFuture<Answer>> answers = database.inTransaction(transaction -> {
                transaction.rows(
                        "select from node where fleet = (select fleet from fleet where id = $1) for update",
                        fleet.id());
                CompletableFuture<Answer> first = async(() -> report(fleet, 1));
                awaitBlocked(1);
                List<CompletableFuture<Answer>> all =
                        List.of(first, async(() -> report(broken, 1)), async(() -> report(fleet, 2)));
                SOON.until(() ->
                        metrics.get("hotfleet_patch_reports_waiting").gauge().value() == 2);
                return all;
            });

            assertThat(answers).extracting(answer -> answer.join().status()).containsExactly(200, 500, 200);
        } finally {
            database.inTransaction(
                    transaction -> transaction.rows("update fleet set edited = null where id = $1", broken.id()));
            broken.remove();
        }
    }

    private JsonNode command() {
        settle(Duration.ofMinutes(1));
        JsonNode command = fleet.commands().getFirst();
        assertThat(command.get("kb").asText()).isEqualTo(KB);
        return command;
    }

    private static Answer report(LiveFleetDriver of, int seq) {
        return Api.post(
                of.path("/reports"), List.of(Map.of("machine", "web", "seq", seq, "outcome", "RESTARTED", "kb", KB)));
    }

    private void assertInUse(Answer answer, String detail) {
        assertThat(answer.status()).as("%s", answer.body()).isEqualTo(409);
        assertThat(answer.body().get("type").asText()).endsWith(":release-in-use");
        assertThat(answer.body().get("detail").asText()).contains(detail.formatted(fleet.id()));
    }

    private void awaitBlocked(int sessions) {
        SOON.until(() -> blocked() == sessions);
    }

    private int blocked() {
        return database.inTransaction(transaction -> transaction
                .rows("select from pg_stat_activity where wait_event_type = 'Lock' and datname = current_database()")
                .size());
    }

    private static <T> CompletableFuture<T> async(Supplier<T> work) {
        return CompletableFuture.supplyAsync(work, Thread::startVirtualThread);
    }
}
