package io.hotfleet.licensing.onboarding;

import static io.hotfleet.licensing.Rest.FLEETS;
import static io.hotfleet.licensing.Rest.json;
import static io.restassured.RestAssured.given;
import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.access.MachineKey;
import io.hotfleet.access.SigningKey;
import io.hotfleet.licensing.MovableClock;
import io.hotfleet.licensing.Rest;
import io.quarkus.test.junit.QuarkusTest;
import io.restassured.RestAssured;
import io.restassured.path.json.JsonPath;
import io.restassured.response.Response;
import io.restassured.response.ValidatableResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@QuarkusTest
class AgentPackageTest {
    private static final String FLEET = FLEETS + "packaged";
    private static final String UNVERIFIED = FLEET + "/unverified-machines";
    private static final Path SCRIPTS = Path.of("../agent-windows");

    private final MachineKey key = new MachineKey(SigningKey.generate());

    @BeforeEach
    void createFleet() {
        MovableClock.reset();
        json(Rest.LIVE).put(FLEET).then().statusCode(201);
    }

    @AfterEach
    void removeFleet() {
        MovableClock.reset();
        given().delete(FLEET).then().statusCode(204);
    }

    @Test
    void upgradePackageHasEveryScriptUnchangedAndNoToken() throws IOException {
        Map<String, String> files = unzip(given().get(FLEET + "/agent-packages/upgrade"));

        assertThat(JsonPath.from(files.remove("hotfleet.json")).<String, String>getMap(""))
                .containsOnlyKeys("fleet", "licensingUrl", "patchUrl");
        try (Stream<Path> scripts = Files.walk(SCRIPTS)) {
            assertThat(scripts.filter(Files::isRegularFile))
                    .hasSize(files.size())
                    .allSatisfy(script -> assertThat(
                                    files.get(SCRIPTS.relativize(script).toString()))
                            .isEqualTo(Files.readString(script)));
        }
        assertThat(Rest.get(FLEET + "/onboarding-tokens").getList("items")).isEmpty();
    }

    @Test
    void tokenConnectsOneMachineWhoseKeyThenUpdatesOnlyItsOwnFacts() throws IOException {
        add("web-1");
        add("web-2");
        String token = packageToken(1);

        send("PUT", "node-facts", null, "web-1", "off").statusCode(401);
        send("POST", "connect", token, "web-1", "off").statusCode(201);
        send("POST", "connect", token, "web-2", "off").statusCode(401);
        send("PUT", "node-facts", null, "web-1", "running").statusCode(204);
        send("PUT", "node-facts", null, "web-2", "off").statusCode(409);

        assertThat(Rest.get(FLEET + "/machines").getList("items.facts.vbs")).containsExactly("running", null);
    }

    @Test
    void strangerIsListedAndTakesNoUseEvenWhenItIsAdded() throws IOException {
        add("web-1");
        String token = packageToken(1);

        assertThat(Rest.problem(connect(token, "hw-9", "WEB-9.contoso.example"), 422)
                        .getString("detail"))
                .contains("hotfleet agent unverified");
        assertThat(Rest.get(FLEET + "/machines").getList("items.machine")).containsExactly("web-1");
        assertThat(Rest.get(UNVERIFIED).getMap("items[0]"))
                .containsEntry("machine", "WEB-9.contoso.example")
                .containsEntry("hardwareId", "hw-9")
                .containsEntry("product", "windows-server-2025");
        connect(token, "hw-1", "WEB-1").statusCode(201);

        add("web-9");
        add("web-2");
        assertThat(unverified()).isEmpty();
        connect(token, "hw-9", "WEB-9.contoso.example").statusCode(201);
        connect(token, "hw-2", "web-2").statusCode(401);
    }

    @Test
    void memberWithOtherHardwareNeedsAResetInEverySpelling() throws IOException {
        add("web-1");
        String token = packageToken(5);
        connect(token, "hw-1", "web-1").statusCode(201);

        for (String name : List.of("web-1", "WEB-1", "web-1.contoso.example")) {
            assertThat(Rest.problem(connect(token, "rebuilt", name), 409).getString("detail"))
                    .contains("hotfleet machine reset");
        }
        assertThat(Rest.get(FLEET + "/machines").getList("items.hardwareId")).containsExactly("hw-1");
    }

