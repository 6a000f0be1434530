package io.hotfleet.inventory.propose;

import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.inventory.FleetInvalid;
import io.hotfleet.inventory.grid.GridFile;
import io.hotfleet.inventory.merge.TableSelection;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/// Chooses the sheets of a workbook that describe machines.
///
/// Every visible sheet with names and facts is read as a file of its own. If there is none, the first sheet with
/// systems is read, or else the first with names. Of RVTools' workbook only vInfo is read, because its other sheets
/// list disks, hosts and networks.
@NullMarked
public final class Sheets {
    private final String file;
    private final ColumnChoices choices;
    private final List<GridFile.Sheet> all;
    private final List<GridFile.Sheet> chosen;

    private final Map<GridFile.Sheet, Diagnostic> leftOut = new LinkedHashMap<>();

    public Sheets(String file, GridFile grids, ColumnChoices choices, TableSelection selection) {
        this.file = file;
        this.choices = choices;
        this.all = grids.sheets();
        if (!grids.isWorkbook()) {
            this.chosen = all;
            return;
        }
        List<GridFile.Sheet> visible =
                all.stream().filter(sheet -> !sheet.hidden()).toList();
        for (GridFile.Sheet sheet : visible) {
            selection
                    .sheet(sheet.name())
                    .filter(reason -> is(sheet, Table::hasNames))
                    .ifPresent(reason -> leftOut.put(sheet, reason));
        }
        this.chosen = !visible.isEmpty() && leftOut.size() == visible.size()
                ? List.of()
                : choose(visible.stream()
                        .filter(sheet -> !leftOut.containsKey(sheet))
                        .toList());
    }

    private List<GridFile.Sheet> choose(List<GridFile.Sheet> visible) {
        if (visible.isEmpty()) {
            throw new FleetInvalid(file + ": the workbook has no visible sheet");
        }
        List<GridFile.Sheet> vInfo = visible.stream()
                .filter(sheet -> sheet.name().matches("(tab)?vInfo"))
                .toList();
        if (!vInfo.isEmpty()) {
            return vInfo;
        }
        List<GridFile.Sheet> withFacts =
                visible.stream().filter(sheet -> is(sheet, Table::hasFacts)).toList();
        return withFacts.isEmpty()
                ? List.of(first(visible, Table::showsSystems)
                        .or(() -> first(visible, Table::hasNames))
                        .orElse(visible.getFirst()))
                : withFacts;
    }

    private Optional<GridFile.Sheet> first(List<GridFile.Sheet> sheets, Predicate<Table> test) {
        return sheets.stream().filter(sheet -> is(sheet, test)).findFirst();
    }

    private boolean is(GridFile.Sheet sheet, Predicate<Table> test) {
        try (Table table = new Table(file, sheet.grid().get(), choices)) {
            return test.test(table);
        }
    }

    public void eachTable(Consumer<Table> reader) {
        for (GridFile.Sheet sheet : chosen) {
            String name = chosen.size() == 1 ? file : file + "[" + sheet.name() + "]";
            try (Table table = new Table(name, sheet.grid().get(), choices)) {
                reader.accept(table);
            }
        }
    }

    /// Why sheets were left out.
    public Collection<Diagnostic> omissions() {
        return leftOut.values();
    }

    /// The names of the other sheets that are not read.
    public List<String> unread() {
        return all.stream()
                .filter(sheet -> !chosen.contains(sheet) && !leftOut.containsKey(sheet))
                .map(GridFile.Sheet::name)
                .toList();
    }
}
