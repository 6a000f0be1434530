package io.hotfleet.planner.topology;

import io.hotfleet.domain.fleet.ClusteredRole;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.planner.cluster.ClusterLayout;
import io.hotfleet.planner.cluster.ClusterState;
import io.hotfleet.planner.cluster.Quorum;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A failover cluster as it is registered.
///
/// @param clusteredRoles null for one generic role per node
/// @param window null for any time
/// @param withoutVote the nodes whose NodeWeight is 0
/// @param witnessHost the machine or the other cluster that serves the witness; null if it is not known
@NullMarked
public record ClusterSpec(
        String name,
        boolean witness,
        @Nullable List<ClusteredRole> clusteredRoles,
        @Nullable MaintenanceWindow window,
        List<String> nodes,
        List<String> withoutVote,
        @Nullable String witnessHost,
        Quorum.Mode mode,
        boolean diskWitness) {

    private static final String GENERIC = "generic";

    /// Its witness, if it has one, is no disk.
    public ClusterSpec(
            String name,
            boolean witness,
            @Nullable List<ClusteredRole> clusteredRoles,
            @Nullable MaintenanceWindow window,
            List<String> nodes,
            List<String> withoutVote,
            @Nullable String witnessHost,
            Quorum.Mode mode) {
        this(name, witness, clusteredRoles, window, nodes, withoutVote, witnessHost, mode, false);
    }

    /// With dynamic quorum, and without a storage pool or a known witness host.
    public ClusterSpec(
            String name,
            boolean witness,
            @Nullable List<ClusteredRole> clusteredRoles,
            @Nullable MaintenanceWindow window,
            List<String> nodes,
            List<String> withoutVote) {
        this(name, witness, clusteredRoles, window, nodes, withoutVote, null, Quorum.Mode.DEFAULT);
    }

    /// The clustered roles in the form that is stored and that [RolePlacement] reads: `generic:2`.
    public String[] typesAndCounts() {
        List<ClusteredRole> roles =
                clusteredRoles == null ? List.of(new ClusteredRole(GENERIC, nodes.size())) : clusteredRoles;
        return roles.stream().map(role -> role.type() + ":" + role.count()).toArray(String[]::new);
    }

    /// A witness without a host is taken to be out of the fleet's reach, as a cloud witness is.
    String witnessKind() {
        if (!witness) {
            return StatedCluster.NO_WITNESS;
        }
        if (diskWitness) {
            return "disk";
        }
        return witnessHost == null ? "cloud" : StatedCluster.FILE_SHARE;
    }

    public ClusterLayout layout(int resyncMinutes) {
        return new ClusterLayout(
                name, nodes, withoutVote, ClusterLayout.Witness.of(witnessKind()), witnessHost, mode, resyncMinutes);
    }

    /// All nodes are up.
    public ClusterState initialState() {
        return ClusterState.fresh(layout(0));
    }
}
