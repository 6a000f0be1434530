package io.hotfleet.rehearsal.stress;

import io.hotfleet.inventory.Cluster;
import java.util.Collection;
import java.util.List;

/// Copies of a cluster with one change.
final class ClusterEdits {
    private ClusterEdits() {}

    static Cluster withNode(Cluster cluster, String node) {
        return copy(cluster, TestBed.union(cluster.nodes(), List.of(node)), cluster.states(), cluster.dynamicQuorum());
    }

    static Cluster withDynamicQuorum(Cluster cluster) {
        return copy(cluster, cluster.nodes(), cluster.states(), true);
    }

    /// All its nodes are up, and all but these have a vote.
    static Cluster withoutVotes(Cluster cluster, Collection<String> voteless) {
        List<Cluster.NodeState> states = cluster.nodes().stream()
                .filter(voteless::contains)
                .map(node -> new Cluster.NodeState(node, "up", false, false))
                .toList();
        return copy(cluster, cluster.nodes(), states, cluster.dynamicQuorum());
    }

    /// @param witness one that no machine of the fleet serves
    static Cluster withWitness(Cluster cluster, String witness) {
        return new Cluster(
                cluster.name(),
                witness,
                cluster.clusteredRoles(),
                cluster.window(),
                cluster.nodes(),
                cluster.states(),
                cluster.softRestart(),
                null,
                null,
                cluster.statedStorageSpacesDirect(),
                cluster.statedDynamicQuorum());
    }

    private static Cluster copy(
            Cluster cluster, List<String> nodes, List<Cluster.NodeState> states, boolean isDynamic) {
        return new Cluster(
                cluster.name(),
                cluster.witness(),
                cluster.clusteredRoles(),
                cluster.window(),
                nodes,
                states,
                cluster.softRestart(),
                cluster.witnessHost(),
                cluster.witnessCluster(),
                cluster.statedStorageSpacesDirect(),
                isDynamic);
    }
}
