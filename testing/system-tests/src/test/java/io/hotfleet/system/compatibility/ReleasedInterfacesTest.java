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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A program that was written for a release works with today's command line and services.
@ExtendWith(SharedStack.class)
@Tag("essential")
class ReleasedInterfacesTest {
    /// Today's OpenAPI document of each service.
    private static final Map<String, JsonNode> DOCUMENTS = new HashMap<>();

    private static Client client;

    @BeforeAll
    static void connect() {
        client = new Client(SharedStack.CLI);
        Client.SERVICES.forEach(service -> DOCUMENTS.put(service, client.openApi(service)));
        // The recorded stacks had imported a release, which creates a metric. Importing a known one changes nothing.
        JsonNode known =
                client.call("patch-service GET /api/v1/releases?limit=1", null).at("/body/items");
        client.call("patch-service POST /api/v1/releases", known);
    }

    @Test
    void commandsAndOptionsRemain() throws IOException {
        List<String> ofAllReleases = new ArrayList<>();
        for (Release release : Release.all()) {
            ofAllReleases.addAll(release.lines("commands.txt"));
        }

        Set<String> today = Commands.describe(SharedStack.CLI, ofAllReleases);

        assertThat(ofAllReleases).isNotEmpty();
        for (Release release : Release.all()) {
            assertThat(release.unlisted(PublicNames.removed(release.lines("commands.txt"), today)))
                    .as("commands of %s", release)
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @MethodSource("io.hotfleet.system.compatibility.Release#all")
    void operationsFieldsAndEnumValuesRemain(Release release) throws IOException {
        assertThat(removedFromDocuments(release, ApiSurface::of)).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("releasesWithExactSchemas")
    void generatedClientsKeepTheirNamesAndTheOrderOfTheirArguments(Release release) throws IOException {
        assertThat(removedFromDocuments(release, ClientSurface::of))
                .as("docs/releasing.md describes the repairs")
                .isEmpty();
    }

    private static List<String> removedFromDocuments(Release release, BiFunction<String, JsonNode, Set<String>> surface)
            throws IOException {
        List<String> removed = new ArrayList<>();
        for (String service : Client.SERVICES) {
            Set<String> released = surface.apply(service, release.json("openapi/" + service + ".json"));
            assertThat(released).isNotEmpty();
            removed.addAll(PublicNames.removed(released, surface.apply(service, DOCUMENTS.get(service))));
        }
        return release.unlisted(removed);
    }

    @ParameterizedTest
    @MethodSource("releasesWithExactSchemas")
    void oasdiffFindsNoIncompatibleChange(Release release, @TempDir Path folder)
            throws IOException, InterruptedException {
        Oasdiff oasdiff = Oasdiff.findOrSkip();
        List<String> breaks = new ArrayList<>();
        for (String service : Client.SERVICES) {
            Path today = Files.writeString(
                    folder.resolve(service + ".json"), DOCUMENTS.get(service).toString());
            breaks.addAll(oasdiff.breaks(service, release.file("openapi/" + service + ".json"), today));
        }

        assertThat(release.unlisted(breaks)).isEmpty();
    }

    /// The documents of format 1 omit limits, nulls and required fields that its services had.
    static List<Release> releasesWithExactSchemas() throws IOException {
        List<Release> releases = new ArrayList<>();
        for (Release release : Release.all()) {
            if (release.format() > 1) {
                releases.add(release);
            }
        }
        return releases;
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
        Map<Release, List<Step>> recorded = new LinkedHashMap<>();
        for (Release release : Release.all()) {
            recorded.put(release, Step.listOf(release.json("calls.json")));
        }

        List<String> differences = new ArrayList<>();
        for (CallScript script : CallScript.covering(recorded)) {
            differences.addAll(script.replay(client));
        }

        assertThat(recorded.values()).noneMatch(List::isEmpty);
        assertThat(differences).isEmpty();
    }
}
