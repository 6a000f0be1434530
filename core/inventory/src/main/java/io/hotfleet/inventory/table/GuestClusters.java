package io.hotfleet.inventory.table;

import io.hotfleet.domain.fleet.ColumnQuestion;
import io.hotfleet.domain.fleet.ColumnQuestion.Topic;
import io.hotfleet.domain.fleet.ColumnUse;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
/// In a list of virtual machines, "Cluster" says where a guest runs. The nodes of a failover cluster have similar
// names,
/// which a hypervisor's guests rarely have.

final class GuestClusters {
    private static final Pattern OF_GUESTS = HeadingWords.beginning(
            "v.?cpu vm$ vmid vmname virtual virtuell guest gast hypervisor datastore v.?center esx provisioned");
    private static final Pattern OF_HYPERVISORS =
            Pattern.compile("(?i)esx|vmw|vsphere|vsan|vxrail|ntnx|nutanix|ahv|pve|proxmox|xen|ovirt|compute");
    private static final Pattern OF_WINDOWS = HeadingWords.beginning("failover wsfc");
    private static final Pattern NUMBERING = Pattern.compile("\\..*|[0-9]+[a-z]?$|[0-9]|[-_][a-z]$");
    private static final int KINDS_OF_NODES_MAX = 2;

    private GuestClusters() {}

    static Optional<ColumnQuestion> question(ColumnCells column, List<String> header) {
        boolean ofGuests = header.stream().map(HeadingWords::of).anyMatch(OF_GUESTS.asPredicate());
        Predicate<String> named = cell -> !MachineRows.namesNoCluster(cell);
        boolean likely =
                column.any(named.and(cell -> OF_HYPERVISORS.matcher(cell).find()
                        || kinds(column.machines(cell)) > KINDS_OF_NODES_MAX - (ofGuests ? 1 : 0)));
        return !column.isHeaded(OF_WINDOWS) && (likely || (ofGuests && column.any(named)))
                ? Optional.of(column.question(
                        Topic.HYPERVISOR,
                        column.examples(named),
                        ColumnUse.HYPERVISOR.label(),
                        likely && (ofGuests || column.any(OF_HYPERVISORS.asPredicate()))))
                : Optional.empty();
    }

    private static long kinds(List<String> machines) {
        return machines.stream()
                .map(name -> NUMBERING.matcher(name.toLowerCase(Locale.ROOT)).replaceAll(""))
                .distinct()
                .count();
    }
}
