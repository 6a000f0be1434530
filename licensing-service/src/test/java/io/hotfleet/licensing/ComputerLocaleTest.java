package io.hotfleet.licensing;

import static org.assertj.core.api.Assertions.assertThat;

import io.quarkus.test.junit.QuarkusTest;
import io.restassured.RestAssured;
import io.restassured.http.ContentType;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/// The pom runs this module's tests with a German locale, so the service is built and started as on such a computer.
@QuarkusTest
class ComputerLocaleTest {
    @Test
    void serviceDoesNotKeepTheComputersLocale() {
        assertThat(Locale.getDefault()).isEqualTo(Locale.ENGLISH);
    }

    @Test
    void violatedConstraintIsReportedInEnglish() {
        String problem = RestAssured.given()
                .contentType(ContentType.JSON)
                .body("{\"user\": \"anna\", \"password\": \"\"}")
                .post("/api/v1/sessions")
                .then()
                .statusCode(400)
                .extract()
                .asString();

        assertThat(problem).contains("must not be empty");
    }
}
