package io.hotfleet.inventory.read;

import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.MaintenanceWindow.Recurrence;
import io.hotfleet.domain.fleet.MaintenanceWindow.Rule;
import io.hotfleet.domain.fleet.MaintenanceWindow.Weekly;
import io.hotfleet.domain.fleet.ScheduleDays;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.inventory.document.PlainText;
import io.hotfleet.inventory.mapping.Column.Other;
import java.time.LocalTime;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Joins the cells that hold the parts of one window into a text for [Window#parse].
///
/// @param cells without an entry for a column that the table lacks; a length has its unit
@NullMarked
public record WindowCells(Map<Other, String> cells) {
    public static final Pattern DAY = Pattern.compile(
            "(?i)(?<![a-z])(?:(?:mon|tues|wednes|thurs|fri|satur|sun)days?|(?:mon|diens|donners|frei|sams|sonn)tags?|mittwochs?"
                    + "|mon|tue|wed|thu|fri|sat|sun|weekends?|(?-i:Mo|Di|Mi|Do|Fr|Sa|So)(?=$|\\.? [0-9]))(?![a-z])");
    public static final Pattern TIMES = Pattern.compile(
            "(?i)(?<![0-9:])[0-9]{1,2}(?::[0-9]{2}| ?[ap]m) ?(?:[-–]|to|bis) ?[0-9]{1,2}(?::[0-9]{2}| ?[ap]m)");
    public static final Pattern SOME_WEEKS = Pattern.compile(
            "(?i)^(?:week|wk|woche)[ _-]?[1-5]\\b|^(?:(?:1st|2nd|3rd|4th|first|second|third|fourth|last)"
                    + " week|(?:odd|even) weeks?)$|^occurs "
                    + "|\\b(?:1st|2nd|3rd|4th|first|second|third|fourth|last|other) " + DAY
                    + "|patch tuesday ?\\+|after patch tuesday");
    public static final Pattern ZONE = Pattern.compile(
            "^(?:Africa|America|Asia|Australia|Europe|Pacific|US)/[A-Z]|Standard Time$|^\\(?(?:UTC|GMT)\\b|^(?-i:[ECMP][SD]?T|CES?T|MES?Z)$");

    /// At the start of a cell, also as the number that a workbook stores.
    public static final Pattern DATE =
            Pattern.compile("^(?:[0-9]{1,4}([-/.])[0-9]{1,2}\\1[0-9]{1,4}(?:[T ]|$)|[3-6][0-9]{4}(?=\\.[0-9]+$|$))");

    private static final Pattern HOURS_ONLY = Pattern.compile(
            "(?i)[0-9][-–~〜0-9:. ]*(?:(?:[ap]\\.?m|to|bis|uhr|h)\\b[-–0-9:. ]*)*(?:(?-i:[A-Z]{2,4}|[A-Z]\\w+/\\w+))?");

    String get(Other part) {
        return cells.getOrDefault(part, "");
    }

    WindowCells with(Other part, String cell) {
        Map<Other, String> changed = new EnumMap<>(cells);
        changed.put(part, cell);
        return new WindowCells(changed);
    }

    /// Hours in a table without any column for days apply every day. An empty cell in such a column does not say that.
    boolean assumesDaily() {
        String hours = (get(Other.WINDOW) + " " + get(Other.WINDOW_START)).strip();
        return Stream.of(Other.WINDOW_DAY, Other.WINDOW_WEEK, Other.WINDOW_RECURRENCE, Other.WINDOW_OFFSET)
                        .noneMatch(cells::containsKey)
                && !DATE.matcher(hours).find()
                && !WindowCells.DAY.matcher(hours).find()
                && HOURS_ONLY.matcher(time(hours)).matches()
                && (cells.containsKey(Other.WINDOW_START) || hours.matches(".*(:|[ap]m\\b|[AP]M\\b).*"));
    }

    String text() {
        String recurrence = get(Other.WINDOW_RECURRENCE);
        String week = get(Other.WINDOW_WEEK)
                .replaceFirst("(?i)^(all|every|each|any|weekly|alle|jede)( weeks?| wochen?)?$", "")
                .replaceFirst("(?i)^(?:(?:w|wk|week|woche)[. _-]*)?([0-9](?:\\W+[0-9])*)$", "week $1")
                .replaceFirst("(?i) (week|woche)$", "");
        String rest = isComplete()
                ? get(Other.WINDOW)
                : String.join(" ", get(Other.WINDOW_DAY), offset(), get(Other.WINDOW), times());
        if (!get(Other.WINDOW_START).isEmpty()) {
            recurrence = recurrence.replaceFirst(" effective .*", "");
        }
        return PlainText.of(String.join(" ", assumesDaily() ? "daily" : recurrence, week, rest));
    }

    /// In a table without days, it counts from Patch Tuesday.
    private String offset() {
        String days = get(Other.WINDOW_OFFSET).replaceFirst("(?i)^(pt|[tdj])? ?\\+ ?", "");
        boolean hasDays = cells.containsKey(Other.WINDOW_DAY) || cells.containsKey(Other.WINDOW_RECURRENCE);
        String prefix = hasDays ? "offset" : "patch-tuesday+";
        return days.isEmpty() ? "" : prefix + days;
    }

    boolean isReadable() {
        return parsed(text()).isPresent();
    }

    boolean lacksEnd() {
        return parsed(text() + " 1h").isPresent() && text().matches("(?i).*(:[0-9]{2}|[ap]m|uhr)");
    }

    /// A part that the window does not follow, such as "Sunday" beside "Sat 22:00-04:00".
    Optional<Other> contradiction(MaintenanceWindow window) {
        if (!window.isMonthly() && get(Other.WINDOW_WEEK).matches("(?i).*([0-9]|first|second|third|fourth|last).*")) {
            return Optional.of(Other.WINDOW_WEEK);
        }
        return Stream.of(
                        Other.WINDOW_DAY,
                        Other.WINDOW_OFFSET,
                        Other.WINDOW_START,
                        Other.WINDOW_END,
                        Other.WINDOW_LENGTH)
                .filter(part -> isComplete() && !get(part).isEmpty())
                .filter(part -> !window.rules().stream().allMatch(rule -> agrees(part, rule)))
                .findFirst();
    }

    private boolean agrees(Other part, Rule rule) {
        if (part == Other.WINDOW_DAY) {
            try {
                List<Recurrence> days = ScheduleDays.parse(get(part));
                return days.contains(rule.recurrence())
                        || days.contains(new Weekly(rule.recurrence().day()));
            } catch (IllegalArgumentException e) {
                return false;
            }
        }
        String times = new WindowCells(Map.of(Other.WINDOW_START, rule.start().toString()))
                .with(part, get(part))
                .times();
        return part != Other.WINDOW_OFFSET
                && parsed("monday " + times)
                        .or(() -> parsed("monday " + times + " " + rule.minutes() + "m"))
                        .map(window -> window.resolve().rules().getFirst())
                        .filter(stated -> stated.start().equals(rule.start()) && stated.minutes() == rule.minutes())
                        .isPresent();
    }

    /// A start with a date is the first occurrence, so it counts only beside a recurrence.
    private String times() {
        String start = get(Other.WINDOW_START);
        if (!get(Other.WINDOW_RECURRENCE).isEmpty()) {
            start = DATE.matcher(start).replaceFirst("").replaceFirst("^\\.", "0.");
        }
        String end = time(get(Other.WINDOW_END));
        String length = time(get(Other.WINDOW_LENGTH)).replaceFirst("^([0-9]+):([0-9]{2})(:00)?$", "$1h$2m");
        return time(start) + (end.isEmpty() ? " " + length : "-" + end);
    }

    private boolean isComplete() {
        return cells.size() > 1 && parsed(get(Other.WINDOW)).isPresent();
    }

    public static Optional<Window> parsed(String text) {
        try {
            return Optional.of(Window.parse(text)).filter(window -> window.name() == null);
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /// A recurrence as Configuration Manager words it.
    public static boolean isOfConfigurationManager(String cell) {
        return cell.startsWith("Occurs ");
    }

    /// French and Portuguese write 22:00 as 22h00.
    public static String withColons(String text) {
        return text.replaceAll("(?i)\\b([0-2]?[0-9])h([0-5][0-9])\\b", "$1:$2");
    }

    /// A workbook stores a time as a fraction of a day. 0.30 is a time with a dot.
    public static String time(String text) {
        return text.matches("0\\.(5|[27]5|[0-9]{3,20})|[0-9]\\.[0-9]{1,20}E-[0-9]")
                ? LocalTime.MIDNIGHT
                        .plusMinutes(Math.round(Double.parseDouble(text) * 1_440))
                        .toString()
                : withColons(text);
    }
}
