package io.hotfleet.system.live;

import static io.hotfleet.system.live.LiveStack.PATCH;
import static io.hotfleet.system.live.LiveStack.SIMULATOR;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// Compares a fleet's monthly reports with what its simulated nodes have logged themselves.
final class NodeLogs {
    private NodeLogs() {}

    /// Every installation and removal is in exactly one report, with its time to the minute, and so is every restart.
    static void assertThatTheReportsAgree(LiveFleet fleet, List<String> nodes) {
        List<JsonNode> lines = fleet.get(PATCH, "/monthly-reports").findValuesAsText("month").stream()
                .flatMap(month -> fleet.get(PATCH, "/monthly-reports/" + month)
                        .path("machines")
                        .valueStream())
                .toList();
        for (String node : nodes) {
            List<JsonNode> months = lines.stream()
                    .filter(line -> line.path("name").asText().equals(node))
                    .toList();
            Comparator<JsonNode> byKb =
                    Comparator.comparing(one -> one.path("kb").asText());
            List<JsonNode> logged = log(fleet, node, "updates").sorted(byKb).toList();

            assertThat(months.stream()
                            .flatMap(line -> line.path("events").valueStream())
                            .filter(event -> event.path("kind").asText().matches("INSTALLED|REMOVED"))
                            .sorted(byKb))
                    .as(node)
                    .isNotEmpty()
                    .zipSatisfy(logged, (event, update) -> {
                        assertThat(event.path("kb")).isEqualTo(update.path("kb"));
                        assertThat(event.path("kind").asText())
                                .isEqualTo(update.path("how").asText().equals("uninstalled") ? "REMOVED" : "INSTALLED");
                        assertThat(Duration.between(at(update), at(event)).abs())
                                .isLessThanOrEqualTo(Duration.ofMinutes(1));
                    });
            assertThat(months.stream()
                            .mapToLong(line -> line.path("restarts").asLong())
                            .sum())
                    .as(node)
                    .isEqualTo(log(fleet, node, "timeline")
                            .filter(event -> event.path("text").asText().equals("restarting"))
                            .count());
        }
    }

    /// The days from a release on during which the node ran no hotpatch, up to its last installation.
    static double daysWithoutHotpatch(LiveFleet fleet, String node, Instant released) {
        Duration total = Duration.ZERO;
        Instant since = released;
        for (JsonNode update : log(fleet, node, "updates").toList()) {
            if (since != null) {
                total = total.plus(Duration.between(since, at(update)));
            }
            since = update.path("how").asText().equals("hotpatch") ? null : at(update);
        }
        return total.toMinutes() / 1_440.0;
    }

    private static Stream<JsonNode> log(LiveFleet fleet, String node, String name) {
        return fleet.get(SIMULATOR, "/nodes/%s/%s?limit=1000".formatted(node, name))
                .path("items")
                .valueStream();
    }

    private static Instant at(JsonNode entry) {
        return Instant.parse(entry.path("at").asText());
    }
}
