package io.hotfleet.system.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.Tutorial;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The commands of the README and of the tutorials that need no stack. `ApplyTest` runs the first rollout, and
/// `CommandBlock` lists the remaining commands.
@Tag("essential")
class GettingStartedTest {
    @TempDir
    private static Path home;

    @TempDir
    private Path folder;

    @Test
    void theReadmeFindsTheDangerAndRehearses() throws IOException {
        assertThat(follow("README.md"))
                .anyMatch(line -> line.startsWith("stress "))
                .anyMatch(line -> line.startsWith("rehearse "));
    }

    @Test
    void anInventoryLeadsToAWorkList() throws IOException {
        follow("docs/getting-started.md");

        assertThat(folder.resolve("work.xlsx")).isNotEmptyFile();
        assertThat(folder.resolve("fix.ps1")).content().contains("APP-01");
    }

    @Test
    void aNewFleetFileCanBeRehearsed() throws IOException {
        follow("docs/rehearse.md");

        assertThat(folder.resolve("report.html")).content().contains("Forecast");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "applications",
                "bad-update",
                "clusters",
                "deadlines",
                "hosts",
                "pace",
                "rings",
                "rules",
                "stress",
                "undo"
            })
    void aPageAboutRulesShowsWhatItsExamplePrints(String page) throws IOException {
        assertThat(follow("docs/" + page + ".md")).isNotEmpty();
    }

    private List<String> follow(String page) throws IOException {
        Cli cli = new Cli(home, null);
        return Tutorial.follow(page, folder, arguments -> {
            Cli.Result result = cli.run(arguments);
            assertThat(result.exitCode())
                    .as("%s: %s", List.of(arguments), result.err())
                    .isZero();
            return result.out() + "\n" + String.join("\n", result.err());
        });
    }
}
