package io.hotfleet.planner.simulation;

import io.hotfleet.domain.simulation.Downtime;
import io.hotfleet.domain.time.Minutes;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// What an agent checks in its own cluster before it begins work that needs a restart, and again just before that
/// restart: the nodes, the witness and the pool. The scheduler keeps the restarts for updates apart, so only other
/// downtimes count here. For related machines, an agent asks the engine.
public final class AgentClusterCheck {
    private static final AgentAnswer NO_WITNESS = AgentAnswer.ofCluster("the witness is not online");

    private AgentClusterCheck() {}

    /// The nodes of a cluster. Scenarios store it as JSON.
    ///
    /// @param resyncMinutes how long after a machine's return the others still refuse to restart
    public record Peers(
            List<String> machines,
            int resyncMinutes,
            @Nullable String witnessHost) {}

    /// Empty if the node may restart.
    public static Optional<AgentAnswer> refusal(String node, Peers cluster, long minute, FleetDowntimes site) {
        if (lacksWitness(node, cluster, minute, site)) {
            return Optional.of(NO_WITNESS);
        }
        for (String peer : cluster.machines()) {
            long back = lastReturn(site.of(peer), minute, Set.of(Downtime.Reason.UPDATE));
            if (back > minute) {
                return Optional.of(AgentAnswer.ofCluster(peer + " is down"));
            }
            if (back + cluster.resyncMinutes() > minute) {
                return Optional.of(AgentAnswer.ofCluster("the storage is resynchronising"));
            }
        }
        return Optional.empty();
    }

    private static boolean lacksWitness(String node, Peers cluster, long minute, FleetDowntimes site) {
        String server = cluster.witnessHost();
        Set<Downtime.Reason> ignored = Set.of(Downtime.Reason.UPDATE, Downtime.Reason.CLUSTER_SERVICE);
        return site.hasWitnessFailure(node, minute)
                || (server != null && lastReturn(site.of(server), minute, ignored) > minute)
                || site.witnessHosts(node).stream()
                        .anyMatch(host -> lastReturn(site.stops(host), minute, Set.of()) > minute);
    }

    /// The agent cannot see a machine that fails in the minute of its check.
    private static long lastReturn(List<Downtime> downtimes, long minute, Set<Downtime.Reason> ignored) {
        long last = 0;
        for (Downtime down : downtimes) {
            if (Minutes.notBefore(down.fromSeconds()) < minute && !ignored.contains(down.reason())) {
                last = Math.max(last, Minutes.notBefore(down.toSeconds()));
            }
        }
        return last;
    }
}
