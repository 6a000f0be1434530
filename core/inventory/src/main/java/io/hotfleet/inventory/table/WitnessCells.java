package io.hotfleet.inventory.table;

import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.fleet.ColumnQuestion;
import io.hotfleet.domain.fleet.ColumnUse;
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
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// A column that describes the witness of a cluster in the row of any of its nodes.
final class WitnessCells {

    static final Pattern HEADING = HeadingWords.beginning("quorum witness .*zeuge");

    private WitnessCells() {}

    static Optional<ColumnQuestion> question(ColumnCells column, InventoryFile inventory) {
        Predicate<String> describes = cell -> QuorumRecord.described(cell).isPresent();
        return column.isHeaded(HEADING)
                        && column.any(describes)
                        && !inventory.nodesByCluster().isEmpty()
                ? Optional.of(column.question(
                        ColumnQuestion.Topic.WITNESS, column.examples(describes), ColumnUse.WITNESS.label(), true))
                : Optional.empty();
    }

    /// The witness stays unknown if the nodes disagree, or place it on one of themselves.
    static void read(ColumnCells column, InventoryFile inventory) {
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
