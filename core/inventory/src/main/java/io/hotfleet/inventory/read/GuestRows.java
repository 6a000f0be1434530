package io.hotfleet.inventory.read;

import io.hotfleet.domain.cluster.Placement;
import io.hotfleet.inventory.document.Location;
import io.hotfleet.inventory.fact.ValueSpellings;
import io.hotfleet.inventory.mapping.StateCells;
import io.hotfleet.inventory.merge.PlacementRecord;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/// The virtual machines of Hyper-V's `Get-VM`, in which `ComputerName` is the host.
public final class GuestRows {

    /// Windows PowerShell writes these enumerations as numbers in JSON.
    private static final Set<String> OFF_SAVED_PAUSED = Set.of("3", "6", "9");

    private static final Pattern REPLICA = Pattern.compile("(?i).*replica|[234]");

    private GuestRows() {}

    /// Empty for replicas. A cell that the export lacks is empty.
    public static Optional<PlacementRecord> placement(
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
