package io.hotfleet.inventory.merge;

import io.hotfleet.domain.cluster.Placement;
import io.hotfleet.inventory.document.Location;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// What one file says about where some machines are. Their names have yet to be found in the fleet.
///
/// @param name of the host, the site or the rack
/// @param migrates null if the file does not say
/// @param running false for virtual machines that are off, which may be copies of ones that run elsewhere
@NullMarked
public record PlacementRecord(
        Placement.Kind kind,
        String name,
        List<String> machines,
        @Nullable Boolean migrates,
        boolean running,
        Location place) {}
