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
/// names, which a hypervisor's guests rarely have.

final class GuestClusters {
    private static final Pattern OF_GUESTS = HeadingWords.beginning(
            "v.?cpu vm$ vmid vmname virtual virtuell guest gast hypervisor datastore v.?center esx provisioned");
    private static final Pattern OF_HYPERVISORS =
            Pattern.compile("(?i)esx|vmw|vsphere|vsan|vxrail|ntnx|nutanix|ahv|pve|proxmox|xen|ovirt");
    private static final Pattern OF_WINDOWS = HeadingWords.beginning("failover wsfc");
    private static final Pattern NUMBERING = Pattern.compile("\\..*|[0-9]+[a-z]?$|[0-9]|[-_][a-z]$");
    private static final int USUAL_NODES_MAX = 4;
    private static final int KINDS_OF_NODES_MAX = 2;

    private GuestClusters() {}

    static Optional<ColumnQuestion> question(ColumnCells column, List<String> header) {
        boolean ofGuests = header.stream().map(HeadingWords::of).anyMatch(OF_GUESTS.asPredicate());
        Predicate<String> named = cell -> !MachineRows.namesNoCluster(cell);
        Predicate<String> ofHypervisor = OF_HYPERVISORS.asPredicate();
        Predicate<String> mixed = cell -> kinds(column.machines(cell)) > KINDS_OF_NODES_MAX;
        Predicate<String> unusual = cell ->
                kinds(column.machines(cell)) > 1 || column.rows(cell) == 1 || column.rows(cell) > USUAL_NODES_MAX;
        if (column.isHeaded(OF_WINDOWS) || !column.any(named.and(ofHypervisor.or(ofGuests ? unusual : mixed)))) {
            return Optional.empty();
        }
        // A wrong yes would restart the nodes of a cluster together.
        boolean likely = column.most(named.and(ofGuests ? ofHypervisor.or(mixed) : ofHypervisor));
        return Optional.of(
                column.question(Topic.HYPERVISOR, column.examples(named), ColumnUse.HYPERVISOR.label(), likely));
    }

    private static long kinds(List<String> machines) {
        return machines.stream()
                .map(name -> NUMBERING.matcher(name.toLowerCase(Locale.ROOT)).replaceAll(""))
                .distinct()
                .count();
    }
}
