package io.hotfleet.inventory.merge;

import io.hotfleet.inventory.document.Location;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// What one file says about the application or the needs of some machines. All names have yet to be found in the fleet.
///
/// @param machines for a cluster's entry, the name of that cluster
/// @param application null if the file does not say, and `needs` likewise
@NullMarked
public record ApplicationRecord(
        List<String> machines,
        boolean ofCluster,
        @Nullable String application,
        @Nullable List<String> needs,
        Location place) {}
