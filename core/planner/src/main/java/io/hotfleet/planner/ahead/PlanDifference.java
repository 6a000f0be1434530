package io.hotfleet.planner.ahead;

import io.hotfleet.domain.apply.ChangePreview.Move;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.fleet.FleetProblem.Text;
import io.hotfleet.domain.fleet.LateMachines;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.domain.fleet.UpdatePlan.Entry;
import io.hotfleet.domain.message.Message;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Compares two plans of one fleet that begin at the same time.
record PlanDifference(UpdatePlan before, UpdatePlan after) {

    /// Identifies work across the plans. If a machine does the same work twice, the entries are paired in order.
    private record Work(
            String machine,
            UpdatePlan.Action action,
            @Nullable Object update) {
        static Work of(Entry entry) {
            return new Work(entry.name(), entry.action(), entry.kb());
        }

        /// The same for a month's hotpatch, its cumulative update, and its update for another Windows version.
        static Work ofMonth(Entry entry) {
            YearMonth month = regularMonth(entry);
            return month == null ? of(entry) : new Work(entry.name(), entry.action(), month);
        }
    }

    /// What the machines of one [Move] have in common.
    private record Shift(
            UpdatePlan.Action action,
            @Nullable YearMonth month,
            boolean restart,
            @Nullable LocalDate from,
            @Nullable LocalDate to,
            @Nullable Message reason) {
        static Shift of(Entry work, @Nullable LocalDate from, @Nullable LocalDate to, @Nullable Message reason) {
            return new Shift(work.action(), regularMonth(work), work.restart(), from, to, reason);
        }

        Move toMove(List<Entry> entries) {
            return new Move(
                    action,
                    month,
                    entries.stream()
                            .map(Entry::kb)
                            .filter(Objects::nonNull)
                            .distinct()
                            .toList(),
                    restart,
                    from,
                    to,
                    to == null ? null : entries.getFirst().start(),
                    reason == null ? null : Text.of(reason),
                    names(entries.stream()));
        }
    }

    /// In order of the night on which the work now happens, or would have happened.
    List<Move> moves() {
        Map<Shift, List<Entry>> shifts = new LinkedHashMap<>();
        IdentityHashMap<Entry, Entry> earlierOf = new IdentityHashMap<>();
        List<Entry> unpaired = pair(before.timed(), Work::of, earlierOf);
        List<Entry> dropped = pair(unpaired, Work::ofMonth, earlierOf);
        for (Entry now : after.timed()) {
            Entry earlier = earlierOf.get(now);
            if (earlier == null || differ(earlier, now)) {
                add(shifts, Shift.of(now, earlier == null ? null : earlier.night(), now.night(), null), now);
            }
        }
        Map<String, Message> reasons = new HashMap<>();
        waiting().forEach((reason, entries) -> entries.forEach(entry -> reasons.put(entry.name(), reason)));
        dropped.forEach(entry -> add(shifts, Shift.of(entry, entry.night(), null, reasons.get(entry.name())), entry));
        return shifts.entrySet().stream()
                .map(shift -> shift.getKey().toMove(shift.getValue()))
                .sorted(Comparator.comparing(move -> Objects.requireNonNullElse(move.to(), move.from())))
                .toList();
    }

    /// Finds entries of the second plan for some of the first, and returns those for which there is none.
    ///
    /// @param earlierOf the pairs so far, by the entry of the second plan
    private List<Entry> pair(
            List<Entry> earlier, Function<Entry, Work> identity, IdentityHashMap<Entry, Entry> earlierOf) {
        Map<Work, List<Entry>> open = new HashMap<>();
        after.timed().stream()
                .filter(now -> !earlierOf.containsKey(now))
                .forEach(now -> add(open, identity.apply(now), now));
        List<Entry> unpaired = new ArrayList<>();
        for (Entry entry : earlier) {
            List<Entry> candidates = open.getOrDefault(identity.apply(entry), List.of());
            if (candidates.isEmpty()) {
                unpaired.add(entry);
            } else {
                earlierOf.put(candidates.removeFirst(), entry);
            }
        }
        return unpaired;
    }

    /// An out-of-band release has its month in common with the regular one, so it is named by its KB.
    private static @Nullable YearMonth regularMonth(Entry work) {
        return work.kind() == Release.Kind.OUT_OF_BAND ? null : work.month();
    }

    /// The machines that have any work in the second plan.
    Set<String> stillPlanned() {
        return after.timed().stream().map(Entry::name).collect(Collectors.toSet());
    }

    /// The work that has no time in the second plan, by its reason.
    Map<Message, List<Entry>> waiting() {
        Map<Message, List<Entry>> waiting = new LinkedHashMap<>();
        for (Entry entry : after.machines()) {
            Message reason = entry.why();
            if (reason != null) {
                add(waiting, reason, entry);
            }
        }
        return waiting;
    }

    /// By deadline, the machines that miss it only in the second plan.
    Map<Instant, List<String>> newlyLate() {
        Map<Instant, List<String>> late = late(after);
        late(before).forEach((due, names) -> late.getOrDefault(due, new ArrayList<>())
                .removeAll(Set.copyOf(names)));
        late.values().removeIf(List::isEmpty);
        return late;
    }

    private static Map<Instant, List<String>> late(UpdatePlan plan) {
        Map<Instant, List<String>> late = new TreeMap<>();
        for (LateMachines group : Objects.requireNonNullElse(plan.late(), List.<LateMachines>of())) {
            if (group.cause() != LateMachines.LateCause.INSTALLED_UNKNOWN) {
                late.computeIfAbsent(Instant.parse(group.due()), absent -> new ArrayList<>())
                        .addAll(group.machines());
            }
        }
        late.replaceAll((due, names) -> new ArrayList<>(new TreeSet<>(names)));
        return late;
    }

    List<String> restartsSoon() {
        return names(after.restarts(after.from(), after.from().plus(Duration.ofDays(1))).stream());
    }

    static @Nullable Instant lastEnd(UpdatePlan plan) {
        return plan.timed().stream()
                .map(Entry::end)
                .filter(Objects::nonNull)
                .max(Comparator.naturalOrder())
                .orElse(null);
    }

    static List<String> names(Stream<Entry> entries) {
        return entries.map(Entry::name).distinct().sorted().toList();
    }

    private static boolean differ(Entry earlier, Entry now) {
        return !Objects.equals(earlier.start(), now.start())
                || !Objects.equals(earlier.kb(), now.kb())
                || earlier.restart() != now.restart()
                || !earlier.others().equals(now.others());
    }

    private static <K> void add(Map<K, List<Entry>> groups, K key, Entry entry) {
        groups.computeIfAbsent(key, absent -> new ArrayList<>()).add(entry);
    }
}
