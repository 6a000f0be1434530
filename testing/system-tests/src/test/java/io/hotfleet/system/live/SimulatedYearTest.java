package io.hotfleet.system.live;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.catalog.OtherUpdate;
import io.hotfleet.inventory.vendor.VendorFiles;
import io.hotfleet.system.access.Api;
import io.hotfleet.system.live.NodeLogs.Update;
import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.SharedStack;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.assertj.core.data.Offset;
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

    /// The clock skips up to ten minutes while a command is open, and also runs in real time between two exchanges.
    private static final Duration REPORT_DELAY_MAX = Duration.ofMinutes(12);

    /// Reports round to a tenth of a day.
    private static final Offset<Double> DAYS = Offset.offset(0.05 + REPORT_DELAY_MAX.toMinutes() / 1_440.0);

    private final String token = SharedStack.token(SharedStack.CLI);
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
                  - {name: pilot-2022, product: windows-server-2022, edition: standard}
                  - {name: broad-2022, product: windows-server-2022, edition: standard}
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
                .until(() -> get(LiveStack.PATCH, "/rollouts?state=FINISHED&month=" + LAST)
                        .findValuesAsText("product")
                        .containsAll(List.of("windows-server-2022", "windows-server-2025")));

        for (String version : VERSIONS) {
            String product = "windows-server-" + version;
            for (String name : List.of("pilot-" + version, "broad-" + version)) {
                NodeLogs node = new NodeLogs(this::get, name);
                List<Update> log = node.verifiedUpdates();
                assertThat(log)
                        .as(name)
                        .anyMatch(update -> update.how().equals("other"))
                        .allMatch(update ->
                                update.reported().isBefore(update.effective().plus(REPORT_DELAY_MAX)));
                checkRestarts(log, product);
                assertThat(node.reports()
                                .filter(report -> !YearMonth.parse(
                                                report.path("month").asText())
                                        .isBefore(FIRST))
                                .toList())
                        .hasSize(12)
                        .allSatisfy(report -> checkMonth(report, node.line(report), log, product));
            }
        }
    }

    /// Each restart is that of a month's one Windows update, and leaves the node with the newest .NET update.
    private void checkRestarts(List<Update> log, String product) {
        assertThat(log.stream()
                        .filter(update -> !update.how().equals("other"))
                        .map(update -> update.effective().toString().substring(0, 7)))
                .as(product)
                .doesNotHaveDuplicates();
        assertThat(log).filteredOn(Update::restart).isNotEmpty().allSatisfy(restart -> {
            assertThat(catalogue.find(product, restart.kb())).isPresent();
            assertThat(missingDotNet(log, product, restart.effective())).isEmpty();
        });
    }

    /// All of the year's .NET updates appeared on a Patch Tuesday, which is when a report begins.
    private void checkMonth(JsonNode report, JsonNode line, List<Update> log, String product) {
        Instant from = Instant.parse(report.path("from").asText());
        Instant to = Instant.parse(report.path("to").asText());
        Instant dotNetDone = missingDotNet(log, product, from).isEmpty() ? from : to;
        for (Update update : log) {
            if (update.effective().isBefore(from) || update.reported().isAfter(to)) {
                continue;
            }
            if (update.how().equals("other")) {
                dotNetDone = update.effective();
            } else {
                assertThat(line.path("kb").asText()).isEqualTo(update.kb());
                assertThat(line.path("state").asText()).as("%s", line).isEqualTo("PATCHED");
                checkDays(line, "days", from, update.effective());
            }
        }
        checkDays(line, "otherDays", from, dotNetDone);
        assertThat(line.at("/missing/others"))
                .map(JsonNode::asText)
                .as("%s", line)
                .containsExactlyInAnyOrderElementsOf(missingDotNet(log, product, to.minusSeconds(1)));
    }

    private static void checkDays(JsonNode line, String field, Instant from, Instant to) {
        assertThat(line.path("exposure").path(field).asDouble(-1))
                .as("%s of %s", field, line)
                .isCloseTo(Duration.between(from, to).toMinutes() / 1_440.0, DAYS);
    }

    /// The year's updates that had appeared by then, and are newer than the last one in the node's log.
    private List<String> missingDotNet(List<Update> log, String product, Instant at) {
        return catalogue.dotNetUpdates(product).reversed().stream()
                .filter(update -> !update.appears().isAfter(at)
                        && !YearMonth.from(update.releaseDate()).isBefore(FIRST))
                .map(OtherUpdate::kb)
                .takeWhile(kb -> log.stream()
                        .noneMatch(update ->
                                update.kb().equals(kb) && !update.effective().isAfter(at)))
                .toList();
    }

    private JsonNode get(String service, String below) {
        return new Api(SharedStack.url(service), token, null).get("fleets/year" + below);
    }

    private static void succeed(String... arguments) {
        Cli.Result result = SharedStack.CLI.run(arguments);
        assertThat(result.exitCode()).as("%s%s", result.out(), result.err()).isZero();
    }
}
