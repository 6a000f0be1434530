package io.hotfleet.patch.outcome;

import static io.hotfleet.fixtures.ReferencePage.checkout;
import static io.hotfleet.fixtures.ReferencePage.code;
import static io.hotfleet.fixtures.ReferencePage.plain;
import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.fixtures.ReferencePage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Generates docs/metrics.md. The meters of all services are read from their sources, so each must be built in one
/// statement with a literal description.
class MetricsReferenceTest {

    private static final Map<String, List<String>> SOURCES = new TreeMap<>(Map.of(
            "All three services",
            List.of("libs/postgres"),
            "licensing-service",
            List.of("licensing-service", "libs/azure-refresh"),
            "node-simulator",
            List.of("node-simulator"),
            "patch-service",
            List.of("patch-service")));

    private static final Pattern BUILDER = Pattern.compile(
            "\\b(?:Function)?(Counter|Gauge|Timer)\\s*\\.builder\\(\\s*(?:\"([\\w.]+)\"|([A-Z_]+))\\s*[,)]((?:\"[^\"]*\"|[^;\"])*);");
    private static final Pattern DESCRIPTION = Pattern.compile("\\.description\\(\\s*\"([^\"]+)\"\\)");
    private static final Pattern TAG = Pattern.compile("\\.tag\\(\\s*\"(\\w+)\"");
    private static final Pattern UNDESCRIBED = Pattern.compile(
            "\\.(counter|gauge|timer|summary)\\(\\s*\"hotfleet[\\w.]*|(Summary|LongTaskTimer|MultiGauge)\\.builder");
    private static final Pattern METRIC = Pattern.compile("hotfleet_[a-z_]+");
    private static final List<String> HEADER = List.of("Metric", "Type", "Labels", "Description");

    private record Metric(String name, String type, List<String> labels, String description) {
        List<String> row() {
            return List.of(
                    code(name),
                    type,
                    labels.stream().map(ReferencePage::code).collect(Collectors.joining(", ")),
                    plain(description));
        }
    }

    @Test
    void thePageListsEveryMetric() {
        ReferencePage page = ReferencePage.of(
                        "docs/metrics.md", "FleetGauges and the meters' descriptions by MetricsReferenceTest")
                .add("# Metrics")
                .add("[Prometheus and Alertmanager](integrations/prometheus.md) shows how to scrape these metrics.")
                .add("## Live fleets")
                .add("""
                        patch-service computes these gauges from its database for each `GET /api/v1/fleets/FLEET/metrics`, so
                        every instance returns the same values. The label `cluster` is empty for stand-alone machines and for
                        clusters beyond the first 2,000.""")
                .table(HEADER, rows(fleetGauges()))
                .add("## Services")
                .add("""
                        Each instance serves its own metrics at `/q/metrics`, together with Quarkus' standard metrics for the JVM
                        and HTTP, such as `http_server_requests_seconds`. Some counters appear only after their first event. A
                        timer has the series `_count`, `_sum` and `_max`.""");
        SOURCES.forEach((service, modules) -> page.add("### " + service).table(HEADER, rows(meters(modules))));

        page.requireUpToDate();
    }

    @Test
    void noMeterIsBuiltInAWayOrPlaceThatThePageMisses() throws IOException {
        List<String> listed = SOURCES.values().stream().flatMap(List::stream).toList();
        List<String> others = new ArrayList<>(List.of("console"));
        try (Stream<Path> libraries = Files.list(checkout().resolve("libs"))) {
            libraries.map(folder -> "libs/" + folder.getFileName()).forEach(others::add);
        }
        others.removeAll(listed);

        assertThat(meters(others)).isEmpty();
        assertThat(Stream.concat(listed.stream(), others.stream())
                        .flatMap(MetricsReferenceTest::sources)
                        .flatMap(text -> UNDESCRIBED.matcher(text).results().map(MatchResult::group)))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"rules.yaml", "hotfleet.json"})
    void theAlertsAndTheDashboardUseOnlyMetricsThatExist(String file) throws IOException {
        List<String> names = Stream.concat(
                        fleetGauges(), SOURCES.values().stream().flatMap(MetricsReferenceTest::meters))
                .map(Metric::name)
                .toList();
        String text =
                Files.readString(checkout().resolve("k8s/components/monitoring").resolve(file));

        assertThat(METRIC.matcher(text).results().map(found -> found.group()
                        .replaceFirst("(?<=_seconds)_(sum|count|max)$", "")))
                .isNotEmpty()
                .isSubsetOf(names);
    }

    private static List<List<String>> rows(Stream<Metric> metrics) {
        return metrics.distinct()
                .sorted(Comparator.comparing(Metric::name))
                .map(Metric::row)
                .toList();
    }

    private static Stream<Metric> fleetGauges() {
        return FleetGauges.HELP.entrySet().stream().flatMap(group -> group.getValue().entrySet().stream()
                .map(gauge -> new Metric("hotfleet_" + gauge.getKey(), "gauge", group.getKey(), gauge.getValue())));
    }

    private static Stream<Metric> meters(List<String> modules) {
        return modules.stream()
                .flatMap(MetricsReferenceTest::sources)
                .flatMap(text -> BUILDER.matcher(text).results().map(found -> meter(found, text)));
    }

    /// Names the meter as Micrometer does for Prometheus.
    private static Metric meter(MatchResult builder, String source) {
        String name = builder.group(2) != null
                ? builder.group(2)
                : first(
                        Pattern.compile(builder.group(3) + " =\\s*\"([\\w.]+)\""),
                        source,
                        "the value of " + builder.group(3));
        String type = builder.group(1).toLowerCase(Locale.ROOT);
        return new Metric(
                name.replace('.', '_')
                        + Map.of("counter", "_total", "timer", "_seconds").getOrDefault(type, ""),
                type,
                TAG.matcher(builder.group(4)).results().map(tag -> tag.group(1)).toList(),
                first(DESCRIPTION, builder.group(4), "a literal description of " + name));
    }

    private static String first(Pattern pattern, String text, String wanted) {
        return pattern.matcher(text)
                .results()
                .findFirst()
                .orElseThrow(() -> new AssertionError("Cannot find " + wanted))
                .group(1);
    }

    private static Stream<String> sources(String module) {
        Path folder = checkout().resolve(module).resolve("src/main/java");
        if (!Files.isDirectory(folder)) {
            return Stream.empty();
        }
        try (Stream<Path> files = Files.walk(folder)) {
            List<String> texts = new ArrayList<>();
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                texts.add(Files.readString(file));
            }
            return texts.stream();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
