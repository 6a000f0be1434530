package io.hotfleet.system.live;

import static io.hotfleet.system.live.LiveStack.PATCH;
import static io.hotfleet.system.live.LiveStack.SIMULATOR;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/// Compares a fleet's monthly reports with what one of its simulated nodes has logged itself.
///
/// A node logs an update before its restart. It reports the result in its first exchange after that restart, with the
/// time of the exchange, which patch-service rounds down to the minute. Only then can it get another command. The time
/// between two exchanges depends on how the test moves the clock.
///
/// @param api gets a service's resource below the fleet
record NodeLogs(BiFunction<String, String, JsonNode> api, String node) {

    /// @param effective the end of its restart, or else the time of the log entry
    /// @param reported its time in the monthly report
    record Update(String kb, String how, boolean restart, Instant effective, Instant reported) {}

    static void assertThatTheReportsAgree(LiveFleet fleet, List<String> nodes) {
        nodes.forEach(node -> new NodeLogs(fleet::get, node).verifiedUpdates());
    }

    /// The days from a release on during which the node had reported no hotpatch, up to its last installation.
    static double daysWithoutHotpatch(LiveFleet fleet, String node, Instant released) {
        Duration total = Duration.ZERO;
        Instant since = released;
        for (Update update : new NodeLogs(fleet::get, node).verifiedUpdates()) {
            if (since != null) {
                total = total.plus(Duration.between(since, update.reported()));
            }
            since = update.how().equals("hotpatch") ? null : update.reported();
        }
        return total.toMinutes() / 1_440.0;
    }

    /// Asserts that the reports have each installation, removal and restart once, and the updates in their order.
    List<Update> verifiedUpdates() {
        List<JsonNode> lines = reports().map(this::line).toList();
        List<JsonNode> events = lines.stream()
                .flatMap(line -> line.path("events").valueStream())
                .filter(event -> text(event, "kind").matches("INSTALLED|REMOVED"))
                .toList();
        List<JsonNode> logged = logged();
        List<JsonNode> states = log("timeline").stream()
                .filter(event -> text(event, "kind").equals("state"))
                .toList();
        assertThat(events)
                .as(node)
                .isNotEmpty()
                .map(event -> List.of(text(event, "kb"), text(event, "kind"), text(event, "restart")))
                .containsExactlyElementsOf(logged.stream()
                        .map(entry -> List.of(
                                text(entry, "kb"), isRemoval(entry) ? "REMOVED" : "INSTALLED", text(entry, "restart")))
                        .toList());
        assertThat(lines.stream()
                        .mapToLong(line -> line.path("restarts").asLong())
                        .sum())
                .as("restarts of %s", node)
                .isEqualTo(states.stream()
                        .filter(state -> text(state, "text").equals("restarting"))
                        .count());
        List<Update> updates = new ArrayList<>();
        for (JsonNode entry : logged) {
            boolean restarts = logged.stream()
                    .anyMatch(one ->
                            at(one).equals(at(entry)) && one.path("restart").asBoolean());
            Update update = new Update(
                    text(entry, "kb"),
                    text(entry, "how"),
                    entry.path("restart").asBoolean(),
                    restarts ? firstAfter(entry, states) : at(entry),
                    at(events.get(updates.size())));
            assertThat(update.reported())
                    .as("%s: %s", node, update)
                    .isBetween(update.effective().truncatedTo(ChronoUnit.MINUTES), firstAfter(entry, logged));
            updates.add(update);
        }
        return updates;
    }

    Stream<JsonNode> reports() {
        return api.apply(PATCH, "/monthly-reports").findValuesAsText("month").stream()
                .sorted()
                .map(month -> api.apply(PATCH, "/monthly-reports/" + month));
    }

    JsonNode line(JsonNode report) {
        return report.path("machines")
                .valueStream()
                .filter(line -> text(line, "name").equals(node))
                .findAny()
                .orElseThrow();
    }

    /// A removal also logs the baseline to which the node returns, which is no installation of its own.
    private List<JsonNode> logged() {
        List<JsonNode> all = log("updates");
        List<Instant> removals =
                all.stream().filter(NodeLogs::isRemoval).map(NodeLogs::at).toList();
        return all.stream()
                .filter(entry -> isRemoval(entry) || !removals.contains(at(entry)))
                .toList();
    }

    private List<JsonNode> log(String name) {
        JsonNode items = api.apply(SIMULATOR, "/nodes/%s/%s?limit=1000".formatted(node, name))
                .path("items");
        assertThat(items.at("/0/number").asText())
                .as("first entry in the %s of %s", name, node)
                .matches("0*1");
        return items.valueStream().toList();
    }

    private static Instant firstAfter(JsonNode entry, List<JsonNode> entries) {
        return entries.stream()
                .map(NodeLogs::at)
                .filter(at(entry)::isBefore)
                .findFirst()
                .orElse(Instant.MAX);
    }

    private static boolean isRemoval(JsonNode entry) {
        return text(entry, "how").equals("uninstalled");
    }

    private static String text(JsonNode entry, String field) {
        return entry.path(field).asText();
    }

    private static Instant at(JsonNode entry) {
        return Instant.parse(text(entry, "at"));
    }
}
