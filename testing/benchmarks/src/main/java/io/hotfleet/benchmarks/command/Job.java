package io.hotfleet.benchmarks.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.stack.Failure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/// A command that users run, and the result that it must give.
///
/// @param result reduces the command's output to the text that is compared with `expected`
@NullMarked
record Job(String name, List<String> arguments, Function<JsonNode, String> result, String expected) {
    private static final String EXAMPLE = "examples/contoso.yaml";
    private static final String EXAMPLE_REPORT = "testing/contract/simulator/report.json";

    /// The date is the first day of the recorded rehearsal, so that both count the same eligible servers.
    static Job checkExample(Path checkout) {
        JsonNode recorded = recordedReport(checkout);
        return new Job(
                "check " + EXAMPLE,
                List.of("check", checkout.resolve(EXAMPLE).toString(), "--at", "2025-01-01"),
                Job::eligibility,
                eligibility(recorded));
    }

    static Job rehearseExample(Path checkout) {
        return new Job(
                "rehearse " + EXAMPLE,
                List.of("rehearse", checkout.resolve(EXAMPLE).toString(), "--from", "2025-01", "--quiet"),
                Job::digest,
                digest(recordedReport(checkout)));
    }

    /// @param file where the fleet was written
    static Job rehearseYear(GeneratedFleet fleet, Path file, long seed) {
        return new Job(
                String.format(
                        Locale.ROOT,
                        "rehearse %,d, %s",
                        fleet.machines(),
                        fleet.shape().shown()),
                List.of("rehearse", file.toString(), "--from", "2025-01", "--seed", Long.toString(seed), "--quiet"),
                report -> RehearsalBench.restarts(report) + " restarts",
                fleet.restarts() + " restarts");
    }

    /// The year 2026, for which the catalogue has all its products. Its restarts cannot be predicted, so the runs
    /// are verified by their equal digests.
    static Job rehearseEstate(int machines, Path file, long seed) {
        return new Job(
                String.format(Locale.ROOT, "rehearse %,d, estate", machines),
                List.of("rehearse", file.toString(), "--from", "2026-01", "--seed", Long.toString(seed), "--quiet"),
                report -> report.path("servers").asInt() + " servers",
                machines + " servers");
    }

    /// A baseline month, in which every machine restarts once.
    static Job planMonth(int machines, Path file) {
        return new Job(
                String.format(Locale.ROOT, "plan %,d, estate", machines),
                List.of("plan", file.toString(), "--month", "2026-07"),
                plan -> plan.at("/totals/restarts").asInt() + " restarts",
                machines + " restarts");
    }

    /// Whether every run gave the expected result, and the same digest.
    boolean isRight(List<Checkout.Run> runs) {
        return runs.stream().allMatch(run -> result.apply(run.summary()).equals(expected))
                && runs.stream().map(run -> digest(run.summary())).distinct().count() == 1;
    }

    /// Empty for a check, which has none.
    static String digest(JsonNode report) {
        return report.path("digest").asText();
    }

    private static String eligibility(JsonNode report) {
        return "%d of %d eligible"
                .formatted(
                        report.at("/eligibility/eligible").asInt(),
                        report.path("servers").asInt());
    }

    private static JsonNode recordedReport(Path checkout) {
        try {
            return Checkout.summary(checkout.resolve(EXAMPLE_REPORT));
        } catch (IOException e) {
            throw Failure.of("cannot read " + EXAMPLE_REPORT, e);
        }
    }
}
