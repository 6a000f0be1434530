package io.hotfleet.inventory.reader;

import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.inventory.FleetInvalid;
import io.hotfleet.inventory.Source;
import io.hotfleet.inventory.document.Headings;
import io.hotfleet.inventory.document.Location;
import io.hotfleet.inventory.document.Value;
import io.hotfleet.inventory.fact.FactValues;
import io.hotfleet.inventory.merge.TableSelection;
import io.hotfleet.inventory.table.ColumnChoices;
import io.hotfleet.inventory.table.HeadingWords;
import io.hotfleet.inventory.table.StateCells;
import io.hotfleet.inventory.windows.SecureBootFile;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/// The tables of machines among some files, with what each column is read as and its distinct values.
@NullMarked
public final class TableSurvey {
    private static final int COLUMNS_MAX = 200;

    /// @param meaning one of [ColumnChoices#labels]; empty if the column is not read
    /// @param values the first distinct ones, with the number of their rows
    /// @param mayRestrictWindow whether it is not read although it may be part of a window
    public record Found(
            String heading, String meaning, Map<String, Integer> values, boolean mayRestrictWindow, boolean ofExport) {

        /// False for a hypervisor's cluster, a folder or a backup job, which are also called Test and Production.
        public boolean mayGroupServers() {
            return !HeadingWords.areOfPlacesOrOtherWork(heading);
        }

        /// Whether every cell is known to be a value of the fact, and none exempts its row, which only an unread cell
        /// does.
        public boolean canBeReadAs(Fact fact) {
            try {
                values.keySet()
                        .forEach(cell -> FactValues.read(fact, new Value.Scalar(new Location("", 1, heading), cell)));
                return values.size() < SurveyedTable.VALUES_MAX
                        && values.keySet().stream().noneMatch(StateCells.exempts(Headings.key(heading)));
            } catch (FleetInvalid unreadable) {
                return false;
            }
        }
    }

    /// Receives every row of every table.
    @FunctionalInterface
    public interface Rows {
        /// @param table its position among the tables
        void add(int table, SurveyedTable.Row row);
    }

    private final List<SurveyedTable> tables = new ArrayList<>();

    private TableSurvey() {}

    public static TableSurvey of(List<Source> sources, TableSelection selection) {
        TableSurvey survey = new TableSurvey();
        eachTable(sources, selection, table -> {
            SurveyedTable surveyed = table.surveyed();
            table.surveyRows(surveyed::add);
            surveyed.finish();
            survey.tables.add(surveyed);
        });
        return survey;
    }

    /// Reads the rows of the same tables again, because a survey keeps only the first.
    public static void rows(List<Source> sources, TableSelection selection, Rows rows) {
        AtomicInteger tables = new AtomicInteger();
        eachTable(sources, selection, table -> {
            int position = tables.getAndIncrement();
            table.surveyRows(row -> rows.add(position, row));
        });
    }

    private static void eachTable(List<Source> sources, TableSelection selection, Consumer<Table> reader) {
        ColumnChoices choices = ColumnChoices.of(selection);
        Consumer<Table> surveying = table -> {
            if (table.mayListMachines()) {
                reader.accept(table);
            }
        };
        for (Source source : Source.shortlyNamed(sources)) {
            OpenSource.read(
                    source,
                    workbook -> {
                        new Sheets(source.name(), workbook, choices, selection).eachTable(surveying);
                        return true;
                    },
                    file -> {
                        file.unwrap();
                        if (!SecureBootFile.matches(file) && FileKind.of(file) == FileKind.TABLE) {
                            surveying.accept(Table.of(file, choices));
                        }
                        return true;
                    });
        }
    }

    public List<SurveyedTable> tables() {
        return tables;
    }

    /// Those of all tables. Columns with the same heading count as one.
    public List<Found> columns() {
        Map<String, Found> columns = new LinkedHashMap<>();
        for (SurveyedTable table : tables) {
            for (Found column : table.columns()) {
                Found first = columns.get(column.heading());
                if (first != null) {
                    column.values().forEach((cell, rows) -> first.values().merge(cell, rows, Integer::sum));
                } else if (columns.size() < COLUMNS_MAX) {
                    columns.put(column.heading(), column);
                }
            }
        }
        return List.copyOf(columns.values());
    }

    public static boolean isFleetFile(Source source) {
        return OpenSource.read(source, workbook -> false, file -> {
            file.unwrap();
            return !SecureBootFile.matches(file)
                    && EnumSet.of(FileKind.FLEET_YAML, FileKind.FLEET_JSON).contains(FileKind.of(file));
        });
    }
}
