package io.hotfleet.inventory.reader;

import io.hotfleet.domain.message.InputText;
import io.hotfleet.inventory.grid.GridFile;
import io.hotfleet.inventory.merge.InventoryFile;
import io.hotfleet.inventory.merge.ReadOptions;
import io.hotfleet.inventory.propose.ColumnChoices;
import io.hotfleet.inventory.propose.ProposedTable;
import io.hotfleet.inventory.propose.Sheets;
import io.hotfleet.inventory.propose.Table;
import io.hotfleet.inventory.read.MachineRows;
import io.hotfleet.inventory.read.RowObserver;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Takes each table of a file from its grid through its mapping to its records.
@NullMarked
final class TableReader {
    private TableReader() {}

    /// A workbook may have several tables.
    static List<InventoryFile> read(String name, GridFile grids, ReadOptions options, ColumnChoices choices) {
        Sheets sheets = new Sheets(name, grids, choices, options.selection());
        List<InventoryFile> files = new ArrayList<>();
        sheets.eachTable(table -> files.add(read(table, options, choices)));
        if (files.isEmpty()) {
            files.add(new InventoryFile(name, InventoryFile.Kind.TABLE, options));
        }
        InventoryFile first = files.getFirst();
        sheets.omissions().forEach(reason -> first.note(reason.in(name)));
        sheets.unread().forEach(first.tally()::unreadSheet);
        grids.remarks().get().forEach(first.tally()::remark);
        return files;
    }

    private static InventoryFile read(Table table, ReadOptions options, ColumnChoices choices) {
        InventoryFile inventory = new InventoryFile(table.name(), table.kind(), options);
        table.titles().forEach(title -> inventory.tally().skippedLine(InputText.TITLE_LINE, title.number()));
        if (table.listsObjects()) {
            RowImport objects = new RowImport(inventory, choices);
            table.objects(objects::row, inventory.tally()::skippedLine);
            objects.finish();
            return inventory;
        }
        ProposedTable proposed = table.propose(inventory);
        MachineRows rows = new MachineRows(proposed.mapping(), inventory);
        RowObserver review = proposed.review(rows.relations(), inventory);
        proposed.eachRow(line -> rows.row(line, review));
        rows.finish(review);
        return inventory;
    }
}
