package io.hotfleet.planner.ahead;

import io.hotfleet.domain.apply.ChangeWords;
import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.fleet.FleetProblem.Text;
import io.hotfleet.domain.fleet.FreezeCalendar;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.ProtectionDays;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.domain.fleet.UpdatePlan.Entry;
import io.hotfleet.domain.message.CommonText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.PaceText;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.unit.Unit;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reads from a plan's entries how long each month's update takes, and which waits cause that.
final class PlanPace {
    private static final BigDecimal MINUTES_A_DAY = BigDecimal.valueOf(1_440);
    /// Shorter waits would be shown as a tenth of a day, or as none.
    private static final int WAIT_MINUTES_MIN = 240;
    private static final int NAMES_MAX = 2;

    private final LiveContext in;
    /// Each machine's Windows updates in the plan's order, which puts those without a time last.
    private final Collection<List<Entry>> updates;

    /// A time in which no server is updated.
    private record Gap(long from, long minutes, @Nullable Entry before, Entry next) {}

    PlanPace(LiveContext in, List<Entry> entries) {
        this.in = in;
        this.updates = entries.stream()
                .filter(entry -> entry.action() == UpdatePlan.Action.INSTALL && !entry.onlyOthers())
                .collect(Collectors.groupingBy(Entry::name))
                .values();
    }

    /// An earlier month that has begun is omitted, because the entries do not show who has its update.
    List<ProtectionDays> days(long from, YearMonth last) {
        List<ProtectionDays> all = new ArrayList<>();
        for (YearMonth month = last;
                month.equals(last) || RunAhead.patchTuesday(month) >= from;
                month = month.minusMonths(1)) {
            of(month, from).ifPresent(all::addFirst);
        }
        return all;
    }

    private Optional<ProtectionDays> of(YearMonth month, long from) {
        List<Entry> needed =
                updates.stream().flatMap(own -> protecting(own, month).stream()).toList();
        if (needed.stream().allMatch(entry -> entry.kind() == Release.Kind.OUT_OF_BAND)) {
            return Optional.empty();
        }
        List<Entry> timed = needed.stream()
                .filter(entry -> entry.start() != null)
                .sorted(Comparator.comparingLong(PlanPace::start).thenComparing(Entry::name))
                .toList();
        long release = RunAhead.patchTuesday(month);
        long[] ends = timed.stream().mapToLong(PlanPace::end).sorted().toArray();
        int half = Math.ceilDiv(needed.size(), 2);
        return Optional.of(new ProtectionDays(
                month,
                needed.stream().anyMatch(entry -> entry.kind() == Release.Kind.HOTPATCH && month.equals(entry.month())),
                ends.length < half ? null : days(ends[half - 1] - release),
                ends.length < needed.size() ? null : days(ends[ends.length - 1] - release),
                pilotLead(timed),
                pace(timed, Math.max(from, release), half)));
    }

    /// The entry after which a machine has the month's fixes. That is a later month's if it misses this one, and the
    /// hotpatch if it catches up on a baseline first.
    private static Optional<Entry> protecting(List<Entry> own, YearMonth month) {
        Entry found = null;
        for (Entry entry : own) {
            boolean follows = found != null
                    && Objects.equals(found.month(), entry.month())
                    && entry.kind() != Release.Kind.OUT_OF_BAND;
            boolean contains = entry.start() == null
                    || (entry.month() != null && !entry.month().isBefore(month));
            if (follows || (found == null && contains)) {
                found = entry;
            }
        }
        return Optional.ofNullable(found);
    }

    private @Nullable BigDecimal pilotLead(List<Entry> timed) {
        Map<String, Long> lastPilot = new HashMap<>();
        Map<String, Long> firstOther = new HashMap<>();
        for (Entry entry : timed) {
            if (in.policy().isPilotRing(ring(entry))) {
                lastPilot.merge(entry.product(), end(entry), Math::max);
            } else {
                firstOther.putIfAbsent(entry.product(), start(entry));
            }
        }
        return lastPilot.entrySet().stream()
                .flatMap(pilot ->
                        Stream.ofNullable(firstOther.get(pilot.getKey())).map(first -> first - pilot.getValue()))
                .min(Comparator.naturalOrder())
                .map(minutes -> days(Math.max(0, minutes)))
                .orElse(null);
    }

