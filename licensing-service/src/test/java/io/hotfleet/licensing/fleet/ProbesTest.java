package io.hotfleet.licensing.fleet;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.licensing.Rest;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.ValidatableResponse;
import jakarta.inject.Inject;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@QuarkusTest
class ProbesTest {
    @Inject
    DataSource source;

    @ParameterizedTest
    @CsvSource({"live", "ready", "started"})
    void probesAreUp(String probe) {
        assertThat(Rest.get("/q/health/" + probe).getString("status")).isEqualTo("UP");
    }

    @Test
    void aSlowDatabaseIsGivenAsTheReason() throws SQLException {
        try (Connection connection = source.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute("begin; lock table fleet");
            ValidatableResponse ready = given().get("/q/health/ready").then();
            statement.execute("rollback");

            assertThat(ready.statusCode(503).extract().asString()).contains("no response within 2 s");
        }
    }

    @Test
    void livenessAsksNobodyElse() {
        assertThat(Rest.get("/q/health/live").getList("checks")).isEmpty();
    }

    @Test
    void metricsHaveStableNames() {
        Rest.json("{}").post("/api/v1/eligibility").then().statusCode(200);
        Rest.json("[]").put("/api/v1/fleets/nobody/machines").then().statusCode(404);
        Rest.json("{}").post("/api/v1/fleets/nobody/entitlements").then().statusCode(400);
        given().get("/api/v1/fleets/nobody/entitlements/revision").then().statusCode(404);

        assertThat(given().get("/q/metrics").then().statusCode(200).extract().asString())
                .contains(
                        "hotfleet_licensing_machines_written_total",
                        "hotfleet_licensing_entitlements_signed_total",
                        "hotfleet_licensing_eligibility_decisions_total");
    }

    @Test
    void everyCallIsDescribed() {
        String description = given().accept("application/json")
                .get("/q/openapi")
                .then()
                .statusCode(200)
                .extract()
                .asString();

        assertThat(description)
                .contains("\"openapi\" : \"3.1.0\"")
                .contains("/api/v1/eligibility", "/fixes", "/costs", "/api/v1/connect", "/licence")
                .doesNotContain("/api/v1/revoked-keys");
        assertThat(given().get("/q/openapi-internal").asString())
                .contains("/api/v1/revoked-keys")
                .doesNotContain("/api/v1/connect");
    }
}
