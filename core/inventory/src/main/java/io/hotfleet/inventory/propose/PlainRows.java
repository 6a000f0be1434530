package io.hotfleet.inventory.propose;

import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.domain.fleet.ColumnUse;
import io.hotfleet.inventory.document.Cells.Line;
import io.hotfleet.inventory.document.Headings;
import io.hotfleet.inventory.document.Location;
import io.hotfleet.inventory.document.Row;
import io.hotfleet.inventory.fact.SourceField;
import io.hotfleet.inventory.fact.SourceField.Origin;
import io.hotfleet.inventory.mapping.Column;
import io.hotfleet.inventory.mapping.Mapping;
import io.hotfleet.inventory.merge.InventoryFile;
import io.hotfleet.inventory.read.FactCells;
import io.hotfleet.inventory.read.NameCell;
import io.hotfleet.inventory.windows.FileName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Reads the fields of an object like the columns of a table. This serves the JSON and list output of commands, queries
/// and scripts that have no reader of their own.
@NullMarked
public final class PlainRows {
    private record Shape(Set<String> keys, List<Origin> commands) {}

    /// Fields of Hyper-V's and PowerCLI's `Get-VM`, in lower case.
    static final Set<String> OF_VIRTUAL_MACHINES =
            Set.of("memoryassigned", "powerstate", "generation", "cpuusage", "vmid", "isclustered");

    private static final int SHAPES_REMEMBERED_MAX = 100;

    private final InventoryFile inventory;
    private final ColumnChoices choices;
    private final Map<Shape, List<String>> added = new HashMap<>();
    private final Set<Diagnostic> suggested = new HashSet<>();
    private boolean anyRead;

    public PlainRows(InventoryFile inventory, ColumnChoices choices) {
        this.inventory = inventory;
        this.choices = choices;
    }

    /// False if the object has no fact, or has a cluster or a window, which only tables and fleet files may state.
    ///
    /// @throws FleetInvalid if it has facts, but no valid name
    public boolean read(Row row, ObjectTable table) {
        List<String> headings = row.keys().stream().sorted().toList();
        Line line = line(row, headings);
        Layout layout = new Layout(headings, List.of(line), choices);
        boolean virtualMachine = row.has("MemoryAssigned")
                || row.has("PowerState")
                || (layout.hasNames()
                        && Stream.of("Generation", "CPUUsage", "VMId").anyMatch(row::has)
                        && row.has("State"));
        if (!(layout.hasFacts() || virtualMachine)
                || layout.index(Column.Other.CLUSTER) >= 0
                || layout.index(Column.Other.WINDOW) >= 0) {
            return false;
        }
        String name = NameCell.of(line.cell(layout.index(Column.Other.NAME)));
        if (name.isEmpty() || name.equalsIgnoreCase("localhost")) {
            name = anyRead ? null : FileName.machine(inventory.name());
        }
        anyRead = true;
        if (name == null) {
            throw row.place()
                    .invalid(
                            "has no machine name: add the field ComputerName, or name the file <machine>.systeminfo.txt");
        }
        record(name, layout, line, row.place());
        inventory
                .machineInLine(line.number())
                .filter(name::equals)
                .ifPresent(machine ->
                        table.add(machine, row, field -> layout.unreadHeadings().noneMatch(field::equals)));
        layout.unreadHeadings()
                .filter(field -> choices.use(field).orElse(ColumnUse.IGNORE) == ColumnUse.IGNORE)
                .forEach(inventory.tally()::unread);
        layout.suggestions().stream().filter(suggested::add).forEach(inventory::note);
        return true;
    }

    /// Reads the facts that a script has added to the output of known commands, or else reports them.
    public void readAdded(Row row, List<Origin> commands) {
        if (added.size() == SHAPES_REMEMBERED_MAX) {
            added.clear();
        }
        List<String> headings = added.computeIfAbsent(new Shape(row.keys(), commands), this::addedFields);
        if (headings.isEmpty()) {
            return;
        }
        String machine = row.machine("CsDNSHostName");
        List<String> read = Stream.concat(headings.stream(), Stream.of("ubr")).toList();
        Line line = line(row, read);
        Layout layout = new Layout(read, List.of(line), choices);
        if (machine == null || !layout.hasFacts()) {
            headings.forEach(inventory.tally()::unread);
            return;
        }
        record(machine, layout, line, row.place());
        layout.unreadHeadings().forEach(inventory.tally()::unread);
    }

    private List<String> addedFields(Shape shape) {
        Set<String> known = SourceField.namesOf(shape.commands());
        boolean registry = shape.commands().contains(Origin.REGISTRY);
        List<String> fields = new ArrayList<>();
        for (String field : shape.keys()) {
            Column column = KnownHeadings.BY_HEADING.get(Headings.key(field));
            if (known.contains(field) || column == Column.Other.NAME || field.matches("ps.*|runspaceid")) {
                continue;
            }
            if (column == Column.Other.CLUSTER
                    || column == Column.Other.WINDOW
                    || new Column.OfFact(Fact.KB).equals(column)) {
                inventory.tally().unread(field);
            } else if (column != null
                    || registry
                    || choices.names(field)
                    || (field.equals("caption") && !shape.commands().contains(Origin.HOT_FIX))) {
                fields.add(field);
            }
        }
        return fields.stream().sorted().toList();
    }

    private static Line line(Row row, List<String> headings) {
        return new Line(row.place().line(), headings.stream().map(row::cell).toList());
    }

    private void record(String name, Layout layout, Line line, Location place) {
        layout.indexes().keySet().stream()
                .filter(column -> column != Column.Other.RING)
                .forEach(column -> choices.take(layout.header(), column));
        Mapping mapping = new Mapper(layout, choices, inventory.name())
                .withFurtherSystems(rows -> rows.accept(name, line))
                .mapping();
        FactCells.Result result = new FactCells(mapping, inventory).read(line);
        inventory.imported(name, false, result.facts(), place);
        if (result.exclusion() != null) {
            inventory.leaveOut(name, result.exclusion());
        }
        result.remarks().forEach(remark -> inventory.note(remark, name, place));
        result.rejected()
                .forEach(cell -> inventory.rejectCell(name, cell.label(), cell.reason(inventory.name()), cell.line()));
    }
}
