package io.hotfleet.inventory.read;

import io.hotfleet.inventory.document.Location;
import io.hotfleet.inventory.merge.ApplicationRecord;
import io.hotfleet.inventory.merge.InventoryFile;
import io.hotfleet.windows.HostName;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Reads a column such as "Depends on", whose cells name the servers, clusters and groups that their rows need.
@NullMarked
public final class NeedCells {
    private static final Pattern SPACES = Pattern.compile("[\\s()]+");

    private final InventoryFile inventory;
    private final PartnerCells names;
    private final Set<String> clusters = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

    /// For a table whose rows have all been read.
    public NeedCells(InventoryFile inventory, PartnerCells names) {
        this.inventory = inventory;
        this.names = names;
        clusters.addAll(inventory.nodesByCluster().keySet());
    }

    /// @param reversed whether the named servers need those of the rows, as under "Needed by"
    void read(DistinctCells column, boolean reversed) {
        for (String cell : column.values()) {
            Location place = new Location(inventory.name(), column.firstLine(cell), column.heading());
            List<String> rows = column.machines(cell);
            List<String> named = PartnerCells.isLabel(cell) ? namesIn(cell) : List.of();
            if (reversed) {
                named.forEach(name -> inventory.application(
                        new ApplicationRecord(List.of(name), clusters.contains(name), null, rows, place)));
            } else if (!named.isEmpty()) {
                inventory.application(new ApplicationRecord(rows, false, null, named, place));
            }
        }
    }

    /// The servers and clusters of this table that a text names.
    public List<String> knownIn(String text) {
        Stream<String> ofClusters = RestartOrder.LIST
                .splitAsStream(text)
                .flatMap(SPACES::splitAsStream)
                .filter(clusters::contains);
        return Stream.concat(names.serversIn(text).stream(), ofClusters).toList();
    }

    /// An item that names nothing in this table stays as it is, because another file or the live fleet may have it. So
    /// does a name with a domain, which must not stand for its namesakes in other domains.
    private List<String> namesIn(String cell) {
        List<String> found = new ArrayList<>();
        RestartOrder.LIST
                .splitAsStream(cell)
                .map(String::strip)
                .filter(item -> !item.isEmpty())
                .forEach(item -> {
                    List<String> known = item.contains(".") && HostName.isValid(item) ? List.of() : knownIn(item);
                    found.addAll(known.isEmpty() ? List.of(DistinctCells.shortened(item)) : known);
                });
        return found;
    }
}
