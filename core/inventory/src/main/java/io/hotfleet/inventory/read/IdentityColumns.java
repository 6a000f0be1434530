package io.hotfleet.inventory.read;

import io.hotfleet.inventory.document.Cells.Line;
import io.hotfleet.inventory.mapping.Detail;
import io.hotfleet.inventory.mapping.Mapping;
import io.hotfleet.inventory.mapping.Notation;
import io.hotfleet.inventory.mapping.StateCells;
import io.hotfleet.inventory.merge.IdentityCells;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Passes on the cells that may tell two rows with one name apart.
final class IdentityColumns {

    private final Mapping mapping;
    private final IdentityCells found;
    private final List<Integer> indexes = new ArrayList<>();
    private final int power;
    /// By cell, so that the rows of a host share one text. It is empty if the cell names no host.
    private final Map<String, String> hosts = new HashMap<>();

    private final Map<String, Boolean> switchedOff = new HashMap<>();

    IdentityColumns(Mapping mapping, IdentityCells found) {
        this.mapping = mapping;
        this.found = found;
        this.power = mapping.index(Detail.GUEST_POWER);
        for (IdentityCells.Content kind : IdentityCells.Content.values()) {
            for (int index = 0; index < mapping.width(); index++) {
                if (mapping.is(index, notation(kind))) {
                    indexes.add(index);
                    found.column(new IdentityCells.Column(DistinctCells.shortened(mapping.heading(index)), kind));
                }
            }
        }
    }

    /// A clone that is switched off has the name of its original, but is no second server.
    void row(Line line) {
        if (indexes.isEmpty() || switchedOff.computeIfAbsent(line.cell(power), StateCells::isWithoutPower)) {
            return;
        }
        String[] cells = new String[indexes.size()];
        for (int i = 0; i < cells.length; i++) {
            String cell = line.cell(indexes.get(i));
            cells[i] = mapping.is(indexes.get(i), Notation.HOSTS)
                    ? hosts.computeIfAbsent(cell, IdentityColumns::host)
                    : cell;
        }
        found.row(line.number(), cells);
    }

    private static String host(String cell) {
        return PlacementColumn.namesHost(cell) ? PlacementColumn.host(cell) : "";
    }

    private static Notation notation(IdentityCells.Content kind) {
        return switch (kind) {
            case HOSTS -> Notation.HOSTS;
            case DOTTED_NAMES -> Notation.DOTTED_NAMES;
            case ADDRESSES -> Notation.ADDRESSES;
        };
    }
}
