package io.hotfleet.patch.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.patch.fleet.Listening;
import io.hotfleet.patch.testing.Api;
import io.hotfleet.postgres.Database;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Time in which patch-service could not listen says nothing about a machine.
@QuarkusTest
class OutageTest extends LiveTest {
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final UUID otherInstance = UUID.randomUUID();

    @Inject
    Database database;

    @Inject
    Listening listening;

    @AfterEach
    void removeOtherInstance() {
        sql("delete from listener where instance = $1", otherInstance);
    }

    @Test
    void outageIsNoLossAndTheRestartWaitsForEveryNode() {
        threeNodes(20);

        outage(MINUTE);
        settle(SECOND);
        fleet.beat("sql-1", "sql-2");
        settle(SECOND);

        assertThat(fleet.commands()).isEmpty();
        assertThat(Api.get(fleet.path("/rollouts/2025-01-windows-server-2025/units"))
                        .at("/items/0/held")
                        .asText())
                .isEqualTo("waiting for a heartbeat from sql-3");

        fleet.beat("sql-3");
        settle(SECOND);

        assertThat(fleet.commands()).hasSize(1);
        assertThat(figure("quorumLosses")).isZero();
        assertThat(figure("serviceDowntimeMinutes")).isZero();
    }

    /// An OFFLINE report may have been lost.
    @Test
    void heartbeatsFromBeforeAnOutageDoNotCountHoweverRecentTheyAre() {
        threeNodes(300);

        outage(MINUTE);
        settle(SECOND);

        assertThat(fleet.commands()).isEmpty();
        assertThat(fleet.slot("sql-1").status()).isEqualTo(409);
    }

    @Test
    void nodesThatStaySilentAfterAnOutageAreALoss() {
        threeNodes(20);
        outage(MINUTE);

        clock.move(Duration.ofSeconds(20));
        fleet.beat("sql-1");
        settle(Duration.ZERO);
        assertThat(figure("quorumLosses")).isZero();
        settle(SECOND);

        assertThat(figure("quorumLosses")).isEqualTo(1);
        assertThat(fleet.commands()).isEmpty();
    }

    @Test
    void nobodyIsDownWhileAnotherInstanceHasHeartbeatsToWrite() {
        threeNodes(20);
        sql("insert into listener values ($1, now(), interval '1 hour', 0, 0, 50000)", otherInstance);

        settle(MINUTE);
        assertThat(figure("quorumLosses")).isZero();
        assertThat(fleet.commands()).isEmpty();

        removeOtherInstance();
        settle(SECOND);
        assertThat(figure("quorumLosses")).isEqualTo(1);
    }

    /// Half a minute before the baseline of January 2025 appears.
    private void threeNodes(int heartbeatSeconds) {
        fleet = new LiveFleetDriver("""
                {"strategy": "CUMULATIVE", "clock": {"at": "2025-01-14T17:59:30Z"}, "heartbeatSeconds": %d}""".formatted(heartbeatSeconds)).cluster("sql", 3, "null");
    }

    /// The gap is measured by the database's clock, which a test cannot move.
    private void outage(Duration length) {
        clock.move(length);
        sql("update listener set alive_at = alive_at - interval '1 day'");
        listening.publish();
    }

    private void sql(String statement, Object... parameters) {
        database.inTransaction(transaction -> transaction.rows(statement, parameters));
    }

    private int figure(String name) {
        return Api.get(fleet.path("/summary")).get(name).asInt();
    }
}
