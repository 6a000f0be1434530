package io.hotfleet.domain.fleet;

import io.hotfleet.domain.time.Minutes;
import io.hotfleet.domain.time.PatchTuesday;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.TemporalAdjusters;
import java.time.zone.ZoneOffsetTransition;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.LongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A schedule of maintenance windows: one or more rules in one time zone. Windows of different rules that touch or
/// overlap count as one.
///
/// It can have an extra window, which may be in another zone. That counts for when it is open, but
/// is no part of its rules, name or text, so it is never stored as a machine's own.
///
/// A start that a clock change skips moves forward by the gap, and a skipped end is the moment of the change. Of a
/// doubled time the first counts. It is not a record, because the engine hashes it for every decision.
@NullMarked
public final class MaintenanceWindow {
    public static final int HOURS_MAX = 168;
    /// The next month's second Tuesday is four weeks away at least.
    public static final int DAYS_AFTER_PATCH_TUESDAY_MAX = 27;

    static final int MINUTES_MAX = HOURS_MAX * 60;

    private static final Pattern STORED_SIMPLE =
            Pattern.compile("(?:patch-tuesday\\+([0-9]+)|([a-z]+)) ([0-9:.]+) ([0-9]+) (\\S+)");
    /// An occurrence that holds a minute began as many weeks or months before at most.
    private static final int PERIODS_BACK = 2;

    private final List<Rule> rules;
    private final ZoneId zone;
    private final @Nullable String name;
    private final @Nullable MaintenanceWindow extra;
    private final int hash;
    /// Computed on first use for several rules.
    private int longestMinutes;

    /// On which local days a window begins.
    public sealed interface Recurrence {
        DayOfWeek day();
    }

    /// Each week.
    public record Weekly(DayOfWeek day) implements Recurrence {}

    /// Each month, days after its second Tuesday.
    public record AfterPatchTuesday(int days) implements Recurrence {
        @Override
        public DayOfWeek day() {
            return DayOfWeek.TUESDAY.plus(days);
        }
    }

    /// Each month.
    ///
    /// @param ordinal 1 to 4, or -1 for the last
    public record NthWeekday(int ordinal, DayOfWeek day) implements Recurrence {}

    /// One occurrence in fleet time, `start` inclusive, `end` exclusive.
    public record Span(long start, long end) {}

    /// @param statedEnd whether the minutes are counted on the local clock, and not as elapsed time
    public record Rule(Recurrence recurrence, LocalTime start, int minutes, boolean statedEnd) {
        /// Whether a day and a number of hours describe it.
        boolean isSimple() {
            return !statedEnd && minutes % 60 == 0 && !(recurrence instanceof NthWeekday);
        }

        private Span at(long minute, ZoneId zone) {
            LocalDate today = LocalDate.ofInstant(Minutes.instant(minute), zone);
            // It ends on the day after its full days at the latest, and a clock change can skip one more.
            LocalDate earliest = today.minusDays(minutes / (24 * 60) + 2);
            for (int period = -PERIODS_BACK; ; period++) {
                LocalDate day = day(today, period);
                if (day.isBefore(earliest)) {
                    continue;
                }
                LocalDateTime local = day.atTime(start);
                long begin = Minutes.of(local.atZone(zone).toInstant());
                long end = statedEnd ? end(local.plusMinutes(minutes), zone) : begin + minutes;
                if (end > minute && end > begin) {
                    return new Span(begin, end);
                }
            }
        }

        private LocalDate day(LocalDate today, int period) {
            return switch (recurrence) {
                case Weekly(DayOfWeek day) ->
                    today.with(TemporalAdjusters.previousOrSame(day)).plusWeeks(period);
                case AfterPatchTuesday(int days) ->
                    PatchTuesday.of(YearMonth.from(today).plusMonths(period)).plusDays(days);
                case NthWeekday(int ordinal, DayOfWeek day) ->
                    today.plusMonths(period).with(TemporalAdjusters.dayOfWeekInMonth(ordinal, day));
            };
        }

        private static long end(LocalDateTime local, ZoneId zone) {
            ZoneOffsetTransition change = zone.getRules().getTransition(local);
            return Minutes.of(
                    change != null && change.isGap()
                            ? change.getInstant()
                            : local.atZone(zone).toInstant());
        }
    }

    public MaintenanceWindow(Recurrence recurrence, LocalTime start, int hours, ZoneId zone) {
        this(List.of(new Rule(recurrence, start, hours * 60, false)), zone, null);
    }

    /// @param name of the fleet's schedule that it follows
    public MaintenanceWindow(List<Rule> rules, ZoneId zone, @Nullable String name) {
        Rule first = rules.getFirst();
        Rule elapsed = new Rule(first.recurrence(), first.start(), first.minutes(), false);
        // Without clock changes an end means the same as a length, and must not count as a moved window.
        this.rules = rules.size() == 1 && elapsed.isSimple() && zone.getRules().isFixedOffset()
                ? List.of(elapsed)
                : rules.stream().distinct().toList();
        this.zone = zone;
        this.name = name;
        this.extra = null;
        this.hash = Objects.hash(this.rules, zone, name);
        this.longestMinutes = this.rules.size() == 1 ? first.minutes() : 0;
    }

    private MaintenanceWindow(MaintenanceWindow own, MaintenanceWindow added) {
        this.rules = own.rules;
        this.zone = own.zone;
        this.name = own.name;
        this.extra = own.extra == null ? added : own.extra.plus(added);
        this.hash = 31 * own.withoutExtra().hash + extra.hash;
        this.longestMinutes = (int) (Math.max(own.seconds(), added.seconds()) / 60);
    }

