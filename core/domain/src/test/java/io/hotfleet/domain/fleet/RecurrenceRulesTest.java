package io.hotfleet.domain.fleet;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.fleet.MaintenanceWindow.Span;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.TimeZone;
import java.util.stream.Stream;
import org.dmfs.rfc5545.DateTime;
import org.dmfs.rfc5545.recur.InvalidRecurrenceRuleException;
import org.dmfs.rfc5545.recur.RecurrenceRule;
import org.dmfs.rfc5545.recur.RecurrenceRuleIterator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Random schedules against lib-recur's recurrence rules (RFC 5545), for more than a year each. Local times become
/// instants by a search with the offsets of java.util.TimeZone.
@Tag("thorough")
class RecurrenceRulesTest {
    private static final int DAY = 1_440;
    private static final long MILLIS = 60_000;
    private static final List<String> ZONES = List.of(
            "UTC",
            "Europe/Berlin",
            "America/Los_Angeles",
            "America/Santiago",
            "Australia/Lord_Howe",
            "Pacific/Auckland",
            "Asia/Kathmandu");

    /// @param later days after each date of the rule
    private record Days(String text, String rule, int later) {}

    @Test
    void windowsOpenAndCloseAsTheRecurrenceRulesSay() throws InvalidRecurrenceRuleException {
        for (int seed = 0; seed < 400; seed++) {
            Random random = new Random(seed * 0x9E3779B97F4A7C15L);
            TimeZone zone = TimeZone.getTimeZone(ZONES.get(random.nextInt(ZONES.size())));
            DateTime first = new DateTime(2025 + random.nextInt(8), random.nextInt(12), 1);
            List<String> texts = new ArrayList<>();
            List<Span> spans = new ArrayList<>();
            for (int rules = 1 + random.nextInt(3); rules > 0; rules--) {
                texts.add(addRule(random, first, zone, spans));
            }
            String text = String.join("; ", texts) + " " + zone.getID();
            MaintenanceWindow window = Window.parse(text).resolve();

            assertThat(List.of(
                            MaintenanceWindow.parse(window.text()),
                            Window.of(window).resolve(),
                            Window.parse(Window.of(window).text()).resolve()))
                    .containsOnly(window);
            long from = first.getTimestamp() / MILLIS + 40 * DAY;
            List<Span> expected = joined(spans).stream()
                    .filter(span -> span.end() > from && span.start() < from + 400 * DAY)
                    .toList();
            assertThat(Stream.iterate(window.at(from), span -> window.at(span.end()))
                            .limit(expected.size())
                            .toList())
                    .as("seed %d: %s", seed, text)
                    .hasSizeGreaterThan(10)
                    .isEqualTo(expected);
            Span any = expected.get(random.nextInt(expected.size()));
            assertThat(List.of(window.at(any.start()), window.at(any.end() - 1)))
                    .as(text)
                    .containsOnly(any);
        }
    }

    private static String addRule(Random random, DateTime first, TimeZone zone, List<Span> spans)
            throws InvalidRecurrenceRuleException {
        Days days = days(random);
        // Mostly at night, when clocks change.
        int start = Math.floorMod(15 * (random.nextInt(random.nextInt(4) == 0 ? 96 : 24) - 8), DAY);
        int length = 5 + 5 * random.nextInt(80);
        boolean statedEnd = random.nextBoolean();
        RecurrenceRuleIterator dates = new RecurrenceRule(days.rule()).iterator(first);
        while (dates.peekMillis() < first.getTimestamp() + 480 * DAY * MILLIS) {
            long local = dates.nextMillis() / MILLIS + (long) days.later() * DAY + start;
            long begin = reaches(local, zone);
            // RFC 5545, 3.3.5: a skipped time takes the offset before the gap.
            begin = shown(begin, zone) == local ? begin : begin - 1 + local - shown(begin - 1, zone);
            spans.add(new Span(begin, statedEnd ? reaches(local + length, zone) : begin + length));
        }
        return days.text() + " " + time(start) + (statedEnd ? "-" + time(start + length) : " " + length + "m");
    }

    private static Days days(Random random) {
        int index = random.nextInt(7);
        String day = Window.DAYS.get(index);
        String code = day.substring(0, 2).toUpperCase(Locale.ROOT);
        int nth = random.nextInt(4);
        int later = random.nextInt(28);
        return switch (random.nextInt(12)) {
            case 0 -> new Days("every night", "FREQ=DAILY", 0);
            case 1 -> new Days("Fri-Mon", "FREQ=WEEKLY;BYDAY=FR,SA,SU,MO", 0);
            case 2, 3 -> new Days(day + " and Sun", "FREQ=WEEKLY;BYDAY=SU," + code, 0);
            case 4, 5 ->
                new Days(
                        List.of("first ", "2nd ", "third ", "4th ").get(nth) + day,
                        "FREQ=MONTHLY;BYDAY=" + (nth + 1) + code,
                        0);
            case 6, 7 -> new Days("last " + day, "FREQ=MONTHLY;BYDAY=-1" + code, 0);
            case 8, 9 -> new Days("patch-tuesday+" + later + "d", "FREQ=MONTHLY;BYDAY=2TU", later);
            default ->
                new Days(
                        day + " after Patch Tuesday",
                        "FREQ=MONTHLY;BYDAY=2TU",
                        List.of(6, 7, 1, 2, 3, 4, 5).get(index));
        };
    }

    /// The first minute in which the local clock shows this time or a later one.
    private static long reaches(long local, TimeZone zone) {
        long minute = local - zone.getRawOffset() / MILLIS - 70;
        while (shown(minute, zone) < local) {
            minute += 5;
        }
        return minute;
    }

    private static long shown(long minute, TimeZone zone) {
        return minute + zone.getOffset(minute * MILLIS) / MILLIS;
    }

    private static List<Span> joined(List<Span> spans) {
        List<Span> joined = new ArrayList<>();
        spans.stream()
                .filter(span -> span.end() > span.start())
                .sorted(Comparator.comparingLong(Span::start))
                .forEach(span -> {
                    Span first = joined.isEmpty() || joined.getLast().end() < span.start() ? span : joined.removeLast();
                    joined.add(new Span(first.start(), Math.max(first.end(), span.end())));
                });
        return joined;
    }

    private static String time(int minute) {
        return "%02d:%02d".formatted(minute / 60 % 24, minute % 60);
    }
}
