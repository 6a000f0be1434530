package io.hotfleet.benchmarks.months;

import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Pace;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.inventory.FleetInvalid;
import io.hotfleet.inventory.Source;
import io.hotfleet.inventory.reader.FleetReader;
import io.hotfleet.stack.Failure;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Option;

/// Runs the seeds and prints their figures.
@CommandLine.Command(
        name = "months",
        mixinStandardHelpOptions = true,
        description =
                "Simulate years of everyday faults and bad updates with the policy of hotfleet init: how many healthy months need an operator, and how many bad updates leave the pilots.")
public final class MonthsBench implements Callable<Integer> {
    static final Consumer<String> NO_TRACE = _ -> {};
    private static final int YEAR = 12;
    private static final String FILE = """
        servers: [test-1]
        policy:
          rings:
            - {name: test, machines: ["test-*"], soak: 1d}
            - PILOTS
            - {name: broad, share: 100%BATCHES}
          failureGate:\s""";

    /// The policies of `hotfleet init --from`, for a table without and with patch groups.
    enum Rings {
        PER_ROLE("{name: pilot, share: 5%, perRole: 1}"),
        PATCH_GROUPS("{name: pilot, machines: [\"web-*4\", \"app-*4\", \"file-*4\"], soak: 1d}");

        private final String pilots;

        Rings(String pilots) {
            this.pilots = pilots;
        }
    }

    @Option(names = "--servers", split = ",", paramLabel = "N", description = "the fleets' sizes (default: 14,60,600)")
    private List<Integer> sizes = List.of(14, 60, 600);

    @Option(
            names = "--months",
            paramLabel = "N",
            description = "the healthy months, twelve for each seed (default: 1000; 200 above 100 servers)")
    private @Nullable Integer months;

    @Option(
            names = "--bad",
            paramLabel = "N",
            description =
                    "the bad updates of each kind, one for each seed; a tenth as many without a pilot (default: as --months)")
    private @Nullable Integer bad;

    @Option(
            names = "--kinds",
            split = ",",
            paramLabel = "KIND",
            description =
                    "crash, no-boot, stopped-service, crash-in-lone-cluster or crash-in-undeclared-role (default: all)")
    private List<String> kinds =
            Stream.of(BadUpdate.Kind.values()).map(PolicySetting::word).toList();

    @Option(names = "--seed", description = "the first seed (default: 1)")
    private long seed = 1;

    @Option(
            names = "--gate",
            description = "a further limit of the failure gate, such as '{number: 0}' (default: auto, which adds none)")
    private String gate = "auto";

    @Option(
            names = "--policy",
            description =
                    "per-role (default), or patch-groups, in which a tenth of the ordinary servers are the pilots")
    private String rings = "per-role";

    @Option(
            names = "--without-batches",
            description = "update the broad ring at once, as the set-up does where batches would cost a window")
    private boolean withoutBatches;

    @Option(names = "--pace", description = "careful (default) or prompt, as in hotfleet init")
    private String pace = "careful";

    @Option(names = "--reported-roles", description = "declare no roles and groups, so that only agents report some")
    private boolean reportedRoles;

    @Option(
            names = "--busy",
            description =
                    "add a freeze every quarter, an out-of-band hotpatch in one month of four, and updates of .NET")
    private boolean busy;

    @Option(names = "--undo", description = "let the operator undo a bad hotpatch, and block the month's other updates")
    private boolean undoes;

    @Option(
            names = "--harm-after",
            paramLabel = "HOURS",
            description = "delay the crashes and stopped services of a bad update (default: 0)")
    private int harmHours;

    @Option(
            names = "--windows",
            description =
                    "weekly; mixed (default), in which a quarter of the broad ring's ordinary servers have a monthly window; or monthly, with test servers on day 1 and pilots on day 3")
    private String windows = "mixed";

    @Option(
            names = "--monthly-day",
            paramLabel = "N",
            description = "the days from Patch Tuesday to the broad ring's monthly window (default: 18)")
    private int monthlyDay = 18;

    @Option(
            names = "--noise",
            paramLabel = "FACTOR",
            description = "multiplies the assumed rates, except the number of broken servers (default: 1)")
    private double noise = 1;

    @Option(
            names = "--rate",
            split = ",",
            paramLabel = "FAULT=RATE",
            description =
                    "in percent: failed-installation, unreachable-source, full-disk, pending-restart, off; per server and year: stop-error, reset, clean-restart, outage; per year: network-outage, power-cut; in servers: broken")
    private Map<String, Double> stated = new HashMap<>();

