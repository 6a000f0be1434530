package io.hotfleet.inventory.read;

import io.hotfleet.domain.fleet.ColumnUse;
import io.hotfleet.inventory.document.Cells.Line;
import io.hotfleet.inventory.document.PlainText;
import io.hotfleet.inventory.fact.ValueSpellings;
import io.hotfleet.inventory.mapping.Mapping;
import io.hotfleet.inventory.merge.ColumnFindings;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// Collects each server's application, pool and environment, from which groups are proposed.
@NullMarked
final class ServiceCells {
    private static final List<ColumnUse> USES = List.of(ColumnUse.APPLICATION, ColumnUse.POOL, ColumnUse.ENVIRONMENT);

    private final Map<Integer, ColumnUse> columns = new LinkedHashMap<>();
    private final ColumnFindings findings;

    /// By cell; empty if the cell names nothing.
    private final Map<String, String> labels = new HashMap<>();

    ServiceCells(Mapping mapping, ColumnFindings findings) {
        this.findings = findings;
        for (int index = 0; index < mapping.width(); index++) {
            for (ColumnUse use : USES) {
                if (mapping.has(index, use)) {
                    columns.put(index, use);
                }
            }
        }
    }

    void row(String machine, Line line) {
        columns.forEach((index, use) -> {
            String label = labels.computeIfAbsent(line.cell(index), ServiceCells::label);
            if (!label.isEmpty()) {
                findings.label(use, machine, label);
            }
        });
    }

    /// "Yes" does not say which servers belong together.
    private static String label(String cell) {
        boolean namesOne = !cell.isEmpty() && PartnerCells.isLabel(cell) && ValueSpellings.flag(cell) == null;
        return namesOne ? PlainText.unwrapped(DistinctCells.shortened(cell)) : "";
    }
}
