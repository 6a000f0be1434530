package io.hotfleet.licensing.entitlement;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.licensing.Rest;
import io.quarkus.test.junit.QuarkusTest;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

@QuarkusTest
class RevisionListTest {
    private static final List<String> FLEETS = List.of("revised-a", "revised-b", "revised-c");

    @AfterEach
    void deleteFleets() {
        FLEETS.forEach(fleet -> given().delete("/api/v1/fleets/" + fleet));
    }

    @Test
    void listHasEachFleetsOwnRevisionAndAChangeAltersOnlyThat() {
        FLEETS.forEach(fleet -> Rest.json("{}").put("/api/v1/fleets/" + fleet));
        register("revised-a");
        List<String> before = listed();

        register("revised-b");

        List<String> after = listed();
        assertThat(after)
                .doesNotHaveDuplicates()
                .isEqualTo(FLEETS.stream()
                        .map(fleet -> Rest.get("/api/v1/fleets/" + fleet + "/entitlements/revision")
                                .getString("revision"))
                        .toList());
        assertThat(before).containsExactly(after.get(0), after.get(2), after.get(2));
    }

    private static void register(String fleet) {
        Rest.json("[{\"machine\": \"web\", \"facts\": {\"product\": \"windows-server-2025\"}}]")
                .put("/api/v1/fleets/" + fleet + "/machines")
                .then()
                .statusCode(200);
    }

    private static List<String> listed() {
        return Rest.get("/api/v1/entitlement-revisions")
                .getList("items.findAll { it.fleet.startsWith('revised-') }.entitlements.revision");
    }
}
