package io.hotfleet.patch.fleet.edit;

import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.patch.testing.Api;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.http.ContentType;
import io.restassured.response.Response;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Two people edit one fleet.
@QuarkusTest
class FleetEditTest {
    private static final String LIVE = "{\"clock\": {\"at\": \"2025-04-01T00:00:00Z\", \"factor\": 0}}";
    private static final String SOAK = "{\"clusterSoakMinutes\": 60}";
    private static final String SUNDAY = "{\"day\": \"sunday\", \"start\": \"02:00\", \"hours\": 4, \"zone\": \"UTC\"}";

    private final String fleet = "edit-" + UUID.randomUUID();

    @BeforeEach
    void make() {
        Api.put("fleets/" + fleet, LIVE).ok();
        Api.put("fleets/" + fleet + "/clusters", "[{\"cluster\": \"c\", \"nodes\": [\"c-1\"]}]")
                .ok();
        Api.put(
                        "fleets/" + fleet + "/machines",
                        "[{\"machine\": \"c-1\", \"product\": \"windows-server-2025\", \"cluster\": \"c\"}]")
                .ok();
    }

    @Test
    void aPolicyIsChanged() {
        Response changed = put("/policy", SOAK, tag("/policy"));

        assertThat(changed.statusCode()).isEqualTo(200);
        assertThat(Api.get("fleets/" + fleet + "/policy")
                        .get("clusterSoakMinutes")
                        .asInt())
                .isEqualTo(60);
        assertThat(changed.header("ETag")).isEqualTo(tag("/policy")).isEqualTo(tag(""));
    }

    @Test
    void fieldsStayIfTheyAreOmittedOrNullUntilTheyAreReset() {
        String rings = "'rings': [{'name': 'test', 'machines': ['c']}, {'name': 'rest', 'sharePercent': 100%s}]";
        String newer =
                "'pilotRoles': 'all', 'hotpatchSchedule': 'mon-fri 18:00-23:00', 'tables': {'leaveOut': ['auto']}, 'extraWindows': {'test': 'wed 19:00 4h'}, ";
        String all = putPolicy(newer + rings.formatted(", 'pilot': false"));

        assertThat(all).contains("pilotRoles", "hotpatchSchedule", "tables", "extraWindows", "\"pilot\"");
        assertThat(putPolicy(rings.formatted(""))).isEqualTo(all);
        assertThat(putPolicy("'pilotRoles': null, 'hotpatchSchedule': null, 'tables': null, 'extraWindows': null, "
                        + rings.formatted(", 'pilot': null")))
                .isEqualTo(all);
        assertThat(all).as("a ring with a new name inherits nothing").doesNotContain("perRole");
        assertThat(Api.put(
                                "fleets/" + fleet
                                        + "/policy?reset=pilotRoles&reset=hotpatchSchedule&reset=tables&reset=extraWindows&reset=rings",
                                ("{" + rings.formatted("") + "}").replace('\'', '"'))
                        .ok()
                        .toString())
                .contains("rest")
                .doesNotContain("pilot", "hotpatchSchedule", "tables", "extraWindows");
    }

    @Test
    void wrongFieldOfAPolicyIsNamed() {
        assertThat(putPolicy("'rings': [{'sharePercent': 'all'}]")).contains("/rings/0/sharePercent");
        assertThat(putPolicy("'colour': 1")).contains("/colour", "is not a known field");
    }

    private String putPolicy(String fields) {
        return put("/policy", "{" + fields.replace('\'', '"') + "}", null).asString();
    }

    @Test
    void aPolicyThatSomebodyElseHasChangedMeanwhileStays() {
        String seen = tag("/policy");
        put("/policy", SOAK, null);

        Response late = put("/policy", "{\"clusterSoakMinutes\": 5}", seen);

        assertThat(late.statusCode()).isEqualTo(412);
        assertThat(Api.get("fleets/" + fleet + "/policy")
                        .get("clusterSoakMinutes")
                        .asInt())
                .isEqualTo(60);
    }

    @Test
    void whoMakesTheFleetAgainChangesNothing() {
        put("/policy", SOAK, null);

        Api.put("fleets/" + fleet, LIVE).ok();

        assertThat(Api.get("fleets/" + fleet + "/policy")
                        .get("clusterSoakMinutes")
                        .asInt())
                .isEqualTo(60);
    }

    @Test
    void aWindowIsChangedAndTakenAway() {
        Response changed = put("/clusters/c/window", SUNDAY, tag("/clusters/c"));
        String shown = Api.get("fleets/" + fleet + "/clusters/c").get("window").toString();
        Response late = put("/clusters/c/window", SUNDAY, "\"0\"");
        given().delete(path("/clusters/c/window"));

        assertThat(changed.statusCode()).isEqualTo(200);
        assertThat(Api.tree(shown)).isEqualTo(Api.tree(SUNDAY));
        assertThat(late.statusCode()).isEqualTo(412);
        assertThat(Api.get("fleets/" + fleet + "/clusters/c").get("window").isNull())
                .isTrue();
    }

    @Test
    void whatCannotBeChangedIsRefused() {
        assertThat(put("/policy", "{\"coordination\": \"none\"}", null).statusCode())
                .isEqualTo(409);
        assertThat(put("/policy", "{\"clusterSoakMinutes\": -1}", null).statusCode())
                .isEqualTo(400);
        assertThat(put("/clusters/x/window", SUNDAY, null).statusCode()).isEqualTo(404);
        assertThat(put("x/policy", SOAK, null).statusCode()).isEqualTo(404);
    }

    private Response put(String below, String body, String ifMatch) {
        return (ifMatch == null ? given() : given().header("If-Match", ifMatch))
                .contentType(ContentType.JSON)
                .body(body)
                .put(path(below));
    }

    private String tag(String below) {
        return given().get(path(below)).header("ETag");
    }

    private String path(String below) {
        return "/api/v1/fleets/" + fleet + below;
    }
}
