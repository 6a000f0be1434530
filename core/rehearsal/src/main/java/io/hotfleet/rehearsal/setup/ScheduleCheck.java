package io.hotfleet.rehearsal.setup;

import io.hotfleet.domain.apply.ChangeWords;
import io.hotfleet.domain.cluster.Placement;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.PatchLevel;
import io.hotfleet.domain.fleet.PatchNight;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.domain.fleet.UpdatePlan.Entry;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.SetupText;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.domain.vendor.VendorData;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.FleetRings;
import io.hotfleet.inventory.Machine;
import io.hotfleet.rehearsal.MonthPlan;
import java.time.Duration;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/// Has the engine plan a month in which every server restarts, and compares that plan with the servers' windows.
final class ScheduleCheck {
    private static final int MINUTES_A_DAY = 1_440;

    /// @param first the opening of the first window after Patch Tuesday
    /// @param planned the opening of the window that the plan uses
    private record Delay(SetupText reason, long first, long planned) {}

    private final Policy policy;
    private final UpdatePlan plan;
    private final long release;
    private final Map<String, Machine> machines;
    private final Set<String> grouped;
    /// By ring, the minute at which it has finished and soaked.
    private final long[] soaked;

    /// By server, the opening of the last window that the plan uses for it.
    private final Map<String, Long> openings = new HashMap<>();

    private final Map<Delay, List<String>> delays = new LinkedHashMap<>();

    ScheduleCheck(Fleet fleet, YearMonth month, VendorData vendor, BooleanSupplier outOfTime) {
        policy = fleet.policy();
        plan = MonthPlan.of(
                fleet.with(
                        fleet.machines().stream().map(ScheduleCheck::restarting).toList(), List.of()),
                month,
                FleetRings.DEFAULT_SEED,
                vendor,
                List.of(),
                outOfTime);
        release = RingLayout.release(month);
        machines = fleet.machines().stream().collect(Collectors.toMap(Machine::name, machine -> machine));
        grouped = new HashSet<>(fleet.related());
        for (Placement placement : policy.allPlacements()) {
            if (machines.containsKey(placement.host())) {
                grouped.add(placement.host());
                grouped.addAll(placement.machines());
            }
        }
        policy.orders().forEach(order -> grouped.addAll(order.then()));
        soaked = new long[policy.rings().size()];
        for (Entry entry : plan.timed()) {
            int ring = ring(entry);
            soaked[ring] =
                    Math.max(soaked[ring], end(entry) + policy.rings().get(ring).soakMinutes());
        }
        Map<Window, MaintenanceWindow> resolved = new HashMap<>();
        List<MaintenanceWindow> ofRings = policy.windowsOfRings();
        for (Entry entry : plan.timed()) {
            Window own = machine(entry).window();
            compare(entry, own == null ? ofRings.get(ring(entry)) : resolved.computeIfAbsent(own, Window::resolve));
        }
    }

    /// Any month can be a baseline, and what the tables do not know must not hold a server in this plan.
    private static Machine restarting(Machine machine) {
        return machine.with(Facts.passing()
                .with(Map.of(
                        Fact.PRODUCT, machine.facts().product(),
                        Fact.ROLES, machine.facts().value(Fact.ROLES),
                        Fact.DOMAIN, machine.facts().value(Fact.DOMAIN),
                        Fact.LICENCE, "disabled",
                        Fact.VBS, "off",
                        Fact.KB, PatchLevel.UP_TO_DATE.word())));
    }

    private void compare(Entry entry, MaintenanceWindow window) {
        long first = RingLayout.usable(window, release).start();
        long planned = window.at(start(entry)).start();
        openings.merge(entry.name(), planned, Math::max);
        if (planned <= first) {
            return;
        }
        int ring = ring(entry);
        boolean takesTurns = entry.cluster() != null || grouped.contains(entry.name());
        SetupText reason = SetupText.BECAUSE_OF_ORDER;
        if (planned <= firstAfter(Math.min(ring, policy.productionRing()), window)) {
            reason = SetupText.BECAUSE_OF_PILOTS;
        } else if (takesTurns && planned > firstAfter(ring, window)) {
            reason = SetupText.BECAUSE_OF_TURNS;
        }
        delays.computeIfAbsent(new Delay(reason, first, planned), unused -> new ArrayList<>())
                .add(entry.name());
    }

    /// The opening of the first window after this many rings.
    private long firstAfter(int rings, MaintenanceWindow window) {
        long ready = release;
        for (int ring = 0; ring < rings; ring++) {
            ready = Math.max(ready, soaked[ring]);
        }
        return RingLayout.usable(window, ready).start();
    }

    /// How many servers a ring or a batch costs their window, apart from the pilots.
    int delayedByRings() {
        return delays.entrySet().stream()
                .filter(delay -> delay.getKey().reason() == SetupText.BECAUSE_OF_ORDER)
                .mapToInt(delay -> delay.getValue().size())
                .sum();
    }

    /// The servers that get a later window than in another plan, or none.
    Set<String> laterThanIn(ScheduleCheck other) {
        return other.openings.entrySet().stream()
                .filter(before -> openings.getOrDefault(before.getKey(), Long.MAX_VALUE) > before.getValue())
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /// The warning of a policy that loses releases.
    List<Diagnostic> alerts() {
        return plan.diagnostics().stream().filter(Diagnostic::comesFirst).toList();
    }

    List<PatchNight> nights() {
        return PatchNight.byWindowDate(plan, entry -> true);
    }

    List<Message> notes() {
        List<Message> notes = new ArrayList<>();
        delays.forEach((delay, names) -> notes.add(SetupText.LATER_THAN_FIRST_WINDOW.of(
                Minutes.instant(delay.planned()),
                Minutes.instant(delay.first()),
                rounded(delay.planned() - delay.first()),
                delay.reason().of(),
                ChangeWords.names(names))));
        plan.machines().stream()
                .filter(entry -> entry.held() != null)
                .collect(Collectors.groupingBy(
                        entry -> Objects.requireNonNull(entry.why()),
                        LinkedHashMap::new,
                        Collectors.mapping(Entry::name, Collectors.toList())))
                .forEach((why, names) -> notes.add(SetupText.NOT_PLANNED.of(why, ChangeWords.names(names))));
        if (notes.isEmpty()) {
            notes.add(SetupText.SCHEDULE_KEPT.of(Minutes.instant(release)));
        }
        return notes;
    }

    /// A change of the clocks must not turn a week into "6 d 23 h".
    private static Duration rounded(long minutes) {
        return minutes < MINUTES_A_DAY
                ? Duration.ofMinutes(minutes)
                : Duration.ofDays(Math.round(minutes / (double) MINUTES_A_DAY));
    }

    private Machine machine(Entry entry) {
        return Objects.requireNonNull(machines.get(entry.name()));
    }

    private int ring(Entry entry) {
        return plan.rings().indexOf(entry.ring());
    }

    private static long start(Entry entry) {
        return Minutes.of(Objects.requireNonNull(entry.start()));
    }

    private static long end(Entry entry) {
        return Minutes.of(Objects.requireNonNull(entry.end()));
    }
}
