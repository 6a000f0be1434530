package io.hotfleet.domain.eligibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FactsTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    @Test
    void passingValuesPassEveryGate() {
        assertThat(Eligibility.decide(Facts.passing()).gates()).isEmpty();
    }

    @Test
    void jsonIsTypedOrderedAndOmitsUnknownFacts() throws IOException {
        Facts facts = new Facts(
                Map.of(Fact.ROLES, "dns,wsus", Fact.CORES, "8", Fact.OPT_IN, "false", Fact.VBS, Facts.UNKNOWN));

        String text = JSON.writeValueAsString(facts);

        assertThat(text).isEqualTo("{\"optIn\":false,\"cores\":8,\"roles\":[\"dns\",\"wsus\"]}");
        assertThat(JSON.readValue(text, Facts.class)).isEqualTo(facts);
    }

    @Test
    void factsOfALaterVersionAreIgnored() throws IOException {
        assertThat(JSON.readValue("{\"vbs\": \"off\", \"later\": 1}", Facts.class)
                        .values())
                .isEqualTo(Map.of(Fact.VBS, "off"));
    }

    @Test
    void unknownKbDiffersFromAnOmittedOneOnlyInFiles() {
        Facts omitted = Facts.passing();
        Facts unknown = omitted.withKb(Facts.UNKNOWN_KB);

        assertThat(omitted.kb()).isNull();
        assertThat(unknown.with(Fact.VBS, "off").kb()).isEqualTo(Facts.UNKNOWN_KB);
        assertThat(Facts.fromJson(unknown.json())).isEqualTo(unknown).isNotEqualTo(omitted);
        // licensing-service builds facts from maps, and stores them by their hash.
        assertThat(omitted.with(Fact.KB, Facts.UNKNOWN)).isEqualTo(omitted);
        assertThat(omitted.changesTo(unknown)).isEmpty();
    }

    @Test
    void measuredUpdatesDistinguishOtherwiseEqualFacts() {
        Facts measured = Facts.passing().withInstalled(new Installed(List.of(), "26100.6899"));

        assertThat(measured).isNotEqualTo(Facts.passing());
        assertThat(measured.recognised("KB5066835", "26100.6899"))
                .isEqualTo(Facts.passing().withKb("KB5066835"));
    }

    @Test
    void everyGateExceptTheBaselineIsOnARoute() {
        assertThat(Stream.of(Route.values())
                        .flatMap(route -> route.gates().stream())
                        .distinct())
                .containsExactlyInAnyOrderElementsOf(Gate.DECIDED_BY_FACTS);
    }

    @Test
    void documentationListsEveryFactAndTheGatesInOrder() throws IOException {
        assertThat(Files.readString(Path.of("../../docs/inputs.md")))
                .contains(Fact.WRITTEN.stream()
                        .map(fact -> "\n| `" + fact.json() + "`")
                        .toList());
        assertThat(Files.readString(Path.of("../../docs/gates.md")))
                .containsSubsequence(Stream.of(Gate.values())
                        .map(gate -> "\n| `" + gate + "` |")
                        .toList());
    }
}
