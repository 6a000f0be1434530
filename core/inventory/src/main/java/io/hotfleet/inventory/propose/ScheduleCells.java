package io.hotfleet.inventory.propose;

import io.hotfleet.domain.fleet.ScheduleDays;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.inventory.document.Headings;
import io.hotfleet.inventory.document.PlainText;
import io.hotfleet.inventory.mapping.Column.Other;
import io.hotfleet.inventory.read.WindowCells;
import java.time.LocalTime;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Recognises the parts of a schedule by their cells. Bare numbers also need a heading, or a neighbour that is a part.
final class ScheduleCells {
    private static final String CLOCK = "(?:[0-2]?[0-9](?:[:h][0-5][05](?::00)?(?: ?[ap]m| uhr)?| ?[ap]m| uhr))";
    private static final Predicate<String> TIME = matching(CLOCK + "(?: [A-Z]{3,4})?");
    private static final Predicate<String> HOURS =
            matching("(?:[0-2]?[0-9](?:[:.h]?[0-5][05])?(?::00)?(?: ?[ap]m|h)?) ?(?:[-–~]|to|bis|à) ?(?:" + CLOCK
                    + "|[0-2][0-9]\\.?[03]0|[0-9]{1,2}h)(?: \\S+)?");
    private static final Predicate<String> WEEK = matching(
            "((w|wk|week|woche)[ _-]?[1-5]|(1st|2nd|3rd|4th|first|second|third|fourth|last|(erste|zweite|dritte|vierte|letzte)r?|odd|even)( weeks?| woche)?)( ?[,&+/] ?\\w+)*");
    private static final Predicate<String> RECURRENCE =
            matching("(bi-?)?(weekly|monthly)|daily|quarterly|fortnightly|täglich|wöchentlich|monatlich");
    private static final Predicate<String> LENGTH =
            matching("[0-9]{1,3}([.,]5)? ?(h|hrs?|hours?|std\\.?|stunden|min|minutes)");
    private static final Predicate<String> QUARTER =
            Pattern.compile("00?|15|30|45").asMatchPredicate();
    private static final Predicate<String> OFFSET = matching("(pt|[tdj])? ?\\+ ?[0-9]{1,2}( ?d| days?)?");
    private static final Predicate<String> CRON =
            matching("(cron|rate)\\(.*|([0-9]{1,2} ){2,3}[-0-9*?,/L]+ [-0-9*?,/]+ \\S+( \\*)?");
    private static final Pattern ANY_TIME = Pattern.compile("(?i)" + CLOCK + "|(?<![0-9])[0-2][0-9][03]0(?![0-9])");
    private static final Pattern TIMESTAMP =
            Pattern.compile("(?<![0-9])20[12][0-9](?![0-9])|[0-9]{1,2}([./])[0-9]{1,2}\\1[0-9]{2}");

    private static final Pattern OF_WEEKS =
            HeadingWords.beginning(".*week$ wk$ woche$ semaine semana settimana occurrence nth$ ordinal");
    private static final Pattern OF_OFFSETS = HeadingWords.beginning("plus offset after delay defer versatz");
    private static final Pattern OF_DAYS =
            Pattern.compile("(^| )(day|dow|dom|weekday|weeks|jour|dag|d[ií]a|giorno|wochentag)( |$)");
    private static final Pattern OF_LENGTHS = HeadingWords.beginning("dur[aé] duur length .*dauer hours hrs$");
    private static final Pattern OF_MINUTES = HeadingWords.beginning("min$ mins$ minut");
    private static final Pattern OF_STARTS =
            HeadingWords.beginning("start$ begin from$ von$ hour$ heure hora stunde$ uhrzeit");
    private static final Pattern OF_ENDS =
            HeadingWords.beginning("end$ ends$ ende$ stop finish fin$ until to$ bis$ close");
    private static final Pattern OF_PATCHING =
            Pattern.compile("^(?!.*(last|letzt)).*(patch|reboot|maint)\\S* (day|night|time|slot|week)");
    private static final Pattern ONE_DAY_OR_WEEK =
            Pattern.compile("(?i)(week|woche|wk) ?[1-5]|(\\S+ )?" + WindowCells.DAY + "( [0-9].*)?");
    private static final Predicate<String> MONTHS = matching(
            "((jan|feb|m[aä]r|apr|ma[iy]|ju[nl]|aug|sep|o[ck]t|nov|de[cz])(uary?|ruary?|ch|z|il|[eiy]|ust|t|t?ember|ober)?\\b[,/; ]*){2,12}");
    private static final Pattern OF_SERVICE = HeadingWords.beginning("service betrieb operating working utc.offset");

