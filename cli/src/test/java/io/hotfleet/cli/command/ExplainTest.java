package io.hotfleet.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Why single machines can hotpatch, or cannot.
class ExplainTest {
    private static final String CASES =
            InProcess.ROOT.resolve("core/inventory/src/test/resources/cases").toString();
    private static final String FLEET = CASES + "/c10-offtrack.fleet.yaml";
    private static final String UPDATES = CASES + "/c10-offtrack-dotnet.hotfix.json";

    @Test
    void tellsTheUpdateThatDecidesAndWhatToDo() {
        InProcess.Result result =
                InProcess.run("explain", "MUC-APP02", FLEET, UPDATES, "--at", "2025-11-15", "--json", "-");

        assertThat(result.exitCode()).as("said: %s", result.err()).isZero();
        JsonNode one = InProcess.json(result.out()).get(0);
        assertThat(one.path("status").asText()).isEqualTo("BLOCKED");
        assertThat(one.path("track").path("answer").asText()).isEqualTo("off");
        assertThat(one.path("track").path("history"))
                .filteredOn(row -> row.path("decides").asBoolean())
                .extracting(row ->
                        row.path("kb").asText() + " " + row.path("effect").asText())
                .containsExactly("KB5070881 BREAKS");
        assertThat(one.path("next").path("gate").asText()).isEqualTo("BASELINE");
        assertThat(one.path("facts"))
                .filteredOn(fact -> fact.path("fact").asText().equals("vbs"))
                .singleElement()
                .satisfies(fact -> assertThat(
                                fact.path("told").get(0).path("place").asText())
                        .isEqualTo("defaults of the fleet files"));
    }

    @Test
    void readsAsText() {
        InProcess.Result result = InProcess.run("explain", "muc-app02", FLEET, UPDATES, "--at", "2025-11-15");

        assertThat(result.exitCode()).as("said: %s", result.err()).isZero();
        assertThat(result.out())
                .startsWith("muc-app02 at 2025-11-15T00:00:00Z")
                .contains(
                        "muc-app02 cannot be hotpatched",
                        "KB5070881 breaks the track",
                        "off the hotpatch track. The deciding update is KB5070881.",
                        "Facts and their sources");
    }

    @Test
    void tellsTheKnownIssuesOfWhatIsInstalled(@TempDir Path folder) throws IOException {
        Path fleet = Files.writeString(folder.resolve("farm.yaml"), """
                fleet: farm
                defaults: {hotpatching: enabled}
                servers:
                  - {name: rds-1, kb: KB5122871, roles: [rds]}
                  - {name: rds-2, kb: KB5122871, roles: [rds], updateSource: wsus}
                  - {name: web-1, kb: KB5122871}
                  - {name: mail-1, kb: KB5131077, roles: [exchange]}
                """);

        InProcess.Result result = InProcess.run(
                "explain", "rds-1", "rds-2", "web-1", "mail-1", fleet.toString(), "--at", "2026-11-28", "--json", "-");

        assertThat(result.exitCode()).as("said: %s", result.err()).isZero();
        assertThat(InProcess.json(result.out()))
                .extracting(one -> one.path("machine").asText() + issues(one))
                .containsExactly(
                        "rds-1 KB5122871 KB5129235 no",
                        "rds-2 KB5122871 KB5129235 yes",
                        "web-1",
                        "mail-1 KB5126646 KB5131080 yes");
    }

    private static String issues(JsonNode one) {
        StringBuilder text = new StringBuilder();
        for (JsonNode issue : one.path("knownIssues")) {
            JsonNode cure = issue.path("fixedBy").get(0);
            text.append(' ').append(issue.path("kb").asText());
            text.append(' ').append(cure.path("kb").asText());
            text.append(' ').append(cure.path("offered").asText());
        }
        return text.toString();
    }

    @Test
    void aMachineThatNoFileNamesIsBadInput() {
        InProcess.Result result = InProcess.run("explain", "nobody", FLEET);

        assertThat(result.exitCode()).isEqualTo(2);
        assertThat(result.err()).containsExactly("hotfleet: 'nobody' is not a machine in these files.");
    }
}
