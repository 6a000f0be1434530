package io.hotfleet.rehearsal.setup;

import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.catalog.OtherUpdate;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.catalog.SharedHistory;
import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.domain.fleet.ExtraWindows;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.MaintenanceWindow.Span;
import io.hotfleet.domain.fleet.PatchLevel;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.domain.fleet.UpdatePlan.Entry;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.domain.time.PatchTuesday;
import io.hotfleet.domain.vendor.VendorData;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.FleetRings;
import io.hotfleet.inventory.Machine;
import io.hotfleet.rehearsal.MonthPlan;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The engine's plan for the longest work that a month can bring: every server restarts, and gets an update of .NET if
/// the policy installs those. The plan also stands for every month whose windows follow the release in the same way.
final class PlannedMonth {
    /// What a server waits for last.
    enum Wait {
        PILOTS,
        EARLIER_RINGS,
        /// Its batch, its order, or its turn in a cluster, in a group or with a host.
        OWN_RING
    }

    /// A server's update. The other components are occurrences of its window.
    ///
    /// @param first the first one after the release that has room for an update
    /// @param afterPilots the first such one after the pilots' soak
    /// @param afterRings the first such one after its ring has opened
    /// @param planned the one that the plan uses
    record Visit(
            Entry entry,
            int ring,
            MaintenanceWindow window,
            Span first,
            Span afterPilots,
            Span afterRings,
            Span planned) {
        String server() {
            return entry.name();
        }

        boolean isLate() {
            return planned.start() > first.start();
        }

        Wait waitsFor() {
            if (planned.start() <= afterPilots.start()) {
                return Wait.PILOTS;
            }
            return planned.start() <= afterRings.start() ? Wait.EARLIER_RINGS : Wait.OWN_RING;
        }
    }

    private final YearMonth month;
    private final long release;
    private final UpdatePlan plan;
    /// By ring, the minute at which all rings before it have finished and soaked.
    private final long[] opens;

    private final Map<String, Visit> visits = new LinkedHashMap<>();
    private final Set<MaintenanceWindow> windows = new HashSet<>();

