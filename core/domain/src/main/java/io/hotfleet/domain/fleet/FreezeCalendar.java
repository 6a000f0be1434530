package io.hotfleet.domain.fleet;

import io.hotfleet.domain.fleet.MaintenanceWindow.Span;
import io.hotfleet.domain.message.CommonText;
import io.hotfleet.domain.message.EmergencyText;
import io.hotfleet.domain.message.HoldText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.time.Minutes;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The freezes of a policy in fleet time.
///
/// @param periods the earliest first
@NullMarked
public record FreezeCalendar(Policy policy, List<Period> periods) {
    public static final FreezeCalendar NONE = new FreezeCalendar(Policy.DEFAULT, List.of());

    /// @param end the first minute after it
    public record Period(Freeze freeze, ZoneId zone, long start, long end) {
        public Message why() {
            Message days = (freeze.ring() == null
                    ? HoldText.FROZEN.of(freeze.name(), freeze.from(), freeze.to(), zone.getId())
                    : HoldText.RING_FROZEN.of(freeze.name(), freeze.from(), freeze.to(), zone.getId(), freeze.ring()));
            return freeze.reason() == null || freeze.reason().equals(freeze.name())
                    ? days
                    : CommonText.EXPLAINED.of(days, Message.verbatim(freeze.reason()));
        }
    }

    public static FreezeCalendar of(Policy policy) {
        if (policy.allFreezes().isEmpty()) {
            return NONE;
        }
        ZoneId zone = policy.zoneId();
        return new FreezeCalendar(
                policy,
                policy.allFreezes().stream()
                        .map(freeze -> new Period(
                                freeze,
                                zone,
                                Minutes.of(freeze.from().atStartOfDay(zone).toInstant()),
                                Minutes.of(freeze.to()
                                        .plusDays(1)
                                        .atStartOfDay(zone)
                                        .toInstant())))
                        .sorted(Comparator.comparingLong(Period::start))
                        .toList());
    }

    /// The freezes that apply to work which may pass those that begin before a minute.
    public FreezeCalendar passing(long before) {
        return periods.isEmpty() || periods.getFirst().start() >= before
                ? this
                : new FreezeCalendar(
                        policy,
                        periods.stream()
                                .filter(period -> period.start() >= before)
                                .toList());
    }

    /// What to tell an operator about the first freeze before `until` that urgent work does not pass as a whole.
    ///
    /// @param hotpatches the argument of [#passing] for work without a restart
    /// @param restarts the same for restarts
    public Optional<Message> notice(long minute, long until, long hotpatches, long restarts) {
        Stream<Period> stopsAllNow = passing(hotpatches).periods.stream().filter(period -> period.start() <= minute);
        return Stream.concat(stopsAllNow, passing(restarts).periods.stream())
                .filter(period -> period.end() > minute && period.start() < until)
                .findFirst()
                .map(period -> (period.start() < hotpatches
                                ? EmergencyText.FREEZE_STOPS_RESTARTS
                                : EmergencyText.FREEZE_STOPS_ALL)
                        .of(period.why()));
    }

    public List<Freeze> inForce(long minute) {
        return periods.stream()
                .filter(period -> period.start() <= minute && minute < period.end())
                .map(Period::freeze)
                .toList();
    }

    public boolean covers(Period period, int ring) {
        return period.freeze().covers(policy.ringName(ring));
    }

    /// The ring's first freeze that has any minute from `start` to just before `end`.
    public Optional<Period> during(int ring, long start, long end) {
        for (Period period : periods) {
            if (period.start() < end && period.end() > start && covers(period, ring)) {
                return Optional.of(period);
            }
        }
        return Optional.empty();
    }

    /// The freeze that makes a unit wait for longer than its window alone would.
    public Optional<Period> delaying(@Nullable MaintenanceWindow window, int ring, long minute, long until) {
        return during(ring, minute, until)
                .filter(period -> window == null
                        || window.at(Math.max(minute, period.start())).start() < until);
    }

    /// The end of the window that is open or comes next, apart from those that freezes cover entirely.
    public long endOfNext(MaintenanceWindow window, int ring, long minute) {
        return window.at(open(window, ring, minute).start()).end();
    }

    /// The first stretch from a minute on in which the window is open and the ring is not frozen.
    ///
    /// @param window null for any time
    public Span open(@Nullable MaintenanceWindow window, int ring, long minute) {
        long from = minute;
        while (true) {
            Span span = window == null ? new Span(from, Minutes.NEVER) : window.at(from);
            long start = Math.max(from, span.start());
            Period next = during(ring, start, span.end()).orElse(null);
            if (next == null || next.start() > start) {
                return new Span(start, next == null ? span.end() : next.start());
            }
            from = next.end();
        }
    }
}
