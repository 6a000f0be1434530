package io.hotfleet.inventory.propose;

import io.hotfleet.inventory.document.Cells.Line;
import io.hotfleet.inventory.fact.SystemName;
import io.hotfleet.inventory.merge.InventoryFile;
import io.hotfleet.inventory.read.NameCell;
import io.hotfleet.inventory.read.SystemCells;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/// Finds a table's header by the shape of its rows, whatever the headings say, and names the columns that have none.
@NullMarked
final class HeaderRow {
    /// RVTools writes either its usual headings, or the names of its fields, which begin with that of the sheet.
    private static final String RVTOOLS_PREFIX = "vInfo";

    private static final Map<String, String> RVTOOLS_HEADINGS = Map.of(
            "vInfoVMName", "VM",
            "vInfoGuestHostName", "DNS Name",
            "vInfoClusterRule", "Cluster rule(s)",
            "vInfoClusterRuleName", "Cluster rule name(s)",
            "vInfoOS", "OS according to the configuration file",
            "vInfoOSTools", "OS according to the VMware Tools");

    private HeaderRow() {}

    /// The first row that is about as wide as the data. If that is data itself, the table has no header, and the
    /// result has the number 0.
    ///
    /// @param head the first rows, at least one
    static Line byShape(List<Line> head) {
        int width = head.stream().mapToInt(Line::filledCells).max().orElseThrow();
        int first = IntStream.range(0, head.size())
                .filter(i -> head.get(i).filledCells() * 3 > width * 2)
                .findFirst()
                .orElse(0);
        while (width > 1 && (isData(head, first) || continuesNames(head, first))) {
            if (first == 0 || head.get(first - 1).filledCells() < Math.min(2, width - 1) || isTitle(head, first - 1)) {
                return none(head);
            }
            first--;
        }
        return head.get(first);
    }

    private static boolean isTitle(List<Line> head, int row) {
        return head.get(row).filledCells() * 2 < head.get(row + 1).filledCells() && !isData(head, row);
    }

    /// The header of a table that has none.
    static Line none(List<Line> head) {
        int width = head.stream().mapToInt(line -> line.cells().size()).max().orElse(0);
        return new Line(
                0, IntStream.range(0, width).mapToObj(HeaderRow::unnamed).toList());
    }

    /// Whether the row has a system or an address where a neighbouring row has one too.
    static boolean isData(List<Line> head, int row) {
        Predicate<String> value = cell -> InventoryFile.isAddress(cell) || SystemCells.namesWindows(cell);
        Line line = head.get(row);
        return IntStream.range(0, line.cells().size())
                .filter(column ->
                        value.test(line.cell(column)) || (head.size() > 1 && isOtherSystem(head, line, column)))
                .anyMatch(column -> head.size() == 1
                        || head.stream().anyMatch(other -> !other.equals(line) && value.test(other.cell(column))));
    }

    /// Such as Linux in a column that has versions of Windows.
    private static boolean isOtherSystem(List<Line> head, Line line, int column) {
        return line.filledCells() > 2
                && !line.equals(head.getFirst())
                && SystemName.of(line.cell(column)) instanceof SystemName.NotWindows
                && head.stream().anyMatch(other -> SystemCells.namesWindows(other.cell(column)));
    }

    /// Whether the row begins like the next, as `web01` and `web02` do.
    private static boolean continuesNames(List<Line> head, int row) {
        String name = head.get(row).cell(0);
        return row + 1 < head.size()
                && NameCell.isValid(name)
                && Character.isLetter(name.charAt(0))
                && name.chars().anyMatch(Character::isDigit)
                && name.regionMatches(true, 0, head.get(row + 1).cell(0), 0, 2);
    }

    /// The heading under which answers name a column that has none.
    static String unnamed(int index) {
        return "Column " + (index + 1);
    }

    /// The same header with unnamed columns at its end, if all rows have the same number of further cells.
    static Line widened(Line header, List<Line> below) {
        List<Line> rows = below.stream().filter(line -> line.filledCells() > 1).toList();
        int width = rows.size() < 2 ? 0 : rows.getFirst().cells().size();
        if (width <= header.cells().size()
                || rows.stream().anyMatch(line -> line.cells().size() != width)
                || rows.stream().allMatch(line -> line.cell(width - 1).isEmpty())) {
            return header;
        }
        return new Line(
                header.number(),
                IntStream.range(0, width).mapToObj(header::cell).toList());
    }

    /// The same header with the headings that answers give to its unnamed columns.
    static Line named(Line header, ColumnChoices choices) {
        return new Line(
                header.number(),
                IntStream.range(0, header.cells().size())
                        .mapToObj(i ->
                                header.cell(i).isEmpty() && choices.mentions(unnamed(i)) ? unnamed(i) : header.cell(i))
                        .toList());
    }

    /// The usual form of a header of RVTools, unless answers of an earlier release name its headings as they are.
    static Optional<Line> ofRvTools(Line line, ColumnChoices choices) {
        if (!line.cells().contains("vInfoVMName")
                || line.cells().stream().anyMatch(cell -> cell.startsWith(RVTOOLS_PREFIX) && choices.mentions(cell))) {
            return Optional.empty();
        }
        return Optional.of(new Line(
                line.number(),
                line.cells().stream()
                        .map(cell -> RVTOOLS_HEADINGS.getOrDefault(cell, cell.replaceFirst("^" + RVTOOLS_PREFIX, "")))
                        .toList()));
    }
}
