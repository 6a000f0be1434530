package io.hotfleet.inventory.propose;

import io.hotfleet.domain.vendor.VendorData;
import io.hotfleet.inventory.document.Cells.Line;
import io.hotfleet.inventory.mapping.Detail;
import io.hotfleet.inventory.mapping.Mapping;
import io.hotfleet.inventory.mapping.ToolExport;
import io.hotfleet.inventory.merge.InventoryFile;
import io.hotfleet.inventory.merge.ReadOptions;
import io.hotfleet.inventory.read.MachineRows;
import io.hotfleet.inventory.read.Relations;
import io.hotfleet.inventory.read.RowObserver;
import io.hotfleet.inventory.vendor.VendorFiles;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/// The rows below a table's header, and the mapping with which they are read and shown.
public final class ProposedTable {
    private final String name;
    private final int headerRow;
    private final Layout layout;
    private final Mapping mapping;
    private final ColumnChoices choices;
    private final Consumer<Consumer<Line>> rows;

    /// @param rows passes each row to its argument
    ProposedTable(
            String name,
            int headerRow,
            Layout layout,
            Mapping mapping,
            ColumnChoices choices,
            Consumer<Consumer<Line>> rows) {
        this.name = name;
        this.headerRow = headerRow;
        this.layout = layout;
        this.mapping = mapping;
        this.choices = choices;
        this.rows = rows;
    }

    public String name() {
        return name;
    }

    /// 0 if the table has no header.
    public int headerRow() {
        return headerRow;
    }

    public Mapping mapping() {
        return mapping;
    }

    Layout layout() {
        return layout;
    }

    public void eachRow(Consumer<Line> reader) {
        rows.accept(reader);
    }

    /// The rows without totals and notes, each with the machine that the reader finds in it. That is empty if it names
    /// none.
    public void eachMachine(BiConsumer<String, Line> reader) {
        VendorData shipped = VendorFiles.shipped();
        ReadOptions lenient = new ReadOptions(shipped.images(), shipped.catalogue(), false, List.of());
        Function<Line, Optional<String>> names =
                MachineRows.names(mapping, new InventoryFile(name, InventoryFile.Kind.TABLE, lenient));
        eachRow(line -> names.apply(mapping.values().applyTo(line)).ifPresent(machine -> reader.accept(machine, line)));
    }

    /// Asks about the columns that the mapping leaves doubtful, while the rows are read.
    public RowObserver review(Relations relations, InventoryFile inventory) {
        Set<Integer> read = new HashSet<>(mapping.singleColumns().values());
        mapping.exportFields().values().forEach(read::addAll);
        read.addAll(mapping.indexes(Detail.ATTEMPTED_UPDATE));
        read.addAll(mapping.indexes(Detail.UPDATE_RESULT));
        if (mapping.tool().equals(Optional.of(ToolExport.RVTOOLS))) {
            read.add(layout.otherSystems());
        }
        return new ColumnReview(layout, mapping, headerRow, read, choices, relations, inventory);
    }
}
