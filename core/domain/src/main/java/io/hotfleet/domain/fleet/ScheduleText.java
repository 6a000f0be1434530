package io.hotfleet.domain.fleet;

import io.hotfleet.domain.fleet.MaintenanceWindow.AfterPatchTuesday;
import io.hotfleet.domain.fleet.MaintenanceWindow.NthWeekday;
import io.hotfleet.domain.fleet.MaintenanceWindow.Recurrence;
import io.hotfleet.domain.fleet.MaintenanceWindow.Rule;
import io.hotfleet.domain.fleet.MaintenanceWindow.Weekly;
import io.hotfleet.domain.message.CommonText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.time.WindowsZones;
import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A schedule as people write it: days, a start, an end or a length, and perhaps a zone. Text that cannot be read, or
/// has two readings, causes an IllegalArgumentException with a message for its author.
@NullMarked
public record ScheduleText(List<Rule> rules, @Nullable String zone) {
    public static final String EXPECTED =
            "a window such as saturday 22:00-04:00 Europe/Berlin, third wednesday 8 PM 3h or patch-tuesday+3d 22:00 6";
    public static final String ZONE_EXPECTED = "a time zone such as Europe/Berlin, UTC or W. Europe Standard Time";
    public static final int RULES_MAX = 28;

    private static final int CHARACTERS_MAX = 1_500;
    private static final int DAY = 1_440;
    private static final int NOON = 720;
    private static final String TIME = "[0-9]{1,2}(?:[:.][0-9]{2}(?::[0-9]{2})?)?(?: ?[ap]\\.?m\\b\\.?| uhr)?";
    private static final Pattern RULE =
            Pattern.compile("(?i)(?<days>.*?[^ ,:+])[ ,:]+(?<!\\+ )(?:(?:at|from|von|ab|um) )?(?<start>" + TIME + ")"
                    + "(?:(?: ?[-–—] ?| (?:to|until|bis) )(?:(?<endDay>\\p{L}+)[.,]? )?(?<end>" + TIME
                    + ")(?:\\+(?<later>[1-7])d)?"
                    + "|,? (?:for |für )?(?:(?<minutes>[0-9]{1,5}) ?m(?:in\\p{L}*)?"
                    + "|(?<hours>[0-9]{1,3}(?:[.,][0-9]{1,2})?) ?(?:h|hrs?|hours?|std\\.?|stunden?)?(?:(?<=\\p{L}) ?(?<more>[0-5]?[0-9]) ?m(?:in\\p{L}*)?)?))"
                    + "(?: uhr)?(?:$|[ ,]+(?:(?:[au]nd|[&/]) )?)");
    private static final Map<String, String> ZONES = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    static {
        ZoneId.getAvailableZoneIds().forEach(id -> ZONES.put(id, id));
        WindowsZones.IANA.forEach(ZONES::putIfAbsent);
        for (String region : List.of("Pacific", "Mountain", "Central", "Eastern")) {
            Stream.of(region, region + " Time", region.charAt(0) + "T")
                    .forEach(name -> ZONES.put(name, WindowsZones.toIana(region + " Standard Time")));
        }
        Stream.of("CEST", "MEZ", "MESZ").forEach(name -> ZONES.put(name, "CET"));
    }

    static ScheduleText parse(String written) {
        require(written.length() <= CHARACTERS_MAX, "a schedule has at most " + CHARACTERS_MAX + " characters");
        List<Rule> rules = new ArrayList<>();
        String zone = null;
        String text = written.replaceAll("\\h+", " ")
                .replaceAll("(?i)\\b(?:12 )?midnight\\b", "12 am")
                .replaceAll("(?i)\\b(?:12 )?noon\\b", "12 pm");
        for (String part : text.split("[;\\r\\n]", -1)) {
            String rest = part.strip();
            int before = rules.size();
            for (Matcher rule = RULE.matcher(rest); rule.lookingAt(); rule = RULE.matcher(rest)) {
                List<Recurrence> days = ScheduleDays.parse(rule.group("days"));
                require(
                        rule.group("endDay") == null
                                || days.stream().map(Recurrence::day).distinct().count() == 1,
                        "a window that names its last day needs one first day");
                days.stream().map(rules(rule)).forEach(rules::add);
                rest = rest.substring(rule.end());
            }
            if (!rest.isEmpty()) {
                require(rules.size() > before, EXPECTED);
                String own = zone(rest.replaceFirst("^\\((.*)\\)$", "$1"));
                require(zone == null || zone.equals(own), "the windows of one schedule must have the same time zone");
                zone = own;
            }
        }
        require(!rules.isEmpty(), EXPECTED);
        require(rules.size() <= RULES_MAX, "a schedule has at most " + RULES_MAX + " windows, counting each day");
        return new ScheduleText(rules.stream().distinct().toList(), zone);
    }

    /// The IANA name or offset. There is no suggestion, because the nearest spelling often has another offset.
    public static String zone(String written) {
        try {
            return ZoneId.of(ZONES.getOrDefault(written, written)).getId();
        } catch (DateTimeException e) {
            throw new IllegalArgumentException("'%s' is not %s".formatted(written, ZONE_EXPECTED), e);
        }
    }

