package io.hotfleet.simulator.rehearsal;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;

import io.quarkus.test.junit.QuarkusTest;
import io.restassured.response.Response;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@QuarkusTest
class FinishedRehearsalResourceTest {
    private static final String PATH = "/api/v1/rehearsal-reports";

    @Test
    void aStoredReportIsListedAndServedInEveryFormat() throws IOException {
        String id = post(golden(), "listed").then().statusCode(201).extract().path("id");
        String rehearsal = "/api/v1/rehearsals/" + id;

        given().get("/api/v1/rehearsals?limit=1")
                .then()
                .body("items[0].id", equalTo(id))
                .body("items[0].state", equalTo("DONE"))
                .body("items[0].fleet", equalTo("contoso"))
                .body("items[0].servers", equalTo(134));
        assertThat(given().accept("application/json").get(rehearsal + "/report").asString())
                .isEqualTo(golden());
        assertThat(given().accept("text/html").get(rehearsal + "/report").asString())
                .contains("<svg", "contoso");
        given().delete(rehearsal).then().statusCode(204);
        given().get(rehearsal).then().statusCode(404);
    }

    @Test
    void aRetryStoresNothingAndAnotherReportWithTheSameKeyIsAConflict() throws IOException {
        String id = post(golden(), "retried").path("id");

        post(golden(), "retried").then().statusCode(201).body("id", equalTo(id));
        post(golden().replace("contoso", "fabrikam"), "retried").then().statusCode(409);
    }

    @ParameterizedTest
    @ValueSource(strings = {"{", "null", "{}", "{\"fleet\": \"a\", \"from\": \"2025-01\", \"to\": \"2025-02\"}"})
    void otherFilesAreRejected(String file) {
        post(file, "rejected").then().statusCode(400).body("detail", containsString("rehearse --json"));
    }

    @Test
    void theReportIsRequired() {
        given().multiPart("other", "1").post(PATH).then().statusCode(400);
    }

    private static Response post(String report, String key) {
        return given().header("Idempotency-Key", key)
                .multiPart("report", "report.json", report.getBytes(StandardCharsets.UTF_8))
                .post(PATH);
    }

    private static String golden() throws IOException {
        return Files.readString(Path.of("../testing/contract/simulator/report.json"));
    }
}
