package io.hotfleet.system.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.system.stack.SharedStack;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// A program that was written for the newest release works with today's command line and services, or the changelog has
/// its upgrade step.
@ExtendWith(SharedStack.class)
@Tag("essential")
class ReleasedInterfacesTest {
    /// Today's OpenAPI document of each service.
    private static final Map<String, JsonNode> DOCUMENTS = new HashMap<>();

    private static Client client;
    private static Release release;
    private static Breaks breaks;

    @BeforeAll
    static void connect() throws IOException {
        release = Release.newest();
        breaks = Breaks.ofCheckout();
        client = new Client(SharedStack.CLI);
        Client.SERVICES.forEach(service -> DOCUMENTS.put(service, client.openApi(service)));
        // The recorded stacks had imported a release, which creates a metric. Importing a known one changes nothing.
        JsonNode known =
                client.call("patch-service GET /api/v1/releases?limit=1", null).at("/body/items");
        client.call("patch-service POST /api/v1/releases", known);
    }

    @Test
    void commandsAndOptionsRemain() throws IOException {
        List<String> released = release.lines("commands.txt");

        Set<String> today = Commands.describe(SharedStack.CLI, released);

        assertThat(released).isNotEmpty();
        assertThat(breaks.withoutStep(PublicNames.removed(released, today))).isEmpty();
    }

    @Test
    void operationsFieldsAndEnumValuesRemain() throws IOException {
        List<String> removed = new ArrayList<>();
        for (String service : Client.SERVICES) {
            Set<String> released = ApiSurface.of(service, release.json("openapi/" + service + ".json"));
            assertThat(released).isNotEmpty();
            removed.addAll(PublicNames.removed(released, ApiSurface.of(service, DOCUMENTS.get(service))));
        }

        assertThat(breaks.withoutStep(removed)).isEmpty();
    }

    @Test
    void oasdiffFindsNoIncompatibleChange(@TempDir Path folder) throws IOException, InterruptedException {
        Oasdiff oasdiff = Oasdiff.findOrSkip();
        List<String> found = new ArrayList<>();
        for (String service : Client.SERVICES) {
            Path today = Files.writeString(
                    folder.resolve(service + ".json"), DOCUMENTS.get(service).toString());
            found.addAll(oasdiff.breaks(service, release.file("openapi/" + service + ".json"), today));
        }

        assertThat(breaks.withoutStep(found)).isEmpty();
    }

    @Test
    void oasdiffReportsAChangedType(@TempDir Path folder) throws IOException, InterruptedException {
        Oasdiff oasdiff = Oasdiff.findOrSkip();
        JsonNode document = DOCUMENTS.get("patch-service").deepCopy();
        Path before = Files.writeString(folder.resolve("before.json"), document.toString());
        ((ObjectNode) document.at("/components/schemas/Problem/properties/status")).put("type", "string");
        Path after = Files.writeString(folder.resolve("after.json"), document.toString());

        assertThat(oasdiff.breaks("patch-service", before, after)).anyMatch(line -> line.contains("type-changed"));
    }

    @Test
    void recordedCallsHaveTheSameStatusAndFields() throws IOException {
        List<Step> recorded = Step.listOf(release.json("calls.json"));

        assertThat(recorded).isNotEmpty();
        assertThat(new CallScript(client, breaks).replay(recorded)).isEmpty();
    }
}
