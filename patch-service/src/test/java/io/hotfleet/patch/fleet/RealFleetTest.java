package io.hotfleet.patch.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.domain.apply.FleetPause;
import io.hotfleet.patch.testing.Api;
import io.hotfleet.patch.testing.LicensingStub;
import io.quarkus.test.junit.QuarkusTest;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// A fleet on the wall clock that a program makes with plain REST calls.
@QuarkusTest
class RealFleetTest {
    private static final String WINDOW =
            "\"window\": {\"schedule\": \"saturday 22:00-04:00\", \"zone\": \"Europe/Berlin\"}";

    private final String path = "fleets/real-" + UUID.randomUUID();

    @AfterEach
    void deleteFleet() {
        Api.call("DELETE", path, null);
    }

    @Test
    void itStartsPausedAndExpectsHeartbeats() {
        Api.put(path, "{}").ok();

        assertThat(Api.get(path).at("/paused/reason").asText()).isEqualTo(FleetPause.NEW_FLEET);
        assertThat(heartbeatSeconds()).isEqualTo(300);
        assertThat(Api.put(path, "{}").ok().path("created").asBoolean()).isFalse();
    }

    @Test
    void itIsDeletedOnlyTogetherWithItsPartInLicensingService() {
        Api.put(path, "{}").ok();
        LicensingStub.answer(path, 403, "{}");
        assertThat(Api.call("DELETE", path, null).status()).isGreaterThanOrEqualTo(400);
        assertThat(Api.call("GET", path, null).status()).isEqualTo(200);

        LicensingStub.answer(path, 200, "{}");
        assertThat(Api.call("DELETE", path, null).status()).isEqualTo(204);
        assertThat(Api.call("GET", path, null).status()).isEqualTo(404);
    }

    @Test
    void aMachineNeedsAWindowUnlessAnyTimeIsStated() {
        Api.put(path, "{}").ok();

        Api.Answer refused = Api.put(path + "/machines", machine("dc-1", "\"roles\": []"));
        assertThat(refused.status()).isEqualTo(422);
        assertThat(refused.body().path("detail").asText()).contains("dc-1", "anyTime");
        assertThat(Api.get(path + "/machines").path("items")).isEmpty();

        Api.put(path + "/machines", machine("dc-1", WINDOW)).ok();
        Api.put(path + "/machines?anyTime=true", machine("dc-2", "\"roles\": []"))
                .ok();
        Api.put(path + "/machines", machine("dc-2", "\"roles\": []")).ok();
    }

    @Test
    void aRingsWindowNeedsItsZone() {
        Api.put(path, """
                {"policy": {"rings": [{"name": "all", "sharePercent": 100}], "ringWindows": {"all": "saturday 22:00-04:00"}}}""").ok();

        assertThat(Api.put(path + "/machines", machine("a", "\"roles\": []"))
                        .body()
                        .path("detail")
                        .asText())
                .contains("no time zone");
    }

    @Test
    void withAnotherInstallerTheFirstHeartbeatSwitchesThemOn() {
        Api.put(path, "{\"policy\": {\"installer\": \"external\"}}").ok();
        Api.put(path + "/machines", machine("a", WINDOW)).ok();
        assertThat(heartbeatSeconds()).isZero();

        Api.post(path + "/heartbeats", "[{\"machine\": \"a\"}]").ok();

        assertThat(heartbeatSeconds()).isEqualTo(300);
    }

    @Test
    void anAgentReportsTheWitnessThatNobodyHasStated() {
        String cluster = "[{\"cluster\": \"sql\", \"nodes\": [\"sql-1\", \"sql-2\"], %s}]".formatted(WINDOW);
        Api.put(path, "{}").ok();
        Api.put(path + "/clusters", cluster).ok();
        Api.put(path + "/machines", machine("sql-1", "\"cluster\": \"sql\"")).ok();
        Api.put(path + "/machines", machine("fs-1", WINDOW)).ok();
        assertThat(storedCluster().path("witness").asText()).isEqualTo("unknown");

        Api.put(path + "/machines/sql-1/agent/quorum", """
                {"witness": "file-share", "witnessHost": "FS-1.corp.example", "storageSpacesDirect": true, "dynamicQuorum": true}""").ok();
        Api.put(path + "/clusters", cluster).ok();

        assertThat(storedCluster().path("witness").asText()).isEqualTo("file-share");
        assertThat(storedCluster().path("witnessHost").asText()).isEqualTo("fs-1");
        assertThat(Api.put(path + "/machines/sql-1/agent/quorum", "{\"witness\": \"floppy\"}")
                        .status())
                .isEqualTo(400);
    }

    private int heartbeatSeconds() {
        return Api.get(path).findPath("heartbeatSeconds").asInt();
    }

    private JsonNode storedCluster() {
        return Api.get(path + "/clusters").at("/items/0");
    }

    private static String machine(String name, String more) {
        return "[{\"machine\": \"%s\", \"product\": \"windows-server-2025\", \"kb\": \"unknown\", %s}]"
                .formatted(name, more);
    }
}
