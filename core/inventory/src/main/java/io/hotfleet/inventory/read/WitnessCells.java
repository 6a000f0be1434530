package io.hotfleet.inventory.read;

import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.message.ColumnText;
import io.hotfleet.inventory.merge.ClusterRecord;
import io.hotfleet.inventory.merge.InventoryFile;
import io.hotfleet.inventory.merge.QuorumRecord;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;

/// A column that describes the witness of a cluster in the row of any of its nodes.
final class WitnessCells {

    private WitnessCells() {}

    /// The witness stays unknown if the nodes disagree, or place it on one of themselves.
    static void read(DistinctCells column, InventoryFile inventory) {
        Map<String, String> cellOf = new HashMap<>();
        column.values().forEach(cell -> column.machines(cell).forEach(machine -> cellOf.put(machine, cell)));
        inventory.nodesByCluster().forEach((cluster, nodes) -> {
            List<String> cells = nodes.stream()
                    .map(cellOf::get)
                    .filter(Objects::nonNull)
                    .sorted()
                    .toList();
            List<Optional<QuorumRecord>> described =
                    cells.stream().map(QuorumRecord::described).distinct().toList();
            Optional<QuorumRecord> witness = described.size() == 1
                    ? described.getFirst().filter(found -> !found.isOnOneOf(nodes))
                    : Optional.empty();
            if (witness.isPresent()) {
                inventory.cluster(new ClusterRecord(
                        cluster, witness.get(), null, null, null, List.of(), null, column.firstLine(cells.getFirst())));
            } else if (!cells.isEmpty()) {
                inventory.note(Diagnostic.of(
                                DiagnosticCode.COLUMN_NOT_FOLLOWED,
                                ColumnText.WITNESS_UNCLEAR.of(column.heading(), cluster))
                        .about(new TreeSet<>(nodes)));
            }
        });
    }
}
