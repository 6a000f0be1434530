package io.hotfleet.inventory.mapping;

import io.hotfleet.domain.fleet.ColumnUse;
import io.hotfleet.inventory.mapping.Meaning.ExportField;
import io.hotfleet.inventory.mapping.Meaning.Use;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/// How one table is read: the meaning of each column and value. It is the reader's only input beside the rows.
///
/// Columns are identified by their position. A lookup returns -1 for a meaning that no column has, and a row's cell at
/// that position is empty.
public final class Mapping {

    /// What is true of all rows.
    public enum Shape {
        /// Each row is something on a machine, such as a finding, so that a machine has many rows.
        MACHINES_REPEAT,

        /// Each row is an update, which counts only if the row says that it is installed.
        LISTS_UPDATES,

        /// A row with more cells than the header has its values in the wrong columns.
        CAN_SHIFT
    }

    private final List<MappedColumn> columns;
    private final Optional<ToolExport> tool;
    private final Set<Shape> shape;
    private final ValueMapping values;
    private final Map<Meaning, List<Integer>> positions = new LinkedHashMap<>();
    private final Map<Column, Integer> singleColumns = new LinkedHashMap<>();

    public Mapping(List<MappedColumn> columns, Optional<ToolExport> tool, Set<Shape> shape, ValueMapping values) {
        this.columns = List.copyOf(columns);
        this.tool = tool;
        this.shape = Set.copyOf(shape);
        this.values = values;
        for (int index = 0; index < columns.size(); index++) {
            for (MappedColumn.Assigned assigned : columns.get(index).meanings()) {
                positions
                        .computeIfAbsent(assigned.meaning(), unused -> new ArrayList<>())
                        .add(index);
                if (assigned.meaning() instanceof Column column) {
                    singleColumns.put(column, index);
                }
            }
        }
    }

    public List<MappedColumn> columns() {
        return columns;
    }

    public int width() {
        return columns.size();
    }

    /// The tool whose export the table is.
    public Optional<ToolExport> tool() {
        return tool;
    }

    public Set<Shape> shape() {
        return shape;
    }

    public ValueMapping values() {
        return values;
    }

    /// The first column with this meaning.
    public int index(Meaning meaning) {
        List<Integer> found = positions.get(meaning);
        return found == null ? -1 : found.getFirst();
    }

    public int index(ColumnUse use) {
        return index(new Use(use));
    }

    public List<Integer> indexes(Meaning meaning) {
        return Collections.unmodifiableList(positions.getOrDefault(meaning, List.of()));
    }

    /// The position of each [Column] that the table has.
    public Map<Column, Integer> singleColumns() {
        return Collections.unmodifiableMap(singleColumns);
    }

    /// The positions of the tool's fields, by their keys.
    public Map<String, List<Integer>> exportFields() {
        Map<String, List<Integer>> fields = new HashMap<>();
        positions.forEach((meaning, indexes) -> {
            if (meaning instanceof ExportField field) {
                fields.computeIfAbsent(field.key(), unused -> new ArrayList<>()).addAll(indexes);
            }
        });
        return fields;
    }

    public boolean has(int index, ColumnUse use) {
        return index >= 0 && columns.get(index).has(use);
    }

    public boolean is(int index, Notation notation) {
        return index >= 0 && columns.get(index).notation().contains(notation);
    }

    /// The first column with this notation.
    public int index(Notation notation) {
        return IntStream.range(0, width())
                .filter(index -> is(index, notation))
                .findFirst()
                .orElse(-1);
    }

    /// For messages.
    public String heading(int index) {
        return columns.get(index).heading();
    }
}
