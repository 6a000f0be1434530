package io.hotfleet.planner.simulation;

import io.hotfleet.domain.simulation.Downtime;
import io.hotfleet.planner.cluster.ClusterLayout;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Guests that go down with one host, or with a cluster of hosts. Scenarios store it as JSON.
///
/// @param host the name of a machine, or of that cluster
/// @param isClustered whether the guests move away before the host leaves in order
/// @param witnessed the nodes of each cluster whose witness is on the host
/// @param clusters empty if the host is a machine; otherwise that cluster, followed by those that serve its witness
/// @param refuges the nodes to which the guests move while the host is drained, in order of preference
public record Hosting(
        String host,
        boolean isClustered,
        List<String> guests,
        List<List<String>> witnessed,
        List<ClusterLayout> clusters,
        List<String> refuges) {
    /// The machines whose downtimes can stop the guests.
    public List<String> carriers() {
        if (clusters.isEmpty()) {
            return Stream.concat(Stream.of(host), refuges.stream()).toList();
        }
        List<String> machines = new ArrayList<>();
        clusters.forEach(cluster -> machines.addAll(cluster.nodes()));
        Optional.ofNullable(clusters.getLast().witnessHost()).ifPresent(machines::add);
        return machines;
    }

    boolean stopsGuests(Downtime ofHost) {
        return isClustered ? !ofHost.reason().isOrderly() : ofHost.reason() != Downtime.Reason.CLUSTER_SERVICE;
    }
}
