package io.hotfleet.planner.simulation;

import io.hotfleet.domain.simulation.Downtime;
import java.util.List;

/// What goes down with a host. Scenarios store it as JSON.
///
/// @param isClustered whether the host is a cluster node, which moves its guests away before it leaves in order
/// @param witnessed the nodes of each cluster whose witness is on the host
public record Hosting(String host, boolean isClustered, List<String> guests, List<List<String>> witnessed) {
    public boolean stopsGuests(Downtime ofHost) {
        return isClustered ? !ofHost.reason().isOrderly() : ofHost.reason() != Downtime.Reason.CLUSTER_SERVICE;
    }
}
