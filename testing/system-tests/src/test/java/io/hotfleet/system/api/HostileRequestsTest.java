package io.hotfleet.system.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.stack.Home;
import io.hotfleet.stack.postgres.Folders;
import io.hotfleet.system.stack.BesideSharedStack;
import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.Json;
import io.hotfleet.system.stack.SharedStack;
import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/// Requests that nobody should send, to the packaged services: known tricks first, then what Schemathesis generates.
/// A generated request fails the test on a 5xx, an undocumented response, an accepted invalid request, or an error
/// without a problem body. `-Dhotfleet.generated.seed` chooses the random requests, and the logs are in
/// `target/generated-requests`. A finding that `?role=0` was accepted is false, because query values are strings.
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@BesideSharedStack
@Order(SharedStack.SPOILS_ITS_STACK)
@Tag("requests")
@Tag("slow")
class HostileRequestsTest {
    @RegisterExtension
    static final SampleStack STACK = new SampleStack();

    private static final String SQL = "x'); drop table fleet cascade; -- ' or ''='";
    private static final String LIVE = "/api/v1/fleets/live";

    /// Random requests for each operation, besides its examples and the edges of its schemas.
    private static final int RANDOM = Integer.getInteger("hotfleet.generated.random", 0);

    /// Whether every operation gets the edges of its schemas. Otherwise all get their examples, and the sample more.
    private static final boolean ALL = Boolean.getBoolean("hotfleet.generated.all") || RANDOM > 0;

    private static final Map<String, List<String>> SAMPLE = Map.of(
            "licensing-service",
                    List.of("GET /api/v1/fleets/{fleet}/machines", "POST /api/v1/fleets/{fleet}/onboarding-tokens"),
            "patch-service",
                    List.of(
                            "GET /api/v1/fleets/{fleet}/rollouts",
                            "PUT /api/v1/fleets/{fleet}/holds/{hold}",
                            "POST /api/v1/fleets/{fleet}/reports"),
            "node-simulator",
                    List.of(
                            "GET /api/v1/fleets/{fleet}/nodes",
                            "POST /api/v1/fleets/{fleet}/clock",
                            "GET /api/v1/rehearsals"));

    private static final long SEED = Long.getLong("hotfleet.generated.seed", 1);

    private final Apis apis = STACK.apis();

    static List<String> services() {
        return Apis.SERVICES;
    }

    @ParameterizedTest
    @MethodSource("services")
    void sqlInAParameterIsAText(String service) {
        List<String> addresses = readsWith(service, SQL);

        assertThat(addresses).hasSizeGreaterThan(20).allSatisfy(address -> assertThat(
                        get(service, address).statusCode())
                .isLessThan(500));
        assertThat(get(service, LIVE).statusCode()).isEqualTo(200);
    }

    @Test
    void aFilterFindsWhatItNamesAndNoMore() {
        assertThat(get("node-simulator", "/api/v1/fleets?product=windows-server-2025")
                        .body())
                .contains("\"live\"");
        assertThat(get("node-simulator", "/api/v1/fleets?product=x'+or+''='").body())
                .contains("\"items\":[]");
    }

    @Test
    void sqlInABodyIsStoredAsItCame() {
        apis.send("licensing-service", "POST", LIVE + "/onboarding-tokens", "{\"label\": \"%s\"}".formatted(SQL));
        apis.send(
                "patch-service",
                "PUT",
                LIVE + "/policy",
                "{\"rings\": [{\"name\": \"%s\", \"sharePercent\": 100}]}".formatted(SQL));

        assertThat(get("licensing-service", LIVE + "/onboarding-tokens").body()).contains(SQL);
        assertThat(get("patch-service", LIVE + "/policy").body()).contains(SQL);
    }

    @ParameterizedTest
    @MethodSource("services")
    void noLineOfALogCanBeForged(String service) throws IOException {
        readsWith(service, "x\r\nforged")
                .forEach(address -> assertThat(get(service, address).statusCode())
                        .as("%s", address)
                        .isEqualTo(400));
        enterMachine(service, "x\\r\\nforged");

        assertThat(Files.readAllLines(new Home(STACK.cli.home(), Cli.ROOT).log(service)))
                .isNotEmpty()
                .noneMatch(line -> line.startsWith("forged"));
    }

    @ParameterizedTest
    @MethodSource("services")
    void noNameIsAPathOrLooksLikeAnother(String service) {
        List<String> names =
                List.of("..", "../a", "a/b", "a\\\\b", "w\\u0435b", "a\\u202eb", "a\\u200bb", "a\\u001b", "=1+1");

        assertThat(names)
                .allSatisfy(name -> assertThat(enterMachine(service, name)).isEqualTo(400));
        assertThat(enterMachine(service, "web")).isBetween(200, 201);
    }