    static final Pattern OF_USE =
            HeadingWords.beginning("gesch(ä|ae)fts nutzung arbeitszeit produktionszeit usage staffed peak busy");
    static final Pattern FORBIDDING = Pattern.compile(
            "^(no|not|do not|don t|never|kein\\w*|nicht|nie) (?!before|after|later|earlier|vor|nach)|black ?out|freeze|sperr|avoid|forbid|verbot|exclu");
    private static final int WORKING_DAYS = 5;
    private static final int WORKING_MINUTES_MIN = 7 * 60;

    /// How much a column alone says.
    enum Evidence {
        /// A number that only its position explains.
        GUESS,
        /// Such as a zone or a length, which matter only beside another part.
        COMPLEMENT,
        HINT,
        SCHEDULE
    }

    /// @param meaning null if no window can express it
    record Part(ColumnCells column, @Nullable Other meaning, Evidence evidence) {}

    private final Layout layout;
    private final Collection<Window> windows;
    private final Map<Integer, Part> parts = new TreeMap<>();

    /// @param columns the unread ones
    /// @param windows those that were read without them
    static List<Part> parts(List<ColumnCells> columns, Layout layout, Collection<Window> windows) {
        ScheduleCells cells = new ScheduleCells(layout, windows);
        List<ColumnCells> open = columns.stream()
                .filter(column -> column.isHeaded(OF_PATCHING)
                        || Stream.of(HeadingWords.OF_OTHER_WORK, HeadingWords.OF_PLACES, OF_SERVICE)
                                .noneMatch(column::isHeaded))
                .toList();
        open.forEach(cells::judgeText);
        List<ColumnCells> numbers = open.stream()
                .filter(column ->
                        column.most(cell -> cell.matches("[0-9]{1,4}([.,][0-9]+)?")) && !OrderColumns.isHeaded(column))
                .toList();
        numbers.forEach(cells::judgeHeading);
        cells.judgePositions(numbers.stream()
                .filter(column -> !column.isHeaded(OrderColumns.OF_QUANTITIES))
                .toList());
        boolean telling = layout.windowHeadings().hasWindow()
                || cells.parts.values().stream()
                        .anyMatch(part -> part.evidence().compareTo(Evidence.HINT) >= 0);
        return telling ? List.copyOf(cells.parts.values()) : List.of();
    }

    private ScheduleCells(Layout layout, Collection<Window> windows) {
        this.layout = layout;
        this.windows = windows;
    }

    private void judgeText(ColumnCells column) {
        Predicate<String> hasDay = cell ->
                WindowCells.DAY.matcher(cell).find() && !TIMESTAMP.matcher(cell).find();
        if (ONE_DAY_OR_WEEK.matcher(column.heading()).matches()
                && !column.values().isEmpty()) {
            // A calendar, with a mark or the hours under each day or week.
            add(column, null, column.heading().equalsIgnoreCase("mon") ? Evidence.COMPLEMENT : Evidence.SCHEDULE);
        } else if (column.most(RECURRENCE)) {
            add(column, Other.WINDOW_RECURRENCE, Evidence.COMPLEMENT);
        } else if (column.most(HOURS.and(TIMESTAMP.asPredicate().negate()))) {
            add(column, Other.WINDOW_START, Evidence.SCHEDULE);
        } else if (column.most(TIME.or(ScheduleCells::isFractionOfDay))) {
            add(
                    column,
                    meaningOfTime(column),
                    column.any(TIME) || column.any(cell -> cell.matches(".*(3333|6666).*"))
                            ? Evidence.HINT
                            : Evidence.COMPLEMENT);
        } else if (column.most(WEEK) && !OrderColumns.isHeaded(column)) {
            add(column, Other.WINDOW_WEEK, Evidence.HINT);
        } else if (column.most(LENGTH)) {
            add(column, Other.WINDOW_LENGTH, Evidence.COMPLEMENT);
        } else if (column.most(OFFSET)) {
            add(column, Other.WINDOW_OFFSET, Evidence.HINT);
        } else if (column.most(WindowCells.ZONE.asPredicate())) {
            add(column, Other.ZONE, Evidence.COMPLEMENT);
        } else if (column.most(CRON.or(
                cell -> ForeignDays.areIn(cell) && !TIMESTAMP.matcher(cell).find()))) {
            add(column, null, Evidence.SCHEDULE);
        } else if (column.most(ScheduleCells::isDays)) {
            // FR and SA are also countries, and MON may stand for monitoring.
            add(
                    column,
                    Other.WINDOW_DAY,
                    column.all(ColumnCells.PLACE_CODE.or("MON"::equals)) ? Evidence.COMPLEMENT : Evidence.SCHEDULE);
        } else if (column.most(cell -> ANY_TIME.matcher(cell).find()
                && (hasDay.test(cell)
                        || (!TIMESTAMP.matcher(cell).find()
                                && WindowCells.parsed(cell).isPresent())))) {
            add(column, Other.WINDOW, Evidence.SCHEDULE);
        } else if (windows.isEmpty() && column.most(hasDay.and(cell -> !cell.matches("(?i).*mon-?[0-9].*")))) {
            add(column, Other.WINDOW, Evidence.HINT);
        } else if (column.any(MONTHS)
                || (windows.isEmpty()
                        && column.any(cell ->
                                (cell.contains("=") || ANY_TIME.matcher(cell).find()) && hasDay.test(cell)))) {
            add(column, null, Evidence.HINT);
        } else if (column.isHeaded(OF_DAYS) && column.most(cell -> Character.isLetter(cell.charAt(0)))) {
            add(column, null, Evidence.HINT);
        } else if (has(Other.WINDOW_DAY) && column.most(cell -> cell.matches("[0-2]?[0-9] ?- ?[0-2]?[0-9]"))) {
            add(column, Other.WINDOW_START, Evidence.HINT);
        }
    }

