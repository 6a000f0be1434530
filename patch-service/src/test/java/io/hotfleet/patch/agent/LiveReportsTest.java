package io.hotfleet.patch.agent;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.patch.fleet.Fleets;
import io.hotfleet.patch.testing.Api;
import io.hotfleet.patch.testing.Api.Answer;
import io.hotfleet.postgres.Database;
import io.hotfleet.rest.FleetId;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Reports of live nodes: each counts once, whoever sends it how often, and no fleet is locked for it.
@QuarkusTest
class LiveReportsTest {
    private static final int CALLERS = 8;
    private static final int MACHINES_EACH = 5;
    private static final int REPORTS_EACH = 20;
    private static final String REPORT = """
            {"machine": "%s", "seq": %d, "outcome": "PROGRESS", "state": "%s"}""";

    @Inject
    Database database;

    @Inject
    Fleets fleets;

    private final FleetId id = new FleetId("reports-" + UUID.randomUUID());

    @BeforeEach
    void enter() {
        Api.put("fleets/" + id, "{\"strategy\": \"CUMULATIVE\", \"clock\": {\"factor\": 1}}")
                .ok();
        List<String> machines = IntStream.range(0, CALLERS * MACHINES_EACH)
                .mapToObj(i -> "{\"machine\": \"m-%d\", \"product\": \"windows-server-2025\"}".formatted(i))
                .toList();
        Api.put("fleets/" + id + "/machines", machines.toString()).ok();
    }

    @AfterEach
    void remove() {
        Api.call("DELETE", "fleets/" + id, null);
    }

    @Test
    void eachCountsOnceHoweverManyCallersRepeatThem() throws InterruptedException {
        AtomicInteger applied = new AtomicInteger();
        List<Thread> callers = new ArrayList<>();
        for (int caller = 0; caller < CALLERS; caller++) {
            int first = caller * MACHINES_EACH;
            callers.add(Thread.startVirtualThread(() -> applied.addAndGet(reportAll(first))));
        }
        for (Thread caller : callers) {
            caller.join();
        }

        JsonNode count = Api.get("fleets/" + id + "/reports");

        int all = CALLERS * MACHINES_EACH * REPORTS_EACH;
        assertThat(applied).hasValue(all);
        assertThat(count.get("reports").asInt()).isEqualTo(all);
        assertThat(count.get("outcomes").get("PROGRESS").asInt()).isEqualTo(all);
        assertThat(rows("history")).isEqualTo(all);
        assertThat(Api.get("fleets/" + id + "/machines?limit=100").get("items").findValuesAsText("seq"))
                .containsOnly(Integer.toString(REPORTS_EACH));
    }

    @Test
    void soDoesEachOfFullBatchesThatTwoWritersTakeSideBySide() {
        String batch = IntStream.range(0, 1_000)
                .mapToObj(i -> REPORT.formatted("m-" + i % 40, 1 + i / 40, "LOADING"))
                .toList()
                .toString();

        List<CompletableFuture<Answer>> answers = IntStream.range(0, 6)
                .mapToObj(_ -> CompletableFuture.supplyAsync(
                        () -> Api.post("fleets/" + id + "/reports", batch), Thread::startVirtualThread))
                .toList();

        assertThat(answers.stream().map(one -> one.join().ok().get("applied").asInt()))
                .containsExactlyInAnyOrder(1_000, 0, 0, 0, 0, 0);
        assertThat(rows("history")).isEqualTo(1_000);
    }

    @Test
    void theyAreTakenWhileSomebodyHasTheFleet() {
        Answer answer = database.inTransaction(transaction -> {
            fleets.lock(transaction, id);
            return report("m-0", 1, "LOADING");
        });

        assertThat(answer.ok().get("applied").asInt()).isEqualTo(1);
    }

