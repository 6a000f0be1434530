package io.hotfleet.simulator.rehearsal;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;

import io.hotfleet.rest.FleetId;
import io.hotfleet.simulator.rehearsal.recovery.StoredRequest;
import io.hotfleet.simulator.remote.InMemoryRunFleets;
import io.quarkus.runtime.StartupEvent;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

@QuarkusTest
class FleetRemovalTest {
    private static final FleetId FLEET = new FleetId("rleft-HOTPATCH");

    @Inject
    FleetRemoval removals;

    @Inject
    RehearsalStore store;

    @Inject
    InMemoryRunFleets fleets;

    @Test
    void whatAFormerProcessLeftIsFailedAndItsFleetsAreRemoved() {
        fleets.ids().add(FLEET);
        store.insert(left(), null, new StoredRequest(null, false));

        removals.start(new StartupEvent());

        given().get("/api/v1/rehearsals/rleft")
                .then()
                .body("state", equalTo("FAILED"))
                .body("reason", containsString("restarted"));
        given().delete("/api/v1/rehearsals/rleft").then().statusCode(204);
        assertThat(fleets.ids()).doesNotContain(FLEET);
    }

    private static StoredRehearsal left() {
        return new StoredRehearsal(
                "rleft",
                Instant.parse("2026-01-01T00:00:00Z"),
                null,
                new RehearsalState.Queued(),
                "test",
                1,
                "2025-01",
                "2025-01",
                "hash",
                1,
                List.of(FLEET),
                0,
                0);
    }
}
