package io.hotfleet.patch.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.patch.fleet.HeartbeatWriter;
import io.hotfleet.patch.fleet.LiveFleets;
import io.hotfleet.patch.testing.Api;
import io.hotfleet.postgres.Database;
import io.hotfleet.rest.FleetId;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The leader's ticks, which give a fleet a round only if something has happened in it.
@QuarkusTest
@Tag("thorough")
class IdleFleetTest extends LiveTest {
    /// Its clock stands still, so no new minute causes a round.
    private static final String FLEET = """
            {"strategy": "CUMULATIVE", "clock": {"at": "2025-01-14T19:00:00Z", "factor": 0}, "heartbeatSeconds": 3,
             "rebootTimeoutSeconds": 5}""";

    private static final String JANUARY = "2025-01-windows-server-2025";

    @Inject
    ChangedUnits rounds;

    @Inject
    Database database;

    @Inject
    LiveFleets fleets;

    @Inject
    HeartbeatWriter heartbeats;

    @Test
    void idleFleetGetsNoRoundUntilAMachineReports() {
        fleet = webServer();
        ticks();
        rounds.take(new FleetId(fleet.id()));
        ticks();
        assertThat(rounds.has(new FleetId(fleet.id()))).isFalse();

        fleet.done(fleet.commands().getFirst());
        tick();

        assertThat(state()).isEqualTo("FINISHED");
    }

    @Test
    void holdAndItsExpiryActInTheNextTick() {
        fleet = new LiveFleetDriver(FLEET.replace("\"factor\": 0", "\"factor\": 1")).machines(null, List.of("web"));
        fleet.beat("web");
        ticks();
        Instant now = Instant.parse(Api.get(fleet.path("")).path("at").asText());
        String hold = "{\"reason\": \"audit\", \"until\": \"%s\"}".formatted(now.plusSeconds(2));
        assertThat(Api.put(fleet.path("/holds/audit"), hold).status()).isIn(200, 201);
        tick();
        assertThat(fleet.open()).isEmpty();
        ticks();

        assertThat(holds()).isOne();
        clock.move(Duration.ofSeconds(2));
        tick();

        assertThat(holds()).isZero();
    }

    @Test
    void silenceAndTheNextHeartbeatActInTheNextTick() {
        fleet = webServer();
        ticks();

        clock.move(Duration.ofSeconds(7));
        tick();
        assertThat(Api.get(fleet.path("/machines/web")).get("online").asBoolean())
                .isFalse();
        ticks();
        fleet.beat("web");
        tick();

        assertThat(Api.get(fleet.path("/machines/web")).get("online").asBoolean())
                .isTrue();
    }

    @Test
    void lockedFleetDelaysNoOtherAndCatchesUp() {
        LiveFleetDriver other = webServer();
        fleet = webServer();
        try {
            database.inTransaction(sql -> {
                sql.rows("select from fleet where id = $1 for no key update", fleet.id());
                ticks();
                return null;
            });
            assertThat(other.open()).hasSize(1);
            assertThat(fleet.open()).isEmpty();

            tick();

            assertThat(fleet.open()).hasSize(1);
        } finally {
            other.remove();
        }
    }

    @Test
    void requestsForALockedFleetLeaveTransactionsForTheOthers() throws InterruptedException {
        LiveFleetDriver other = webServer();
        fleet = webServer();
        AtomicInteger served = new AtomicInteger();
        List<Thread> requests = Stream.generate(() -> Thread.ofVirtual()
                        .unstarted(() -> fleets.run(new FleetId(fleet.id()), _ -> served.incrementAndGet())))
                .limit(12)
                .toList();
        try {
            database.inTransaction(sql -> {
                sql.rows("select from fleet where id = $1 for no key update", fleet.id());
                requests.forEach(Thread::start);
                while (!requests.stream().allMatch(request -> request.getState() == Thread.State.TIMED_WAITING)) {
                    Thread.onSpinWait();
                }
                ticks();
                assertThat(other.open()).hasSize(1);
                assertThat(served).hasValue(0);
                return null;
            });
            for (Thread request : requests) {
                request.join();
            }

            assertThat(served).hasValue(requests.size());
        } finally {
            other.remove();
        }
    }

    @Test
    void lockedMachinesDelayNoReportOrHeartbeatOfAnotherFleetAndLoseNone() {
        fleet = webServer();
        LiveFleetDriver other = webServer();
        try {
            ticks();
            JsonNode command = fleet.commands().getFirst();
            clock.move(Duration.ofSeconds(1));
            CompletableFuture<Void> reported = database.inTransaction(sql -> {
                for (String table : List.of("node", "heartbeat")) {
                    sql.rows(
                            "select from %s t join fleet using (fleet) where id = $1 for update of t".formatted(table),
                            fleet.id());
                }
                CompletableFuture<Void> waiting = CompletableFuture.runAsync(() -> fleet.done(command));
                while (sql.rows("select from pg_locks where not granted").size() == 0 && !waiting.isDone()) {
                    Thread.onSpinWait();
                }
                fleet.beat("web");
                other.beat("web");
                heartbeats.write();
                assertThat(lastSeen(other)).isEqualTo(clock.millis());
                other.done(other.commands().getFirst());
                assertThat(waiting).isNotDone();
                return waiting;
            });
            reported.join();
            ticks();

            assertThat(state()).isEqualTo("FINISHED");
            assertThat(lastSeen(fleet)).isEqualTo(clock.millis());
        } finally {
            other.remove();
        }
    }

    private long lastSeen(LiveFleetDriver of) {
        return database.inTransaction(sql -> sql.list(
                        "select seen_ms from heartbeat join fleet using (fleet) where id = $1",
                        row -> row.getLong(0),
                        of.id())
                .getFirst());
    }

    private static LiveFleetDriver webServer() {
        LiveFleetDriver one = new LiveFleetDriver(FLEET).machines(null, List.of("web"));
        one.beat("web");
        return one;
    }

    private int holds() {
        return database.inTransaction(
                sql -> sql.rows("select from hold join fleet using (fleet) where id = $1", fleet.id())
                        .size());
    }

    private String state() {
        return fleet.rollout(JANUARY).get("state").asText();
    }

    private void tick() {
        controller.reconcileDue(term).join();
    }

    /// Enough for a round, the one that counts its results, and one without an effect.
    private void ticks() {
        for (int i = 0; i < 3; i++) {
            tick();
        }
    }
}
