package io.hotfleet.cli.command;

import static io.hotfleet.cli.command.InProcess.example;
import static io.hotfleet.cli.command.InProcess.json;
import static io.hotfleet.cli.command.InProcess.run;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.cli.command.InProcess.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Output formats, diagnostics and exit codes of the commands that read inventory files.
class FileCommandsTest {
    private static final String AT = "--at=2025-11-20";

    @TempDir
    private Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"check", "compliance"})
    void oneRunWritesEveryFormat(String command) {
        String fleet = example("mixed.yaml");
        Path json = folder.resolve("out.json");
        Path csv = folder.resolve("out.csv");

        Result all = run(command, fleet, AT, "--json=" + json, "--csv=" + csv);

        assertThat(all.out()).isEqualTo(run(command, fleet, AT).out()).contains("mixed");
        assertThat(json).hasContent(run(command, fleet, AT, "--json=-").out());
        assertThat(csv).hasContent(run(command, fleet, AT, "--csv=-").out());
    }

    @ParameterizedTest
    @ValueSource(strings = {"check", "compliance"})
    void jsonHasEachWarningAsADiagnosticWithAllItsMachines(String command) throws IOException {
        String fleet = fleet("{name: \"web-[1-9]\", roles: [wsuss]}");

        JsonNode report = json(run(command, fleet, AT, "--json=-").out());

        assertThat(report.path("warnings")).hasSize(1);
        assertThat(report.at("/warnings/0").asText()).contains("wsuss").doesNotContain("web-9");
        assertThat(report.path("diagnostics")).hasSize(1);
        assertThat(report.at("/diagnostics/0/code").asText()).isEqualTo("ROLE_UNKNOWN");
        assertThat(report.at("/diagnostics/0/machines")).hasSize(9);
    }

    @Test
    void warningsGoToStandardErrorWhenCsvGoesToStandardOutput() throws IOException {
        Result result = run("check", fleet("{name: a, kb: KB9999999}"), AT, "--csv=-");

        assertThat(result.out()).startsWith("fleet,machine,");
        assertThat(result.err())
                .containsExactly(
                        "hotfleet: windows-server-2025: KB9999999 is not in the catalogue, so the track is unknown: a");
    }

    @ParameterizedTest(name = "{0}: exit code {1}")
    @CsvSource({"KB5068966, 0", "KB5066835, 1", "KB9999999, 1"})
    void complianceFailsOnRequestUnlessEveryMachineIsCompliant(String kb, int exitCode) throws IOException {
        String fleet = fleet("{name: a, kb: KB5068966}, {name: b, kb: " + kb + "}");

        assertThat(run("compliance", fleet, AT, "--fail").exitCode()).isEqualTo(exitCode);
        assertThat(run("compliance", fleet, AT).exitCode()).isZero();
    }

    @Test
    void unreadableFileIsSkippedUnlessStrict() throws IOException {
        String fleet = fleet("{name: a}");
        String broken = Files.writeString(folder.resolve("broken.json"), "[{").toString();

        Result lenient = run("check", fleet, broken, AT, "--json=-");
        Result strict = run("check", fleet, broken, AT, "--strict");

        assertThat(lenient.exitCode()).isZero();
        assertThat(json(lenient.out()).path("diagnostics").findValuesAsText("severity"))
                .contains("ERROR");
        assertRejected(strict, "broken.json");
    }

    @ParameterizedTest
    @ValueSource(strings = {"check", "compliance"})
    void invalidFleetIsRejectedInOneLine(String command) throws IOException {
        assertRejected(run(command, fleet("{name: a, colour: red}")), "colour");
        assertRejected(run(command, fleet("")), "machine");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1999-12-31", "2100-01-01", "+999999999-01-01"})
    void dayOutsideThisCenturyIsRejected(String day) {
        assertRejected(run("check", example("contoso.yaml"), "--at=" + day), "2000 to 2099");
    }

    private String fleet(String servers) throws IOException {
        return Files.writeString(folder.resolve("fleet.yaml"), "fleet: f\nservers: [" + servers + "]\n")
                .toString();
    }

    private static void assertRejected(Result result, String cause) {
        assertThat(result.exitCode()).as("%s", result.err()).isEqualTo(2);
        assertThat(result.out()).isEmpty();
        assertThat(result.err())
                .singleElement()
                .asString()
                .startsWith("hotfleet: ")
                .contains(cause);
    }
}
