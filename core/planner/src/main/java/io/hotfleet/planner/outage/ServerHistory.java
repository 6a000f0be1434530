package io.hotfleet.planner.outage;

import io.hotfleet.planner.cluster.Outage;
import io.hotfleet.planner.cluster.Service;
import io.hotfleet.planner.cluster.ServiceMap;
import io.hotfleet.planner.topology.Topology;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Collects, in any order, when servers and clusters were down and when reconnect scripts ran. All times are minutes.
public final class ServerHistory {

    private final Map<String, List<Gap>> servers = new HashMap<>();
    private final Map<String, List<Gap>> clusters = new HashMap<>();
    private final Map<String, Set<Long>> starts = new HashMap<>();
    private final Map<String, List<Long>> reconnections = new HashMap<>();

    /// Only that server is down, and it starts afresh at the end.
    public void addDowntime(String server, long from, long to) {
        add(servers, server, new Gap(from, to, Set.of(server)));
        starts.computeIfAbsent(server, absent -> new HashSet<>()).add(to);
    }

    /// The cluster has lost its quorum or its pool.
    public void addLoss(String cluster, long from, long to, Collection<String> causes) {
        add(clusters, cluster, new Gap(from, to, Set.copyOf(causes)));
    }

    /// A machine's downtime, with the guests and clusters that it takes down in a fleet in which all else is up. The
    /// guests do not start afresh, because their host may save them. A machine that has left the fleet is ignored.
    public void addWithConsequences(Outage downtime, Topology topology) {
        topology.find(downtime.name()).ifPresent(member -> {
            addDowntime(member.name(), downtime.from(), downtime.to());
            ServiceMap map = topology.dependencies().serviceMap();
            if (!mayTakeOthersDown(member.number(), map)) {
                return;
            }
            Gap gap = new Gap(downtime.from(), downtime.to(), Set.of(member.name()));
            Set<Integer> own = Set.of(member.number());
            ServiceMap.Loss loss = downtime.kind().isOrderly() ? map.lossOf(own, Set.of()) : map.lossOf(Set.of(), own);
            for (int machine : loss.machines()) {
                add(servers, topology.machine(machine).name(), gap);
            }
            for (Service service : loss.services()) {
                if (service.votes() != null) {
                    add(clusters, service.name(), gap);
                }
            }
        });
    }

    /// @param minute when the script has ended with success
    public void addReconnection(String server, long minute) {
        reconnections.computeIfAbsent(server, absent -> new ArrayList<>()).add(minute);
    }

    List<Gap> downtimes(String server) {
        return servers.getOrDefault(server, List.of());
    }

    List<Gap> losses(String cluster) {
        return clusters.getOrDefault(cluster, List.of());
    }

    Set<Long> starts(String server) {
        return starts.getOrDefault(server, Set.of());
    }

    List<Long> reconnections(String server) {
        return reconnections.getOrDefault(server, List.of());
    }

    /// Computing a loss counts the members of the machine's groups, which is too slow for each member of a large one.
    private static boolean mayTakeOthersDown(int machine, ServiceMap map) {
        return !map.placements().guestsOf(machine).isEmpty()
                || !map.placements().domainsOn(machine).isEmpty()
                || map.servicesOf(machine).stream().anyMatch(service -> service.votes() != null);
    }

    private static void add(Map<String, List<Gap>> gaps, String name, Gap gap) {
        if (gap.from() < gap.to()) {
            gaps.computeIfAbsent(name, absent -> new ArrayList<>()).add(gap);
        }
    }
}