    @Test
    void whatTheDatabaseCannotHoldIsRefusedAndChangesNothing() {
        Answer refused = report("m-0", 1, "\\u0000");
        Answer taken = report("m-0", 1, "LOADING");

        assertThat(refused.status()).isEqualTo(400);
        assertThat(taken.ok().get("applied").asInt()).isEqualTo(1);
        assertThat(rows("history")).isEqualTo(1);
    }

    @Test
    void aCallIsTakenAsAWholeOrNotAtAll() {
        String both =
                "[%s, %s]".formatted(REPORT.formatted("m-0", 1, "LOADING"), REPORT.formatted("nobody", 1, "HOOKING"));

        Answer refused = Api.post("fleets/" + id + "/reports", both);

        assertThat(refused.status()).isEqualTo(422);
        assertThat(refused.body().toString()).contains("/reports/1/machine", "nobody");
        assertThat(rows("history")).isZero();
    }

    @Test
    void nothingIsLeftOfAFleetThatIsRemovedWhileItsNodesReport() throws InterruptedException {
        int number =
                database.snapshot(transaction -> fleets.read(transaction, id).number());
        Thread caller = Thread.startVirtualThread(() -> {
            int seq = 1;
            while (report("m-0", seq, "LOADING").status() == 200) {
                seq++;
            }
        });
        while (rows("history") == 0) {
            Thread.onSpinWait();
        }

        remove();
        caller.join();

        for (String table : List.of("history", "node", "pending_report", "report_tally", "node_tally", "unit_due")) {
            assertThat(rows(table, number)).as(table).isZero();
        }
    }

    @Test
    void aNameThatAnotherInstanceHasGivenToAnotherMachineIsLookedUpAgain() {
        report("m-0", 5, "LOADING").ok();
        elsewhere(
                "delete from node where fleet = $1 and machine = 1",
                "delete from machine where fleet = $1 and machine = 1");
        Api.put("fleets/" + id + "/machines", "[{\"machine\": \"m-0\", \"product\": \"windows-server-2025\"}]")
                .ok();

        Answer answer = report("m-0", 1, "LOADING");

        assertThat(answer.ok().get("applied").asInt()).isOne();
    }

    @Test
    void soIsThatOfAFleet() {
        report("m-0", 5, "LOADING").ok();
        elsewhere("update fleet set id = id || '-before' where fleet = $1");
        enter();

        Answer answer = report("m-0", 1, "LOADING");
        Api.call("DELETE", "fleets/" + id + "-before", null);

        assertThat(answer.ok().get("applied").asInt()).isOne();
        assertThat(rows("history")).isOne();
    }

    /// So that this instance hears nothing of it.
    private void elsewhere(String... statements) {
        database.inTransaction(transaction -> {
            int fleet = fleets.lock(transaction, id).number();
            List.of(statements).forEach(statement -> transaction.write(statement, fleet));
            return fleet;
        });
    }

    /// Each report is sent twice, the second time together with the next one.
    private int reportAll(int first) {
        int applied = 0;
        for (int seq = 1; seq <= REPORTS_EACH; seq++) {
            List<String> batch = new ArrayList<>();
            for (int machine = first; machine < first + MACHINES_EACH; machine++) {
                batch.add(REPORT.formatted("m-" + machine, Math.max(1, seq - 1), "LOADING"));
                batch.add(REPORT.formatted("m-" + machine, seq, "HOOKING"));
            }
            applied += Api.post("fleets/" + id + "/reports", batch.toString())
                    .ok()
                    .get("applied")
                    .asInt();
        }
        return applied;
    }

    private Answer report(String machine, int seq, String state) {
        return Api.post("fleets/" + id + "/reports", "[" + REPORT.formatted(machine, seq, state) + "]");
    }

    private long rows(String table) {
        return rows(table, database.snapshot(transaction -> fleets.read(transaction, id)
                .number()));
    }

    private long rows(String table, int fleet) {
        return database.inTransaction(transaction -> transaction
                .rows("select count(*) from %s where fleet = $1".formatted(table), fleet)
                .iterator()
                .next()
                .getLong(0));
    }
}