    @Option(
            names = "--old-agent",
            description = "report an unreachable source and a full disk as failures, as version 0.3 does")
    private boolean oldAgent;

    @Option(names = "--explain", description = "print the seed and cause of each failed month and each escaped update")
    private boolean explain;

    @Option(
            names = "--hourly",
            description =
                    "look for problems every hour instead of twice a day, which is slower and counts more messages")
    private boolean hourly;

    @Option(names = "--trace", description = "print every fault, report and message")
    private boolean trace;

    static Policy policy(String gate, Rings rings) {
        return policy(gate, rings, ", batch: 50%, batchSoak: 1h");
    }

    private static Policy policy(String gate, Rings rings, String batches) {
        String file = FILE.replace("PILOTS", rings.pilots).replace("BATCHES", batches) + gate;
        try {
            return FleetReader.read(List.of(new Source(
                            "gate.yaml", () -> new ByteArrayInputStream(file.getBytes(StandardCharsets.UTF_8)))))
                    .policy();
        } catch (FleetInvalid e) {
            throw Failure.badInput(
                    "--gate: '%s' is neither auto nor a limit such as '{number: 0}' or '{share: 5%%}'".formatted(gate));
        }
    }

    static List<MonthResult.Figures> healthy(Scenario scenario, int months, Consumer<String> trace) {
        World world = new World(scenario, months, trace);
        for (int month = 0; month < months; month++) {
            world.runMonth();
        }
        return world.results.stream().map(MonthResult::figures).toList();
    }

    /// Returns 1 if an aim is missed.
    @Override
    public Integer call() {
        sizes.forEach(size -> check("--servers", size, Site.SERVERS_MIN, 10_000));
        check("--months", Objects.requireNonNullElse(months, 0), 0, 1_000_000);
        check("--bad", Objects.requireNonNullElse(bad, 0), 0, 1_000_000);
        check("--monthly-day", monthlyDay, 0, MaintenanceWindow.DAYS_AFTER_PATCH_TUESDAY_MAX);
        check("--harm-after", harmHours, 0, 14 * 24);
        check("--noise", noise, 0, 100);
        Map<Fault, Double> rates = new EnumMap<>(Fault.class);
        for (Fault fault : Fault.values()) {
            rates.put(fault, fault.assumed * (fault == Fault.BROKEN ? 1 : noise));
        }
        stated.forEach((name, rate) -> {
            check("--rate " + name, rate, 0, 100);
            rates.put(choice("--rate", name, Fault.values()), rate);
        });
        List<BadUpdate.Kind> chosen = kinds.stream()
                .map(kind -> choice("--kinds", kind, BadUpdate.Kind.values()))
                .toList();
        Scenario.Windows layout = choice("--windows", windows, Scenario.Windows.values());
        Rings pilots = choice("--policy", rings, Rings.values());
        Policy policy = withoutBatches ? policy(gate, pilots, "") : policy(gate, pilots);
        Scenario.Conditions conditions =
                new Scenario.Conditions(reportedRoles, busy, undoes, harmHours, choice("--pace", pace, Pace.values()));
        print(
                "failureGate: %s, %s windows, %s pace, seeds from %d. False health findings are measured by bench health.",
                gate, windows, pace, seed);
        print(
                "The fault rates are assumptions: %s",
                rates.entrySet().stream()
                        .map(rate -> PolicySetting.word(rate.getKey()) + "=" + rate.getValue())
                        .collect(Collectors.joining(",")));
        Consumer<String> log = trace ? System.out::println : NO_TRACE;
        boolean met = true;
        for (int size : sizes) {
            print("%n%d servers", size);
            IntFunction<Scenario> scenario = run -> new Scenario(
                    size, seed + run, policy, layout, monthlyDay, rates, oldAgent, hourly ? 1 : 12, conditions);
            int count = Objects.requireNonNullElse(months, size > 100 ? 200 : 1_000);
            met &= count == 0
                    || printHealthy(
                            runs(
                                            Math.ceilDiv(count, YEAR),
                                            run -> healthy(
                                                    scenario.apply(run), Math.min(YEAR, count - run * YEAR), log))
                                    .stream()
                                    .flatMap(List::stream)
                                    .toList(),
                            size > 100 ? 10 : 5);
            int trials = Objects.requireNonNullElse(bad, count);
            for (BadUpdate.Kind kind : chosen) {
                met &= trials == 0
                        || printBad(
                                kind,
                                runs(
                                        kind.hasPilot() ? trials : Math.ceilDiv(trials, 10),
                                        run -> BadUpdate.run(scenario.apply(run), kind, log)));
            }
        }
        return met ? 0 : 1;
    }

