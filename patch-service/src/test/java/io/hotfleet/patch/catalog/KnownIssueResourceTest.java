package io.hotfleet.patch.catalog;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;

import io.quarkus.test.junit.QuarkusTest;
import io.restassured.http.ContentType;
import io.restassured.response.ValidatableResponse;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

@QuarkusTest
class KnownIssueResourceTest {
    private static final String ISSUES = "/api/v1/known-issues";
    private static final String ISSUE = """
            {"product": "windows-server-2025", "kb": "KB5122871", "symptom": "%s"}""";

    @AfterEach
    void removeImport() {
        given().delete(ISSUES + "/windows-server-2025/KB5122871").then().statusCode(204);
    }

    @Test
    void importedIssuesReplaceTheShippedOnesUntilTheyAreRemoved() {
        List<String> shipped = symptoms();

        put(ISSUE.formatted("printing fails"), ISSUE.formatted("scanning fails"))
                .statusCode(204);

        assertThat(symptoms()).containsExactly("printing fails", "scanning fails");
        given().get("/api/v1/releases/windows-server-2025/KB5122871/what-if")
                .then()
                .body("summary", containsString("printing fails; no fix is known."));

        removeImport();

        assertThat(symptoms()).isNotEmpty().isEqualTo(shipped);
    }

    @Test
    void anInvalidRowRejectsTheWholeRequest() {
        List<String> shipped = symptoms();

        put(ISSUE.formatted("printing fails"), ISSUE.formatted(" "))
                .statusCode(400)
                .body("errors[0].pointer", equalTo("/1/symptom"));

        assertThat(symptoms()).isEqualTo(shipped);
    }

    private static ValidatableResponse put(String... rows) {
        return given().contentType(ContentType.JSON)
                .body("[" + String.join(",", rows) + "]")
                .put(ISSUES)
                .then();
    }

    private static List<String> symptoms() {
        return given().get(ISSUES).jsonPath().getList("items.findAll { it.kb == 'KB5122871' }.symptom");
    }
}
