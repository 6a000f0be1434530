package io.hotfleet.benchmarks.command;

import io.hotfleet.stack.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/// Compares the processor time of `hotfleet plan` for applications of three tiers, with and without `needs`. The two
/// files take turns, so that a change in the speed of the host affects both.
///
/// The databases cannot be hotpatched. So every server restarts in a baseline month, and only they do in a hotpatch
/// month.
@NullMarked
record NeedsBench(Checkout checkout, int runs) {

    private static final List<String> TIERS = List.of("db", "app", "web");
    private static final String BASELINE_MONTH = "2026-10";
    private static final String HOTPATCH_MONTH = "2026-11";

    /// Returns whether every plan had the expected restarts.
    boolean run(List<Integer> sizes) {
        System.out.println("Processor seconds, the median of " + runs);
        System.out.printf("%9s  %-7s  %13s  %10s  %5s%n", "servers", "month", "without needs", "with needs", "ratio");
        boolean right = true;
        for (int servers : sizes) {
            Path without = write(fleet(servers, false));
            Path with = write(fleet(servers, true));
            // Not measured: the first command builds the checkout and prepares its home folder.
            checkout.run(plan(without, BASELINE_MONTH, servers).arguments());
            right &= compare(servers, BASELINE_MONTH, servers, without, with);
            right &= compare(servers, HOTPATCH_MONTH, Math.ceilDiv(servers, TIERS.size()), without, with);
        }
        return right;
    }

    private boolean compare(int servers, String month, int restarts, Path without, Path with) {
        Job plainJob = plan(without, month, restarts);
        Job needsJob = plan(with, month, restarts);
        List<Checkout.Run> plainRuns = new ArrayList<>();
        List<Checkout.Run> needsRuns = new ArrayList<>();
        for (int turn = 0; turn < runs; turn++) {
            plainRuns.add(checkout.run(plainJob.arguments()));
            needsRuns.add(checkout.run(needsJob.arguments()));
        }
        Measurement plain = Measurement.of(plainJob, plainRuns);
        Measurement needs = Measurement.of(needsJob, needsRuns);
        boolean right = plain.right() && needs.right();
        System.out.printf(
                Locale.ROOT,
                "%,9d  %-7s  %13.2f  %10.2f  %5.2f%s%n",
                servers,
                month,
                plain.cpuSeconds(),
                needs.cpuSeconds(),
                needs.cpuSeconds() / plain.cpuSeconds(),
                right ? "" : "  WRONG: %s and %s, not %d".formatted(plain.result(), needs.result(), restarts));
        return right;
    }

    private static Job plan(Path file, String month, int restarts) {
        return new Job(
                "plan " + month,
                List.of("plan", file.toString(), "--month", month),
                plan -> plan.at("/totals/restarts").asInt() + " restarts",
                restarts + " restarts");
    }

    /// JSON, because a YAML file may not be as large as such a fleet needs.
    static String fleet(int servers, boolean withNeeds) {
        return """
                {"fleet": "bench-needs", "zone": "Europe/Berlin",
                 "defaults": {"kb": "up-to-date", "window": "saturday 20:00-04:00"},
                 "servers": [
                %s]}
                """.formatted(IntStream.range(0, servers)
                .mapToObj(number -> server(number / TIERS.size(), number % TIERS.size(), withNeeds))
                .collect(Collectors.joining(",\n")));
    }

    private static String server(int number, int tier, boolean withNeeds) {
        String application = "a%05d".formatted(number);
        String fields =
                "\"name\": \"%s-%s\", \"application\": \"%s\"".formatted(application, TIERS.get(tier), application);
        if (tier == 0) {
            fields += ", \"product\": \"windows-server-2022\", \"edition\": \"standard\"";
        } else if (withNeeds) {
            fields += ", \"needs\": [\"%s-%s\"]".formatted(application, TIERS.get(tier - 1));
        }
        return "{" + fields + "}";
    }

    private static Path write(String fleet) {
        try {
            Path file = Files.writeString(Files.createTempFile("hotfleet-bench", ".json"), fleet);
            file.toFile().deleteOnExit();
            return file;
        } catch (IOException e) {
            throw Failure.of("cannot write the fleet", e);
        }
    }
}
