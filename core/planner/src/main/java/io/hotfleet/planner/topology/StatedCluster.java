package io.hotfleet.planner.topology;

import io.hotfleet.domain.fleet.ClusteredRole;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.planner.cluster.Quorum;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// What a request states about a cluster. The last four settings keep their stored values where they are null, so that
/// a request that omits them does not erase them.
///
/// @param witness none, disk, file-share or cloud; null or `unknown` if nobody has stated it
/// @param witnessHost empty to remove it
@NullMarked
public record StatedCluster(
        String name,
        @Nullable String witness,
        @Nullable List<ClusteredRole> clusteredRoles,
        @Nullable MaintenanceWindow window,
        List<String> nodes,
        @Nullable List<String> withoutVote,
        @Nullable String witnessHost,
        @Nullable Boolean storageSpacesDirect,
        @Nullable Boolean dynamicQuorum) {
    public static final String UNKNOWN_WITNESS = "unknown";
    public static final String FILE_SHARE = "file-share";
    static final String NO_WITNESS = "none";

    public static StatedCluster of(ClusterSpec spec) {
        return new StatedCluster(
                spec.name(),
                spec.witnessKind(),
                spec.clusteredRoles(),
                spec.window(),
                spec.nodes(),
                spec.withoutVote(),
                spec.witnessHost(),
                spec.mode().pool(),
                spec.mode().dynamic());
    }

    /// Whether a machine hosts this kind of witness.
    public static boolean isHosted(@Nullable String witness) {
        return FILE_SHARE.equals(witness) || "disk".equals(witness);
    }

    /// As a new cluster, all of whose nodes are up.
    public RegisteredCluster registered(int unit) {
        String kind = Objects.requireNonNullElse(witness, UNKNOWN_WITNESS);
        List<String> voteless = Objects.requireNonNullElse(withoutVote, List.of());
        ClusterSpec spec = new ClusterSpec(
                name,
                !kind.equals(NO_WITNESS),
                clusteredRoles,
                window,
                nodes,
                voteless,
                null,
                mode(Quorum.Mode.DEFAULT),
                kind.equals("disk"));
        List<String> roles = List.of(spec.typesAndCounts());
        return new RegisteredCluster(
                unit, name, kind, roles, window, nodes, host(kind, null), WitnessSource.STATED, spec.initialState());
    }

    @Nullable
    String host(String kind, @Nullable String stored) {
        String host = witnessHost == null ? stored : witnessHost;
        return "".equals(host) || !isHosted(kind) ? null : host;
    }

    Quorum.Mode mode(Quorum.Mode stored) {
        return new Quorum.Mode(
                Objects.requireNonNullElse(dynamicQuorum, stored.dynamic()),
                Objects.requireNonNullElse(storageSpacesDirect, stored.pool()));
    }
}