    /// In each language, as [#parse] reads it.
    static Message words(List<Rule> rules) {
        return CommonText.BILINGUAL.of(print(rules), print(rules, ScheduleDays::inGerman, "täglich"));
    }

    static String print(List<Rule> rules) {
        return print(rules, ScheduleText::print, "daily");
    }

    private static String print(List<Rule> rules, Function<Recurrence, String> days, String daily) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < rules.size(); i++) {
            Rule rule = rules.get(i);
            Rule next = i + 1 < rules.size() ? rules.get(i + 1) : null;
            boolean shared = next != null
                    && rule.recurrence() instanceof Weekly
                    && next.recurrence() instanceof Weekly
                    && times(rule).equals(times(next));
            text.append(days.apply(rule.recurrence()))
                    .append(shared ? ", " : " " + times(rule) + (next == null ? "" : "; "));
        }
        String week = Stream.of(DayOfWeek.values()).map(Weekly::new).map(days).collect(Collectors.joining(", "));
        return text.toString().replace(week, daily);
    }

    static String print(Recurrence days) {
        String day = days.day().name().toLowerCase(Locale.ROOT);
        return switch (days) {
            case Weekly unused -> day;
            case AfterPatchTuesday after -> "patch-tuesday+" + after.days();
            case NthWeekday nth ->
                (nth.ordinal() < 0 ? "last" : ScheduleDays.ORDINALS.get(nth.ordinal() - 1)) + " " + day;
        };
    }

    private static String times(Rule rule) {
        int minutes = rule.minutes();
        return rule.statedEnd()
                ? rule.start() + "-" + rule.start().plusMinutes(minutes)
                        + (minutes < DAY ? "" : "+" + (rule.start().toSecondOfDay() / 60 + minutes) / DAY + "d")
                : rule.start() + " " + (minutes < 60 ? "" : minutes / 60 + "h")
                        + (minutes % 60 == 0 ? "" : minutes % 60 + "m");
    }

    private static Function<Recurrence, Rule> rules(Matcher rule) {
        Clock from = Clock.of(rule.group("start"));
        Clock to = rule.group("end") == null ? null : Clock.of(rule.group("end"));
        require(from.clear() || (to != null && to.clear()), "write the times with AM or PM, or as in 22:00");
        require(from.minute() < DAY, "a window cannot start at 24:00; write 00:00 of the next day");
        boolean sameNight = rule.group("endDay") == null && rule.group("later") == null;
        // In "10-2 AM", the time without AM or PM is the one that gives the shorter window.
        int start = to != null && sameNight && from.eitherHalf() && to.meridiem()
                ? Math.floorMod(to.minute() - 1 - Math.floorMod(to.minute() - 1 - from.minute(), NOON), DAY)
                : from.minute();
        return days -> {
            int minutes;
            if (to == null) {
                minutes = (int)
                        (60 * number(rule.group("hours")) + number(rule.group("minutes")) + number(rule.group("more")));
            } else if (sameNight) {
                minutes = to.minute() == DAY
                        ? DAY - start
                        : Math.floorMod(to.minute() - start, to.eitherHalf() && from.meridiem() ? NOON : DAY);
            } else {
                int later = rule.group("endDay") == null
                        ? (int) number(rule.group("later"))
                        : Math.floorMod(
                                ScheduleDays.weekday(rule.group("endDay")).getValue()
                                        - days.day().getValue(),
                                7);
                minutes = later * DAY + to.minute() - start;
            }
            require(
                    minutes > 0 && minutes <= MaintenanceWindow.MINUTES_MAX,
                    "a window lasts from 1 minute to 168 hours");
            return new Rule(days, LocalTime.of(start / 60, start % 60, from.second()), minutes, to != null);
        };
    }

    /// @param meridiem whether it has AM or PM
    /// @param eitherHalf whether it could lack an AM or PM
    /// @param clear whether it is more than a number from 1 to 12
    private record Clock(int minute, int second, boolean meridiem, boolean eitherHalf, boolean clear) {
        static Clock of(String written) {
            String text = written.toLowerCase(Locale.ROOT);
            int[] parts = Stream.of((text + " 0 0").split("\\D+", -1))
                    .mapToInt(Integer::parseInt)
                    .toArray();
            boolean meridiem = text.contains("m");
            int minute = (meridiem ? parts[0] % 12 + (text.contains("p") ? 12 : 0) : parts[0]) * 60 + parts[1];
            require(
                    parts[1] < 60 && parts[2] < 60 && minute <= DAY && !(meridiem && parts[0] > 12),
                    "'" + written + "' is not a time of day");
            boolean eitherHalf = !meridiem && parts[0] <= 12 && !text.startsWith("0");
            return new Clock(minute, parts[2], meridiem, eitherHalf, !eitherHalf || text.length() > 2);
        }
    }

    private static double number(@Nullable String text) {
        return text == null ? 0 : Double.parseDouble(text.replace(',', '.'));
    }

    static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new IllegalArgumentException(otherwise);
        }
    }
}
