package io.hotfleet.planner.ring;

import io.hotfleet.domain.Assumptions;
import io.hotfleet.domain.fleet.FreezeCalendar;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.domain.time.PatchTuesday;
import io.hotfleet.planner.policy.FleetDefinition;
import java.time.Duration;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ObjLongConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Follows one release from ring to ring until the next Patch Tuesday, without faults and without running the engine.
/// The release needs a restart, because any month can be a baseline. `LostReleasesTest` compares it with the engine.
///
/// @param cautious whether all work takes its longest time, and each ring waits for all products
/// @param opens by product: the minute in which the next ring opens
/// @param ordered by entry of the order: the minute in which its `first` machines are done
/// @param lost the cohorts that have not got the release in time
@NullMarked
record MonthWalk(
        FleetDefinition fleet,
        Interval month,
        boolean cautious,
        Map<String, Long> opens,
        Map<Integer, Long> ordered,
        List<Cohort> lost) {

    /// Three months of four weeks, and each combination of daylight saving times. Other years have the same ones.
    private static final List<YearMonth> MONTHS =
            Stream.of(1, 3, 4, 10).map(month -> YearMonth.of(2026, month)).toList();

    private static final int SECONDS_A_MINUTE = 60;

    /// From one release to the next.
    record Interval(
            long release,
            long next,
            Map<MaintenanceWindow, List<MaintenanceWindow.Span>> known,
            FreezeCalendar freezes) {
        /// The distance from Patch Tuesday to an n-th weekday depends on a month's first day and length. With such a
        /// window, every combination of those is added; 28 years have them all.
        static List<Interval> typical(Collection<Cohort> cohorts) {
            Map<List<Integer>, YearMonth> shapes = new LinkedHashMap<>();
            if (cohorts.stream()
                    .flatMap(cohort -> Stream.ofNullable(cohort.window()))
                    .flatMap(window -> Stream.iterate(window, Objects::nonNull, MaintenanceWindow::extra))
                    .flatMap(window -> window.rules().stream())
                    .anyMatch(rule -> rule.recurrence() instanceof MaintenanceWindow.NthWeekday)) {
                Stream.iterate(MONTHS.getFirst(), month -> month.plusMonths(1))
                        .limit(28 * 12)
                        .forEach(month -> shapes.putIfAbsent(
                                List.of(month.atDay(1).getDayOfWeek().getValue(), month.lengthOfMonth()), month));
            }
            return Stream.concat(MONTHS.stream(), shapes.values().stream())
                    .distinct()
                    .map(month -> of(month, FreezeCalendar.NONE))
                    .toList();
        }

        static Interval of(YearMonth month, FreezeCalendar freezes) {
            return new Interval(releaseIn(month), releaseIn(month.plusMonths(1)), new HashMap<>(), freezes);
        }

        /// Like [#start], but clear of the ring's freezes.
        long unfrozenStart(int ring, @Nullable MaintenanceWindow window, long ready, long seconds) {
            long start = start(window, ready, seconds);
            return freezes.during(ring, start, start + Math.ceilDiv(seconds, SECONDS_A_MINUTE))
                    .map(freeze -> unfrozenStart(ring, window, freeze.end(), seconds))
                    .orElse(start);
        }

        private static long releaseIn(YearMonth month) {
            return Minutes.of(PatchTuesday.releaseInstant(PatchTuesday.of(month)));
        }

        /// The first minute from `ready` on in which work of this length may begin; NEVER after the next release.
        long start(@Nullable MaintenanceWindow window, long ready, long seconds) {
            if (window == null || ready >= next) {
                return ready < next ? ready : Minutes.NEVER;
            }
            for (MaintenanceWindow.Span span : spansOf(window)) {
                long start = Math.max(ready, span.start());
                if (seconds <= (span.end() - start) * SECONDS_A_MINUTE) {
                    return start;
                }
            }
            return Minutes.NEVER;
        }

        long opening(@Nullable MaintenanceWindow window) {
            return Math.min(start(window, 0, 0), next);
        }

        boolean overlap(MaintenanceWindow one, MaintenanceWindow other) {
            return spansOf(one).stream().anyMatch(span -> start(other, span.start(), 1) < span.end());
        }

        List<MaintenanceWindow.Span> spansOf(MaintenanceWindow window) {
            return known.computeIfAbsent(window, this::spans);
        }

        private List<MaintenanceWindow.Span> spans(MaintenanceWindow window) {
            return Stream.iterate(window.at(release), span -> span.start() < next, span -> window.at(span.end()))
                    .toList();
        }
    }

    static MonthWalk begin(FleetDefinition fleet, Interval month, boolean cautious, List<String> products) {
        return new MonthWalk(
                fleet,
                month,
                cautious,
                products.stream().collect(Collectors.toMap(product -> product, product -> month.release())),
                Map.of(),
                List.of());
    }

    /// @param rings the cohorts of each ring
    Set<Cohort> lostIn(List<List<Cohort>> rings) {
        MonthWalk walk = this;
        for (int ring = 0; ring < rings.size(); ring++) {
            walk = walk.through(ring, rings.get(ring));
        }
        return Set.copyOf(walk.lost());
    }

    /// The walk after the next ring and its soak.
    MonthWalk through(int ring, List<Cohort> cohorts) {
        return through(ring, cohorts, (cohort, end) -> {});
    }

    /// @param ends takes the minute in which each cohort is done; NEVER if that is too late
    MonthWalk through(int ring, List<Cohort> cohorts, ObjLongConsumer<Cohort> ends) {
        Policy.Ring rules = fleet.policy().rings().get(ring);
        Map<String, Long> batchOpens = new HashMap<>(opens);
        Map<String, Long> done = new HashMap<>(opens);
        Map<Integer, Long> firsts = new HashMap<>(ordered);
        List<Cohort> late = new ArrayList<>(lost);
        Map<String, List<Turn>> turns = new HashMap<>();
        for (List<Cohort> batch : cohorts.stream()
                .collect(Collectors.groupingBy(Cohort::batch, TreeMap::new, Collectors.toList()))
                .values()) {
            for (Cohort cohort : batch) {
                List<Turn> own =
                        turns(cohort, Math.max(latest(batchOpens, cohort.products()), latest(firsts, cohort.after())));
                long end = own.getLast().end();
                ends.accept(cohort, end);
                if (fleet.policy().mayPassLate(ring)) {
                    cohort.products().forEach(product -> turns.computeIfAbsent(product, absent -> new ArrayList<>())
                            .addAll(own));
                }
                cohort.products().forEach(product -> done.merge(product, end, Math::max));
                cohort.before().forEach(entry -> firsts.merge(entry, end, Math::max));
                if (end == Minutes.NEVER) {
                    late.add(cohort);
                }
            }
            done.forEach((product, end) ->
                    batchOpens.put(product, end + Objects.requireNonNullElse(rules.batchSoakMinutes(), 0)));
        }
        // The engine passes a late ring only when it must, but the same machines get the release either way.
        turns.forEach((product, own) -> done.put(product, majorityEnd(own)));
        long last = latest(done, done.keySet());
        // A product without pilots waits for those of the other products.
        Policy policy = fleet.policy();
        boolean awaitsPilots = ring == policy.lastPilotRing();
        long soaksAlone = month.release()
                + policy.rings().stream()
                        .limit(ring)
                        .mapToLong(Policy.Ring::soak)
                        .sum();
        done.replaceAll(
                (product, end) -> (cautious || (awaitsPilots && end == soaksAlone) ? last : end) + rules.soak());
        return new MonthWalk(fleet, month, cautious, done, firsts, late);
    }

    /// Whole days from the release until the next ring is open for all products.
    long days() {
        return Duration.ofMinutes(latest(opens, opens.keySet()) - month.release())
                .toDays();
    }

    private static <K> long latest(Map<K, Long> minutes, Collection<K> keys) {
        long latest = 0;
        for (K key : keys) {
            latest = Math.max(latest, minutes.getOrDefault(key, 0L));
        }
        return latest;
    }

    /// The machines of a cohort that are updated at the same time.
    ///
    /// @param end NEVER if that is too late
    private record Turn(long end, double machines) {}

    private static long majorityEnd(List<Turn> turns) {
        long all = Math.round(turns.stream().mapToDouble(Turn::machines).sum());
        double updated = 0;
        for (Turn turn :
                turns.stream().sorted(Comparator.comparingLong(Turn::end)).toList()) {
            updated += turn.machines();
            if (Math.round(updated) * 2 > all) {
                return turn.end();
            }
        }
        return Minutes.NEVER;
    }

    private List<Turn> turns(Cohort cohort, long ready) {
        Assumptions assumed = fleet.assumptions();
        Policy policy = fleet.policy();
        long steps = Duration.ofMinutes(cohort.stepMinutes()).toSeconds();
        long longest = steps + assumed.longestSeconds(assumed.cumulativeInstall(), true, cohort.roles());
        long usual = steps
                + (long) cohort.roles() * assumed.drainPerRole().seconds()
                + assumed.cumulativeInstall().seconds()
                + assumed.restart().seconds();
        long withOthers = longest + assumed.furtherInstall().longestSeconds();
        if (policy.installsOtherUpdates()
                && (cohort.window() == null || withOthers <= cohort.window().seconds())) {
            longest = withOthers;
            usual += assumed.furtherInstall().seconds();
        }
        int turns = policy.coordinated() ? Math.max(cohort.nodes(), cohort.queue()) : 1;
        double machines = (double) cohort.machines() / turns;
        List<Turn> all = new ArrayList<>();
        long end = ready;
        for (int turn = 0; turn < turns; turn++) {
            boolean followsNode = turn > 0 && turn < cohort.nodes();
            boolean followsFirstOfGroup = turn == 1 && cohort.leads();
            long soak = followsNode || followsFirstOfGroup ? policy.clusterSoak() : 0;
            long start = month.unfrozenStart(cohort.ring(), cohort.window(), end + soak, longest);
            if (start == Minutes.NEVER) {
                all.add(new Turn(start, machines * (turns - turn)));
                break;
            }
            end = start + Math.ceilDiv(cautious ? longest : usual, SECONDS_A_MINUTE);
            all.add(new Turn(end, machines));
        }
        return all;
    }
}
