package io.hotfleet.patch.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.patch.fleet.HeartbeatWriter;
import io.hotfleet.patch.problem.FleetRevisions;
import io.hotfleet.patch.testing.Api;
import io.hotfleet.postgres.Database;
import io.hotfleet.rest.FleetId;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// What wakes an idle fleet without a sweep, and what makes the leader's other jobs read it again.
@QuarkusTest
@Tag("thorough")
class IdleWakeUpTest extends OwnCatalogueTest {
    private static final String CUMULATIVE = "'strategy': 'CUMULATIVE'";

    @Inject
    ChangedUnits rounds;

    @Inject
    FleetRevisions revisions;

    @Inject
    Database database;

    @Inject
    HeartbeatWriter heartbeats;

    @BeforeEach
    void importBaseline() {
        releases.january();
    }

    @Test
    void newFleetGetsItsCommandInTheNextTick() {
        releases.february();
        ticks();

        inFebruary(CUMULATIVE).machines(null, List.of("web"));
        tick();

        assertThat(fleet.open()).hasSize(1);
    }

    @Test
    void importWakesAnIdleFleetInTheNextTick() {
        inFebruary(CUMULATIVE).machines(null, List.of("web"));
        ticks();
        assertThat(fleet.open()).isEmpty();

        releases.february();
        tick();

        assertThat(fleet.open()).hasSize(1);
    }

    @Test
    void changedWindowWakesAnIdleFleetInTheNextTick() {
        waitingForWindow("22:00");

        Api.put(fleet.path("/clusters/c/window"), window("11:00")).ok();
        tick();

        assertThat(fleet.open()).hasSize(1);
    }

    @Test
    void resumedFleetShowsItsNextReasonWithoutWaitingForASweepOrAMinute() {
        releases.february();
        inFebruary(CUMULATIVE + ", 'policy': {'approvalRequired': true}");
        Api.post(fleet.path("/pause"), "{}").ok();
        fleet.machines(null, List.of("web"));
        ticks();
        ticks();
        assertThat(status(FEBRUARY)).isEqualTo("HELD FLEET_PAUSED");

        Api.post(fleet.path("/resume"), "{}").ok();
        ticks();
        ticks();

        assertThat(status(FEBRUARY)).isEqualTo("HELD APPROVAL");
    }

    @Test
    void windowOpensInTheFirstTickOfItsMinute() {
        waitingForWindow("12:02");
        long before = rounds.rounds(id());
        moveTo(Duration.ofSeconds(119));
        assertThat(rounds.rounds(id())).as("rounds in which something happened").isEqualTo(before);
        assertThat(fleet.open()).isEmpty();

        clock.move(Duration.ofSeconds(1));
        tick();

        assertThat(fleet.open()).hasSize(1);
    }

    @Test
    void releaseGetsItsRolloutInTheFirstTickOfItsMinute() {
        releases.february();
        fleet = new LiveFleetDriver("{\"strategy\": \"CUMULATIVE\", \"clock\": {\"at\": \"2025-02-11T17:59:00Z\"}}")
                .having(ImportedReleases.PRODUCT, ImportedReleases.BASELINE)
                .machines(null, List.of("web"));
        ticks();
        moveTo(Duration.ofSeconds(59));
        assertThat(fleet.open()).isEmpty();

        clock.move(Duration.ofSeconds(1));
        tick();

        assertThat(status(FEBRUARY)).startsWith("RUNNING");
        assertThat(fleet.open()).hasSize(1);
    }

    @Test
    void fleetAwaitsHeartbeatsFromAnOutageUntilEveryMachineIsSeen() {
        inFebruary(CUMULATIVE + ", 'heartbeatSeconds': 300").machines(null, List.of("web"));
        assertThat(activity().awaitsHeartbeats()).isFalse();
        clock.move(Duration.ofSeconds(1));
        UUID restarted = UUID.randomUUID();
        sql(
                "insert into listener (instance, alive_at, stall_after, since_ms, resumed_ms, lag_ms)"
                        + " values ($1, now(), '1 hour', $2, $2, 0)",
                restarted,
                clock.millis());
        try {
            FleetActivity unseen = activity();
            assertThat(unseen.awaitsHeartbeats()).isTrue();

            fleet.beat("web");
            heartbeats.write();

            assertThat(activity().awaitsHeartbeats()).isFalse();
            assertThat(activity().revision()).isNotEqualTo(unseen.revision());
        } finally {
            sql("delete from listener where instance = $1", restarted);
        }
    }