    /// Also open whenever the other one is; null adds nothing.
    public MaintenanceWindow plus(@Nullable MaintenanceWindow other) {
        return other == null ? this : new MaintenanceWindow(this, other);
    }

    public @Nullable MaintenanceWindow extra() {
        return extra;
    }

    public MaintenanceWindow withoutExtra() {
        return extra == null ? this : new MaintenanceWindow(rules, zone, name);
    }

    public List<Rule> rules() {
        return rules;
    }

    public ZoneId zone() {
        return zone;
    }

    public @Nullable String name() {
        return name;
    }

    /// Whether a day, a start and a number of hours describe it completely.
    public boolean isSimple() {
        return name == null && rules.size() == 1 && rules.getFirst().isSimple();
    }

    /// Whether some weeks have no window.
    public boolean isMonthly() {
        for (Rule rule : rules) {
            if (rule.recurrence() instanceof Weekly) {
                return false;
            }
        }
        return extra == null || extra.isMonthly();
    }

    /// The occurrence that holds the minute, or else the next one to begin.
    public Span at(long minute) {
        return extra == null ? ownAt(minute) : joined(minute, List.of(this::ownAt, extra::at));
    }

    private Span ownAt(long minute) {
        return rules.size() == 1 ? rules.getFirst().at(minute, zone) : joined(minute, zone);
    }

    /// The next times at which it opens.
    public List<ZonedDateTime> openings(Instant from, int count) {
        return Stream.iterate(at(Minutes.of(from)), span -> at(span.end()))
                .map(span -> Minutes.instant(span.start()))
                .filter(start -> !start.isBefore(from))
                .limit(count)
                .map(start -> start.atZone(zone))
                .toList();
    }

    /// The length of its longest window when the clocks do not change.
    public long seconds() {
        if (longestMinutes == 0) {
            long until = Duration.ofDays(rules.stream().allMatch(rule -> rule.recurrence() instanceof Weekly) ? 8 : 366)
                    .toMinutes();
            longestMinutes = (int) Stream.iterate(
                            joined(0, ZoneOffset.UTC),
                            span -> span.start() < until,
                            span -> joined(span.end(), ZoneOffset.UTC))
                    .mapToLong(span -> span.end() - span.start())
                    .max()
                    .orElseThrow();
        }
        return longestMinutes * 60L;
    }

    /// Its rules and zone as a user may write them.
    public String spelled() {
        return ScheduleText.print(rules) + " " + zone;
    }

    /// The stored form: `saturday 22:00 6 Europe/Berlin`, or `late: last sunday 01:00-05:00 UTC` with a name.
    public String text() {
        Rule rule = rules.getFirst();
        return isSimple()
                ? ScheduleText.print(rule.recurrence()) + " " + rule.start() + " " + rule.minutes() / 60 + " " + zone
                : (name == null ? "" : name + ": ") + spelled();
    }

    /// Reads the stored form. [Window#parse] reads what users write.
    public static MaintenanceWindow parse(String text) {
        Matcher simple = STORED_SIMPLE.matcher(text);
        if (simple.matches()) {
            return new MaintenanceWindow(
                    simple.group(1) == null
                            ? new Weekly(DayOfWeek.valueOf(simple.group(2).toUpperCase(Locale.ROOT)))
                            : new AfterPatchTuesday(Integer.parseInt(simple.group(1))),
                    LocalTime.parse(simple.group(3)),
                    Integer.parseInt(simple.group(4)),
                    ZoneId.of(simple.group(5)));
        }
        int named = text.indexOf(": ");
        int zone = text.lastIndexOf(' ');
        return new MaintenanceWindow(
                ScheduleText.parse(text.substring(named + 1, zone)).rules(),
                ZoneId.of(text.substring(zone + 1)),
                named < 0 ? null : text.substring(0, named));
    }

    private Span joined(long minute, ZoneId in) {
        return joined(
                minute,
                rules.stream()
                        .<LongFunction<Span>>map(rule -> from -> rule.at(from, in))
                        .toList());
    }

    private static Span joined(long minute, List<LongFunction<Span>> parts) {
        Span span = parts.stream()
                .map(part -> part.apply(minute))
                .min(Comparator.comparingLong(Span::start))
                .orElseThrow();
        // The limit ends the search in a schedule that never closes, so that it can be refused.
        for (Span before = null; !span.equals(before) && span.end() - span.start() < 8 * MINUTES_MAX; ) {
            before = span;
            for (LongFunction<Span> part : parts) {
                Span later = part.apply(span.end());
                span = new Span(
                        Math.min(span.start(), part.apply(span.start() - 1).start()),
                        later.start() <= span.end() ? later.end() : span.end());
            }
        }
        return span;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other == this
                || (other instanceof MaintenanceWindow that
                        && rules.equals(that.rules)
                        && zone.equals(that.zone)
                        && Objects.equals(name, that.name)
                        && Objects.equals(extra, that.extra));
    }

    @Override
    public int hashCode() {
        return hash;
    }

    @Override
    public String toString() {
        return text();
    }

    /// Whether an opening between these minutes shares a minute with one of the other window.
    public boolean overlaps(MaintenanceWindow other, long from, long until) {
        return Stream.iterate(at(from), span -> span.start() < until, span -> at(span.end()))
                .anyMatch(span -> other.at(span.start()).start() < span.end());
    }
}