    private <T> List<T> runs(int count, IntFunction<T> one) {
        IntStream runs = IntStream.range(0, count);
        return (trace ? runs : runs.parallel())
                .mapToObj(run -> {
                    try {
                        return one.apply(run);
                    } catch (RuntimeException e) {
                        throw new IllegalStateException("Seed %d: %s".formatted(seed + run, e), e);
                    }
                })
                .toList();
    }

    private boolean printHealthy(List<MonthResult.Figures> all, int aim) {
        List<MonthResult.Figures> failed =
                all.stream().filter(MonthResult.Figures::failed).toList();
        double[] days =
                all.stream().mapToDouble(MonthResult.Figures::days).sorted().toArray();
        print(
                "  healthy months that fail: %s, aim at most %d %%; %d were steered, and %d left a healthy server unpatched",
                share(failed.size(), all.size()),
                aim,
                count(all, one -> !one.steered().isEmpty()),
                count(all, one -> !one.late().isEmpty()));
        print(
                "  other unpatched servers per month: %.2f excused, %.2f with trouble of their own (%.2f that no message named)",
                mean(all, MonthResult.Figures::excused),
                mean(all, MonthResult.Figures::troubled),
                mean(all, MonthResult.Figures::unnamed));
        print(
                "  days until 95 %% are patched: median %s, 90th percentile %s",
                days(days[days.length / 2]), days(days[days.length * 9 / 10]));
        print(
                "  messages about problems per month, looking %s: %.1f",
                hourly ? "hourly" : "twice a day", mean(all, MonthResult.Figures::messages));
        if (explain) {
            failed.forEach(
                    one -> print("    seed %d month %d: %s%s", one.seed(), one.month(), one.steered(), one.late()));
        }
        return failed.size() * 100 <= aim * all.size();
    }

    private boolean printBad(BadUpdate.Kind kind, List<BadUpdate.Figures> all) {
        List<BadUpdate.Figures> escaped =
                all.stream().filter(one -> !one.escape().isEmpty()).toList();
        print(
                "  %s: reaches %.1f of the role's %.1f servers on average, and none in %d of %d trials",
                PolicySetting.word(kind),
                mean(all, BadUpdate.Figures::reached),
                mean(all, BadUpdate.Figures::affected),
                count(all, one -> one.reached() == 0),
                all.size());
        // No soak can catch a fault that shows after it, and chosen pilots need not have every role.
        boolean hasAim = harmHours == 0 && choice("--policy", rings, Rings.values()) == Rings.PER_ROLE;
        if (kind.hasPilot()) {
            print(
                    "    leaves the pilots: %s%s; of those that persist: %s",
                    share(escaped.size(), all.size()),
                    hasAim ? ", aim at most 1 %" : "",
                    share(count(escaped, BadUpdate.Figures::persists), count(all, BadUpdate.Figures::persists)));
        }
        if (explain) {
            escaped.forEach(one -> print("    seed %d %s", one.seed(), one.escape()));
        }
        return !hasAim || escaped.size() * 100 <= all.size();
    }

    private static <T> long count(List<T> all, Predicate<T> which) {
        return all.stream().filter(which).count();
    }

    private static <T> double mean(List<T> all, ToIntFunction<T> figure) {
        return all.stream().mapToInt(figure).average().orElseThrow();
    }

    private static String share(long part, long whole) {
        return String.format(Locale.ROOT, "%d of %d (%.1f %%)", part, whole, 100.0 * part / Math.max(1, whole));
    }

    private static String days(double days) {
        return Double.isInfinite(days) ? "not within the month" : String.format(Locale.ROOT, "%.1f", days);
    }

    @SuppressWarnings("AnnotateFormatMethod") // Error Prone's annotations are not a dependency
    private static void print(String format, Object... values) {
        System.out.println(String.format(Locale.ROOT, format, values));
    }

    private static void check(String option, Number value, int least, int most) {
        if (!(value.doubleValue() >= least && value.doubleValue() <= most)) {
            throw Failure.badInput("%s must be between %d and %d, not %s".formatted(option, least, most, value));
        }
    }

    private static <T extends Enum<T>> T choice(String option, String word, T[] constants) {
        List<String> words = Stream.of(constants).map(PolicySetting::word).toList();
        if (!words.contains(word)) {
            throw Failure.badInput("%s: '%s' is not one of %s".formatted(option, word, String.join(", ", words)));
        }
        return constants[words.indexOf(word)];
    }
}
