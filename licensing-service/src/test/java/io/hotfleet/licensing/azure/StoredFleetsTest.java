package io.hotfleet.licensing.azure;

import static io.hotfleet.licensing.Rest.FLEETS;
import static io.hotfleet.licensing.Rest.get;
import static io.hotfleet.licensing.Rest.json;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.inventory.FactChanges;
import io.hotfleet.licensing.Rest;
import io.hotfleet.rest.FleetId;
import io.quarkus.test.junit.QuarkusTest;
import io.vertx.mutiny.sqlclient.Pool;
import jakarta.inject.Inject;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

@QuarkusTest
class StoredFleetsTest {
    private static final FleetId FLEET = new FleetId("followed");
    private static final Facts CONNECTED =
            new Facts(Map.of(Fact.PRODUCT, "windows-server-2025", Fact.ARC, "connected"));

    @Inject
    StoredFleets fleets;

    @Inject
    Pool pool;

    @AfterEach
    void removeFleet() {
        given().delete(FLEETS + FLEET).then().statusCode(204);
    }

    @Test
    void aMissingFleetIsCreatedAsTheApiWouldCreateIt() {
        assertThat(fleets.open(FLEET)).isEmpty();

        json(Rest.LIVE).put(FLEETS + FLEET).then().statusCode(200);
    }

    @Test
    void changesReachTheApiAndTheAuditTrail() {
        FleetId fleet = new FleetId("followed-and-audited");
        fleets.open(fleet);
        fleets.add(fleet, Map.of("web-1", CONNECTED));
        fleets.change(fleet, Map.of("web-1", new FactChanges(Map.of(Fact.ARC, "disconnected"))));

        assertThat(fleets.open(fleet)).containsExactly(Map.entry("web-1", CONNECTED.with(Fact.ARC, "disconnected")));
        assertThat(get(FLEETS + fleet + "/machines/web-1").getString("facts.arc"))
                .isEqualTo("disconnected");
        assertThat(get("/api/v1/audit?caller=" + StoredFleets.CALLER + "&fleet=" + fleet)
                        .getList("items.event.kind"))
                .containsExactly("fleet", "machine", "machine");
        given().delete(FLEETS + fleet).then().statusCode(204);
    }

    @Test
    void aFleetOfSeveralPagesIsReadWhole() {
        fleets.open(FLEET);
        for (String prefix : new String[] {"a-", "B-"}) {
            fleets.add(
                    FLEET, IntStream.range(0, 700).boxed().collect(Collectors.toMap(i -> prefix + i, _ -> CONNECTED)));
        }

        assertThat(fleets.open(FLEET)).hasSize(1_400);
    }

    @Test
    void oneReplicaRefreshesUntilItLetsGo() {
        RefreshLock first = new RefreshLock(pool);
        RefreshLock second = new RefreshLock(pool);

        assertThat(first.tryHold()).isTrue();
        assertThat(second.tryHold()).isFalse();
        assertThat(first.tryHold()).isTrue();
        first.release();
        assertThat(second.tryHold()).isTrue();
        assertThat(first.tryHold()).isFalse();
        second.release();
    }
}
