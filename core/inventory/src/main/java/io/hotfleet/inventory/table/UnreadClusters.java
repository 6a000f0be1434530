package io.hotfleet.inventory.table;

import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.inventory.document.Cells.Line;
import io.hotfleet.inventory.merge.InventoryFile;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/// Warns of an unread column whose heading suggests machines that must not restart together.
///
/// It is not read as the cluster, because its values may as well be farms, partners or the hosts' clusters.
@NullMarked
final class UnreadClusters {
    private static final Pattern REDUNDANCY = Pattern.compile(
            "(?i)cluster|fail.?over|availability.?(group|set)|high.?avail|always.?on|load.?balanc|redundan|hochverf"
                    + "|(?<![a-z])(ha|ag|dag|nlb|wsfc|pair|paar|farm)(?![a-z])");
    private static final Pattern OF_HOSTS = Pattern.compile("(?i)vmware|vsphere|vcenter|esx|host|storage|datastore");

    private final Layout layout;
    private final Map<Integer, List<String>> machinesByColumn = new LinkedHashMap<>();

    UnreadClusters(Layout layout) {
        this.layout = layout;
        layout.unreadBeside(Column.Other.CLUSTER)
                .filter(index -> REDUNDANCY.matcher(layout.header().get(index)).find()
                        && !OF_HOSTS.matcher(layout.header().get(index)).find())
                .forEach(index -> machinesByColumn.put(index, new ArrayList<>()));
    }

    /// For a machine without a cluster.
    void check(String machine, Line line) {
        machinesByColumn.forEach((index, machines) -> {
            if (!MachineRows.namesNoCluster(line.cell(index))
                    && !line.cell(index).equalsIgnoreCase("n")) {
                machines.add(machine);
            }
        });
    }

    void finish(InventoryFile inventory) {
        machinesByColumn.forEach((index, machines) -> {
            if (machines.size() > 1) {
                inventory.note(Diagnostic.of(
                                DiagnosticCode.CLUSTER_COLUMN_UNREAD,
                                layout.header().get(index))
                        .about(machines)
                        .in(inventory.name()));
            }
        });
    }
}
