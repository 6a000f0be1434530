package io.hotfleet.inventory.table;

import io.hotfleet.domain.fleet.ColumnQuestion;
import io.hotfleet.domain.fleet.ColumnQuestion.Topic;
import io.hotfleet.domain.fleet.ColumnUse;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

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

    private static final int NODES_MAX = 64;

    private GuestClusters() {}

    /// Whether the other headings are VMware's, so that "Cluster" needs no question. A user can still confirm it.
    ///
    /// @param keys of all headings, answered or not
    static boolean isOfHosts(List<String> keys, ColumnChoices choices) {
        boolean vSphere =
                Stream.of("powerstate", "vmhost", "esxhost", "esxihost").anyMatch(keys::contains)
                        || (keys.contains("host")
                                && Stream.of("vm", "vmname", "guestos", "gastbetriebssystem")
                                        .anyMatch(keys::contains));
        return vSphere && !choices.use("cluster").equals(Optional.of(ColumnUse.CONFIRM));
    }

    static Optional<ColumnQuestion> question(ColumnCells column, List<String> header) {
        boolean ofGuests = header.stream().map(HeadingWords::of).anyMatch(OF_GUESTS.asPredicate());
        Predicate<String> named = cell -> !MachineRows.namesNoCluster(cell);
        Predicate<String> tooLarge = named.and(cell -> column.rows(cell) > NODES_MAX);
        Predicate<String> ofHypervisor = OF_HYPERVISORS.asPredicate().or(tooLarge);
        Predicate<String> mixed = cell -> kinds(column.machines(cell)) > KINDS_OF_NODES_MAX;
        Predicate<String> unusual = cell ->
                kinds(column.machines(cell)) > 1 || isSingle(column, cell) || column.rows(cell) > USUAL_NODES_MAX;
        if (column.isHeaded(OF_WINDOWS) || !column.any(named.and(ofHypervisor.or(ofGuests ? unusual : mixed)))) {
            return Optional.empty();
        }
        // A wrong yes would restart the nodes of a cluster together.
        boolean likely =
                column.any(tooLarge) || column.most(named.and(ofGuests ? ofHypervisor.or(mixed) : ofHypervisor));
        return Optional.of(
                column.question(Topic.HYPERVISOR, column.examples(named), ColumnUse.HYPERVISOR.label(), likely));
    }

    private static boolean isSingle(ColumnCells column, String cell) {
        return column.rows(cell) == 1
                && column.values().stream().filter(cell::equalsIgnoreCase).count() == 1;
    }

    private static long kinds(List<String> machines) {
        return machines.stream()
                .map(name -> NUMBERING.matcher(name.toLowerCase(Locale.ROOT)).replaceAll(""))
                .distinct()
                .count();
    }
}
