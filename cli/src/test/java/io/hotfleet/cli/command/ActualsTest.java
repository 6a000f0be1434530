package io.hotfleet.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The example of docs/report.md.
class ActualsTest {
    private static final String EXAMPLES = InProcess.ROOT.resolve("examples/actuals") + "/";

    @TempDir
    private Path folder;

    @Test
    void eachDifferenceGetsItsCause() throws IOException {
        String report = folder.resolve("predicted.json").toString();
        Path json = folder.resolve("actuals.json");
        Path csv = folder.resolve("actuals.csv");
        InProcess.run(
                "rehearse", EXAMPLES + "fleet.yaml", "--from=2025-11", "--to=2025-11", "--detail", "--json=" + report);

        InProcess.Result result = InProcess.run(
                "actuals",
                report,
                EXAMPLES + "history.csv",
                EXAMPLES + "installations.json",
                "--json=" + json,
                "--csv=" + csv);

        assertThat(result.out())
                .as("%s", result.err())
                .contains("1 of 6 machine-months with a history went as predicted (16.7%)");
        assertThat(InProcess.json(Files.readString(json)).findValuesAsText("outcome"))
                .containsExactly(
                        "AS_PREDICTED",
                        "LATE",
                        "FAILED",
                        "OFF_TRACK",
                        "OTHER_WINDOW",
                        "RESTARTED_BY_DOTNET",
                        "NO_HISTORY");
        assertThat(Files.readAllLines(csv).get(4))
                .contains("web-4,2025-11,OFF_TRACK,KB5068966,", "KB5070881 took it off");
    }

    @Test
    void aReportWithoutDetailIsBadInput() {
        InProcess.Result result = InProcess.run(
                "actuals",
                InProcess.ROOT.resolve("testing/contract/simulator/report.json").toString(),
                EXAMPLES + "history.csv");

        assertThat(result.exitCode()).isEqualTo(2);
        assertThat(result.err()).anyMatch(line -> line.contains("rehearse --detail"));
    }
}
