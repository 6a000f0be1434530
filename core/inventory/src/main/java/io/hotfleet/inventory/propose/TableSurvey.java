package io.hotfleet.inventory.propose;

import io.hotfleet.domain.apply.TableMapping.Origin;
import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.domain.fleet.TableEdit;
import io.hotfleet.inventory.FleetInvalid;
import io.hotfleet.inventory.Source;
import io.hotfleet.inventory.document.Location;
import io.hotfleet.inventory.document.Value;
import io.hotfleet.inventory.fact.FactValues;
import io.hotfleet.inventory.grid.GridFile;
import io.hotfleet.inventory.mapping.StateCells;
import io.hotfleet.inventory.merge.TableSelection;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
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

        /// How many rows have such a cell.
        int rows(Predicate<String> test) {
            return values.entrySet().stream()
                    .filter(cell -> test.test(cell.getKey()))
                    .mapToInt(Map.Entry::getValue)
                    .sum();
        }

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
                        && values.keySet().stream().noneMatch(StateCells.exempts(StateColumns.exemptions(heading)));
            } catch (FleetInvalid unreadable) {
                return false;
            }
        }
    }

    private final List<SurveyedTable> tables = new ArrayList<>();

    private final List<String> unreadSheets = new ArrayList<>();

    private TableSurvey() {}

    /// Each after the name of its file, as in `servers.xlsx[Schedule]`.
    public List<String> unreadSheets() {
        return unreadSheets;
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

    /// @param sources those of a [KeptFile], if the rows of the tables are to be read again
    /// @param authors the answers that the set-up has given by itself, each as a guess or by a known heading
    public static TableSurvey of(List<Source> sources, TableSelection selection, Map<TableEdit, Origin> authors) {
        TableSurvey survey = new TableSurvey();
        ColumnChoices choices = ColumnChoices.of(selection).givenBy(authors);
        for (Source source : Source.shortlyNamed(sources)) {
            GridFile.read(
                    source,
                    choices,
                    grids -> survey.add(source.name(), new Sheets(source.name(), grids, choices, selection)),
                    (file, kind, remarks) -> survey);
        }
        return survey;
    }

    private TableSurvey add(String file, Sheets sheets) {
        sheets.unread().forEach(sheet -> unreadSheets.add(file + "[" + sheet + "]"));
        sheets.eachTable(table -> {
            if (table.mayListMachines()) {
                tables.add(table.surveyed());
            }
        });
        return this;
    }
}
