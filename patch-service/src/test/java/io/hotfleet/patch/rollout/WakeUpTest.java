package io.hotfleet.patch.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.patch.testing.Api;
import io.hotfleet.postgres.Database;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// What a running rollout waits for, and the backstops for units that nothing has woken.
@QuarkusTest
class WakeUpTest extends OwnCatalogueTest {
    private static final String OF_FLEET = " where fleet = (select fleet from fleet where id = $1)";

    @Inject
    Database database;

    @BeforeEach
    void importReleases() {
        releases.january().february();
    }

    @Test
    void theSweepDecidesAndCountsAUnitThatNothingWoke() {
        asleepWithWork();
        settle(Duration.ofSeconds(1));
        assertThat(fleet.open()).isEmpty();

        settle(Duration.ofSeconds(10));

        assertThat(fleet.open()).hasSize(1);
        assertThat(missedWakeUps()).isEqualTo(++missedWakeUpsExpected);
    }

    @Test
    void theFirstLeaderOfANewVersionWakesEveryUnit() {
        asleepWithWork();
        change("update live_fleet set decided_with = 'another version'");

        controller.reconcile(terms.begin("upgraded"));

        assertThat(fleet.open()).hasSize(1);
    }

    @Test
    void aRolloutSaysWhenTheWindowOpens() {
        inFebruary("'strategy': 'CUMULATIVE'").cluster("c", 2, """
                {"day": "saturday", "start": "22:00", "hours": 6, "zone": "UTC"}""");
        settle(Duration.ZERO);

        assertThat(fleet.rollout(FEBRUARY).get("waitingFor")).isEqualTo(Api.tree("""
                {"code": "WINDOW", "reason": "c waits for its maintenance window", "until": "2025-02-15T22:00:00Z",
                 "message": {"code": "WINDOW_AWAITED", "arguments": ["c"]}}"""));
    }

    @Test
    void aRolloutSaysWhenItsHoldEnds() {
        inFebruary("'strategy': 'CUMULATIVE'").machines(null, List.of("a"));
        Api.put(fleet.path("/holds/h"), Map.of("reason", "freeze", "until", "2025-02-12T15:00:00Z"))
                .ok();
        settle(Duration.ZERO);

        assertThat(status(FEBRUARY)).isEqualTo("HELD HOLD");
        assertThat(fleet.rollout(FEBRUARY).at("/waitingFor/until").asText()).isEqualTo("2025-02-12T15:00:00Z");
    }

    /// A hold disappears from the database without waking anything.
    private void asleepWithWork() {
        inFebruary("'strategy': 'CUMULATIVE'").machines(null, List.of("a"));
        Api.put(fleet.path("/holds/h"), Map.of("reason", "freeze")).ok();
        settle(Duration.ZERO);
        change("delete from hold");
    }

    private void change(String statement) {
        database.inTransaction(sql -> sql.rows(statement + OF_FLEET, fleet.id()));
    }
}
