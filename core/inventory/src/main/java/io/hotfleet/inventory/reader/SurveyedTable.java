package io.hotfleet.inventory.reader;

import io.hotfleet.domain.apply.TableMapping.Origin;
import io.hotfleet.domain.cluster.Placement;
import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.domain.fleet.ColumnUse;
import io.hotfleet.inventory.document.Cells.Line;
import io.hotfleet.inventory.document.PlainText;
import io.hotfleet.inventory.fact.SystemName;
import io.hotfleet.inventory.table.Column;
import io.hotfleet.inventory.table.ColumnChoices;
import io.hotfleet.inventory.table.Layout;
import io.hotfleet.inventory.table.NameCandidates;
import io.hotfleet.inventory.table.PlacementColumn;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// One table of machines as a [TableSurvey] finds it, even if it cannot be read yet.
@NullMarked
public final class SurveyedTable {
    public static final int ROWS_MAX = 200;
    public static final int VALUES_MAX = 100;

    /// The meaning of a column from which the reader of a known export takes its facts.
    public static final String OF_EXPORT = "export";

    private static final int COLUMNS_MAX = 200;

    /// @param machine empty if the row names none
    public record Row(String machine, Line line) {}

    /// @param label one of [ColumnChoices#labels], or [#OF_EXPORT]; empty if the column is not read
    public record Meaning(String label, Origin origin) {}

    private final String name;
    private final int headerRow;
    private final List<Line> top;
    private final Layout layout;
    private final ColumnChoices choices;
    private final List<Map<String, Integer>> values = new ArrayList<>();
    private final List<Row> firstRows = new ArrayList<>();
    private int rowCount;

    /// Whether a column of hosts is read is known only after its last row, because it may name any of them.
    private final Optional<PlacementColumn> hosts;

    private final List<String> possibleHosts = new ArrayList<>();
    private boolean hostsRead;

    SurveyedTable(String name, int headerRow, List<Line> top, Layout layout, ColumnChoices choices) {
        this.name = name;
        this.headerRow = headerRow;
        this.top = top;
        this.layout = layout;
        this.choices = choices;
        this.hosts = PlacementColumn.of(Placement.Kind.RUNS_ON, layout, choices);
        while (values.size() < Math.min(layout.header().size(), COLUMNS_MAX)) {
            values.add(new LinkedHashMap<>());
        }
    }

    void add(Row row) {
        if (rowCount++ < ROWS_MAX) {
            firstRows.add(row);
        }
        for (int index = 0; index < values.size(); index++) {
            String cell = row.line().cell(index);
            Map<String, Integer> counts = values.get(index);
            if (!cell.isEmpty() && (counts.size() < VALUES_MAX || counts.containsKey(cell))) {
                counts.merge(cell, 1, Integer::sum);
            }
        }
        hosts.ifPresent(column -> {
            possibleHosts.add(row.line().cell(layout.index(Column.Other.CLUSTER)));
            possibleHosts.add(row.machine());
            column.row(row.machine(), row.line());
        });
    }

    void finish() {
        hostsRead = hosts.filter(column -> column.isRead(possibleHosts::stream)).isPresent();
        possibleHosts.clear();
    }

    public String name() {
        return name;
    }

    /// 0 if the table has no header.
    public int headerRow() {
        return headerRow;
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

    /// What the user says that the cell means, unless that is to keep its rows or leave them out.
    public Optional<String> answer(int index, String cell) {
        return layout.answers().meaning(index, cell);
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

    public Meaning meaning(int index) {
        String heading = layout.header().get(index);
        if (layout.isReadByTool(index) && !isMapped(index)) {
            return new Meaning(index == layout.systems() ? Column.PRODUCT.label() : OF_EXPORT, Origin.EXPORT);
        }
        if (completesSystems(index)) {
            return new Meaning(Column.PRODUCT.label(), Origin.GUESS);
        }
        return choices.description(heading)
                .map(use -> new Meaning(use.label(), Origin.USER))
                .or(() -> Optional.of(new Meaning(ColumnUse.APPLICATION.label(), Origin.KNOWN))
                        .filter(unused -> choices.hasApplications(heading) && !isMapped(index)))
                .orElseGet(() -> readAs(index));
    }

    /// Whether the column gives the versions that vSphere's labels leave open.
    private boolean completesSystems(int index) {
        int systems = layout.systems();
        return systems >= 0
                && systems < width()
                && values(systems).keySet().stream().anyMatch(SystemName::isOpenLabel)
                && index == layout.otherSystems();
    }

    private boolean isMapped(int index) {
        return !readAs(index).label().isEmpty();
    }

    private Meaning readAs(int index) {
        Origin unasked = layout.tool().isPresent() ? Origin.EXPORT : Origin.KNOWN;
        Optional<ColumnUse> use = choices.use(layout.header().get(index));
        Optional<Column> column =
                Column.all().stream().filter(one -> layout.index(one) == index).reduce((first, last) -> last);
        if (column.isPresent()) {
            if (layout.isChosen(column.get()) || use.isPresent()) {
                return new Meaning(column.get().label(), Origin.USER);
            }
            return new Meaning(column.get().label(), layout.isGuessed(column.get()) ? Origin.GUESS : unasked);
        }
        if (use.isPresent()) {
            return new Meaning(use.get().label(), Origin.USER);
        }
        return hostsRead && hosts.orElseThrow().index() == index
                ? new Meaning(ColumnUse.RUNS_ON.label(), unasked)
                : new Meaning("", Origin.NONE);
    }

    /// Those that have a heading, without the facts that a known export supplies.
    List<TableSurvey.Found> columns() {
        List<String> suspects = layout.unreadWindowHeadings();
        return IntStream.range(0, width())
                .filter(i -> !layout.header().get(i).isEmpty() && (isMapped(i) || !layout.isReadByTool(i)))
                .mapToObj(i -> new TableSurvey.Found(
                        layout.header().get(i),
                        readAs(i).label(),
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
}