    /// Whether the column has the hours in which people use the servers, such as `Mon-Fri 08:00-18:00`.
    static boolean isOfUse(ColumnCells column) {
        return column.isHeaded(OF_USE)
                || column.most(cell -> WindowCells.parsed(cell)
                        .filter(ScheduleCells::isWorkingWeek)
                        .isPresent());
    }

    private static boolean isWorkingWeek(Window window) {
        long days = window.resolve().rules().stream()
                .filter(rule -> rule.start().isBefore(LocalTime.NOON) && rule.minutes() >= WORKING_MINUTES_MIN)
                .filter(rule -> rule.start().plusMinutes(rule.minutes()).isAfter(LocalTime.NOON))
                .count();
        return days >= WORKING_DAYS;
    }

    private Other meaningOfTime(ColumnCells column) {
        if (column.isHeaded(OF_LENGTHS)) {
            return Other.WINDOW_LENGTH;
        }
        return column.isHeaded(OF_ENDS) || has(Other.WINDOW_START) ? Other.WINDOW_END : Other.WINDOW_START;
    }

    private void judgeHeading(ColumnCells column) {
        if (column.isHeaded(OF_OFFSETS)) {
            add(
                    column,
                    Headings.key(column.heading()).matches(".*(week|woche|hour|min).*") ? null : Other.WINDOW_OFFSET,
                    Evidence.HINT);
        } else if (column.isHeaded(OF_DAYS)) {
            add(column, null, Evidence.HINT);
        } else if (column.isHeaded(OF_WEEKS)) {
            add(column, Other.WINDOW_WEEK, Evidence.HINT);
        } else if (column.isHeaded(OF_LENGTHS)) {
            add(
                    column,
                    has(Other.WINDOW_LENGTH) && column.isHeaded(OF_MINUTES)
                            ? Other.WINDOW_LENGTH_MINUTES
                            : Other.WINDOW_LENGTH,
                    Evidence.COMPLEMENT);
        } else if (column.isHeaded(OF_MINUTES)) {
            add(column, column.isHeaded(OF_ENDS) ? null : Other.WINDOW_START_MINUTE, Evidence.COMPLEMENT);
        } else if ((column.isHeaded(OF_STARTS) || column.isHeaded(OF_ENDS))
                && column.most(cell -> cell.matches("[0-2]?[0-9](\\.?[03]0)?"))) {
            add(column, meaningOfTime(column), Evidence.HINT);
        }
    }

