package io.hotfleet.inventory.table;

import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.inventory.document.Cells.Line;
import io.hotfleet.inventory.document.Headings;
import io.hotfleet.inventory.fact.ValueSpellings;
import io.hotfleet.inventory.merge.InventoryFile;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Finds unread cells that may restrict a row's window. Ignoring one would restart the machine outside its agreed
/// hours, so [ColumnReview] asks about the column, and a strict reading fails until that is answered.
@NullMarked
public final class UnreadWindowParts {
    public static final Pattern DAY = Pattern.compile(
            "(?i)(?<![a-z])(?:(?:mon|tues|wednes|thurs|fri|satur|sun)days?|(?:mon|diens|donners|frei|sams|sonn)tags?|mittwochs?"
                    + "|mon|tue|wed|thu|fri|sat|sun|weekends?|(?-i:Mo|Di|Mi|Do|Fr|Sa|So)(?=$|\\.? [0-9]))(?![a-z])");
    static final Pattern TIMES = Pattern.compile(
            "(?i)(?<![0-9:])[0-9]{1,2}(?::[0-9]{2}| ?[ap]m) ?(?:[-–]|to|bis) ?[0-9]{1,2}(?::[0-9]{2}| ?[ap]m)");
    static final Pattern SOME_WEEKS = Pattern.compile(
            "(?i)^(?:week|wk|woche)[ _-]?[1-5]\\b|^(?:(?:1st|2nd|3rd|4th|first|second|third|fourth|last)"
                    + " week|(?:odd|even) weeks?)$|^occurs "
                    + "|\\b(?:1st|2nd|3rd|4th|first|second|third|fourth|last|other) " + DAY
                    + "|patch tuesday ?\\+|after patch tuesday");
    static final Pattern ZONE = Pattern.compile(
            "^(?:Africa|America|Asia|Australia|Europe|Pacific|US)/[A-Z]|Standard Time$|^\\(?(?:UTC|GMT)\\b|^(?-i:[ECMP][SD]?T|CES?T|MES?Z)$");

    private final List<String> header;
    private final WindowHeadings headings;
    private final InventoryFile inventory;
    private final int[] suspects;
    private final Set<Integer> named = new TreeSet<>();
    private final Map<Integer, Integer> restricting = new HashMap<>();

    UnreadWindowParts(List<String> header, WindowHeadings headings, IntStream unread, InventoryFile inventory) {
        this.header = header;
        this.headings = headings;
        this.inventory = inventory;
        this.suspects = headings.suspects(unread).toArray();
    }

    /// For the first rows of a tool's export, whose reader takes no window at all.
    public static Map<Integer, Integer> ofExport(
            Layout layout, Collection<Integer> read, ColumnChoices choices, InventoryFile inventory) {
        UnreadWindowParts parts = new UnreadWindowParts(
                layout.header(),
                new WindowHeadings(layout.header(), layout.sample(), choices),
                IntStream.range(0, layout.header().size()).filter(i -> !read.contains(i)),
                inventory);
        layout.sample().lines().forEach(row -> parts.check(row, null, false));
        return parts.finish();
    }

    /// Warns of the columns of which only the heading suggests a window.
    ///
    /// @return for each of the others, the first line that it restricts
    Map<Integer, Integer> finish() {
        named.stream()
                .filter(index -> !restricting.containsKey(index))
                .forEach(
                        index -> inventory.note(Diagnostic.of(DiagnosticCode.WINDOW_COLUMN_UNREAD, header.get(index))));
        return restricting;
    }

    /// @param window what was read of the row
    /// @param daysAssumed whether it is daily only because the table has no column for the day
    void check(Line line, @Nullable Window window, boolean daysAssumed) {
        check(line, window, daysAssumed, headings::namesWindow);
    }

    /// The same for a column that is read as something else, so that its heading is no reason for doubt.
    void checkValues(Line line, Window window, boolean daysAssumed) {
        check(line, window, daysAssumed, index -> false);
    }

    private void check(Line line, @Nullable Window window, boolean daysAssumed, IntPredicate isNamed) {
        for (int index : suspects) {
            String cell = line.cell(index);
            if (restricting.containsKey(index)
                    || cell.isEmpty()
                    || MachineRows.isDash(cell)
                    || (isSwitch(index) && isYes(cell))) {
                continue;
            }
            if (isNamed.test(index) ? statesSchedule(index, cell) : narrows(cell, window, daysAssumed)) {
                restricting.put(index, line.number());
            } else if (isNamed.test(index)) {
                named.add(index);
            }
        }
    }

    /// A zone alone is a fact about the server, and a date under "Start time" or "Update time" usually a past event.
    private boolean statesSchedule(int index, String cell) {
        String key = Headings.key(header.get(index));
        return !key.matches("timezone|zeitzone")
                && (key.matches(".*(window|fenster|maint|wartung|schedule).*")
                        || !WindowCells.DATE.matcher(cell).find());
    }

    private static boolean narrows(String cell, @Nullable Window window, boolean daysAssumed) {
        boolean hasDay = DAY.matcher(cell).find();
        boolean someWeeks = SOME_WEEKS.matcher(cell).find();
        if (window == null) {
            return someWeeks || (hasDay && TIMES.matcher(cell).find());
        }
        return window.name() == null
                && ((hasDay && daysAssumed)
                        || (window.zone() == null && ZONE.matcher(cell).find())
                        || (someWeeks && !window.resolve().isMonthly()));
    }

    /// Configuration Manager also exports the windows that are disabled.
    private boolean isSwitch(int index) {
        return Headings.key(header.get(index)).equals("isenabled");
    }

    private static boolean isYes(String cell) {
        return Boolean.TRUE.equals(ValueSpellings.flag(cell));
    }
}