    @Test
    void theNameOfAnUploadIsNoPlaceOnTheDisk(@TempDir Path folder) throws IOException {
        Path victim = Files.writeString(folder.resolve("fleet.yaml"), "untouched");
        String form = "--b\r\nContent-Disposition: form-data; name=\"files\"; filename=\"%s\"\r\n\r\n%s\r\n--b--\r\n"
                .formatted("../".repeat(20) + victim, "servers: [a]\nfleet: f");

        HttpResponse<String> answer =
                apis.send("node-simulator", "POST", "/api/v1/checks", "multipart/form-data; boundary=b", form);

        assertThat(answer.statusCode()).isEqualTo(200);
        assertThat(victim).hasContent("untouched");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            patch-service  | PUT | live/clusters | [{"cluster": "c", "nodes": ["n"], "clusteredRoles": [null]}]
            node-simulator | PUT | new           | {"nodes": [{"names": "n"}], "releases": [null]}
            """)
    void aNullInAListIsTheCallersFault(String service, String method, String path, String body) {
        assertThat(apis.send(service, method, "/api/v1/fleets/" + path, body).statusCode())
                .isEqualTo(400);
    }

    @ParameterizedTest
    @MethodSource("services")
    @Order(Integer.MAX_VALUE)
    @EnabledIfEnvironmentVariable(named = Apis.PYTHON, matches = ".+")
    void generatedRequestsAreAnsweredAsTheDocumentSays(String service) throws Exception {
        if (ALL) {
            String phases = "examples,coverage" + (RANDOM > 0 ? ",fuzzing" : "");
            assertThat(generate(service, phases, List.of())).isGreaterThan(1_000);
        } else {
            assertThat(generate(service, "examples", List.of())).isGreaterThan(5);
            assertThat(generate(service, "coverage", SAMPLE.get(service))).isGreaterThan(50);
        }
    }

    /// @param operations empty for all
    /// @return the number of requests
    private int generate(String service, String phases, List<String> operations) throws Exception {
        Path folder = Path.of("target", "generated-requests", service, phases).toAbsolutePath();
        Folders.delete(folder);
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getenv(Apis.PYTHON))
                        .resolveSibling("schemathesis")
                        .toString(),
                "--config-file=" + Apis.RESOURCES.resolve("schemathesis.toml"),
                "run",
                apis.addresses().get(service) + Apis.DOCUMENT,
                "--url=" + apis.addresses().get(service),
                "--tls-verify=" + STACK.cli.home().resolve("tls/ca.crt"),
                "--seed=" + SEED,
                "--phases=" + phases,
                "--max-examples=" + Math.max(RANDOM, 1),
                "--report-json-path=report.json"));
        operations.forEach(operation -> command.add("--include-name=" + operation));
        apis.run(folder.resolve("run.log"), command);

        int generated = Json.parse(Files.readString(folder.resolve("report.json")))
                .at("/test_cases/generated")
                .asInt();
        System.out.printf("%s: %,d generated requests, seed %d%n", service, generated, SEED);
        return generated;
    }

    private HttpResponse<String> get(String service, String address) {
        return apis.send(service, "GET", address, "");
    }

    private int enterMachine(String service, String name) {
        String body =
                switch (service) {
                    case "licensing-service" ->
                        "[{\"machine\": \"%s\", \"facts\": {\"product\": \"windows-server-2025\"}}]";
                    case "patch-service" -> "[{\"machine\": \"%s\", \"product\": \"windows-server-2025\"}]";
                    default -> "{\"nodes\": [{\"names\": \"%s\"}]}";
                };
        String path = service.equals("node-simulator") ? "/api/v1/fleets/named" : LIVE + "/machines";
        return apis.send(service, "PUT", path, body.formatted(name)).statusCode();
    }

    /// An address for each parameter of each GET, with the text in it.
    private List<String> readsWith(String service, String text) {
        String encoded = URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
        List<String> addresses = new ArrayList<>();
        Json.parse(get(service, Apis.DOCUMENT).body()).path("paths").forEachEntry((path, operations) -> {
            for (JsonNode parameter : operations.at("/get/parameters")) {
                String name = parameter.path("name").asText();
                String address = parameter.path("in").asText().equals("path")
                        ? path.replace("{" + name + "}", encoded)
                        : path + "?" + name + "=" + encoded;
                addresses.add(address.replace("{fleet}", "live")
                        .replace("{product}", "windows-server-2025")
                        .replaceAll("\\{\\w+}", "web-001"));
            }
        });
        return addresses;
    }
}