    @Test
    void silentSimulatorCausesNoRoundInEveryTick() {
        inFebruary(CUMULATIVE + ", 'heartbeatSeconds': 3").machines(null, List.of("web"));
        ticks();
        clock.move(Duration.ofSeconds(5));
        assertThat(activity().hasWork()).isTrue();

        sql("update live_fleet l set simulated = true from fleet f where f.fleet = l.fleet and f.id = $1", fleet.id());

        assertThat(activity().hasWork()).isFalse();
    }

    @Test
    void revisionChangesWithEachInputOfTheProblemsAndOtherwiseStays() {
        inFebruary(CUMULATIVE).machines(null, List.of("web"));

        changesRevision(() -> {
            clock.move(Duration.ofMinutes(1));
            tick();
        });
        changesRevision(() -> clock.move(Duration.ofSeconds(90)));
        changesRevision(releases::february);
        changesRevision(() -> fleet.report("web", Map.of("outcome", "PROGRESS", "state", "searching")));
        changesRevision(() -> Api.post(fleet.path("/pause"), "{}").ok());
        changesRevision(() -> Api.put(
                        fleet.path("/message-targets/ops"),
                        Map.of("kind", "email", "to", List.of("ops@contoso.example")))
                .ok());
        changesRevision(() -> sql(
                "update message_target t set error = 'refused' from fleet f where f.fleet = t.fleet and f.id = $1",
                fleet.id()));
    }

    @Test
    void fleetWithATroubledAgentIsReadEveryTime() {
        inFebruary(CUMULATIVE).machines(null, List.of("web"));
        String condition = fleet.path("/machines/web/agent/condition");

        Api.put(condition, Map.of("failingSeconds", 60)).ok();
        FleetRevisions.Revision troubled = revision();
        assertThat(revision()).isNotEqualTo(troubled);

        Api.put(condition, Map.of()).ok();
        FleetRevisions.Revision healthy = revision();
        assertThat(revision()).isEqualTo(healthy);
    }

    private void changesRevision(Runnable change) {
        ticks();
        FleetRevisions.Revision before = revision();
        tick();
        assertThat(revision()).isEqualTo(before);

        change.run();

        assertThat(revision()).isNotEqualTo(before);
    }

    private void waitingForWindow(String start) {
        releases.february();
        inFebruary(CUMULATIVE).cluster("c", 1, window(start));
        ticks();
        assertThat(status(FEBRUARY)).isEqualTo("RUNNING WINDOW");
    }

    private static String window(String start) {
        return "{\"day\": \"wednesday\", \"start\": \"%s\", \"hours\": 6, \"zone\": \"UTC\"}".formatted(start);
    }

    /// The early sweep comes first, so that no later one is due.
    private void moveTo(Duration sinceStart) {
        Duration sweep = Duration.ofSeconds(10);
        clock.move(sweep);
        tick();
        clock.move(sinceStart.minus(sweep));
        tick();
    }

    private FleetId id() {
        return new FleetId(fleet.id());
    }

    private FleetRevisions.Revision revision() {
        return revisions.of(List.of(id())).get(id());
    }

    private FleetActivity activity() {
        return database.byKeys(sql -> FleetActivity.ofAll(sql, clock.instant())).stream()
                .filter(one -> one.id().equals(id()))
                .findFirst()
                .orElseThrow();
    }

    private void sql(String statement, Object... values) {
        database.inTransaction(sql -> sql.rows(statement, values));
    }

    private void tick() {
        controller.reconcileDue(term).join();
    }

    private void ticks() {
        for (int i = 0; i < 3; i++) {
            tick();
        }
    }
}
