package io.hotfleet.inventory.propose;

import io.hotfleet.domain.fleet.Window;
import io.hotfleet.inventory.read.GroupWindow;
import io.hotfleet.inventory.read.MachineRows;
import io.hotfleet.inventory.read.OrderCells;
import io.hotfleet.inventory.read.Remarks;
import io.hotfleet.inventory.read.WindowCells;
import java.time.Duration;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds the remarks that restrict a server, so that they can be quoted.
final class RemarkColumns {
    private static final Pattern RESTRICTING_HEADING =
            Pattern.compile("blackout|freeze|sperrzeit|depend|abhängig|restrict|constraint|einschränk"
                    + "|(boot|start|patch(ing)?|maintenance) ?(after|before|nach|vor|order|seq|gr)|(next|planned|scheduled) (patch|maint|reboot|start|date)"
                    + "|^(patch(ing)?|maintenance|wartungs) ?(date|termin)|waits? for|prerequi|^after$"
                    + "|au(ß|ss)er betrieb|out of service|decom|^retired");

    private static final Pattern TIMESTAMP = Pattern.compile("\\p{L}+, [\\p{L}0-9., ]{1,20} 20[0-9]{2}\\b[0-9:, APM]*");

    private static final long MINUTES_COMPARED = Duration.ofDays(62).toMinutes();

    private RemarkColumns() {}

    /// The cells of the column that may restrict their servers.
    static Stream<String> restricting(ColumnCells column, Predicate<String> namesServer) {
        if (column.isHeaded(HeadingWords.OF_OTHER_WORK)) {
            return column.values().stream().filter(cell -> runsInWindow(column, cell));
        }
        if (column.isHeaded(HeadingWords.OF_PLACES) || ColumnChoices.namesPatchGroups(column.heading())) {
            return Stream.empty();
        }
        if (column.isSparse()
                && column.all(cell -> !cell.matches("[0-9.]{5}")
                        && WindowCells.DATE.matcher(cell).find())) {
            return column.values().stream();
        }
        boolean isFreeText = column.isHeaded(ColumnReview.FILLED_BY_PEOPLE);
        Predicate<String> restricts = column.isHeaded(RESTRICTING_HEADING)
                        && !column.all(cell -> OrderCells.position(cell) >= 0 && cell.length() < 3)
                ? cell -> !MachineRows.namesNoCluster(cell)
                : cell -> Remarks.mayMatter(cell)
                        && !TIMESTAMP.matcher(cell).matches()
                        && Remarks.restricts(Remarks.withoutPartners(cell, namesServer), isFreeText);
        return column.values().stream().filter(restricts);
    }

    /// Whether the cell has the hours of other work, such as a backup, during which its server may restart.
    private static boolean runsInWindow(ColumnCells column, String cell) {
        return WindowCells.TIMES.matcher(cell).find()
                && WindowCells.parsed(cell).or(() -> WindowCells.parsed("daily " + cell)).stream()
                        .anyMatch(work -> column.slots(cell).stream()
                                .flatMap(GroupWindow::window)
                                .filter(window -> window.name() == null)
                                .map(Window::resolve)
                                .anyMatch(window -> window.overlaps(
                                        work.orIn(window.zone().getId()).resolve(), 0, MINUTES_COMPARED)));
    }
}