    /// Gives the remaining numbers the parts that the schedule lacks.
    private void judgePositions(List<ColumnCells> numbers) {
        for (ColumnCells minutes : numbers) {
            numbers.stream()
                    .filter(hours ->
                            hours.index() == minutes.index() - 1 && !has(Other.WINDOW_START) && windows.isEmpty())
                    .filter(hours -> isWithin(hours, 0, 23)
                            && !isWithin(hours, 0, 1)
                            && isMinutes(minutes)
                            && !(isWithin(hours, 0, 16) && isWithin(minutes, 0, 0)))
                    .forEach(hours -> add(hours, Other.WINDOW_START, Evidence.HINT));
        }
        for (ColumnCells column : numbers) {
            boolean besidePart = isPart(column.index() - 1) || isPart(column.index() + 1);
            // Elsewhere in the table, 1, 2 and 3 are rather an order.
            if (!parts.containsKey(column.index()) && (besidePart || !OrderColumns.isNumbering(column))) {
                lacking(column).ifPresent(meaning -> add(column, meaning, Evidence.GUESS));
            }
        }
    }

    private Optional<Other> lacking(ColumnCells column) {
        boolean hasDays = has(Other.WINDOW_DAY) || has(Other.WINDOW);
        boolean unfinished = windows.isEmpty() && !has(Other.WINDOW);
        Part before = parts.get(column.index() - 1);
        Other previous = before != null && isWithin(before.column(), 0, 24) ? before.meaning() : null;
        boolean afterStart = IntStream.range(0, column.index())
                .anyMatch(index -> layout.index(Other.WINDOW_START) == index
                        || (parts.containsKey(index)
                                && parts.get(index).meaning() == Other.WINDOW_START
                                && !parts.get(index).column().most(HOURS)));
        Map<Other, Boolean> fits = new LinkedHashMap<>();
        fits.put(Other.WINDOW_START_MINUTE, previous == Other.WINDOW_START && isMinutes(column));
        fits.put(Other.WINDOW_LENGTH_MINUTES, previous == Other.WINDOW_LENGTH && isMinutes(column));
        fits.put(Other.WINDOW_LENGTH, unfinished && afterStart && !has(Other.WINDOW_END));
        fits.put(
                Other.WINDOW_WEEK,
                hasDays
                        && isWithin(column, 1, 5)
                        && windows.stream().noneMatch(window -> window.resolve().isMonthly()));
        fits.put(
                Other.WINDOW_OFFSET,
                isWithin(column, 0, 27)
                        && (!hasDays
                                || windows.stream().anyMatch(window -> window.text()
                                        .matches(".*(second.|patch-)tuesday(\\+0d?)? .*"))));
        fits.put(Other.WINDOW_START, unfinished && isWithin(column, 0, 23));
        return fits.entrySet().stream()
                .filter(Map.Entry::getValue)
                .map(Map.Entry::getKey)
                .filter(meaning -> !has(meaning))
                .findFirst();
    }

    private void add(ColumnCells column, @Nullable Other meaning, Evidence evidence) {
        parts.putIfAbsent(column.index(), new Part(column, meaning == null || has(meaning) ? null : meaning, evidence));
    }

    private boolean has(Other meaning) {
        return layout.index(meaning) >= 0 || parts.values().stream().anyMatch(part -> part.meaning() == meaning);
    }

    private boolean isPart(int index) {
        return parts.containsKey(index)
                || layout.indexes().entrySet().stream()
                        .anyMatch(read -> read.getValue() == index && WindowHeadings.isPart(read.getKey()));
    }

    /// Whether the column has days of the week as numbers, which every tool counts in its own way.
    static boolean numbersDays(ColumnCells column) {
        return WindowHeadings.namesDays(column.heading())
                && column.all(cell -> PlainText.number(cell) != null)
                && isWithin(column, 0, 7);
    }

    static boolean isDays(String cell) {
        try {
            return (WindowCells.DAY.matcher(cell).find() || cell.matches("\\p{L}{2,5}|(?i)weekdays|wochen.*|patch.*"))
                    && !ScheduleDays.parse(cell).isEmpty();
        } catch (IllegalArgumentException noDays) {
            return false;
        }
    }

    /// A quarter of an hour, as a workbook stores it.
    private static boolean isFractionOfDay(String cell) {
        String time = WindowCells.time(cell);
        return !time.equals(cell) && cell.length() > 4 && time.indexOf(':') == 2 && QUARTER.test(time.substring(3));
    }

    private static boolean isMinutes(ColumnCells column) {
        return column.all(QUARTER);
    }

    private static boolean isWithin(ColumnCells column, int least, int most) {
        return column.all(cell -> {
            Integer number = PlainText.number(cell);
            return number == null ? WEEK.test(cell) : number >= least && number <= most;
        });
    }

    private static Predicate<String> matching(String regex) {
        return Pattern.compile("(?iu)" + regex).asMatchPredicate();
    }
}
