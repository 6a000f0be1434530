package io.hotfleet.system.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.system.stack.OwnStack;
import io.hotfleet.system.stack.SharedStack;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A program that was written for a release works with today's command line and services.
@ExtendWith(SharedStack.class)
class ReleasedInterfacesTest {
    private static final Duration LONGEST_ROUND = Duration.ofSeconds(30);

    /// The response to a write has these only until the next round. The reads after it are checked for them.
    private static final Pattern DETAIL_OF_A_WAIT = Pattern.compile("/waitingFor/(until|message/arguments\\[])");

    private static Client client;

    @BeforeAll
    static void connect() {
        client = new Client(SharedStack.CLI);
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
            removed.addAll(PublicNames.removed(released, surface.apply(service, client.openApi(service))));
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
                    folder.resolve(service + ".json"), client.openApi(service).toString());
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
        JsonNode document = client.openApi("patch-service");
        Path before = Files.writeString(folder.resolve("before.json"), document.toString());
        ((ObjectNode) document.at("/components/schemas/Problem/properties/status")).put("type", "string");
        Path after = Files.writeString(folder.resolve("after.json"), document.toString());

        assertThat(oasdiff.breaks("patch-service", before, after)).anyMatch(line -> line.contains("type-changed"));
    }

    @ParameterizedTest
    @MethodSource("io.hotfleet.system.compatibility.Release#all")
    void recordedCallsHaveTheSameStatusAndFields(Release release) throws IOException {
        List<Step> calls = Step.listOf(release.json("calls.json"));
        List<String> differences = new ArrayList<>();
        for (Step step : calls) {
            List<String> missing = missingFields(release, step);
            if (!missing.isEmpty() && differences.isEmpty() && step.isRead()) {
                missing = missingAfterNextRound(release, step);
            }
            differences.addAll(missing);
        }

        assertThat(calls).isNotEmpty();
        assertThat(differences).isEmpty();
    }

    /// Some fields appear only when the scheduler has seen the preceding write.
    private static List<String> missingAfterNextRound(Release release, Step read) throws IOException {
        try {
            return await().atMost(LONGEST_ROUND)
                    .pollInterval(OwnStack.POLL_INTERVAL)
                    .pollInSameThread()
                    .until(() -> missingFields(release, read), List::isEmpty);
        } catch (ConditionTimeoutException e) {
            return missingFields(release, read);
        }
    }

    private static List<String> missingFields(Release release, Step step) throws IOException {
        JsonNode response = client.run(step);
        Set<String> shape = Responses.shape(response, step.texts("same"));
        return release.unlisted(step.texts("shape").stream()
                .filter(line -> !shape.contains(line))
                .filter(line -> step.isRead() || !DETAIL_OF_A_WAIT.matcher(line).find())
                .map(line -> "call: %s lacks %s; status %s".formatted(step.name(), line, response.path("status")))
                .toList());
    }
}
