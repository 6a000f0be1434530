package io.hotfleet.simulator.fleet.node;

import io.hotfleet.simulator.fleet.node.InputLog.Entry;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/// The logs of one fleet's nodes, as far as this simulator has read or written them. It has the beginning of each log,
/// without gaps. [InputLog#withCopy] fills and uses it, on one thread at a time.
@NullMarked
public final class LogCopy {

    /// Enough for half a year of 10,000 machines. Longer logs are read from the database.
    private static final int ENTRIES_MAX = 100_000;

    private final long fleet;
    private final Map<String, List<Entry>> byNode = new HashMap<>();
    private int room;

    public LogCopy(long fleet) {
        this(fleet, ENTRIES_MAX);
    }

    LogCopy(long fleet, int entriesMax) {
        this.fleet = fleet;
        this.room = entriesMax;
    }

    long fleet() {
        return fleet;
    }

    /// False once the logs have outgrown it.
    boolean isUsable() {
        return room >= 0;
    }

    /// How many more entries fit.
    int room() {
        return room;
    }

    List<Entry> entries(String node) {
        return Collections.unmodifiableList(byNode.getOrDefault(node, List.of()));
    }

    /// Omits the nodes whose logs are empty.
    Map<String, Object> lengths() {
        Map<String, Object> lengths = new HashMap<>();
        byNode.forEach((node, entries) -> lengths.put(node, entries.size()));
        return lengths;
    }

    /// Returns false, and adds nothing, unless the entry is the next one of its node.
    boolean add(String node, Entry entry) {
        if (!isUsable() || entry.logged().seq() != entries(node).size() + 1) {
            return false;
        }
        byNode.computeIfAbsent(node, _ -> new ArrayList<>()).add(entry);
        room--;
        if (!isUsable()) {
            byNode.clear();
        }
        return true;
    }
}
