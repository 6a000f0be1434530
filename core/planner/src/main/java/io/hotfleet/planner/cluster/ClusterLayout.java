package io.hotfleet.planner.cluster;

import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// What decides whether a cluster survives its outages.
///
/// @param nodes in order of name, which is that of their bits in [Quorum]
/// @param witnessHost the machine or the other cluster that serves the witness; null if neither is known
/// @param resyncMinutes how long a node that has returned does not count for the storage pool
@NullMarked
public record ClusterLayout(
        String name,
        List<String> nodes,
        List<String> withoutVote,
        Witness witness,
        @Nullable String witnessHost,
        Quorum.Mode mode,
        int resyncMinutes) {
    @Schema(name = "QuorumWitness")
    public enum Witness {
        NONE,
        /// It holds a copy of the cluster database.
        DISK,
        /// A file share or a cloud witness, which only records which copy is the newest.
        SHARE;

        /// @param word none, disk, file-share or cloud
        public static Witness of(@Nullable String word) {
            return switch (word) {
                case null -> NONE;
                case "none" -> NONE;
                case "disk" -> DISK;
                default -> SHARE;
            };
        }
    }

    public ClusterLayout {
        nodes = nodes.stream().sorted().toList();
    }

    public ClusterLayout withWitnessHost(@Nullable String host) {
        return new ClusterLayout(name, nodes, withoutVote, witness, host, mode, resyncMinutes);
    }

    /// All nodes are up.
    public Quorum quorum() {
        return Quorum.of(nodes.size(), witness != Witness.NONE, OutageCount.bits(nodes, withoutVote), mode)
                .judgedFrom(0);
    }
}
