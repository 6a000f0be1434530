package io.hotfleet.inventory.propose;

import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.ScheduleDays;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.inventory.document.Cells;
import io.hotfleet.inventory.read.Remarks;
import io.hotfleet.inventory.read.WindowCells;
import io.hotfleet.inventory.read.WindowColumns;
import java.time.DayOfWeek;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import org.jspecify.annotations.Nullable;

/// The names of schedules, such as `web-sun-3am`, which mention a day but are no windows.
final class ScheduleLabels {
    private static final int SENTENCE_WORDS_MIN = 4;

    private ScheduleLabels() {}

    /// Whether the column has such names. A sentence is none, because it may forbid the day.
    static boolean fill(ColumnCells column) {
        return !column.isRead()
                && column.any(WindowCells.DAY.asPredicate())
                && !column.most(ScheduleCells::isDays)
                && column.all(cell -> WindowCells.parsed(cell).isEmpty()
                        && !Remarks.mayMatter(
                                WindowCells.DAY.matcher(HeadingWords.of(cell)).replaceAll("") + " ."));
    }

    /// Whether the column has sentences that mention a day, but neither hours nor particular weeks.
    static boolean onlyMentionsDays(ColumnCells column) {
        return !column.isRead()
                && column.most(cell -> cell.split(" ", -1).length >= SENTENCE_WORDS_MIN)
                && column.all(cell -> !WindowCells.TIMES.matcher(cell).find()
                        && !WindowCells.SOME_WEEKS.matcher(cell).find()
                        && !ScheduleCells.isDays(cell)
                        && WindowCells.parsed(cell).isEmpty());
    }

    /// Whether the row's labels name only the day of its window, and no particular weeks that it lacks.
    static boolean onlyRepeat(List<ColumnCells> labels, Cells.Line line, @Nullable Window window) {
        return labels.stream()
                .map(column -> line.cell(column.index()))
                .allMatch(label -> label.isEmpty() || (window != null && fits(label, window.resolve())));
    }

    private static boolean fits(String label, MaintenanceWindow window) {
        Matcher day = WindowCells.DAY.matcher(label);
        Set<DayOfWeek> named = EnumSet.noneOf(DayOfWeek.class);
        while (day.find()) {
            if (!ScheduleCells.isDays(day.group())) {
                return false;
            }
            ScheduleDays.parse(day.group()).forEach(recurrence -> named.add(recurrence.day()));
        }
        boolean sameDays = named.isEmpty()
                || window.rules().stream()
                        .allMatch(rule -> named.contains(rule.recurrence().day()));
        String rest = day.replaceAll("").replaceAll("(?i)(?<!bi-?)weekly", "");
        return sameDays
                && (window.isMonthly() || !WindowColumns.TIMING.matcher(rest).find());
    }
}