    /// The longest wait on the way to the middle server, and the one on the way to the last.
    private @Nullable Text pace(List<Entry> timed, long from, int half) {
        // Two products can wait for the same opening, from different times on.
        Map<List<Object>, Gap> byEnd = new LinkedHashMap<>();
        IntStream.of(half, timed.size())
                .filter(count -> count > 0 && count <= timed.size())
                .mapToObj(count -> longestGap(timed.subList(0, count), from))
                .flatMap(Optional::stream)
                .forEach(gap -> byEnd.merge(
                        List.of(start(gap.next()), ring(gap.next())),
                        gap,
                        BinaryOperator.maxBy(Comparator.comparingLong(Gap::minutes))));
        List<Message> causes =
                byEnd.values().stream().map(gap -> cause(gap, timed)).distinct().toList();
        return causes.isEmpty() ? null : Text.of(Message.joined(CommonText.AND.of(), causes));
    }

    /// Among the servers of the last entry's product, because each product has its own rollout.
    private static Optional<Gap> longestGap(List<Entry> timed, long from) {
        Gap longest = null;
        Entry before = null;
        long busyUntil = from;
        for (Entry entry : timed) {
            if (entry.product().equals(timed.getLast().product())) {
                long minutes = start(entry) - busyUntil;
                if (minutes > (longest == null ? WAIT_MINUTES_MIN : longest.minutes())) {
                    longest = new Gap(busyUntil, minutes, before, entry);
                }
                busyUntil = Math.max(busyUntil, end(entry));
                before = entry;
            }
        }
        return Optional.ofNullable(longest);
    }

    private Message cause(Gap gap, List<Entry> timed) {
        Entry next = gap.next();
        Unit unit = in.topology().unitOf(machine(next));
        BigDecimal days = days(gap.minutes());
        MaintenanceWindow window = unit.window() == null || next.restart()
                ? unit.window()
                : unit.window().plus(in.plan().hotpatchWindow());
        Optional<FreezeCalendar.Period> freeze =
                FreezeCalendar.of(in.policy()).delaying(window, unit.ring(), gap.from(), start(next));
        if (freeze.isPresent()) {
            return PaceText.PACE_FREEZE.of(days, freeze.get().freeze().name());
        }
        int before = gap.before() == null ? unit.ring() : ring(gap.before());
        if (before < unit.ring() && 2L * in.policy().rings().get(before).soak() >= gap.minutes()) {
            return PaceText.PACE_SOAK.of(days, in.policy().ringName(before));
        }
        List<String> names = timed.stream()
                .filter(entry -> start(entry) == start(next) && entry.ring().equals(next.ring()))
                .map(Entry::name)
                .toList();
        boolean opens = window != null && window.at(start(next)).start() == start(next);
        return (opens ? PaceText.PACE_WINDOW : PaceText.PACE_WAIT)
                .of(days, ChangeWords.names(names, NAMES_MAX), next.ring());
    }

    private int machine(Entry entry) {
        return in.topology().find(entry.name()).orElseThrow().number();
    }

    private int ring(Entry entry) {
        return in.topology().ring(in.topology().unitNumberOf(machine(entry)));
    }

    private static long start(Entry entry) {
        return Minutes.of(Objects.requireNonNull(entry.start()));
    }

    private static long end(Entry entry) {
        return Minutes.of(Objects.requireNonNull(entry.end()));
    }

    private static BigDecimal days(long minutes) {
        return BigDecimal.valueOf(minutes).divide(MINUTES_A_DAY, 1, RoundingMode.HALF_UP);
    }
}