    PlannedMonth(Fleet fleet, YearMonth month, VendorData vendor, BooleanSupplier outOfTime) {
        this.month = month;
        release = RingLayout.release(month);
        plan = MonthPlan.of(
                fleet.with(
                        fleet.machines().stream().map(PlannedMonth::restarting).toList(), List.of()),
                month,
                FleetRings.DEFAULT_SEED,
                withDotNet(vendor, fleet, month),
                List.of(),
                outOfTime);
        Policy policy = fleet.policy();
        opens = openings(policy);
        Map<Window, MaintenanceWindow> resolved = new HashMap<>();
        Map<String, MaintenanceWindow> own = new HashMap<>();
        fleet.machines().stream()
                .filter(machine -> machine.window() != null)
                .forEach(machine ->
                        own.put(machine.name(), resolved.computeIfAbsent(machine.window(), Window::resolve)));
        List<MaintenanceWindow> ofRings = policy.windowsOfRings();
        for (Entry entry : plan.timed()) {
            int ring = ring(entry);
            MaintenanceWindow window = own.getOrDefault(entry.name(), ofRings.get(ring));
            windows.add(window);
            visits.put(
                    entry.name(),
                    new Visit(
                            entry,
                            ring,
                            window,
                            RingLayout.usable(window, release),
                            RingLayout.usable(window, opens[Math.min(ring, policy.productionRing())]),
                            RingLayout.usable(window, opens[ring]),
                            window.at(start(entry))));
        }
        IntStream.range(0, policy.rings().size())
                .mapToObj(ring -> ExtraWindows.ofRing(policy, ring))
                .filter(Objects::nonNull)
                .forEach(windows::add);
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

    /// Any month can have one. Each product has its own, and so needs a first machine of its own.
    private static VendorData withDotNet(VendorData vendor, Fleet fleet, YearMonth month) {
        Stream<OtherUpdate> assumed = fleet.machines().stream()
                .map(machine -> SharedHistory.calendarOf(machine.facts().product()))
                .distinct()
                .map(product -> new OtherUpdate(
                        Release.FORECAST_PREFIX + "dotnet-" + product,
                        OtherUpdate.UpdateKind.DOTNET,
                        null,
                        PatchTuesday.of(month),
                        null,
                        null,
                        null,
                        null,
                        List.of(product)));
        Catalogue catalogue = vendor.catalogue();
        return new VendorData(
                catalogue.withOtherUpdates(Stream.concat(catalogue.otherUpdates().stream(), assumed)
                        .toList()),
                vendor.pricePlans(),
                vendor.images());
    }

    private long[] openings(Policy policy) {
        long[] minutes = new long[policy.rings().size() + 1];
        minutes[0] = release;
        for (Entry entry : plan.timed()) {
            int ring = ring(entry);
            long soaked = end(entry) + policy.rings().get(ring).soak();
            minutes[ring + 1] = Math.max(minutes[ring + 1], soaked);
        }
        for (int ring = 1; ring < minutes.length; ring++) {
            minutes[ring] = Math.max(minutes[ring], minutes[ring - 1]);
        }
        return minutes;
    }

    YearMonth month() {
        return month;
    }

    long release() {
        return release;
    }

    UpdatePlan plan() {
        return plan;
    }

    long opens(int ring) {
        return opens[ring];
    }

    /// The earliest first.
    Collection<Visit> visits() {
        return visits.values();
    }

    List<Visit> late() {
        return visits.values().stream().filter(Visit::isLate).toList();
    }

    boolean keepsEveryWindow() {
        return plan.totals().held() == 0 && late().isEmpty();
    }

    /// The servers that get a later window than in the other plan, or none.
    Set<String> laterThanIn(PlannedMonth other) {
        return other.visits.values().stream()
                .filter(before -> {
                    Visit now = visits.get(before.server());
                    // Between two months, a product's support may have ended.
                    return now == null
                            ? month.equals(other.month)
                            : now.planned().start() - release > before.planned().start() - other.release;
                })
                .map(Visit::server)
                .collect(Collectors.toSet());
    }

    /// Whether the engine would make the same plan in another month, because until its end all windows open and close
    /// equally long after the release. Months differ by the n-th weekdays and by changes of the clocks.
    boolean isRepeatedIn(YearMonth other) {
        long length = visits.values().stream()
                        .mapToLong(visit -> visit.planned().end())
                        .max()
                        .orElse(release)
                - release;
        // When a ring stops waiting for late servers depends on how many windows it has left in the month.
        if (visits.values().stream().anyMatch(this::passesEarlierRing)) {
            if (minutesOf(other) != minutesOf(month)) {
                return false;
            }
            length = Math.max(length, minutesOf(month));
        }
        for (MaintenanceWindow window : windows) {
            if (!occurrences(window, month, length).equals(occurrences(window, other, length))) {
                return false;
            }
        }
        return true;
    }

    private boolean passesEarlierRing(Visit visit) {
        return visit.planned().start() < visit.afterRings().start();
    }

    private static long minutesOf(YearMonth month) {
        return RingLayout.release(month.plusMonths(1)) - RingLayout.release(month);
    }

    /// In minutes after the month's release.
    private static List<Span> occurrences(MaintenanceWindow window, YearMonth month, long length) {
        long from = RingLayout.release(month);
        List<Span> spans = new ArrayList<>();
        for (Span span = window.at(from); span.start() < from + length; span = window.at(span.end())) {
            spans.add(new Span(span.start() - from, span.end() - from));
        }
        return spans;
    }

    private int ring(Entry entry) {
        return plan.rings().indexOf(entry.ring());
    }

    static long start(Entry entry) {
        return Minutes.of(Objects.requireNonNull(entry.start()));
    }

    static long end(Entry entry) {
        return Minutes.of(Objects.requireNonNull(entry.end()));
    }
}
