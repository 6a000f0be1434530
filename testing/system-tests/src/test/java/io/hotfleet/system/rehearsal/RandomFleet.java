package io.hotfleet.system.rehearsal;

import io.hotfleet.domain.Product;
import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.catalog.Release;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// A small fleet file with clusters, windows, rings and events, and the options of its rehearsal. The same seed gives
/// the same fleet.
final class RandomFleet {
    private static final YearMonth EARLIEST = YearMonth.of(2025, 1);
    /// Reaches beyond the end of the shipped catalogue, so that some periods are forecast.
    private static final int START_MONTHS = 26;

    private static final int MINUTES_PER_DAY = 24 * 60;
    private static final List<String> FACTS = List.of(
            "vbs: configured",
            "vbs: off, firmware: uefi",
            "vbs: unknown",
            "firmware: bios",
            "hotPatchTable: off",
            "arc: disconnected",
            "licence: disabled",
            "licence: unknown",
            "optIn: false",
            "optIn: false, vbs: configured",
            "updateSource: wsus",
            "updateSource: unknown",
            "platform: azure",
            "policy: default",
            "cores: 48");
    private static final List<String> RECOVERIES = List.of(
            "vbs: running", "licence: enabled", "optIn: true", "arc: connected", "updateSource: windows-update");

    private final Random random;
    private final Catalogue catalogue;
    private final Map<String, Product> machines = new LinkedHashMap<>();

    final YearMonth from;
    final YearMonth to;
    final boolean detail;
    final String pricePlan;
    final String yaml;

    RandomFleet(long seed, Catalogue catalogue) {
        // neighbouring seeds of Random begin with nearly the same values
        this.random = new Random(new SplittableRandom(seed).nextLong());
        this.catalogue = catalogue;
        this.from = EARLIEST.plusMonths(random.nextInt(START_MONTHS));
        this.to = from.plusMonths(random.nextInt(3));
        this.detail = chance(25);
        this.pricePlan = oneOf("dated", "dated", "it-administrator-2025-03");
        this.yaml = "fleet: seed-%d\n".formatted(seed)
                + section("clusters", random.nextInt(3), this::cluster)
                + section("servers", 1 + random.nextInt(7), this::server)
                + section("events", random.nextInt(7), _ -> event())
                + policy()
                + assumptions();
    }

    private static String section(String name, int entries, IntFunction<String> entry) {
        return entries == 0
                ? ""
                : IntStream.range(0, entries)
                        .mapToObj(number -> "  - {" + entry.apply(number) + "}\n")
                        .collect(Collectors.joining("", name + ":\n", ""));
    }

    private String cluster(int number) {
        List<String> nodes = new ArrayList<>();
        // names in descending order: the order in the file must not matter to the quorum
        for (int node = 2 + random.nextInt(4); node > 0; node--) {
            String name = "c%d-n%d".formatted(number, node);
            machines.put(name, Product.SERVER_2025);
            nodes.add("{name: %s%s}".formatted(name, sometimes(25, oneOf(FACTS))));
        }
        String roles = "clusteredRoles: [{type: %s, count: %d}]"
                .formatted(oneOf("generic", "sql-fci", "sql-ag", "hyper-v", "file-server"), 1 + random.nextInt(30));
        return "name: c%d, nodes: %s, witness: %s"
                        .formatted(number, nodes, oneOf("none", "disk", "file-share", "cloud"))
                + sometimes(60, roles)
                + sometimes(20, "restart: soft")
                + sometimes(70, window());
    }

    private String server(int number) {
        Product product = chance(50) ? Product.SERVER_2025 : oneOf(List.of(Product.values()));
        String name = oneOf("web", "Db", "app") + "-" + number;
        machines.put(name, product);
        List<Release> earlier = releases(product, from.minusMonths(5), from.minusMonths(1));
        String kb = earlier.isEmpty() || chance(15) ? "unknown" : oneOf(earlier).kb();
        return "name: %s, product: %s".formatted(name, product.id())
                + sometimes(45, oneOf(FACTS))
                + sometimes(35, "kb: " + kb)
                + sometimes(20, "roles: [" + oneOf("wsus", "domain-controller") + "]")
                + sometimes(55, window());
    }

