package io.hotfleet.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The policy of `docs/deadlines.md`.
class ThreeDaysTest {
    private static final Path EXAMPLE = Path.of("../examples/three-days.yaml");

    @ParameterizedTest
    @CsvSource({"2026-10, 2026-10-16T17:00:00Z, 60", "2026-12, 2026-12-11T18:00:00Z, 24"})
    void allSixtyServersAreUpdatedWithinThreeDays(String month, Instant due, int restarts) throws IOException {
        JsonNode plan = InProcess.json(InProcess.run("plan", EXAMPLE.toString(), "--month=" + month, "--json=-")
                .out());

        assertThat(plan.get("machines")
                        .valueStream()
                        .filter(entry -> entry.get("rollout").asText().equals(month + "-windows-server-2025")))
                .hasSize(60)
                .allMatch(entry -> Instant.parse(entry.get("end").asText()).isBefore(due));
        assertThat(plan.at("/totals/restarts").asInt()).isEqualTo(restarts);
        assertThat(plan.get("late")).isEmpty();
    }

    @Test
    void dotNetIsLateOnHotpatchedServersUnlessItGetsItsOwnRestart(@TempDir Path folder) throws IOException {
        for (String setting : List.of("with-restart", "install")) {
            String file = Files.writeString(folder.resolve("dotnet.yaml"), """
                    servers: [{name: hot}, {name: cold, vbs: configured}]
                    policy: {deadline: 14d, otherUpdates: %s}""".formatted(setting))
                    .toString();
            for (InProcess.Result result : List.of(
                    InProcess.run("plan", file, "--month=2026-05", "--json=-"),
                    InProcess.run("rehearse", file, "--from=2026-05", "--to=2026-07", "--json=-"))) {
                assertThat(InProcess.json(result.out())
                                .get("late")
                                .valueStream()
                                .map(late -> late.get("month").asText() + " "
                                        + late.get("cause").asText() + " "
                                        + late.at("/machines/0").asText()))
                        .isEqualTo(setting.equals("install") ? List.of() : List.of("2026-05 NEXT_RESTART hot"));
            }
        }
    }

    @Test
    void withSaturdayWindowsPlanAndRehearsalNameTheServersThatRestart(@TempDir Path folder) throws IOException {
        String file = Files.writeString(
                        folder.resolve("saturday.yaml"),
                        Files.readString(EXAMPLE).replace("thursday", "saturday"))
                .toString();

        for (InProcess.Result result : List.of(
                InProcess.run("plan", file, "--month=2026-12"),
                InProcess.run("rehearse", file, "--from=2026-12", "--to=2026-12"))) {
            assertThat(result.out().replaceAll("\\s+", " "))
                    .contains(
                            "Not on time for a deadline: 20 servers.",
                            "waiting for the maintenance window",
                            "Servers: dc-2, dc-3, dc-4, legacy-03",
                            "legacy-18, legacy-19");
        }
    }
}
