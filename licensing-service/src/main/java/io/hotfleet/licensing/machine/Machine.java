package io.hotfleet.licensing.machine;

import io.hotfleet.domain.eligibility.Timeline;
import io.hotfleet.licensing.fleet.MachineId;

/// A machine of a fleet. Cluster and hardware id may be null.
///
/// @param clusterUnconfirmed whether it has connected, but only files have named its cluster
public record Machine(MachineId id, String cluster, String hardwareId, Timeline timeline, boolean clusterUnconfirmed) {
    public Machine(MachineId id, String cluster, String hardwareId, Timeline timeline) {
        this(id, cluster, hardwareId, timeline, false);
    }

    public Machine with(Timeline revised) {
        return new Machine(id, cluster, hardwareId, revised, clusterUnconfirmed);
    }

    /// Whether the machine itself has named its cluster.
    public boolean hasReportedCluster() {
        return hardwareId != null && cluster != null && !clusterUnconfirmed;
    }
}
