package io.hotfleet.inventory.table;

import io.hotfleet.domain.cluster.Placement;
import io.hotfleet.inventory.document.Location;
import io.hotfleet.inventory.document.Row;
import io.hotfleet.inventory.fact.ValueSpellings;
import io.hotfleet.inventory.merge.InventoryFile;
import io.hotfleet.inventory.merge.PlacementRecord;
import io.hotfleet.windows.HostName;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The virtual machines of Hyper-V's `Get-VM`, in which `ComputerName` is the host.
public final class GuestRows {

    /// Windows PowerShell writes these enumerations as numbers in JSON.
    private static final Set<String> OFF_SAVED_PAUSED = Set.of("3", "6", "9");

    private static final Pattern REPLICA = Pattern.compile("(?i).*replica|[234]");

    private GuestRows() {}

    /// Reads an object that only says where a guest runs, as the collector writes it. It adds no machine.
    ///
    /// @return false for any other object
    public static boolean read(Row row, InventoryFile inventory) {
        String host = row.cell("ComputerName");
        if (!row.has("IsClustered") || !(row.has("Name") || row.has("VMName")) || !HostName.isValid(host)) {
            return false;
        }
        List<String> guest = Stream.of("GuestName", "Name", "VMName")
                .map(row::cell)
                .filter(name -> !name.isEmpty())
                .limit(1)
                .toList();
        placement(host, guest, row.cell("IsClustered"), row.cell("State"), row.cell("ReplicationMode"), row.place())
                .ifPresent(inventory::placement);
        inventory.tally().joined();
        return true;
    }

    /// Empty for replicas. A cell that the export lacks is empty.
    static Optional<PlacementRecord> placement(
            String host, List<String> guests, String clustered, String state, String replicationMode, Location place) {
        boolean running = !StateCells.isWithoutPower(state) && !OFF_SAVED_PAUSED.contains(state);
        return isReplica(replicationMode)
                ? Optional.empty()
                : Optional.of(new PlacementRecord(
                        Placement.Kind.RUNS_ON, host, guests, ValueSpellings.flag(clustered), running, place));
    }

    static boolean isReplica(String replicationMode) {
        return REPLICA.matcher(replicationMode).matches();
    }
}
