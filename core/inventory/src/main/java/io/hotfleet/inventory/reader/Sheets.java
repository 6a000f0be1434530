package io.hotfleet.inventory.reader;

import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.inventory.FleetInvalid;
import io.hotfleet.inventory.document.Row;
import io.hotfleet.inventory.merge.InventoryFile;
import io.hotfleet.inventory.merge.ReadOptions;
import io.hotfleet.inventory.merge.TableSelection;
import io.hotfleet.inventory.table.ColumnChoices;
import io.hotfleet.inventory.workbook.Workbook;
import io.hotfleet.inventory.workbook.Workbook.Worksheet;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/// Chooses and reads the sheets of a workbook that describe machines.
///
/// Every visible sheet with names and facts is read as a file of its own. If there is none, the first sheet with
/// systems is read, or else the first with names. Of RVTools' workbook only vInfo is read, because its other sheets
/// list disks, hosts and networks.
@NullMarked
final class Sheets {
    private final String file;
    private final ColumnChoices choices;
    private final List<Worksheet> all;
    private final List<Worksheet> chosen;

    private final Map<Worksheet, Diagnostic> leftOut = new LinkedHashMap<>();

    Sheets(String file, Workbook workbook, ColumnChoices choices, TableSelection selection) {
        this.file = file;
        this.choices = choices;
        this.all = workbook.sheets();
        List<Worksheet> visible =
                all.stream().filter(sheet -> !sheet.isHidden()).toList();
        for (Worksheet sheet : visible) {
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

    private List<Worksheet> choose(List<Worksheet> visible) {
        if (visible.isEmpty()) {
            throw new FleetInvalid(file + ": the workbook has no visible sheet");
        }
        List<Worksheet> vInfo = visible.stream()
                .filter(sheet -> sheet.name().matches("(tab)?vInfo"))
                .toList();
        if (!vInfo.isEmpty()) {
            return vInfo;
        }
        List<Worksheet> withFacts =
                visible.stream().filter(sheet -> is(sheet, Table::hasFacts)).toList();
        return withFacts.isEmpty()
                ? List.of(first(visible, Table::showsSystems)
                        .or(() -> first(visible, Table::hasNames))
                        .orElse(visible.getFirst()))
                : withFacts;
    }

    private Optional<Worksheet> first(List<Worksheet> sheets, Predicate<Table> test) {
        return sheets.stream().filter(sheet -> is(sheet, test)).findFirst();
    }

    private boolean is(Worksheet sheet, Predicate<Table> test) {
        try (Table table = new Table(file, sheet.open(), choices)) {
            return test.test(table);
        }
    }

    List<InventoryFile> read(ReadOptions options) {
        List<InventoryFile> files = new ArrayList<>();
        eachTable(table -> files.add(table.read(options)));
        if (files.isEmpty()) {
            files.add(new InventoryFile(file, InventoryFile.Kind.TABLE, options));
        }
        leftOut.values().forEach(reason -> files.getFirst().note(reason.in(file)));
        all.stream()
                .filter(sheet -> !chosen.contains(sheet) && !leftOut.containsKey(sheet))
                .forEach(sheet -> files.getFirst().tally().unreadSheet(sheet.name()));
        return files;
    }

    void rows(Consumer<Row> rows) {
        eachTable(table -> table.rows(rows));
    }

    void eachTable(Consumer<Table> reader) {
        for (Worksheet sheet : chosen) {
            String name = chosen.size() == 1 ? file : file + "[" + sheet.name() + "]";
            try (Table table = new Table(name, sheet.open(), choices)) {
                reader.accept(table);
            }
        }
    }
}
