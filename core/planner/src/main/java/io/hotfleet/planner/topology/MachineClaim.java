package io.hotfleet.planner.topology;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// What a machine's own facts say, where that differs from what the fleet has recorded. A claim can keep restarts
/// apart, but only an operator can make it a fact, unless it replaces a guessed product.
///
/// @param dismissed whether an operator has said that the machine is not in that cluster
@NullMarked
public record MachineClaim(
        @Nullable String cluster, @Nullable String product, boolean dismissed) {

    public static final MachineClaim NONE = new MachineClaim(null, null, false);

    /// A dismissal lasts until the machine names another cluster.
    public MachineClaim replacedBy(@Nullable String nowCluster, @Nullable String nowProduct) {
        return new MachineClaim(
                nowCluster, nowProduct, dismissed && nowCluster != null && nowCluster.equalsIgnoreCase(cluster));
    }
}
