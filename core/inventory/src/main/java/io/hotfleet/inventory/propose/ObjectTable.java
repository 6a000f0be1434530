package io.hotfleet.inventory.propose;

import io.hotfleet.inventory.document.Cells;
import io.hotfleet.inventory.document.Row;
import io.hotfleet.inventory.mapping.Mapping;
import io.hotfleet.inventory.merge.InventoryFile;
import io.hotfleet.inventory.read.Relations;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The objects of one file as a table for [ColumnReview]. Any object may add a field, so the review comes last.
public final class ObjectTable {

    private static final int SAMPLE_ROWS = 50;
    private static final int FIELDS_MAX = 500;

    private record Entry(String machine, Cells.Line line) {}

    private final Set<String> header = new LinkedHashSet<>();
    private final Set<Integer> read = new HashSet<>();
    private final List<Cells.Line> sample = new ArrayList<>();
    private final List<Entry> entries = new ArrayList<>();

    public void add(String machine, Row row, Predicate<String> isRead) {
        int known = header.size();
        for (String field : header.containsAll(row.keys()) ? Set.<String>of() : new TreeSet<>(row.keys())) {
            if (header.size() < FIELDS_MAX && header.add(field) && isRead.test(field)) {
                read.add(header.size() - 1);
            }
        }
        // Most cells repeat, and are kept until the end of the file.
        Cells.Line line = new Cells.Line(
                row.place().line(),
                header.stream()
                        .map(field ->
                                field.equals("vmhost") ? Objects.toString(row.textOrName(field), "") : row.cell(field))
                        .map(String::intern)
                        .toList());
        if (entries.size() < SAMPLE_ROWS || header.size() > known) {
            sample.add(line);
        }
        entries.add(new Entry(machine, line));
    }

    public void review(ColumnChoices choices, InventoryFile inventory) {
        if (entries.isEmpty()) {
            return;
        }
        Layout layout = new Layout(List.copyOf(header), sample, choices);
        boolean hasWindow = layout.windowHeadings().hasWindow();
        Mapping mapping = new Mapper(layout, choices, inventory.name())
                .withRelations(
                        rows -> entries.forEach(entry -> rows.accept(entry.machine(), entry.line())),
                        () -> Stream.concat(inventory.machineNames(), inventory.nodesByCluster().keySet().stream()))
                .mapping();
        Relations relations = new Relations(mapping, inventory);
        ColumnReview review = new ColumnReview(
                layout,
                mapping,
                sample.getFirst().number(),
                hasWindow ? Set.of() : read,
                choices,
                relations,
                inventory);
        for (Entry entry : entries) {
            if (relations.omission(entry.machine(), entry.line()).isEmpty()) {
                review.row(entry.machine(), entry.line(), relations.row(entry.machine(), entry.line(), null));
            }
        }
        if (hasWindow) {
            review.checkWindowsOfExport();
        }
        relations.finish();
        review.finish();
        inventory.columns().refuseOnlyWithoutWindow();
    }
}
