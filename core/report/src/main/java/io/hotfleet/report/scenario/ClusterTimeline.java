package io.hotfleet.report.scenario;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Instant;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/// What the nodes and the witness of one cluster did during a scenario. Every list of periods is in order of time.
public record ClusterTimeline(
        @Schema(description = "The cluster's name.") String cluster,

        @Schema(description = "Its witness: none, disk, file-share or cloud.")
        String witness,

        @Schema(description = "Its nodes.") List<Lane> nodes,

        @Schema(description = "When its witness was unavailable.")
        List<Period> witnessDown,

        @Schema(description = "When it did not serve.") List<Loss> losses) {

    @Schema(name = "TimelineLane")
    public record Lane(
            @Schema(description = "The node's name.") String machine,

            @Schema(description = "When it was busy or down.")
            List<Period> periods) {}

    @JsonInclude(JsonInclude.Include.NON_NULL)
    @Schema(name = "TimelinePeriod")
    public record Period(
            @Schema(description = "What the node did.") Activity activity,

            @Schema(description = "The beginning, in fleet time.")
            Instant from,

            @Schema(description = "The end, at the latest that of the scenario.")
            Instant to,

            @Schema(description = "The update that it installed or restarted for.") @Nullable
            String kb) {}

    @Schema(name = "TimelineActivity")
    public enum Activity {
        /// The node is up, and moves its roles away.
        DRAINING,
        /// The node is up, and installs an update.
        INSTALLING,
        /// It has left in order: it restarts or is shut down.
        RESTARTING,
        /// It has failed: a crash, a loss of power, or `offline`.
        DOWN
    }

    @Schema(name = "TimelineLoss")
    public record Loss(
            @Schema(description = "The beginning, in fleet time.")
            Instant from,

            @Schema(description = "The end, at the latest that of the scenario.")
            Instant to,

            @Schema(description = "Whether quorum was lost. If not, a storage pool or an availability group was down.")
            boolean quorum,

            @Schema(description = "The nodes that were down at its beginning.")
            List<String> machines,

            @Schema(description = "Whether the witness was unavailable at its beginning.")
            boolean witnessDown,

            @Schema(description = "The availability group whose replicas were all down, if that is the loss.")
            @JsonInclude(JsonInclude.Include.NON_NULL)
            @Nullable
            String group) {}
}
