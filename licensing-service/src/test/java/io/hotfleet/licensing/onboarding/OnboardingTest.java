package io.hotfleet.licensing.onboarding;

import static io.hotfleet.licensing.Rest.FLEETS;
import static io.hotfleet.licensing.Rest.json;
import static io.hotfleet.licensing.Rest.problem;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.licensing.MovableClock;
import io.hotfleet.licensing.Rest;
import io.hotfleet.windows.WindowsBuild;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.path.json.JsonPath;
import io.restassured.response.ValidatableResponse;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@QuarkusTest
class OnboardingTest {
    private static final String FLEET = FLEETS + "onboarding-test";
    private static final String TOKENS = FLEET + "/onboarding-tokens";

    @BeforeEach
    void setUpFleet() {
        MovableClock.reset();
        json(Rest.LIVE).put(FLEET).then().statusCode(201);
    }

    @AfterEach
    void removeFleet() {
        MovableClock.reset();
        given().delete(FLEET).then().statusCode(204);
    }

    @Test
    void aMachineConnectsAndIsKnownByItsHardware() {
        String secret = token("{}").getString("secret");

        connect(secret, "hw-1", "web-1").statusCode(201);
        JsonPath again =
                connect(secret, "hw-1", "WEB-1").statusCode(200).extract().jsonPath();

        assertThat(again.getString("machine")).isEqualTo("web-1");
        assertThat(again.getString("eligibility.first")).isEqualTo("LICENCE");
        assertThat(Rest.get(FLEET + "/machines").getList("items.hardwareId")).containsExactly("hw-1");
        assertThat(Rest.get(TOKENS).getInt("items[0].uses")).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "03000200-0400-0500-0006-000700080009",
                "00020003-0004-0005-0006-000700080009",
                "FFFFFFFF-FFFF-FFFF-FFFF-FFFFFFFFFFFF",
                "00000000-0000-0000-0000-000000000000"
            })
    void machinesThatTellAPlaceholderAreTwo(String id) {
        String secret = token("{}").getString("secret");

        connect(secret, id, "web-1").statusCode(201);
        JsonPath second = connect(secret, id, "web-2").statusCode(201).extract().jsonPath();
        connect(secret, id, "WEB-1").statusCode(200);

        assertThat(second.getString("machine")).isEqualTo("web-2");
        assertThat(Rest.get(FLEET + "/machines").getList("items.machine")).containsExactly("web-1", "web-2");
        assertThat(Rest.get(TOKENS).getInt("items[0].uses")).isEqualTo(2);
    }

    @Test
    void aCloneThatTheFleetLacksIsAConflictThatNamesBoth() {
        String secret = token("{}").getString("secret");
        connect(secret, "{4C4C4544-0051-3210-8052-B4C04F4B3332}", "web-1").statusCode(201);

        JsonPath problem = problem(connect(secret, "4c4c4544-0051-3210-8052-b4c04f4b3332", "web-2"), 409);

        assertThat(problem.getString("type")).isEqualTo("urn:hotfleet:problem:hardware-known");
        assertThat(problem.getString("detail")).contains("'web-1'", "'web-2'", "clone");
        assertThat(Rest.get(FLEET + "/machines").getList("items.machine")).containsExactly("web-1");
    }

    @Test
    void aNameThatNetBiosCutOffMeansTheLongerNameOfTheInventory() {
        json("[{\"machine\": \"Frankfurt-SQL-Cluster-01.contoso.example\", \"facts\": {\"product\": \"windows-server-2025\"}}]")
                .put(FLEET + "/machines")
                .then()
                .statusCode(200);
        String secret = token("{}").getString("secret");

        JsonPath answer = connect(secret, "hw-1", "FRANKFURT-SQL-C")
                .statusCode(201)
                .extract()
                .jsonPath();

        assertThat(answer.getString("machine")).isEqualTo("Frankfurt-SQL-Cluster-01.contoso.example");
    }

    @ParameterizedTest(name = "{0} {1}")
    @CsvSource(delimiter = '|', textBlock = """
            26100.2033 | x64   | LICENCE       |
            26100.2032 | x64   | LICENCE BUILD | 26100.2032 (too-old), wanted 26100 from 26100.2033 on, 26200, 26300
            26100.2033 | arm64 | LICENCE BUILD | 26100.2033 (too-old), wanted 26100 from 26100.4929 on, 26200, 26300
            26200.8390 | arm64 | LICENCE       |
            26300.8142 | x64   | LICENCE       |
            28000.1575 | arm64 | LICENCE BUILD | 28000.1575 (Windows 11 26H1), wanted 26100 from 26100.4929 on, 26200, 26300
            """)
    void aClientIsToldWhetherItsBuildHotpatches(String build, String architecture, String gates, String said) {
        String body = """
                {"hardwareId": "hw-1", "machine": "PIX-LT01", "facts": {"product": "windows-11-24h2", "policy": "allow",
                 "vbs": "running", "chpe": "off", "build": "%s", "architecture": "%s"}}""".formatted(build, architecture);

        JsonPath answer = json(body)
                .header("Authorization", "Bearer " + token("{}").getString("secret"))
                .post("/api/v1/connect")
                .then()
                .statusCode(201)
                .extract()
                .jsonPath();

        assertThat(answer.getString("machine")).isEqualTo("PIX-LT01");
        assertThat(String.join(" ", answer.getList("eligibility.gates.gate", String.class)))
                .isEqualTo(gates);
        assertThat(said == null
                        || said.equals(answer.getString("eligibility.gates[1].found") + ", wanted "
                                + answer.getString("eligibility.gates[1].wanted")))
                .isTrue();
    }

    @Test
    void byDefaultATokenEnrolsNoServerThatTheFleetLacks() {
        String secret = json("{}").post(TOKENS).then().extract().jsonPath().getString("secret");

        connect(secret, "hw-1", "stranger").statusCode(422);
    }

    @Test
    void aTokenLetsInAsManyAsItSays() {
        String secret = token("{\"usesMax\": 1}").getString("secret");
        connect(secret, "hw-1", "web-1").statusCode(201);

        problem(connect(secret, "hw-2", "web-2"), 401);

        connect(secret, "hw-1", "web-1").statusCode(200);
    }

    @Test
    void aTokenExpires() {
        String secret = token("{\"validHours\": 1}").getString("secret");
        MovableClock.advance(Duration.ofHours(1));

        problem(connect(secret, "hw-1", "web-1"), 401);
    }

    @Test
    void aRevokedTokenLetsNobodyIn() {
        JsonPath token = token("{}");
        given().delete(TOKENS + "/" + token.getString("token.id")).then().statusCode(204);

        ValidatableResponse answer = connect(token.getString("secret"), "hw-1", "web-1");

        problem(answer, 401);
        answer.header("WWW-Authenticate", "Bearer");
        assertThat(Rest.get(TOKENS).getString("items[0].revokedAt")).isNotNull();
    }

    @Test
    void aTokenThatWasRevokedMeanwhileHasAnotherEntityTag() {
        String path = TOKENS + "/" + token("{}").getString("token.id");
        String seen = given().get(path).header("ETag");
        given().header("If-Match", seen).delete(path).then().statusCode(204);

        problem(given().header("If-Match", seen).delete(path).then(), 412);

        assertThat(Rest.get(path).getString("revokedAt")).isNotNull();
        problem(given().get(TOKENS + "/00000000-0000-0000-0000-000000000000").then(), 404);
    }

    @Test
    void aSecretIsShownOnce() {
        String secret = token("{\"label\": \"rack 7\"}").getString("secret");

        String listed = given().get(TOKENS).then().statusCode(200).extract().asString();

        assertThat(listed).contains("rack 7").doesNotContain(secret).doesNotContain(new Secret(secret).hash());
    }

    @Test
    void theScriptConnectsWithATokenOfItsOwn() {
        String script = json("{\"validHours\": 2, \"membersOnly\": false}")
                .post(FLEET + "/onboarding-scripts")
                .then()
                .statusCode(200)
                .extract()
                .asString();

        String secret = script.lines()
                .filter(line -> line.startsWith("$token = "))
                .findFirst()
                .orElseThrow()
                .split("'")[1];
        assertThat(WindowsBuild.LIST).allSatisfy(build -> assertThat(script)
                .contains("build = %d; server = $%b; name = '%s'; product = %s"
                        .formatted(
                                build.build(),
                                build.server(),
                                build.name(),
                                build.product() == null ? "$null" : "'" + build.product() + "'")));
        assertThat(script)
                .contains("Win32_DeviceGuard", "$url = 'http://", "2025-07-01T11:00:00Z")
                .doesNotContain("{{");
        connect(secret, "hw-1", "web-1").statusCode(201);
    }

    @Test
    void aMachineThatConnectsAgainKeepsTheWordThatItsLicenceHas() {
        String secret = token("{}").getString("secret");
        connect(secret, "hw-1", "web-1").statusCode(201);
        json("{\"enabled\": true}")
                .put(FLEET + "/machines/web-1/licence")
                .then()
                .statusCode(200);

        JsonPath again =
                connect(secret, "hw-1", "web-1").statusCode(200).extract().jsonPath();

        assertThat(again.getString("eligibility.portalStatus")).isEqualTo("Pending");
    }

    @ParameterizedTest
    @CsvSource({"licence, '\"enabled\"'", "licence, '\"disabled\"'", "optIn, true", "optIn, false"})
    void aMachineTurnsNoSwitchOfItsOwn(String fact, String value) {
        String secret = token("{}").getString("secret");
        String body = "{\"hardwareId\": \"hw-1\", \"machine\": \"web-1\", \"facts\": {\"product\":"
                + " \"windows-server-2025\", \"" + fact + "\": " + value + "}}";

        JsonPath problem = problem(
                json(body)
                        .header("Authorization", "Bearer " + secret)
                        .post("/api/v1/connect")
                        .then(),
                400);

        assertThat(problem.getString("errors[0].pointer")).isEqualTo("/facts/" + fact);
        assertThat(problem.getString("errors[0].detail")).contains("is set by an operator");
        assertThat(Rest.get(FLEET + "/machines").getList("items")).isEmpty();
    }

    @Test
    void afterAResetOnlyANewerTokenEnrolsTheName() {
        String old = token("{}").getString("secret");
        connect(old, "hw-1", "web-1").statusCode(201);
        problem(connect(old, "rebuilt", "web-1"), 409);

        problem(given().post(FLEET + "/machines/wbe-1/reset").then(), 404);
        given().post(FLEET + "/machines/web-1/reset").then().statusCode(204);
        MovableClock.advance(Duration.ofSeconds(1));

        for (String name : List.of("web-1", "WEB-1", "web-1.contoso.example")) {
            assertThat(problem(connect(old, "hw-1", name), 409).getString("detail"))
                    .contains("was reset");
        }
        connect(old, "hw-2", "web-2").statusCode(201);
        connect(token("{}").getString("secret"), "rebuilt", "web-1").statusCode(201);
        assertThat(Rest.get(FLEET + "/machines").getList("items.hardwareId")).containsExactly("rebuilt", "hw-2");
    }

    @Test
    void aRefusedProofIsAnsweredWithTheTime() {
        String date = given().post("/api/v1/node-tokens")
                .then()
                .statusCode(401)
                .extract()
                .header("Date");

        assertThat(Instant.from(DateTimeFormatter.RFC_1123_DATE_TIME.parse(date)))
                .isEqualTo(MovableClock.START);
    }

    @Test
    void withoutATokenNobodyGetsIn() {
        problem(json(connecting("hw-1", "web-1")).post("/api/v1/connect").then(), 401);
        problem(connect("hfo_guessed", "hw-1", "web-1"), 401);
    }

    @Test
    void pruningAClusterKeepsItsNameOnlyForTheMachinesThatHaveReportedIt() {
        String secret = token("{}").getString("secret");
        connect(secret, "hw-1", "early").statusCode(201);
        declare("[{'cluster': 'sql', 'nodes': ['early', 'late', 'node']}]");
        connect(secret, "hw-2", "late").statusCode(201);
        json(connecting("hw-3", "node").replace("null", "\"sql\""))
                .header("Authorization", "Bearer " + secret)
                .post("/api/v1/connect")
                .then()
                .statusCode(201);
        // An agent cannot read the name while the Cluster service is stopped.
        connect(secret, "hw-3", "node").statusCode(200);

        declare("[]");

        assertThat(Rest.get(FLEET + "/machines").getList("items.findAll { it.cluster }.machine"))
                .containsExactly("node");
    }

    private static void declare(String clusters) {
        String machines = "[{'names': ['early', 'late', 'node'], 'facts': {'product': 'windows-server-2025'}}]";
        json("{'members': {'machines': %s, 'clusters': %s}}"
                        .formatted(machines, clusters)
                        .replace('\'', '"'))
                .put(FLEET + "/declaration?prune=true")
                .then()
                .statusCode(200);
    }

    /// With this token, machines register themselves.
    private static JsonPath token(String wanted) {
        return json(wanted.replace("}", wanted.equals("{}") ? "" : ", ") + "\"membersOnly\": false}")
                .post(TOKENS)
                .then()
                .statusCode(201)
                .extract()
                .jsonPath();
    }

    private static ValidatableResponse connect(String secret, String hardwareId, String machine) {
        return json(connecting(hardwareId, machine))
                .header("Authorization", "Bearer " + secret)
                .post("/api/v1/connect")
                .then();
    }

    private static String connecting(String hardwareId, String machine) {
        return """
                {"hardwareId": "%s", "machine": "%s", "cluster": null, "facts": {"product": "windows-server-2025",
                 "edition": "standard", "platform": "on-premises", "osBuild": "released", "vbs": "running",
                 "firmware": "uefi-secure-boot", "hotPatchTable": "on", "arc": "connected", "subscription": "active",
                 "updateSource": "windows-update", "cores": 16, "roles": []}}""".formatted(hardwareId, machine);
    }
}
