package io.hotfleet.inventory.mapping;

import io.hotfleet.domain.apply.TableMapping.Origin;
import io.hotfleet.domain.fleet.ColumnUse;
import io.hotfleet.inventory.mapping.Meaning.Use;
import java.util.List;
import java.util.Set;

/// One column of a [Mapping].
///
/// @param heading as it is written, for messages and to name the column in answers
/// @param meanings with who said so, the most specific first; empty if the column is not read
/// @param zone of the times in its cells; empty unless its heading names one
public record MappedColumn(String heading, List<Assigned> meanings, Set<Notation> notation, String zone) {

    public record Assigned(Meaning meaning, Origin origin) {}

    public boolean has(Meaning meaning) {
        return meanings.stream().anyMatch(assigned -> assigned.meaning().equals(meaning));
    }

    public boolean has(ColumnUse use) {
        return has(new Use(use));
    }
}
