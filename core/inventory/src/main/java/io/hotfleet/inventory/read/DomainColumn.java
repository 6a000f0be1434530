package io.hotfleet.inventory.read;

import io.hotfleet.domain.fleet.ColumnUse;
import io.hotfleet.inventory.document.Cells;
import io.hotfleet.inventory.fact.ValueSpellings;
import io.hotfleet.inventory.mapping.Detail;
import io.hotfleet.inventory.mapping.Mapping;
import io.hotfleet.inventory.merge.ColumnFindings;
import io.hotfleet.windows.HostName;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// A column of Active Directory domains. Without an answer, only the DNS names under the heading "Domain" count, and
/// they form no groups.
@NullMarked
final class DomainColumn {
    private final int index;
    private final boolean answered;

    /// By cell, so that the rows of a domain share one text. It is empty if the cell names no domain.
    private final Map<String, String> domains = new HashMap<>();

    private DomainColumn(int index, boolean answered) {
        this.index = index;
        this.answered = answered;
    }

    static Optional<DomainColumn> in(Mapping mapping) {
        int stated = mapping.index(ColumnUse.DOMAIN);
        int index = stated < 0 ? mapping.index(Detail.LIKELY_DOMAIN) : stated;
        return index < 0 ? Optional.empty() : Optional.of(new DomainColumn(index, stated >= 0));
    }

    /// Empty if the row names none.
    String of(Cells.Line line) {
        return domains.computeIfAbsent(line.cell(index), this::domain);
    }

    void row(String machine, Cells.Line line, ColumnFindings findings) {
        String domain = of(line);
        if (!domain.isEmpty()) {
            findings.domain(machine, domain, answered);
        }
    }

    /// Its own, if a cell has named a domain.
    List<Integer> usedColumns() {
        return domains.values().stream().allMatch(String::isEmpty) ? List.of() : List.of(index);
    }

    private String domain(String cell) {
        String name = cell.endsWith(".") ? cell.substring(0, cell.length() - 1) : cell;
        boolean isDomain =
                HostName.isValid(name) && !ValueSpellings.isUnknown(name) && (answered || name.contains("."));
        return isDomain ? name.toLowerCase(Locale.ROOT) : "";
    }
}
