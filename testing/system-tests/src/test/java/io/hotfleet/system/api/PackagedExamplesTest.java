package io.hotfleet.system.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.Json;
import io.hotfleet.system.stack.SharedStack;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// A service's own tests cannot show this, because packaging builds the OpenAPI document with other class loaders.
@ExtendWith(SharedStack.class)
class PackagedExamplesTest {
    @Test
    void packagedDocumentsHaveTheExamplesOfRequestsAndResponses() throws IOException {
        Apis apis = Apis.of(SharedStack.CLI);
        for (String service : Apis.SERVICES) {
            Map<String, JsonNode> operations = new HashMap<>();
            Stream.of(Apis.DOCUMENT, Apis.INTERNAL_DOCUMENT)
                    .map(document ->
                            Json.parse(apis.send(service, "GET", document, "").body()))
                    .flatMap(document -> document.findParents("operationId").stream())
                    .forEach(operation ->
                            operations.put(operation.path("operationId").asText(), operation));

            assertThat(examples(service, "requests.json").properties())
                    .isNotEmpty()
                    .allSatisfy(examples -> assertThat(operations
                                    .get(examples.getKey())
                                    .at("/requestBody/content/application~1json/examples")
                                    .findValues("value"))
                            .containsAll(examples.getValue()));
            assertThat(examples(service, "answers.json").properties())
                    .isNotEmpty()
                    .allSatisfy(example -> assertThat(operations
                                    .get(example.getKey())
                                    .path("responses")
                                    .findValues("example"))
                            .isNotEmpty());
        }
    }

    private static JsonNode examples(String service, String file) throws IOException {
        return Json.parse(Files.readString(Cli.ROOT.resolve(service + "/src/main/resources/" + file)));
    }
}
