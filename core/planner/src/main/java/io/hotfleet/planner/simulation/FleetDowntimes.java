package io.hotfleet.planner.simulation;

import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.simulation.Downtime;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.cluster.ClusterLayout;
import io.hotfleet.planner.cluster.FleetOutages;
import io.hotfleet.planner.cluster.Outage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/// Passes the downtimes of simulated machines, which have seconds, to the count of outages, which has minutes.
public final class FleetDowntimes {
    private FleetDowntimes() {}

    /// @param downtimes by the name of a machine; it is called only for those that a cluster or group depends on
    /// @param witnessFailures those that events have caused
    public static FleetOutages.Result count(
            List<ClusterLayout> clusters,
            List<MachineGroup> groups,
            List<Hosting> hosts,
            Function<String, List<Downtime>> downtimes,
            List<Outage> witnessFailures,
            long end) {
        Map<String, String> clusterOf = new HashMap<>();
        clusters.forEach(cluster -> cluster.nodes().forEach(node -> clusterOf.put(node, cluster.name())));
        Set<String> clusterNames = new HashSet<>(clusterOf.values());
        Set<String> machines = new HashSet<>(clusterOf.keySet());
        groups.forEach(group -> machines.addAll(group.machines()));
        clusters.stream()
                .map(ClusterLayout::witnessHost)
                .filter(host -> host != null && !clusterNames.contains(host))
                .forEach(machines::add);

        NavigableSet<Long> beginnings = new TreeSet<>();
        machines.forEach(machine -> downtimes.apply(machine).forEach(down -> beginnings.add(down.fromSeconds())));
        List<Outage> outages = new ArrayList<>(witnessFailures);
        for (String machine : machines) {
            for (Downtime down : downtimes.apply(machine)) {
                if (down.reason() != Downtime.Reason.CLUSTER_SERVICE || clusterOf.containsKey(machine)) {
                    outages.add(Outage.ofMachine(
                            machine,
                            Minutes.notBefore(down.fromSeconds()),
                            returnMinute(down, beginnings),
                            down.reason().isOrderly()));
                }
            }
        }
        for (Hosting host : hosts) {
            for (List<String> nodes : host.witnessed()) {
                String cluster = Objects.requireNonNull(clusterOf.get(nodes.getFirst()));
                downtimes.apply(host.host()).stream()
                        .filter(host::stopsGuests)
                        .forEach(down -> outages.add(Outage.ofWitness(
                                cluster, Minutes.notBefore(down.fromSeconds()), Minutes.notBefore(down.toSeconds()))));
            }
        }
        return FleetOutages.count(clusters, groups, outages, end);
    }

    /// Within a minute, the count takes returns first. A machine that returned after another had gone down in that
    /// minute therefore counts as back only in the next one.
    private static long returnMinute(Downtime down, NavigableSet<Long> beginnings) {
        long minute = Minutes.notBefore(down.toSeconds());
        Long before = beginnings.lower(down.toSeconds());
        return before != null && Minutes.notBefore(before) == minute ? minute + 1 : minute;
    }
}