    private String window() {
        String day = chance(30)
                ? "afterPatchTuesday: " + random.nextInt(28) + "d"
                : "day: " + oneOf(List.of(DayOfWeek.values())).name().toLowerCase(Locale.ROOT);
        return "window: {%s, start: \"%02d:%s\", hours: %d, zone: %s}"
                .formatted(
                        day,
                        random.nextInt(24),
                        oneOf("00", "30"),
                        1 + random.nextInt(8),
                        oneOf("UTC", "Europe/Berlin", "America/New_York", "Australia/Sydney"));
    }

    private String event() {
        String machine = oneOf(List.copyOf(machines.keySet()));
        Product product = machines.get(machine);
        Instant at = from.atDay(1)
                .atStartOfDay(ZoneOffset.UTC)
                .toInstant()
                .plus(Duration.ofMinutes(
                        random.nextLong((from.until(to, ChronoUnit.MONTHS) + 1) * 31 * MINUTES_PER_DAY)));
        List<Release> releases = releases(product, from.minusMonths(1), to);
        int kind = random.nextInt(10);
        if (kind < 3) {
            Instant back = at.plus(Duration.ofMinutes(1 + random.nextInt(45 * MINUTES_PER_DAY)));
            return "from: \"%s\", to: \"%s\", machine: %s, offline: true".formatted(at, back, machine);
        }
        String what;
        if (kind < 6 && !releases.isEmpty()) {
            what = "install: " + oneOf(releases).kb();
        } else if (product == Product.WINDOWS_11 && chance(50)) {
            what = "upgrade: 25H2";
        } else {
            what = "set: {" + oneOf(chance(65) ? FACTS : RECOVERIES) + "}";
        }
        return "at: \"%s\", machine: %s, %s".formatted(at, machine, what);
    }

    private List<Release> releases(Product product, YearMonth first, YearMonth last) {
        return catalogue.releases(product.id()).stream()
                .filter(release -> release.releaseDate() != null)
                .filter(release ->
                        !release.month().isBefore(first) && !release.month().isAfter(last))
                .toList();
    }

    private String policy() {
        String rings = oneOf(
                        "{name: canary, share: 20%%, soak: %dh}",
                        "{name: canary, share: 10%%, soak: %dh}, {name: early, share: 50%%, soak: 2d}")
                .formatted(random.nextInt(100));
        return "policy: {outOfBand: " + oneOf("none", "hotpatch-only", "all")
                + sometimes(25, "ifRestartNeeded: hold")
                + sometimes(25, "knownIssues: hold")
                + sometimes(40, "missedBaseline: " + oneOf("catch-up", "cumulative"))
                + sometimes(40, "clusterSoak: " + random.nextInt(180) + "m")
                + sometimes(60, "rings: [" + rings + ", {name: broad, share: 100%}]")
                + "}\n";
    }

    private String assumptions() {
        return "assumptions: {restart: " + oneOf("8m", "40m", "{fixed: 10m}")
                + sometimes(50, "softRestart: 2m")
                + sometimes(30, "cumulativeInstall: 2h")
                + sometimes(30, "roleInterruption: {generic: 45s}")
                + "}\n";
    }

    private String sometimes(int percent, String field) {
        return chance(percent) ? ", " + field : "";
    }

    private boolean chance(int percent) {
        return random.nextInt(100) < percent;
    }

    private String oneOf(String... choices) {
        return oneOf(List.of(choices));
    }

    private <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    @Override
    public String toString() {
        return "--from %s --to %s --price-plan %s%s%n%s"
                .formatted(from, to, pricePlan, detail ? " --detail" : "", yaml);
    }
}
