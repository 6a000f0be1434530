package io.hotfleet.inventory.propose;

import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.domain.fleet.ColumnUse;
import io.hotfleet.inventory.document.Cells.Line;
import io.hotfleet.inventory.document.PlainText;
import io.hotfleet.inventory.mapping.Column;
import io.hotfleet.inventory.mapping.MappedColumn;
import io.hotfleet.inventory.mapping.Mapping;
import io.hotfleet.inventory.mapping.Meaning;
import io.hotfleet.inventory.mapping.Meaning.Use;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// One table of machines as a [TableSurvey] finds it, even if it cannot be read yet.
@NullMarked
public final class SurveyedTable {
    public static final int ROWS_MAX = 200;
    public static final int VALUES_MAX = 100;

    private static final int COLUMNS_MAX = 200;

    /// @param machine empty if the row names none
    public record Row(String machine, Line line) {}

    private final ProposedTable table;
    private final List<Line> top;
    private final Layout layout;
    private final List<Map<String, Integer>> values = new ArrayList<>();
    private final List<Row> firstRows = new ArrayList<>();
    private int rowCount;

    SurveyedTable(ProposedTable table, List<Line> top) {
        this.table = table;
        this.top = top;
        this.layout = table.layout();
        while (values.size() < Math.min(layout.header().size(), COLUMNS_MAX)) {
            values.add(new LinkedHashMap<>());
        }
        table.eachMachine((machine, line) -> add(new Row(machine, line)));
    }

    public String name() {
        return table.name();
    }

    /// 0 if the table has no header.
    public int headerRow() {
        return table.headerRow();
    }

    public Mapping mapping() {
        return table.mapping();
    }

    /// Reads all rows again, because a survey keeps only the first.
    public void eachRow(Consumer<Row> rows) {
        table.eachMachine((machine, line) -> rows.accept(new Row(machine, line)));
    }

    /// The meaning that keeps the column from getting another one; empty if it has none.
    private String exclusiveMeaning(int index) {
        return mapping().columns().get(index).meanings().stream()
                .map(MappedColumn.Assigned::meaning)
                .filter(meaning ->
                        meaning instanceof Column || (meaning instanceof Use(ColumnUse use) && !use.onlyDescribes()))
                .map(Meaning::label)
                .findFirst()
                .orElse("");
    }

    private void add(Row row) {
        if (rowCount++ < ROWS_MAX) {
            firstRows.add(row);
        }
        for (int index = 0; index < values.size(); index++) {
            String cell = row.line().cell(index);
            Map<String, Integer> counts = values.get(index);
            if (!cell.isEmpty() && (counts.size() < valuesMax(index) || counts.containsKey(cell))) {
                counts.merge(cell, 1, Integer::sum);
            }
        }
    }

    /// The first rows of the file, with its titles and its header.
    public List<Line> top() {
        return top;
    }

    public int width() {
        return values.size();
    }

    public int rowCount() {
        return rowCount;
    }

    public List<Row> firstRows() {
        return firstRows;
    }

    /// As answers name the column.
    public String heading(int index) {
        String written = layout.header().get(index);
        return written.isEmpty() ? HeaderRow.unnamed(index) : PlainText.unwrapped(written);
    }

    /// The first distinct cells of a column, each with the number of its rows.
    public Map<String, Integer> values(int index) {
        return values.get(index);
    }

    public boolean hasNames() {
        return layout.hasNames();
    }

    /// The column that should have the names instead, if the headings give no usable ones.
    public Optional<Integer> proposedNames() {
        return NameCandidates.proposed(layout).filter(index -> index < width());
    }

    /// Another column that could have the names.
    public Optional<Integer> rivalNames(int proposed) {
        return NameCandidates.rival(layout, proposed).filter(index -> index < width());
    }

    /// Whether only the user can tell which of the two columns has the names.
    public boolean areNamesTied(int proposed, int rival) {
        return NameCandidates.isTie(layout, proposed, rival);
    }

    /// The column from which the names are read.
    public Optional<Integer> names() {
        return Optional.of(layout.index(Column.Other.NAME)).filter(index -> index >= 0 && index < width());
    }

    /// Whether a column beside that of the systems has their versions or builds.
    public boolean hasVersions() {
        return Stream.of(Fact.BUILD, Fact.OS_BUILD)
                .map(fact -> layout.index(new Column.OfFact(fact)))
                .anyMatch(
                        index -> index >= 0 && index < width() && !values(index).isEmpty());
    }

    /// Those that have a heading, without the facts that a known export supplies.
    List<TableSurvey.Found> columns() {
        List<String> suspects = layout.unreadWindowHeadings();
        return IntStream.range(0, width())
                .filter(i -> !layout.header().get(i).isEmpty()
                        && (!exclusiveMeaning(i).isEmpty() || !layout.isReadByTool(i)))
                .mapToObj(i -> new TableSurvey.Found(
                        layout.header().get(i),
                        exclusiveMeaning(i),
                        valuesAsRead(i),
                        suspects.contains(layout.header().get(i)),
                        layout.tool().isPresent()))
                .toList();
    }

    private Map<String, Integer> valuesAsRead(int index) {
        Map<String, Integer> read = new LinkedHashMap<>();
        values(index).forEach((cell, rows) -> read.merge(layout.answers().applyTo(index, cell), rows, Integer::sum));
        return read;
    }

    /// One more patch group than the set-up accepts, so that it can refuse the column.
    private int valuesMax(int index) {
        return index == layout.index(Column.Other.RING) ? PatchGroups.GROUPS_MAX + 1 : VALUES_MAX;
    }
}
