package io.hotfleet.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.hotfleet.assessment.Assessments;
import io.hotfleet.assessment.ReleaseOverlay;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.vendor.VendorData;
import io.hotfleet.inventory.Source;
import io.hotfleet.inventory.Sources;
import io.hotfleet.inventory.vendor.VendorFiles;
import io.hotfleet.report.JsonReport;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// A rehearsal in this process with the shipped vendor data: 2025, seed 1, the dated price plan, unless told otherwise.
public record Rehearsal(
        List<Source> files, List<Release> releases, String from, String to, long seed, String plan, boolean detail) {

    static final Path ROOT = Path.of("../..");

    /// Keeps the zeros of money.
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .build();

    public static Rehearsal ofFiles(Path... files) {
        return of(Stream.of(files)
                .map(file -> new Source(file.getFileName().toString(), () -> Files.newInputStream(file)))
                .toList());
    }

    private static Rehearsal of(List<Source> files) {
        return new Rehearsal(files, List.of(), "2025-01", "2025-12", 1, null, false);
    }

    /// @param fleet text of a fleet file
    public static Rehearsal of(String fleet) {
        return of(List.of(Sources.text("fleet.yaml", fleet)));
    }

    public Rehearsal from(String month) {
        return new Rehearsal(files, releases, month, to, seed, plan, detail);
    }

    public Rehearsal to(String month) {
        return new Rehearsal(files, releases, from, month, seed, plan, detail);
    }

    public Rehearsal seed(long otherSeed) {
        return new Rehearsal(files, releases, from, to, otherSeed, plan, detail);
    }

    public Rehearsal plan(String otherPlan) {
        return new Rehearsal(files, releases, from, to, seed, otherPlan, detail);
    }

    /// With a line a machine.
    public Rehearsal detailed() {
        return new Rehearsal(files, releases, from, to, seed, plan, true);
    }

    /// @param json text of a file of releases
    public Rehearsal releases(String json) {
        return new Rehearsal(
                files, ReleaseOverlay.read(Sources.text("releases.json", json)), from, to, seed, plan, detail);
    }

    RehearsalPlan prepare() {
        VendorData vendor = VendorFiles.shipped();
        return RehearsalPlanner.prepare(
                new Assessments(vendor).fleet(files, false),
                RehearsalParameters.parse(from, to, Long.toString(seed), plan, null, Boolean.toString(detail)),
                vendor,
                releases);
    }

    public String json() {
        try {
            return new String(JsonReport.render(new LocalRehearsal(prepare()).run()), StandardCharsets.UTF_8);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    public JsonNode run() {
        return parse(json());
    }

    /// Restarts of one strategy.
    public static int restarts(JsonNode report, String strategy) {
        return report.path("strategies").path(strategy).path("restarts").asInt(-1);
    }

    /// Restarts of one machine under one strategy, where detail was asked for.
    public static int restarts(JsonNode report, String machine, String strategy) {
        return report.path("machinesInDetail")
                .valueStream()
                .filter(line -> line.path("name").asText().equals(machine))
                .mapToInt(line -> line.path("restarts").path(strategy).asInt(-1))
                .findFirst()
                .orElse(-1);
    }

    static JsonNode parse(String json) {
        try {
            return JSON.readTree(json);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Every field of a file in `src/test/resources/expected` must have its value; the report may have other fields.
    static void assertFigures(JsonNode report, String file) throws IOException {
        assertContains(report, parse(Files.readString(Path.of("src/test/resources/expected", file))), "");
    }

    private static void assertContains(JsonNode report, JsonNode expected, String pointer) {
        if (expected.isObject()) {
            expected.properties()
                    .forEach(field -> assertContains(report, field.getValue(), pointer + "/" + field.getKey()));
        } else if (expected.isArray()) {
            for (int i = 0; i < expected.size(); i++) {
                assertContains(report, expected.get(i), pointer + "/" + i);
            }
        } else {
            assertThat(report.at(pointer).asText()).as(pointer).isEqualTo(expected.asText());
        }
    }
}