    @Test
    void clonesEnrolUnderTheirOwnNamesWithOneKeyEach() throws IOException {
        add("web-1");
        add("web-2");
        String token = packageToken(5);
        MachineKey second = new MachineKey(SigningKey.generate());
        send(key, "POST", "connect", token, "template", "web-1", "off").statusCode(201);

        send(key, "PUT", "node-facts", null, "template", "web-2", "off").statusCode(409);
        send(second, "POST", "connect", token, "template", "web-1", "off").statusCode(409);
        send(second, "POST", "connect", token, "template", "web-3", "off").statusCode(409);
        send(second, "POST", "connect", token, "template", "WEB-2.contoso.example", "off")
                .statusCode(201);
        send(second, "POST", "connect", token, "template", "WEB-2.contoso.example", "off")
                .statusCode(200);
        send(second, "PUT", "node-facts", null, "template", "WEB-2.contoso.example", "running")
                .statusCode(204);

        assertThat(Rest.get(FLEET + "/machines").getList("items.facts.vbs")).containsExactly("off", "running");
        json("""
                [{"machine": "web-1", "hardwareId": "template", "facts": {"product": "windows-server-2025"}},
                 {"machine": "web-2", "hardwareId": "template", "facts": {"product": "windows-server-2025"}}]""").put(FLEET + "/machines").then().statusCode(200);
    }

    @Test
    void listKeepsOnlyTheLatestStrangersOfAValidToken() throws IOException {
        add("a-very-long-server-name");
        String token = packageToken(1);
        connect("hfo_guessed", "hw", "guessed").statusCode(401);
        assertThat(unverified()).isEmpty();

        for (int i = 0; i <= UnverifiedMachines.KEPT_MAX; i++) {
            MovableClock.advance(Duration.ofSeconds(1));
            connect(token, "hw-" + i, "a-very-long-server-" + i).statusCode(422);
        }
        assertThat(unverified()).hasSize(UnverifiedMachines.KEPT_MAX).doesNotContain("a-very-long-server-0");

        MovableClock.advance(UnverifiedMachines.KEPT_FOR);
        assertThat(unverified()).isEmpty();
    }

    @Test
    void keyIsListedAsRevokedHoweverItWasRemoved() throws IOException {
        add("web-1");
        send("POST", "connect", packageToken(1), "web-1", "off").statusCode(201);
        assertThat(revoked()).isEmpty();

        given().delete(FLEET + "/machines/web-1/key").then().statusCode(204);
        assertThat(revoked()).containsExactly("web-1");
        send("POST", "connect", packageToken(1), "web-1", "off").statusCode(200);
        assertThat(revoked()).as("after an enrolment with the same key").isEmpty();

        given().delete(FLEET).then().statusCode(204);
        assertThat(revoked()).containsExactly("web-1");
    }

    private List<String> revoked() {
        return Rest.get("/api/v1/revoked-keys")
                .getList("items.findAll { it.thumbprint == '%s' }.machine".formatted(key.thumbprint()));
    }

    private static List<String> unverified() {
        return Rest.get(UNVERIFIED).getList("items.machine");
    }

    private static void add(String machine) {
        json("[{\"machine\": \"%s\", \"facts\": {\"product\": \"windows-server-2025\"}}]".formatted(machine))
                .put(FLEET + "/machines")
                .then()
                .statusCode(200);
    }

    private static String packageToken(int uses) throws IOException {
        Response zip = json("{\"usesMax\": %d}".formatted(uses)).post(FLEET + "/agent-packages");
        return JsonPath.from(unzip(zip).get("hotfleet.json")).getString("token");
    }

    private static ValidatableResponse connect(String token, String hardwareId, String machine) {
        return json("""
                {"hardwareId": "%s", "machine": "%s", "facts": {"product": "windows-server-2025"}}""".formatted(hardwareId, machine))
                .header("Authorization", "Bearer " + token)
                .post("/api/v1/connect")
                .then();
    }

    private ValidatableResponse send(String method, String route, String token, String machine, String vbs) {
        return send(key, method, route, token, "hw-" + machine, machine, vbs);
    }

    private static ValidatableResponse send(
            MachineKey key, String method, String route, String token, String hardware, String machine, String vbs) {
        String url = RestAssured.baseURI + ":" + RestAssured.port + "/api/v1/" + route;
        return json("""
                {"hardwareId": "%s", "machine": "%s", "facts": {"product": "windows-server-2025", "vbs": "%s"}}""".formatted(hardware, machine, vbs))
                .headers(token == null ? Map.of() : Map.of("Authorization", "Bearer " + token))
                .header("DPoP", key.proof(method, url, null, Instant.now()))
                .request(method, url)
                .then();
    }

    private static Map<String, String> unzip(Response response) throws IOException {
        Map<String, String> files = new HashMap<>();
        try (ZipInputStream zip =
                new ZipInputStream(response.then().statusCode(200).extract().asInputStream())) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                files.put(entry.getName(), new String(zip.readAllBytes(), StandardCharsets.UTF_8));
            }
        }
        return files;
    }
}
