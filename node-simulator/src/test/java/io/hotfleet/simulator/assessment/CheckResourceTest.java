package io.hotfleet.simulator.assessment;

import static io.restassured.RestAssured.given;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.startsWith;

import io.hotfleet.report.Format;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.specification.RequestSpecification;
import java.io.File;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@QuarkusTest
class CheckResourceTest {
    private static final byte[] FLEET = """
        fleet: small
        defaults: {hotpatching: enabled}
        servers:
          - name: web-[1-3]
          - name: old-1
            vbs: configured
        """.getBytes(StandardCharsets.UTF_8);

    @Test
    void readsWorkbooksAndMappedColumns() {
        given().multiPart("files", new File("../core/inventory/src/test/resources/cases/v08-servers.xlsx"))
                .multiPart("files", "cmdb.csv", "Server ID;CPU\nKÖLN-01;8\n".getBytes(StandardCharsets.ISO_8859_1))
                .multiPart("columns", "name=Server ID")
                .multiPart("columns", "cores=CPU")
                .multiPart("at", "2026-11-30")
                .multiPart("strict", "true")
                .post("/api/v1/checks")
                .then()
                .statusCode(200)
                .body("machines.name", contains("web-01", "web-02", "KÖLN-01"))
                .body("machines[0].gates", not(hasItem("VBS_NOT_RUNNING")))
                .body("machines[2].gates", hasItem("VBS_NOT_RUNNING"));
    }

    @Test
    void rejectsAMalformedColumnMapping() {
        given().multiPart("files", "fleet.yaml", FLEET)
                .multiPart("columns", "Server ID")
                .post("/api/v1/checks")
                .then()
                .statusCode(400)
                .body(containsString("COLUMN=HEADING"));
    }

    @Test
    void tellsWhoCanHotpatchAndWhatToDo() {
        given().multiPart("files", "fleet.yaml", FLEET)
                .multiPart("at", "2025-11-01")
                .post("/api/v1/checks")
                .then()
                .statusCode(200)
                .contentType("application/json")
                .body("at", equalTo("2025-11-01T00:00:00Z"))
                .body("eligibility.blocked", equalTo(1))
                .body("workList[0].remedy", equalTo("ENABLE_VBS"))
                .body("machines.status", contains("ELIGIBLE", "ELIGIBLE", "ELIGIBLE", "BLOCKED"));
    }

    @Test
    void speaksPlainTextWhereThatIsAskedFor() {
        given().accept("text/plain")
                .multiPart("files", "fleet.yaml", FLEET)
                .post("/api/v1/checks")
                .then()
                .statusCode(200)
                .contentType(startsWith("text/plain"))
                .body(containsString("old-1"));
    }

    @Test
    void listsEveryMachine() {
        given().accept("text/csv")
                .multiPart("files", "fleet.yaml", FLEET)
                .post("/api/v1/checks")
                .then()
                .statusCode(200)
                .contentType(startsWith("text/csv"))
                .body(containsString("small,web-2,,windows-server-2025,ELIGIBLE,,,,2025-03,pilot\r\n"))
                .body(containsString("small,old-1,,windows-server-2025,BLOCKED,VBS_NOT_RUNNING,ENABLE_VBS,,2025-03,"));
    }

    @ParameterizedTest
    @CsvSource({
        "checks, text/plain, Maßnahmenliste",
        "checks, text/html, <html lang=\"de\">",
        "checks, application/x-powershell, Dies ist ein Clusterknoten",
        "compliance, text/html, Erforderliche Updates",
        "explanations, text/plain, old-1 ist nicht hotpatchfähig"
    })
    void rendersEachFormatInGerman(String resource, String mediaType, String expected) {
        RequestSpecification request = given().accept(mediaType)
                .multiPart("files", "fleet.yaml", FLEET)
                .multiPart("lang", "de");
        if (resource.equals("explanations")) {
            request.multiPart("machines", "old-1");
        }
        request.post("/api/v1/" + resource)
                .then()
                .statusCode(200)
                .contentType(startsWith(mediaType))
                .body(containsString(expected));
    }

