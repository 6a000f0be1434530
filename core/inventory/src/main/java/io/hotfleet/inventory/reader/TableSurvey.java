package io.hotfleet.inventory.reader;

import io.hotfleet.domain.cluster.Placement;
import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.domain.fleet.ColumnUse;
import io.hotfleet.inventory.FleetInvalid;
import io.hotfleet.inventory.Source;
import io.hotfleet.inventory.document.Cells;
import io.hotfleet.inventory.document.Headings;
import io.hotfleet.inventory.document.Location;
import io.hotfleet.inventory.document.Value;
import io.hotfleet.inventory.fact.FactValues;
import io.hotfleet.inventory.merge.TableSelection;
import io.hotfleet.inventory.table.Column;
import io.hotfleet.inventory.table.ColumnChoices;
import io.hotfleet.inventory.table.Layout;
import io.hotfleet.inventory.table.PlacementColumn;
import io.hotfleet.inventory.table.StateCells;
import io.hotfleet.inventory.windows.SecureBootFile;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/// The columns of the tables of machines, with what each is read as and its distinct values.
@NullMarked
public final class TableSurvey {
    private static final int COLUMNS_MAX = 200;
    private static final int VALUES_MAX = 100;

    /// @param meaning one of [ColumnChoices#labels]; empty if the column is not read
    /// @param values the first distinct ones, with the number of their rows
    /// @param mayRestrictWindow whether it is not read although it may be part of a window
    public record Found(
            String heading, String meaning, Map<String, Integer> values, boolean mayRestrictWindow, boolean ofExport) {

        /// Whether every cell is known to be a value of the fact, and none exempts its row, which only an unread cell
        /// does.
        public boolean canBeReadAs(Fact fact) {
            try {
                values.keySet()
                        .forEach(cell -> FactValues.read(fact, new Value.Scalar(new Location("", 1, heading), cell)));
                return values.size() < VALUES_MAX
                        && values.keySet().stream().noneMatch(StateCells.exempts(Headings.key(heading)));
            } catch (FleetInvalid unreadable) {
                return false;
            }
        }
    }

    private final Map<String, Found> columns = new LinkedHashMap<>();

    /// Whether a column of hosts is read is known only after its last row.
    private final List<Runnable> afterRows = new ArrayList<>();

    private TableSurvey() {}

    public static List<Found> of(List<Source> sources, TableSelection selection) {
        TableSurvey survey = new TableSurvey();
        ColumnChoices choices = ColumnChoices.of(selection);
        for (Source source : sources) {
            OpenSource.read(
                    source,
                    workbook -> {
                        new Sheets(source.name(), workbook, choices, selection)
                                .eachTable(table -> table.survey(survey));
                        return true;
                    },
                    file -> {
                        file.unwrap();
                        if (!SecureBootFile.matches(file) && FileKind.of(file) == FileKind.TABLE) {
                            Table.of(file, choices).survey(survey);
                        }
                        return true;
                    });
        }
        survey.afterRows.forEach(Runnable::run);
        return List.copyOf(survey.columns.values());
    }

    /// Returns the reader of the table's rows.
    Consumer<Cells.Line> table(List<String> headings, Layout layout, ColumnChoices choices) {
        Map<Integer, String> meanings = new HashMap<>();
        Column.all().forEach(column -> meanings.put(layout.index(column), column.label()));
        List<String> suspects = layout.unreadWindowHeadings();
        Map<Integer, Found> own = new HashMap<>();
        for (int i = 0; i < headings.size() && columns.size() < COLUMNS_MAX; i++) {
            String meaning = meanings.getOrDefault(
                    i, choices.use(headings.get(i)).map(ColumnUse::label).orElse(""));
            if (!headings.get(i).isEmpty() && !(meaning.isEmpty() && layout.isReadByTool(i))) {
                own.put(
                        i,
                        columns.computeIfAbsent(
                                headings.get(i),
                                heading -> new Found(
                                        heading,
                                        meaning,
                                        new LinkedHashMap<>(),
                                        suspects.contains(heading),
                                        layout.tool().isPresent())));
            }
        }
        Consumer<Cells.Line> values = line -> own.forEach((index, found) -> {
            String cell = line.cell(index);
            if (!cell.isEmpty()
                    && (found.values().size() < VALUES_MAX || found.values().containsKey(cell))) {
                found.values().merge(cell, 1, Integer::sum);
            }
        });
        return PlacementColumn.of(Placement.Kind.RUNS_ON, layout, choices)
                .map(hosts -> values.andThen(hosts(hosts, headings.get(hosts.index()), layout)))
                .orElse(values);
    }

    private Consumer<Cells.Line> hosts(PlacementColumn hosts, String heading, Layout layout) {
        List<String> names = new ArrayList<>();
        afterRows.add(() -> columns.computeIfPresent(
                heading,
                (same, found) -> hosts.isRead(names::stream)
                        ? new Found(heading, ColumnUse.RUNS_ON.label(), found.values(), false, found.ofExport())
                        : found));
        return line -> {
            names.add(line.cell(layout.index(Column.Other.CLUSTER)));
            names.add(line.cell(layout.index(Column.Other.NAME)));
            hosts.row(names.getLast(), line);
        };
    }

    public static boolean isFleetFile(Source source) {
        return OpenSource.read(source, workbook -> false, file -> {
            file.unwrap();
            return !SecureBootFile.matches(file)
                    && EnumSet.of(FileKind.FLEET_YAML, FileKind.FLEET_JSON).contains(FileKind.of(file));
        });
    }
}
