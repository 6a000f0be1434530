package io.hotfleet.rehearsal.stress;

import io.hotfleet.domain.cluster.Placement;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
/// A live fleet as a stress test needs it: its export, and the present state that no fleet file has.

public record LiveStressInput(
        @Schema(description = "The fleet as a fleet file, without its placements.")
        String file,

        @Schema(description = "The seed that draws its pilots.")
        long seed,

        @Schema(description = "Where its machines run now, as declared or reported.")
        List<Placement> placements,

        @Schema(
                description =
                        "The machines that are down, paused or outside their cluster, other than for a restart that is on time.")
        List<String> down,

        @Schema(description = "The machines that have no agent yet.")
        List<String> neverSeen,

        @Schema(description = "The nodes that have no vote.")
        List<String> withoutVote,

        @Schema(description = "The clusters whose witness has failed.")
        List<String> failedWitnesses,

        @Schema(description = "The nodes of each cluster that only their agents report.")
        Map<String, List<String>> claimedClusters) {}
