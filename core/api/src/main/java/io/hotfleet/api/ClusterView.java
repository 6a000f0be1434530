package io.hotfleet.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.hotfleet.domain.cluster.ClusterLoss;
import io.hotfleet.domain.fleet.ClusteredRole;
import io.hotfleet.domain.fleet.Window;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/// A cluster and its quorum.
///
/// @param window null without one
/// @param nodes in order of name, `down` those of them that are
/// @param withoutVote nodes that never get one; absent where there is none
/// @param votes of nodes and witness together
/// @param serves whether it has quorum, and its storage pool too
/// @param quorumLosses how often it had none
/// @param quorumMargin how many nodes may fail at once, besides one that is told to restart or has a slot; capped
///     by the quorum of its storage pool
/// @param preferredOwners the roles that drains of each node are planned with; nobody reports where they run
/// @param updating the node that has a command to answer or a slot; null if none has
/// @param witnessHost absent if it is not known, like `witnessState`
/// @param poolQuorumLosses absent without Storage Spaces Direct
/// @param neverSeen its nodes and witness host that have no agent yet, in a fleet with heartbeats; absent if none
/// @param recentLosses of its quorum or its pool, the newest first; absent if it had none
/// @param witnessDown whether its witness is known to have failed, for any reason; absent if not
public record ClusterView(
        String cluster,
        String witness,
        List<ClusteredRole> clusteredRoles,
        @Nullable Window window,
        List<String> nodes,
        List<String> down,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> withoutVote,
        int votes,
        boolean serves,
        int quorumLosses,
        int quorumMargin,
        Map<String, List<ClusteredRole>> preferredOwners,
        @Nullable String updating,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String witnessHost,

        @JsonInclude(JsonInclude.Include.NON_NULL) @Schema(implementation = WitnessState.class) @Nullable
        String witnessState,

        boolean storageSpacesDirect,
        boolean dynamicQuorum,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Integer poolQuorumLosses,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> neverSeen,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<ClusterLoss> recentLosses,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean witnessDown) {
    public ClusterView {
        withoutVote = withoutVote == null ? List.of() : withoutVote;
        recentLosses = recentLosses == null ? List.of() : recentLosses;
        neverSeen = neverSeen == null ? List.of() : neverSeen;
    }

    public boolean staticQuorum() {
        return Boolean.FALSE.equals(dynamicQuorum);
    }

    public List<ClusteredRole> rolesOf(String node) {
        return preferredOwners.getOrDefault(node, List.of());
    }

    /// Whether `serves` and `quorumMargin` count the vote of a machine that has never been seen.
    public boolean quorumUnknown() {
        return !neverSeen.isEmpty() && (serves || neverSeen.containsAll(down));
    }
}
