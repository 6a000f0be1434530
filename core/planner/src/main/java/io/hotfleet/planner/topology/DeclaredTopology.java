package io.hotfleet.planner.topology;

import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.planner.cluster.ClusterLayout;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The [Topology] of files, for callers that need their services, placements and order, but run no engine.
@NullMarked
public final class DeclaredTopology {
    /// @param domain its fact `domain`
    public record Server(
            String name,
            String product,
            List<String> roles,
            @Nullable String domain) {}

    private DeclaredTopology() {}

    /// @param servers all machines, including the nodes. They are numbered from 1, and so are the units of the clusters
    public static Topology of(
            List<Server> servers, List<ClusterLayout> clusters, List<MachineGroup> groups, Policy policy) {
        TopologyBuilder builder = new TopologyBuilder(servers.size(), clusters.size());
        Map<String, Integer> unitOfNode = new HashMap<>();
        for (int unit = 1; policy.coordinated() && unit <= clusters.size(); unit++) {
            for (String node : clusters.get(unit - 1).nodes()) {
                unitOfNode.put(node, unit);
            }
        }
        for (int number = 1; number <= servers.size(); number++) {
            Server server = servers.get(number - 1);
            int unit = unitOfNode.getOrDefault(server.name(), clusters.size() + number);
            builder.machine(number, server.name(), unit, server.product(), String.join(",", server.roles()));
            builder.domain(number, server.domain());
        }
        for (int unit = 1; unit <= clusters.size(); unit++) {
            ClusterLayout cluster = clusters.get(unit - 1);
            builder.cluster(unit, cluster.name(), cluster.nodes().toArray(String[]::new), new String[0]);
            builder.quorum(
                    unit,
                    cluster.name(),
                    cluster.nodes(),
                    cluster.quorum(),
                    cluster.witnessHost(),
                    /* witnessUnknown= */ false);
        }
        groups.forEach(builder::group);
        return builder.build(0, policy, 0);
    }
}
