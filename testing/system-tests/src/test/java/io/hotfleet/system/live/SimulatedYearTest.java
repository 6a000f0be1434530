package io.hotfleet.system.live;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.inventory.vendor.VendorFiles;
import io.hotfleet.system.access.Api;
import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.SharedStack;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/// Three products go through the real releases of 2026 with `otherUpdates: with-restart`.
@ExtendWith(SharedStack.class)
@Tag("long")
@Tag("seeds")
class SimulatedYearTest {

    private static final YearMonth LAST = YearMonth.of(2026, 12);
    private static final YearMonth FIRST = YearMonth.of(2026, 1);
    private static final List<String> VERSIONS = List.of("2019", "2022", "2025");

    private final Catalogue catalogue = VendorFiles.shipped().catalogue();

    @AfterEach
    void deleteFleet() {
        succeed("fleet", "delete", "year", "--yes");
    }

    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES) // a simulated day takes about a second
    void dotNetSharesEachRestartAndTheReportAgreesWithTheNodes(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("fleet.yaml"), """
                fleet: year
                servers:
                  - {name: pilot-2019, product: windows-server-2019}
                  - {name: broad-2019, product: windows-server-2019}
                  - {name: pilot-2022, product: windows-server-2022-azure-edition}
                  - {name: broad-2022, product: windows-server-2022-azure-edition}
                  - {name: pilot-2025}
                  - {name: broad-2025}
                policy:
                  otherUpdates: with-restart
                  outOfBand: none
                  rings: [{name: pilot, machines: ["pilot-*"], soak: 1h}, {name: broad, share: 100%}]
                """);
        succeed("apply", "--simulate", "--any-time", "--from=" + FIRST, file.toString());
        succeed("fleet", "resume", "year");
        Awaitility.await()
                .atMost(Duration.ofMinutes(25))
                .pollInterval(Duration.ofSeconds(2))
                .until(() -> get(LiveStack.PATCH, "rollouts?state=FINISHED&month=" + LAST)
                        .findValuesAsText("product")
                        .containsAll(List.of("windows-server-2022-azure-edition", "windows-server-2025")));

        List<JsonNode> reported = Stream.iterate(FIRST, month -> !month.isAfter(LAST), month -> month.plusMonths(1))
                .flatMap(month -> get(LiveStack.PATCH, "monthly-reports/" + month)
                        .path("machines")
                        .valueStream())
                .toList();
        for (String version : VERSIONS) {
            for (String name : List.of("pilot-" + version, "broad-" + version)) {
                List<JsonNode> log = get(LiveStack.SIMULATOR, "nodes/" + name + "/updates")
                        .path("items")
                        .valueStream()
                        .toList();
                assertThat(log)
                        .as(name)
                        .anyMatch(update -> update.path("how").asText().equals("other"));
                checkRestarts(log, "windows-server-" + version + (version.equals("2022") ? "-azure-edition" : ""));
                checkReport(
                        log,
                        reported.stream()
                                .filter(row -> row.path("name").asText().equals(name))
                                .toList());
            }
        }
    }

    /// Each restart is that of a Windows update, and leaves the node with the newest .NET update.
    private void checkRestarts(List<JsonNode> log, String product) {
        assertThat(log.stream()
                        .filter(update -> catalogue.find(product, kb(update)).isPresent())
                        .map(update -> update.path("at").asText().substring(0, 7)))
                .as(product)
                .isNotEmpty()
                .doesNotHaveDuplicates();
        for (JsonNode restart : restarts(log)) {
            assertThat(catalogue.find(product, kb(restart))).as("%s", restart).isPresent();
            catalogue.dotNetUpdates(product).reversed().stream()
                    .filter(update -> !update.appears().isAfter(at(restart))
                            && !YearMonth.from(update.releaseDate()).isBefore(FIRST))
                    .findFirst()
                    .ifPresent(newest -> assertThat(log)
                            .as("%s by %s", newest.kb(), restart)
                            .anyMatch(update -> kb(update).equals(newest.kb())
                                    && !at(update).isAfter(at(restart))));
        }
    }

    /// A node logs an update before its restart, and reports it afterwards.
    private static void checkReport(List<JsonNode> log, List<JsonNode> months) {
        Map<String, Instant> installed = months.stream()
                .flatMap(month -> month.path("events").valueStream())
                .collect(Collectors.toMap(SimulatedYearTest::kb, SimulatedYearTest::at));
        assertThat(installed).hasSameSizeAs(log);
        log.forEach(update -> assertThat(installed.get(kb(update)))
                .as("%s", update)
                .isBetween(at(update), at(update).plus(Duration.ofMinutes(30))));
        assertThat(months.stream()
                        .mapToInt(month -> month.path("restarts").asInt())
                        .sum())
                .isEqualTo(restarts(log).size());
    }

    private static List<JsonNode> restarts(List<JsonNode> log) {
        return log.stream().filter(update -> update.path("restart").asBoolean()).toList();
    }

    private static String kb(JsonNode update) {
        return update.path("kb").asText();
    }

    private static Instant at(JsonNode update) {
        return Instant.parse(update.path("at").asText());
    }

    private static JsonNode get(String service, String below) {
        return new Api(SharedStack.url(service), SharedStack.token(SharedStack.CLI), null).get("fleets/year/" + below);
    }

    private static void succeed(String... arguments) {
        Cli.Result result = SharedStack.CLI.run(arguments);
        assertThat(result.exitCode()).as("%s%s", result.out(), result.err()).isZero();
    }
}
