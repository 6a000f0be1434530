package io.hotfleet.planner.ring;

import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.MaintenanceWindow.AfterPatchTuesday;
import io.hotfleet.domain.fleet.MaintenanceWindow.Rule;
import io.hotfleet.domain.fleet.MaintenanceWindow.Weekly;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.planner.policy.FleetDefinition;
import java.time.DayOfWeek;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Finds windows and soaks that carry every release, without bringing servers together whose windows are apart.
///
/// It first changes only the windows of those that lose a release, or a single window before them. What it moves must
/// be in time even if all work takes its longest time.
///
/// If that fails, it changes whole rings, and windows before it gives up batches or soaks of up to a week. Rings are
/// laid out in turn: first each with the smallest change that suffices for itself, and then, if that leaves no time
/// for the later ones, each as early as possible.
///
/// @param rings the cohorts of each ring
@NullMarked
record LayoutSearch(
        FleetDefinition fleet, List<String> products, List<List<Cohort>> rings, List<MonthWalk.Interval> months) {

    private static final int WEEK = 7;
    private static final int DAY_MINUTES = 1_440;
    private static final int SHORT_SOAK_MINUTES = 60;

    /// These bound the time of the search.
    private static final int MOVES_MAX = 8;

    private static final int EARLIER_WINDOWS_MAX = 8;

    /// @param windows the new ones, of the cohorts that get one
    record Layout(Policy policy, Map<Cohort, MaintenanceWindow> windows) {
        @Nullable
        MaintenanceWindow window(Cohort cohort) {
            return windows.getOrDefault(cohort, cohort.window());
        }

        Layout with(Collection<Cohort> cohorts, UnaryOperator<MaintenanceWindow> choice) {
            Map<Cohort, MaintenanceWindow> all = new HashMap<>(windows);
            cohorts.forEach(cohort ->
                    Optional.ofNullable(cohort.window()).map(choice).ifPresent(window -> all.put(cohort, window)));
            all.entrySet()
                    .removeIf(entry -> entry.getValue().equals(entry.getKey().window()));
            return new Layout(policy, all);
        }
    }

    /// The smallest first.
    private enum Change {
        NONE,
        LATER_END,
        OTHER_WEEK,
        LONGER,
        WEEKLY,
        OTHER_DAY,
        MUCH_LONGER;

        Stream<UnaryOperator<MaintenanceWindow>> choices() {
            return switch (this) {
                case NONE -> Stream.of(UnaryOperator.identity());
                case LATER_END ->
                    Stream.of(1, 2, 3, 4)
                            .map(hours -> window -> changed(window, rule -> on(rule.recurrence(), rule, hours)));
                case OTHER_WEEK -> inEachWeek(0);
                case LONGER -> Stream.of(2, 4).flatMap(Change::inEachWeek);
                case WEEKLY -> Stream.of(window -> weekly(window, 0));
                case OTHER_DAY ->
                    Stream.of(DayOfWeek.values())
                            .map(day -> window -> changed(window, rule -> on(new Weekly(day), rule, 0)));
                case MUCH_LONGER ->
                    Stream.of(2, 6, 18, MaintenanceWindow.HOURS_MAX).map(hours -> window -> weekly(window, hours));
            };
        }

        /// Moves only monthly windows, and keeps their day of the week.
        private static Stream<UnaryOperator<MaintenanceWindow>> inEachWeek(int moreHours) {
            return Stream.of(0, 1, 2, 3)
                    .map(week -> window -> changed(
                            window,
                            rule -> rule.recurrence() instanceof Weekly
                                    ? rule
                                    : on(
                                            new AfterPatchTuesday(rule.recurrence()
                                                                    .day()
                                                                    .minus(2)
                                                                    .getValue()
                                                            % WEEK
                                                    + week * WEEK),
                                            rule,
                                            moreHours)));
        }

        private static MaintenanceWindow weekly(MaintenanceWindow window, int moreHours) {
            return changed(window, rule -> on(new Weekly(rule.recurrence().day()), rule, moreHours));
        }

        private static Rule on(MaintenanceWindow.Recurrence days, Rule rule, int moreHours) {
            return new Rule(
                    days,
                    rule.start(),
                    Math.min(rule.minutes() + moreHours * 60, MaintenanceWindow.HOURS_MAX * 60),
                    rule.statedEnd());
        }

        /// Windows that would join into one that is too long stay as they are.
        private static MaintenanceWindow changed(MaintenanceWindow window, UnaryOperator<Rule> change) {
            MaintenanceWindow changed =
                    new MaintenanceWindow(window.rules().stream().map(change).toList(), window.zone(), window.name());
            return changed.seconds() > MaintenanceWindow.HOURS_MAX * 3_600L ? window : changed.plus(window.extra());
        }
    }

    private record Attempt(Layout layout, List<MonthWalk> walks) {
        long days() {
            return walks.stream().mapToLong(MonthWalk::days).max().orElseThrow();
        }
    }

    /// @param canName whether these are few enough to leave the others in their window
    Optional<Layout> find(Predicate<List<Cohort>> canName) {
        Layout unchanged = new Layout(fleet.policy(), Map.of());
        Set<Cohort> lost = lost(unchanged);
        Optional<Layout> own = moveLost(unchanged, canName, MOVES_MAX);
        if (own.filter(layout -> byWindow(layout.windows().keySet().stream()).size() == 1)
                .isPresent()) {
            return own;
        }
        Stream<Cohort> earlier = rings.stream()
                .takeWhile(ring -> Collections.disjoint(ring, lost))
                .flatMap(List::stream);
        return byWindow(earlier).stream()
                .limit(EARLIER_WINDOWS_MAX)
                .flatMap(cohorts -> move(unchanged, cohorts, Set.of(), Change.OTHER_WEEK).stream())
                .findFirst()
                .or(() -> own)
                .or(this::changeRings);
    }

    private Optional<Layout> moveLost(Layout layout, Predicate<List<Cohort>> canName, int movesLeft) {
        Set<Cohort> lost = lost(layout);
        Optional<List<Cohort>> first = byWindow(rings.stream().flatMap(List::stream)).stream()
                .filter(cohorts -> !Collections.disjoint(cohorts, lost))
                .findFirst();
        if (first.isEmpty() || movesLeft == 0) {
            return Optional.of(layout).filter(unused -> lost.isEmpty());
        }
        List<Cohort> losing = first.get().stream().filter(lost::contains).toList();
        return move(layout, canName.test(losing) ? losing : first.get(), lost, Change.WEEKLY)
                .flatMap(next -> moveLost(next, canName, movesLeft - 1));
    }

    /// The smallest change of one window, and of equal ones that to the nearest night.
    ///
    /// @param tolerated the other cohorts that may still lose a release
    private Optional<Layout> move(Layout before, List<Cohort> cohorts, Set<Cohort> tolerated, Change largest) {
        return EnumSet.range(Change.LATER_END, largest).stream()
                .flatMap(change -> change.choices()
                        .map(choice -> before.with(cohorts, choice))
                        .sorted(Comparator.comparingLong(layout -> shift(layout, cohorts.getFirst()))))
                .distinct()
                .filter(layout -> losses(layout, false)
                        .allMatch(lost -> tolerated.containsAll(lost) && Collections.disjoint(lost, cohorts)))
                .filter(layout -> losses(layout, true).allMatch(lost -> Collections.disjoint(lost, cohorts)))
                .filter(layout -> keepsApart(layout, rings.size()))
                .findFirst();
    }

    private long shift(Layout layout, Cohort cohort) {
        return months.stream()
                .mapToLong(month -> Math.abs(month.opening(layout.window(cohort)) - month.opening(cohort.window())))
                .sum();
    }

    private static Collection<List<Cohort>> byWindow(Stream<Cohort> cohorts) {
        return cohorts.collect(Collectors.groupingBy(
                        cohort -> Arrays.asList(cohort.ring(), cohort.window()),
                        LinkedHashMap::new,
                        Collectors.toList()))
                .values();
    }

    private Set<Cohort> lost(Layout layout) {
        return losses(layout, false).flatMap(List::stream).collect(Collectors.toSet());
    }

    /// For each month, the cohorts that lose its release.
    private Stream<List<Cohort>> losses(Layout layout, boolean cautious) {
        List<List<Cohort>> moved = IntStream.range(0, rings.size())
                .mapToObj(ring -> moved(layout, ring))
                .toList();
        return months.stream()
                .map(month -> MonthWalk.begin(fleet, month, cautious, products).lostIn(moved))
                .map(lost -> {
                    Set<Cohort> inAnyBatch =
                            lost.stream().map(cohort -> cohort.inBatch(0)).collect(Collectors.toSet());
                    return rings.stream()
                            .flatMap(List::stream)
                            .filter(cohort -> inAnyBatch.contains(
                                    cohort.in(layout.window(cohort)).inBatch(0)))
                            .toList();
                });
    }

    /// Two windows that are usually apart must not overlap in more months than before. Different windows are often all
    /// that separates the two halves of a service.
    private boolean keepsApart(Layout layout, int ringCount) {
        record Shift(MaintenanceWindow from, MaintenanceWindow to) {}
        List<Shift> all = rings.stream()
                .limit(ringCount)
                .flatMap(List::stream)
                .flatMap(cohort -> Stream.ofNullable(cohort.window())
                        .map(from -> new Shift(from, layout.windows().getOrDefault(cohort, from))))
                .distinct()
                .toList();
        return all.stream().filter(one -> !one.from().equals(one.to())).allMatch(one -> all.stream()
                .allMatch(other -> {
                    long before = monthsTogether(one.from(), other.from());
                    return before * 2 > months.size() || monthsTogether(one.to(), other.to()) <= before;
                }));
    }

    private long monthsTogether(MaintenanceWindow one, MaintenanceWindow other) {
        return months.stream().filter(month -> month.overlap(one, other)).count();
    }

    private Optional<Layout> changeRings() {
        Policy week = shortened(WEEK * DAY_MINUTES, DAY_MINUTES, true);
        Policy days = shortened(2 * DAY_MINUTES, SHORT_SOAK_MINUTES, true);
        Policy day = shortened(DAY_MINUTES, SHORT_SOAK_MINUTES, false);
        return find(Change.OTHER_DAY, fleet.policy(), week)
                .or(() -> find(Change.MUCH_LONGER, week, shortened(WEEK * DAY_MINUTES, DAY_MINUTES, false), days, day));
    }

    private Optional<Layout> find(Change largest, Policy... policies) {
        for (Change limit : EnumSet.range(Change.NONE, largest)) {
            for (Policy policy : new LinkedHashSet<>(List.of(policies))) {
                Optional<Layout> found = layOut(policy, limit, false).or(() -> layOut(policy, limit, true));
                if (found.isPresent()) {
                    return found;
                }
            }
        }
        return Optional.empty();
    }

    private Optional<Layout> layOut(Policy policy, Change limit, boolean earliest) {
        List<MonthWalk> walks = months.stream()
                .map(month -> MonthWalk.begin(fleet.with(policy), month, true, products))
                .toList();
        Layout layout = new Layout(policy, Map.of());
        for (int ring = 0; ring < rings.size(); ring++) {
            List<Attempt> working = new ArrayList<>();
            for (Change change : EnumSet.range(Change.NONE, limit)) {
                if (working.isEmpty() || (earliest && ring < rings.size() - 1)) {
                    for (UnaryOperator<MaintenanceWindow> choice :
                            change.choices().toList()) {
                        attempt(layout.with(rings.get(ring), choice), ring, walks)
                                .ifPresent(working::add);
                    }
                }
            }
            if (working.isEmpty()) {
                return Optional.empty();
            }
            Attempt best =
                    earliest ? Collections.min(working, Comparator.comparingLong(Attempt::days)) : working.getFirst();
            layout = best.layout();
            walks = best.walks();
        }
        return Optional.of(layout);
    }

    private Optional<Attempt> attempt(Layout layout, int ring, List<MonthWalk> before) {
        List<Cohort> cohorts = moved(layout, ring);
        List<MonthWalk> after = before.stream()
                .map(walk -> walk.through(ring, cohorts))
                .takeWhile(walk -> walk.lost().isEmpty())
                .toList();
        return after.size() == before.size() && keepsApart(layout, ring + 1)
                ? Optional.of(new Attempt(layout, after))
                : Optional.empty();
    }

    /// Batches follow the sequence of the windows. If that changes, any cohort may be in any batch.
    private List<Cohort> moved(Layout layout, int ring) {
        List<Cohort> cohorts = rings.get(ring);
        boolean batched = layout.policy().rings().get(ring).batchPercent() != null;
        List<Cohort> moved =
                cohorts.stream().map(cohort -> cohort.in(layout.window(cohort))).toList();
        int last = cohorts.stream().mapToInt(Cohort::batch).max().orElse(0);
        boolean keepsQueues = last == 0
                && byWindow(moved.stream()).size() >= byWindow(cohorts.stream()).size();
        if (keepsQueues || (batched && ranks(moved).equals(ranks(cohorts)))) {
            return moved;
        }
        return moved.stream()
                .map(cohort -> cohort.inBatch(0))
                .distinct()
                .flatMap(cohort -> IntStream.rangeClosed(0, batched ? last : 0).mapToObj(cohort::inBatch))
                .toList();
    }

    private List<Integer> ranks(List<Cohort> cohorts) {
        List<Long> starts = cohorts.stream()
                .map(cohort -> months.getFirst().start(cohort.window(), 0, 0))
                .toList();
        List<Long> sorted = List.copyOf(new TreeSet<>(starts));
        return starts.stream()
                .map(start -> Collections.binarySearch(sorted, start))
                .toList();
    }

    /// @param innerMax limits the soaks between batches and between the nodes of a cluster
    private Policy shortened(int soakMax, int innerMax, boolean batches) {
        Policy policy = fleet.policy();
        return policy.with(PolicySetting.CLUSTER_SOAK, Math.min(policy.clusterSoak(), innerMax))
                .with(
                        PolicySetting.RINGS,
                        policy.rings().stream()
                                .map(ring -> new Policy.Ring(
                                        ring.name(),
                                        ring.sharePercent(),
                                        Math.min(ring.soak(), soakMax),
                                        ring.machines(),
                                        ring.roles(),
                                        ring.assigned(),
                                        ring.perRole(),
                                        batches ? ring.batchPercent() : null,
                                        batches && ring.batchSoakMinutes() != null
                                                ? Math.min(ring.batchSoakMinutes(), innerMax)
                                                : null,
                                        ring.pilot()))
                                .toList());
    }
}
