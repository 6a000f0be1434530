package io.hotfleet.system.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.Json;
import io.hotfleet.system.stack.SharedStack;
import java.io.IOException;
import java.io.Reader;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What the packaged OpenAPI documents tell readers and generated clients.
@ExtendWith(SharedStack.class)
class DescriptionsTest {
    private static final String FORM = "/requestBody/content/multipart~1form-data/schema/properties";
    private static final Map<String, JsonNode> DOCUMENTS = new HashMap<>();

    @BeforeAll
    static void readDocuments() {
        Apis apis = Apis.of(SharedStack.CLI);
        for (String service : Apis.SERVICES) {
            HttpResponse<String> document = apis.send(service, "GET", Apis.DOCUMENT, "");
            DOCUMENTS.put(service, Json.parse(document.body()));
        }
    }

    @ParameterizedTest
    @FieldSource("io.hotfleet.system.api.Apis#SERVICES")
    void everyTextOfAServiceIsPublished(String service) throws IOException {
        Properties texts = texts(service);
        texts.remove("internal");

        assertThat(DOCUMENTS.get(service).findValuesAsText("description"))
                .containsAll(texts.values().stream().map(String::valueOf).toList());
    }

    @ParameterizedTest
    @FieldSource("io.hotfleet.system.api.Apis#SERVICES")
    void operationsThatOnlyServicesCallHaveTheirOwnDocument(String service) throws IOException {
        String[] internal = texts(service).getProperty("internal").split(" +", -1);
        HttpResponse<String> document = Apis.of(SharedStack.CLI).send(service, "GET", Apis.INTERNAL_DOCUMENT, "");

        assertThat(Json.parse(document.body()).findValuesAsText("operationId")).containsExactlyInAnyOrder(internal);
        assertThat(DOCUMENTS.get(service).findValuesAsText("operationId")).doesNotContain(internal);
    }

    @ParameterizedTest
    @FieldSource("io.hotfleet.system.api.Apis#SERVICES")
    void documentBeginsWithRequestsThatItDescribes(String service) {
        String introduction = DOCUMENTS.get(service).at("/info/description").asText();

        assertThat(Pattern.compile("(?m)^\\d\\. `(\\w+) (\\S+)`")
                        .matcher(introduction)
                        .results())
                .hasSizeGreaterThan(3)
                .allMatch(request -> DOCUMENTS
                        .get(service)
                        .path("paths")
                        .path(request.group(2))
                        .has(request.group(1).toLowerCase(Locale.ROOT)));
    }

    @ParameterizedTest
    @FieldSource("io.hotfleet.system.api.Apis#SERVICES")
    void documentNamesItsServer(String service) {
        assertThat(DOCUMENTS.get(service).at("/servers/0/url").asText()).isEqualTo("/");
    }

    @ParameterizedTest
    @ValueSource(strings = {"patch-service", "node-simulator"})
    void flagsOfApplyAreBooleans(String service) {
        JsonNode form = operation(service, "post", "/api/v1/apply").at(FORM);

        assertThat(List.of("dryRun", "prune", "anyTime", "simulate"))
                .extracting(flag -> form.path(flag).path("type").asText())
                .containsOnly("boolean");
    }

    /// openapi-python-client parses the first type that is JSON, text or `application/octet-stream`.
    @Test
    void readsHaveATypeThatGeneratedClientsParse() {
        assertThat(types("/api/v1/fleets/{fleet}/changes")).startsWith("application/json");
        assertThat(types("/api/v1/fleets/{fleet}/fleet.yaml")).anyMatch(type -> type.startsWith("text/yaml"));
        assertThat(types("/api/v1/packages/{digest}")).contains("application/octet-stream");
        assertThat(types("/api/v1/packages/{product}/{kb}")).contains("application/octet-stream");
    }

    private static List<String> types(String path) {
        return operation("patch-service", "get", path).at("/responses/200/content").properties().stream()
                .map(Map.Entry::getKey)
                .toList();
    }

    private static JsonNode operation(String service, String method, String path) {
        return DOCUMENTS.get(service).path("paths").required(path).required(method);
    }

    private static Properties texts(String service) throws IOException {
        Properties texts = new Properties();
        try (Reader file =
                Files.newBufferedReader(Cli.ROOT.resolve(service + "/src/main/resources/descriptions.properties"))) {
            texts.load(file);
        }
        return texts;
    }
}
