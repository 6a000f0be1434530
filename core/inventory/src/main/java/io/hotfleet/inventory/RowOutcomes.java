package io.hotfleet.inventory;

import io.hotfleet.domain.message.Message;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// What the reading has made of the rows of one table, apart from those that became a machine each.
///
/// @param lines why the row in a line was left out
/// @param machines the same for all rows of a machine, by its name in lower case
/// @param repeated how many rows were merged with an earlier row of their machine
@NullMarked
public record RowOutcomes(Map<Integer, Message> lines, Map<String, Message> machines, int repeated) {
    public static final RowOutcomes NONE = new RowOutcomes(Map.of(), Map.of(), 0);

    /// Why the row is not part of the fleet; empty if it is.
    public Optional<Message> omission(int line, String machine) {
        return Optional.ofNullable(lines.get(line))
                .or(() -> Optional.ofNullable(machines.get(machine.toLowerCase(Locale.ROOT))));
    }

    public boolean leavesOutRows() {
        return !lines.isEmpty();
    }
}
