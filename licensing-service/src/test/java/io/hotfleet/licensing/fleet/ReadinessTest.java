package io.hotfleet.licensing.fleet;

import static io.hotfleet.licensing.Rest.problem;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.fixtures.ApiDescription;
import io.hotfleet.fixtures.StoppableDatabase;
import io.hotfleet.licensing.Rest;
import io.quarkus.test.junit.QuarkusTest;
import io.quarkus.test.junit.TestProfile;
import io.restassured.response.ValidatableResponse;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// What the probes say while the database is away.
@QuarkusTest
@TestProfile(StoppableDatabase.Profile.class)
class ReadinessTest {
    StoppableDatabase database;

    @Test
    void withoutADatabaseTheServiceLivesButTakesNoWork() throws IOException {
        assertThat(status("ready")).isEqualTo(200);

        database.goAway();
        int ready = status("ready");
        int live = status("live");
        int started = status("started");
        ValidatableResponse answer = given().get("/api/v1/fleets").then();
        Map<String, Integer> failed = ApiDescription.failed();
        database.comeBack();

        assertThat(failed).isEmpty();
        assertThat(ready).isEqualTo(503);
        assertThat(live).isEqualTo(200);
        assertThat(started).isEqualTo(200);
        assertThat(problem(answer, 503).getString("type")).isEqualTo("urn:hotfleet:problem:database-unavailable");
        answer.header("Retry-After", "2");
        assertThat(Rest.get("/api/v1/fleets").getList("items")).isEmpty();
        assertThat(status("ready")).isEqualTo(200);
    }

    private static int status(String probe) {
        return given().get("/q/health/" + probe).statusCode();
    }
}
