package io.hotfleet.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.inventory.vendor.VendorFiles;
import io.hotfleet.stack.Home;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RehearseCommandTest {
    /// A heading of two lines, then the verdict.
    private static final int VERDICT_LINES = 11;

    private static final String CONTOSO = InProcess.example("contoso.yaml");

    @TempDir
    private Path folder;

    @Test
    void writesEveryFormatAndPrintsTheVerdict() throws IOException {
        InProcess.Result result = InProcess.run(
                "rehearse",
                CONTOSO,
                "--from=2025-01",
                "--quiet",
                "--json=" + folder.resolve("r.json"),
                "--csv=" + folder.resolve("r.csv"),
                "--html=" + folder.resolve("r.html"));

        assertThat(result.exitCode()).isZero();
        assertThat(result.err()).isEmpty();
        assertThat(result.out().lines().limit(VERDICT_LINES).collect(Collectors.joining(" ")))
                .contains("124 of 134 servers can be hotpatched", "10 more once the work list is done")
                .contains("saves 992 restarts", "USD 9,796.65");
        assertThat(folder.resolve("r.json"))
                .hasSameBinaryContentAs(InProcess.ROOT.resolve("testing/contract/simulator/report.json"));
        assertThat(Files.readString(folder.resolve("r.csv"))).contains("HOTPATCH_AFTER_FIXES");
        assertThat(Files.readString(folder.resolve("r.html"))).contains("992", "<svg");
        assertThat(folder.toFile().list()).hasSize(3);
    }

    @Test
    void importedPackagesCauseAWarning() throws IOException {
        Path vendor = Files.createDirectories(Home.current().folder().resolve("vendor"));
        Path marker = Files.write(vendor.resolve(VendorFiles.IMPORTED_PACKAGES), new byte[0]);
        try {
            InProcess.Result result = InProcess.run("rehearse", CONTOSO, "--to=2025-01", "--quiet");

            assertThat(result.exitCode()).isZero();
            assertThat(result.err()).singleElement().asString().contains("packages were imported", "--server");
        } finally {
            Files.delete(marker);
        }
    }

    @Test
    void withoutAPeriodItRehearsesTheComingYear() {
        assertThat(InProcess.run("rehearse", CONTOSO).out())
                .contains("Forecast:")
                .isEqualTo(InProcess.run("rehearse", CONTOSO, "--next").out());
    }

    @Test
    void theTextCanBeGerman() {
        assertThat(InProcess.run("rehearse", CONTOSO, "--from=2025-01", "--lang=de")
                        .out())
                .startsWith("Probelauf für contoso, 2025")
                .contains("Am 2025-01-01 hotpatchfähig: 124 von 134 Servern", "9.796,65");
    }

    @Test
    void everyOptionReachesTheReport() {
        JsonNode report = InProcess.json(InProcess.run(
                        "rehearse",
                        InProcess.example("actuals/fleet.yaml"),
                        "--from=2026-05",
                        "--to=2027-02",
                        "--seed=7",
                        "--runs=11",
                        "--price-plan=it-administrator-2025-03",
                        "--releases=" + InProcess.example("releases-may-baseline.json"),
                        "--detail",
                        "--strict",
                        "--json=-")
                .out());

        assertThat(report.path("to").asText()).isEqualTo("2027-02");
        assertThat(report.path("seed").asInt()).isEqualTo(7);
        assertThat(report.path("pricePlan").asText()).isEqualTo("it-administrator-2025-03");
        assertThat(report.at("/strategies/HOTPATCH/forecast/runs").asInt()).isEqualTo(11);
        assertThat(report.at("/strategies/HOTPATCH/months/0/month").asText()).isEqualTo("2026-05");
        assertThat(report.at("/strategies/HOTPATCH/months/0/kind").asText()).isEqualTo("BASELINE");
        assertThat(report.path("machinesInDetail")).isNotEmpty();
    }
}