    @ParameterizedTest
    @ValueSource(strings = {"checks", "compliance"})
    void returnsAWorkbook(String resource) {
        given().accept(Format.XLSX_TYPE)
                .multiPart("files", "fleet.yaml", FLEET)
                .post("/api/v1/" + resource)
                .then()
                .statusCode(200)
                .contentType(Format.XLSX_TYPE)
                .body(startsWith("PK"), containsString("xl/worksheets/sheet2.xml"));
    }

    @Test
    void rejectsAnUnsupportedLanguage() {
        given().multiPart("files", "fleet.yaml", FLEET)
                .multiPart("lang", "fr")
                .post("/api/v1/checks")
                .then()
                .statusCode(400)
                .body("detail", containsString("lang"));
    }

    @Test
    void refusesAMomentThatIsNone() {
        given().contentType("application/json")
                .body("{\"fleet\": {\"fleet\": \"x\", \"servers\": [{\"name\": \"a\"}]}, \"at\": \"soon\"}")
                .post("/api/v1/checks")
                .then()
                .statusCode(400)
                .body("detail", startsWith("/at: 'soon'"));
    }

    @Test
    void furtherReleasesOfAJsonRequestAreValidated() {
        String request = """
                {"fleet": {"fleet": "x", "defaults": {"hotpatching": "enabled"},
                           "servers": [{"name": "a", "kb": "KB9999999"}]}, "at": "2025-02-20",
                 "releases": [{"product": "windows-server-2025", "month": "2025-02", "releaseDate": "2025-02-18",
                   "kind": "OUT_OF_BAND", "kb": "KB9999999", "restart": "%s", "track": "BREAKS",
                   "baseline": "KB5050009"}]}""";

        given().contentType("application/json")
                .body(request.formatted("ALWAYS"))
                .post("/api/v1/checks")
                .then()
                .statusCode(200)
                .body("machines[0].gates", contains("BASELINE"));
        given().contentType("application/json")
                .body(request.formatted("NEVER"))
                .post("/api/v1/checks")
                .then()
                .statusCode(400)
                .body("errors.pointer", contains("/releases/0/restart"));
    }

    @Test
    void explainingAMachineThatNoFileContainsIsAProblem() {
        given().multiPart("files", "fleet.yaml", FLEET)
                .multiPart("machines", "web-10")
                .post("/api/v1/explanations")
                .then()
                .body("type", equalTo("urn:hotfleet:problem:unknown-machine"));
    }

    @Test
    void aForecastOfTooManyMachinesNamesItsLimit() {
        byte[] fleet = "servers: [{name: 'a-[00001-10001]'}]".getBytes(StandardCharsets.UTF_8);

        Map.of("year", "limited to 5000", "month", "limited to 10000")
                .forEach((period, limit) -> given().multiPart("files", "fleet.yaml", fleet)
                        .post("/api/v1/forecasts/" + period)
                        .then()
                        .statusCode(413)
                        .body(containsString(limit)));
    }

    @Test
    void servesTheSchemaOfReports() {
        given().get("/api/v1/schemas/report").then().statusCode(200).body("type", equalTo("object"));
        given().get("/api/v1/schemas/other").then().statusCode(404);
    }

    @Test
    void aStressTestOfTheVerdictsSaysWhatItOmits() {
        given().multiPart("files", "fleet.yaml", FLEET)
                .multiPart("onlyVerdicts", "true")
                .post("/api/v1/stress-tests")
                .then()
                .statusCode(200)
                .body("omitted.from", equalTo("REMEDIES"))
                .body("omitted.outOfTime", equalTo(false));
        given().multiPart("files", "fleet.yaml", FLEET)
                .multiPart("onlyVerdicts", "perhaps")
                .post("/api/v1/stress-tests")
                .then()
                .statusCode(400)
                .body(containsString("onlyVerdicts"));
    }

    @Test
    void aStressTestNeedsTheUpdatesOfItsMonthAndOfTheOneBefore() {
        given().multiPart("files", new File("../examples/stress/two-sites.yaml"))
                .post("/api/v1/stress-tests")
                .then()
                .statusCode(200)
                .body("subjects[0].name", equalTo("sql"))
                .body("subjects[0].notTested.code", equalTo("STRESS_NO_UPDATE"));
        given().multiPart("files", "fleet.yaml", FLEET)
                .multiPart("month", "2031-10")
                .post("/api/v1/stress-tests")
                .then()
                .body(containsString("the catalogue has no update"));
    }
}
