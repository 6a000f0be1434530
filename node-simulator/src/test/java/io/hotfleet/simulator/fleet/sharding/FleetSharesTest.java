package io.hotfleet.simulator.fleet.sharding;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.postgres.Statements;
import io.hotfleet.rest.FleetId;
import io.hotfleet.simulator.fleet.FleetService;
import io.hotfleet.simulator.fleet.sharding.FleetShares.Held;
import io.hotfleet.simulator.fleet.sharding.FleetShares.Progress;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.RestAssured;
import jakarta.inject.Inject;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@QuarkusTest
class FleetSharesTest {

    private static final Shard FIRST = new Shard(0, 2);
    private static final Shard SECOND = new Shard(1, 2);

    @Inject
    FleetShares shares;

    @Inject
    FleetService fleets;

    @Inject
    Statements sql;

    private long fleet;

    @BeforeEach
    void createFleet() {
        RestAssured.given()
                .contentType("application/json")
                .body("{\"from\": \"2025-01-15T00:00:00Z\", \"nodes\": [{\"names\": \"web-[1-9]\"}]}")
                .put("/api/v1/fleets/shares")
                .then()
                .statusCode(201);
        fleet = fleets.require(new FleetId("shares")).fleet().number();
    }

    @AfterEach
    void deleteFleet() {
        RestAssured.delete("/api/v1/fleets/shares");
    }

    @Test
    void aSimulatorKeepsTheNodesOfOneThatHasNotStarted() {
        assertThat(turn(Shard.ALL, 100)).containsExactly(Shard.ALL);
        assertThat(turn(FIRST, 200)).containsExactly(FIRST, SECOND);
        assertThat(turn(SECOND, 300)).containsExactly(SECOND);
        assertThat(turn(FIRST, 300)).containsExactly(FIRST);
    }

    @Test
    void theFleetHasReportedAsMuchAsItsSlowestShare() {
        turn(FIRST, 100);
        turn(SECOND, 200);

        assertThat(shares.progress(fleet)).isEqualTo(new Progress(100, 160));

        turn(FIRST, 200);

        assertThat(shares.progress(fleet)).isEqualTo(new Progress(200, 260));
    }

    @Test
    void progressCoversItsMinuteUntilANodeHasSomethingToDo() {
        assertThat(new Progress(60, 1_000).covers(119)).isTrue();
        assertThat(new Progress(60, 1_000).covers(120)).isFalse();
        assertThat(new Progress(60, 90).covers(90)).isFalse();
    }

    @Test
    void aShareDoesNotMoveDuringItsTurn() {
        shares.take(fleet, FIRST, 100);

        assertThat(shares.take(fleet, SECOND, 100)).isEmpty();
        assertThat(shares.take(fleet, new Shard(2, 3), 100)).isEmpty();
    }

    @Test
    void theShareOfALostSimulatorIsTakenOverAndItsLateResultIgnored() {
        turn(FIRST, 100);
        Held lost = shares.take(fleet, SECOND, 200).getFirst();
        sql.query("update live_share set seen_at = now() - interval '1 minute' where fleet = $1", fleet);

        assertThat(shares.take(fleet, FIRST, 200)).extracting(Held::share).containsExactly(FIRST, SECOND);

        shares.finish(fleet, new Held(FIRST, 0, 100), new Progress(200, 260));
        shares.finish(fleet, lost, new Progress(200, 260));

        assertThat(shares.progress(fleet).reportedSeconds()).isEqualTo(100);
    }

    private List<Shard> turn(Shard simulator, long now) {
        List<Held> held = shares.take(fleet, simulator, now);
        held.forEach(share -> shares.finish(fleet, share, new Progress(now, now + 60)));
        return held.stream().map(Held::share).toList();
    }
}
