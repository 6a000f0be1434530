package io.hotfleet.system.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.system.stack.Json;
import io.hotfleet.system.stack.SharedStack;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What a package lacks most easily, above all a native executable: resources that are named at run time, and types of
/// bodies that no endpoint names.
@ExtendWith(SharedStack.class)
class PackagedTest {

    @ParameterizedTest
    @ValueSource(strings = {"fleet", "report"})
    void aSchemaIsThere(String name) throws Exception {
        HttpResponse<String> schema = get("node-simulator", "/api/v1/schemas/" + name);

        assertThat(schema.statusCode()).isEqualTo(200);
        assertThat(Json.parse(schema.body()).has("$schema")).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"licensing-service", "patch-service"})
    void aProblemHasItsBody(String service) throws Exception {
        HttpResponse<String> missing = get(service, "/api/v1/fleets/nobodys");

        JsonNode problem = Json.parse(missing.body());
        assertThat(missing.statusCode()).isEqualTo(404);
        assertThat(problem.path("status").asInt()).isEqualTo(404);
        assertThat(problem.path("title").asText()).isNotEmpty();
    }

    @Test
    void theCatalogueIsThere() throws Exception {
        HttpResponse<String> releases = get("patch-service", "/api/v1/releases");

        assertThat(Json.parse(releases.body()).path("items")).isNotEmpty();
    }

    private static HttpResponse<String> get(String service, String path) throws IOException, InterruptedException {
        try (HttpClient http = HttpClient.newHttpClient()) {
            URI page = URI.create(SharedStack.url(service) + path);
            return http.send(
                    HttpRequest.newBuilder(page)
                            .header("Authorization", "Bearer " + SharedStack.token(SharedStack.CLI))
                            .build(),
                    BodyHandlers.ofString());
        }
    }
}
