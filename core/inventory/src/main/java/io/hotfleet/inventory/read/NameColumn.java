package io.hotfleet.inventory.read;

import io.hotfleet.domain.fleet.ColumnUse;
import io.hotfleet.inventory.document.Cells.Line;
import io.hotfleet.inventory.mapping.Column;
import io.hotfleet.inventory.mapping.Mapping;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads a row's name, which may be written as `HOST\INSTANCE` or as `DOMAIN\name`.
public final class NameColumn {
    /// The name of an instance has no hyphen and no dot. A port may follow it.
    public static final Pattern MAY_BE_INSTANCE = Pattern.compile("([^\\\\]+)\\\\(\\w{1,16})(, ?[0-9]+)?");

    private final int index;
    private final boolean hostFirst;

    NameColumn(Mapping mapping) {
        this.index = mapping.index(Column.Other.NAME);
        this.hostFirst = mapping.has(index, ColumnUse.INSTANCE);
    }

    /// Whether a server has a row for each of its instances.
    boolean listsInstances() {
        return hostFirst;
    }

    String machine(Line line) {
        String cell = line.cell(index);
        if (!hostFirst) {
            return NameCell.of(cell);
        }
        Matcher instance = MAY_BE_INSTANCE.matcher(cell);
        return NameCell.of(instance.matches() ? instance.group(1) : cell);
    }
}
