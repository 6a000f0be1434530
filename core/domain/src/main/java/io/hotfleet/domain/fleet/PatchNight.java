package io.hotfleet.domain.fleet;

import com.fasterxml.jackson.annotation.JsonFormat;
import io.hotfleet.domain.fleet.UpdatePlan.Entry;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// One night of an [UpdatePlan].
///
/// @param restarting how many of its machines restart
/// @param groups the patch groups of its machines, or else their rings
/// @param names the first few machines, those that restart before the others
/// @param awaitsApproval whether some of its updates have yet to be approved
/// @param afterMidnight whether some of its work starts on the day after `date`
@NullMarked
public record PatchNight(
        @JsonFormat(shape = JsonFormat.Shape.STRING) LocalDate date,
        int machines,
        int restarting,
        List<String> groups,
        List<String> names,
        boolean awaitsApproval,
        boolean afterMidnight) {
    private static final LocalTime MORNING = LocalTime.of(8, 0);

    private static final int NAMES_MAX = 3;

    /// By [Entry#evening], the earliest first.
    public static List<PatchNight> of(UpdatePlan plan) {
        return of(plan, plan.timed().stream(), Entry::evening);
    }

    /// The same with only the machines that restart.
    public static List<PatchNight> ofRestarts(UpdatePlan plan) {
        return of(plan, plan.timed().stream().filter(Entry::restart), Entry::evening);
    }

    /// By [Entry#night], for the fields that programs already read with that meaning.
    public static List<PatchNight> byWindowDate(UpdatePlan plan, Predicate<Entry> which) {
        return of(plan, plan.timed().stream().filter(which), entry -> Objects.requireNonNull(entry.night()));
    }

    public static Optional<PatchNight> firstByWindowDate(UpdatePlan plan, Predicate<Entry> which) {
        return byWindowDate(plan, which).stream().findFirst();
    }

    private static List<PatchNight> of(UpdatePlan plan, Stream<Entry> timed, Function<Entry, LocalDate> date) {
        Map<LocalDate, List<Entry>> nights =
                timed.collect(Collectors.groupingBy(date, TreeMap::new, Collectors.toList()));
        // A ring is named after its group, with hyphens. Only machines in another ring have the group's own spelling.
        Map<String, String> spellings = new HashMap<>();
        new TreeSet<>(plan.patchGroups().values())
                .stream()
                        .filter(group -> !plan.rings().contains(group))
                        .forEach(group -> spellings.put(group.replaceAll("[ -]+", "-"), group));
        return nights.entrySet().stream()
                .map(night -> of(plan, spellings, night.getKey(), night.getValue()))
                .toList();
    }

    private static PatchNight of(UpdatePlan plan, Map<String, String> spellings, LocalDate date, List<Entry> entries) {
        List<String> names = distinctNames(entries.stream().sorted(Comparator.comparing(entry -> !entry.restart())));
        Stream<String> groups = entries.stream()
                .map(entry -> plan.patchGroups().getOrDefault(entry.name(), spelled(entry.ring(), spellings)));
        return new PatchNight(
                date,
                names.size(),
                distinctNames(entries.stream().filter(Entry::restart)).size(),
                groups.distinct().toList(),
                names.stream().limit(NAMES_MAX).toList(),
                entries.stream().anyMatch(Entry::awaitsApproval),
                entries.stream()
                        .anyMatch(entry -> entry.localStart().toLocalDate().isAfter(date)));
    }

    /// A ring that several groups share is named after all of them, with plus signs.
    private static String spelled(String ring, Map<String, String> spellings) {
        return Stream.of(ring.split("\\+", -1))
                .map(group -> spellings.getOrDefault(group, group))
                .collect(Collectors.joining("+"));
    }

    /// How many machines restart before the next morning, in windows that open after midnight. Only for a result of
    /// [#firstByWindowDate].
    public int restartsAfterMidnight(UpdatePlan plan) {
        LocalDate next = date.plusDays(1);
        return distinctNames(plan.timed().stream()
                        .filter(entry -> entry.restart() && next.equals(entry.night()))
                        .filter(entry -> entry.localStart().toLocalDateTime().isBefore(next.atTime(MORNING))))
                .size();
    }

    private static List<String> distinctNames(Stream<Entry> entries) {
        return entries.map(Entry::name).distinct().toList();
    }
}
