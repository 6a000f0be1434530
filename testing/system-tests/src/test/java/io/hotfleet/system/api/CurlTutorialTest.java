package io.hotfleet.system.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.system.stack.CurlTutorial;
import io.hotfleet.system.stack.Json;
import io.hotfleet.system.stack.SharedStack;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Follows `docs/kubectl.md` on the local stack, without its `kubectl` commands, and `docs/curl.md`.
@ExtendWith(SharedStack.class)
@Tag("essential")
class CurlTutorialTest {
    private static Apis apis;
    private static List<String> requests;

    @BeforeAll
    static void followThePage(@TempDir Path folder) throws IOException, InterruptedException {
        apis = Apis.of(SharedStack.CLI);
        String token = SharedStack.CLI.run("token", "--role", "operator").out().strip();
        requests = CurlTutorial.follow(
                "docs/kubectl.md",
                folder,
                commands -> commands.startsWith("kubectl ") ? "TOKEN=" + token : withOwnAddresses(commands));
    }

    private static String withOwnAddresses(String commands) {
        String edited = commands;
        for (int i = 0; i < Apis.SERVICES.size(); i++) {
            edited = edited.replace(
                    "http://127.0.0.1:" + CurlTutorial.PORTS.get(i) + "/",
                    apis.addresses().get(Apis.SERVICES.get(i)) + "/");
        }
        return edited;
    }

    @Test
    void deletingTheSimulatedFleetAlsoDeletesItInLicensingService() {
        assertThat(apis.send("licensing-service", "GET", "/api/v1/fleets/lab", "")
                        .statusCode())
                .isEqualTo(404);
    }

    @Test
    void deletingARealFleetAlsoDeletesItInLicensingService() {
        String fleet = "/api/v1/fleets/deleted";
        assertThat(apis.send("licensing-service", "PUT", fleet, "{}").statusCode())
                .isEqualTo(201);
        assertThat(apis.send("patch-service", "PUT", fleet, "{}").statusCode()).isLessThan(300);

        assertThat(apis.send("patch-service", "DELETE", fleet, "").statusCode()).isEqualTo(204);

        assertThat(apis.send("licensing-service", "GET", fleet, "").statusCode())
                .isEqualTo(404);
    }

    @Test
    void aRealFleetIsPatchedWithCurl(@TempDir Path folder) throws IOException, InterruptedException {
        String token = SharedStack.token(SharedStack.CLI);

        List<String> sent = CurlTutorial.follow(
                "docs/curl.md",
                folder,
                commands -> commands.startsWith("hotfleet up") ? "TOKEN=" + token : withOwnAddresses(commands));

        assertThat(sent).anyMatch(request -> request.endsWith("/fleets/branch/reports"));
    }

    @ParameterizedTest
    @FieldSource("io.hotfleet.system.api.Apis#SERVICES")
    void openApiDescribesEveryParameterAndFieldOfThePagesOperations(String service) {
        JsonNode document =
                Json.parse(apis.send(service, "GET", Apis.DOCUMENT, "").body());
        List<JsonNode> operations = requests.stream()
                .filter(request -> request.contains(apis.addresses().get(service) + "/"))
                .map(request -> operation(document, request))
                .toList();

        assertDescribed(service, document, operations);
    }

    @ParameterizedTest
    @ValueSource(strings = {"scenarios.*", "stress-tests", "fleets/[^/]+", "fleets/[^/]+/nodes.*"})
    void openApiDescribesEveryParameterAndFieldOfSimulations(String paths) {
        JsonNode document =
                Json.parse(apis.send("node-simulator", "GET", Apis.DOCUMENT, "").body());
        List<JsonNode> operations = document.path("paths").properties().stream()
                .filter(item -> item.getKey().matches("/api/v1/" + paths))
                .flatMap(item -> item.getValue().findParents("operationId").stream())
                .toList();

        assertDescribed("node-simulator", document, operations);
    }

    private static void assertDescribed(String service, JsonNode document, List<JsonNode> operations) {
        Set<String> missing = new TreeSet<>();
        for (JsonNode operation : operations) {
            String id = operation.path("operationId").asText();
            operation
                    .path("parameters")
                    .valueStream()
                    .filter(parameter -> !parameter.has("description"))
                    .forEach(parameter ->
                            missing.add(id + "." + parameter.path("name").asText()));
            addUndescribedFields(id, operation, missing);
            for (String schema : schemas(document, operation, new HashSet<>())) {
                addUndescribedFields(schema.replaceFirst(".*/", ""), document.at(schema.substring(1)), missing);
            }
        }

        assertThat(operations).isNotEmpty();
        assertThat(missing)
                .as("keys that descriptions.properties of %s lacks", service)
                .isEmpty();
    }

    private static JsonNode operation(JsonNode document, String request) {
        String[] words = request.split(" ", 2);
        String path = URI.create(words[1]).getPath();
        return document.path("paths").properties().stream()
                .filter(item -> path.matches(item.getKey().replaceAll("\\{\\w+}", "[^/]+")))
                .map(item -> item.getValue().path(words[0].toLowerCase(Locale.ROOT)))
                .filter(JsonNode::isObject)
                .findFirst()
                .orElseThrow(() -> new AssertionError("no operation for " + request));
    }

    /// The references to the schemas that a part of the document uses, directly or not.
    private static Set<String> schemas(JsonNode document, JsonNode part, Set<String> found) {
        for (String reference : part.findValuesAsText("$ref")) {
            if (found.add(reference)) {
                schemas(document, document.at(reference.substring(1)), found);
            }
        }
        return found;
    }

    private static void addUndescribedFields(String owner, JsonNode part, Set<String> missing) {
        part.findValues("properties")
                .forEach(fields -> fields.forEachEntry((name, field) -> {
                    if (field.findValue("description") == null) {
                        missing.add(owner + "." + name);
                    }
                }));
    }
}
