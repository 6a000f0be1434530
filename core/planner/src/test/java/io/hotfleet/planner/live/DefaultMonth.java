package io.hotfleet.planner.live;

import io.hotfleet.domain.Assumptions;
import io.hotfleet.domain.application.ApplicationEntry;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.machine.OtherOffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/// One month of a random fleet whose agents do as they are told. The seed decides the fleet, and not the policy, so two
/// policies can be compared on it.
final class DefaultMonth extends FleetStory {
    private static final List<String> WINDOWS = List.of(
            "saturday 22:00-04:00 UTC",
            "saturday 22:00-00:00 UTC",
            "wednesday 01:00-09:00 UTC",
            "third saturday 22:00-04:00 UTC",
            "third saturday 22:00-01:00 UTC",
            "fourth sunday 08:00-20:00 UTC",
            "first monday 20:00-23:00 UTC");
    private static final String DOT_NET = "KB9000777";
    private static final int CRASH_MINUTES = 10;

    /// By machine, when it was first commanded, and when it was done.
    final Map<String, Long> commanded = new TreeMap<>();
    final Map<String, Long> updated = new TreeMap<>();
    final Map<String, MaintenanceWindow> windows = new HashMap<>();

    /// By machine, how many machines take turns with it, including itself.
    final Map<String, Integer> turns = new HashMap<>();

    final List<String> log = new ArrayList<>();
    final long end;

    private final Random random;
    private final boolean isSlow;
    private final NavigableMap<Long, List<Runnable>> agenda = new TreeMap<>();
    private final Set<Long> begun = new HashSet<>();
    private final Map<String, String> partOf = new HashMap<>();

    DefaultMonth(long seed, Policy policy) {
        random = new Random(seed * 7_919);
        boolean hasRestarts = random.nextBoolean();
        isSlow = random.nextBoolean();
        now = Instant.parse(hasRestarts ? "2025-01-14T18:00:00Z" : "2025-02-11T18:00:00Z");
        end = Minutes.of(Instant.parse(hasRestarts ? "2025-02-11T18:00:00Z" : "2025-03-11T17:00:00Z"));
        installed = hasRestarts ? OLD : BASELINE;
        heartbeatSeconds = null;
        create(policy);
        List<String> used =
                Stream.generate(() -> pick(WINDOWS)).limit(random.nextInt(1, 4)).toList();
        for (int part = random.nextInt(2, 6); part > 0; part--) {
            window = random.nextInt(8) == 0 ? null : Window.parse(pick(used)).resolve();
            roles = List.of(pick(List.of("web", "erp", "file")));
            add("m" + part, random.nextInt(2, 5));
        }
        if (random.nextBoolean()) {
            log.add("all are offered an update of .NET");
            windows.keySet().stream()
                    .sorted()
                    .forEach(name -> fleet.offer(number(name), List.of(new OtherOffer(DOT_NET, true))));
        }
    }

    private void add(String prefix, int count) {
        int kind = random.nextInt(4);
        switch (kind) {
            case 0 -> cluster(prefix, count);
            case 1 -> group(prefix, count);
            case 3 -> tiers(prefix, count);
            default -> servers(prefix, count);
        }
        log.add("%s: %d in %s, %s, %s"
                .formatted(
                        prefix,
                        count,
                        List.of("a cluster", "a group", "no group", "tiers").get(kind),
                        roles,
                        window == null ? "any time" : window.text()));
        for (String name : names(prefix, count)) {
            windows.put(name, window);
            turns.put(name, kind == 2 ? 1 : count);
            if (kind == 1 || kind == 3) {
                partOf.put(name, prefix);
            }
        }
    }

    /// Each server needs the one before it.
    private void tiers(String prefix, int count) {
        servers(prefix, count);
        Policy policy = fleet.model().plan().definition().policy();
        List<ApplicationEntry> entries = new ArrayList<>(policy.allApplications());
        for (int tier = 2; tier <= count; tier++) {
            entries.add(new ApplicationEntry(prefix, List.of(prefix + "-" + tier), List.of(prefix + "-" + (tier - 1))));
        }
        fleet.setPolicy(policy.with(PolicySetting.APPLICATIONS, entries));
    }

    /// The machines that were commanded. Members of a group and tiers are only counted: if their window is too short
    /// for all of them, the choice of the pilot decides which one is left.
    List<String> placesUsed() {
        Map<String, Integer> counts = new HashMap<>();
        return commanded.keySet().stream()
                .map(name -> partOf.containsKey(name)
                        ? partOf.get(name) + " turn " + counts.merge(partOf.get(name), 1, Integer::sum)
                        : name)
                .toList();
    }

    /// @param crashes whether the update crashes every machine soon after its installation
    DefaultMonth run(boolean crashes) {
        settle(Duration.ZERO);
        while (Minutes.of(now) < end) {
            long minute = Minutes.of(now);
            fleet.feed(0).stream()
                    .filter(command -> begun.add(command.id()))
                    .forEach(command -> begin(command, crashes));
            long next = Math.min(
                    Math.max(minute + 1, Math.min(end, fleet.nextDue())), agenda.isEmpty() ? end : agenda.firstKey());
            advance(Duration.ofMinutes(next - minute));
            agenda.getOrDefault(next, List.of()).forEach(Runnable::run);
            agenda.remove(next);
            settle(Duration.ZERO);
        }
        return this;
    }

    private void begin(Command command, boolean crashes) {
        String name = name(command);
        Assumptions assumed = Assumptions.DEFAULTS;
        long usual = command.restart()
                ? assumed.cumulativeInstall().seconds() + assumed.restart().seconds()
                : assumed.hotpatchInstall().seconds();
        usual += command.others().isEmpty() ? 0 : assumed.furtherInstall().seconds();
        long done = Minutes.of(now) + Math.ceilDiv(isSlow ? usual * 3 / 2 : usual, 60);
        log.add(now + " " + name + " begins " + command.kbs());
        commanded.putIfAbsent(name, Minutes.of(now));
        answer(command, NodeReport.Outcome.PROGRESS, "installing", null);
        at(done, () -> {
            answer(
                    command,
                    command.restart() ? NodeReport.Outcome.RESTARTED : NodeReport.Outcome.INSTALLED,
                    null,
                    null);
            updated.putIfAbsent(name, done);
        });
        if (crashes) {
            at(done + CRASH_MINUTES, () -> crash(name));
        }
    }

    private void at(long minute, Runnable event) {
        agenda.computeIfAbsent(minute, absent -> new ArrayList<>()).add(event);
    }

    /// How often the machine's window opens after a minute, before the month ends.
    int openingsAfter(String machine, long minute) {
        MaintenanceWindow own = windows.get(machine);
        if (own == null) {
            return Integer.MAX_VALUE;
        }
        int openings = 0;
        for (MaintenanceWindow.Span span = own.at(minute); span.start() < end; span = own.at(span.end())) {
            openings += span.start() > minute ? 1 : 0;
        }
        return openings;
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
