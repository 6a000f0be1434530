package io.hotfleet.planner.simulation;

import io.hotfleet.domain.cluster.ClusterLoss;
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

/// What follows from the downtimes of simulated machines: when guests and witnesses stop with their hosts, and the
/// count of outages. Downtimes have seconds, and the count has minutes.
public final class FleetDowntimes {
    private final Function<String, List<Downtime>> downtimes;
    private final Function<String, List<Downtime>> drains;
    private final Function<String, List<Outage>> witnessFailures;
    private final Map<String, List<Hosting>> witnessHostsOf = new HashMap<>();

    /// @param downtimes by the name of a machine; it is called only for those that a result depends on
    /// @param drains the same for each [#drain]
    /// @param witnessFailures by the name of a node, those that events have caused in its cluster
    public FleetDowntimes(
            List<Hosting> hosts,
            Function<String, List<Downtime>> downtimes,
            Function<String, List<Downtime>> drains,
            Function<String, List<Outage>> witnessFailures) {
        this.downtimes = downtimes;
        this.drains = drains;
        this.witnessFailures = witnessFailures;
        for (Hosting hosting : hosts) {
            for (List<String> nodes : hosting.witnessed()) {
                nodes.forEach(node -> witnessHostsOf
                        .computeIfAbsent(node, absent -> new ArrayList<>())
                        .add(hosting));
            }
        }
    }

    /// The time in which a node runs without its guests, because an agent drains it before an installation that needs a
    /// restart.
    ///
    /// @param beganSeconds when the agent took the command
    /// @param endSeconds when the node went down, or the agent gave up
    public static Downtime drain(long beganSeconds, long endSeconds) {
        return new Downtime(Minutes.seconds(Minutes.notBefore(beganSeconds) + 1), endSeconds, Downtime.Reason.UPDATE);
    }

    public FleetOutages.Result count(List<ClusterLayout> clusters, List<MachineGroup> groups, long end) {
        return count(clusters, groups, end, Set.of());
    }

    /// The times in which the guests do not run. They may overlap, and one that a pool ends may reach into the future.
    public List<Downtime> stops(Hosting hosting) {
        return stops(hosting, Set.of());
    }

    /// The host or cluster that caused one of those stops.
    public String causeOf(Hosting hosting, Downtime stop) {
        DrainedGuests guests = new DrainedGuests(hosting, downtimes, drains);
        return hosting.refuges().stream()
                .filter(node -> of(node).contains(stop) && guests.runOn(node, stop.fromSeconds()))
                .findFirst()
                .orElse(hosting.host());
    }

    /// Whether an event or a host has taken the witness of the node's cluster down.
    public boolean lacksWitness(String node, long minute) {
        return witnessOutages(node, Set.of()).stream().anyMatch(outage -> outage.covers(minute));
    }

    List<Downtime> of(String machine) {
        return downtimes.apply(machine);
    }

    boolean hasWitnessFailure(String node, long minute) {
        return witnessFailures.apply(node).stream().anyMatch(outage -> outage.covers(minute));
    }

    List<Hosting> witnessHosts(String node) {
        return witnessHostsOf.getOrDefault(node, List.of());
    }

    /// @param counting the clusters of hosts whose count is under way, because a witness may run on its own cluster
    private List<Downtime> stops(Hosting hosting, Set<String> counting) {
        if (!hosting.refuges().isEmpty()) {
            return new DrainedGuests(hosting, downtimes, drains).stops();
        }
        if (hosting.clusters().isEmpty()) {
            return of(hosting.host()).stream().filter(hosting::stopsGuests).toList();
        }
        Set<String> deeper = new HashSet<>(counting);
        if (!deeper.add(hosting.host())) {
            return List.of();
        }
        FleetOutages.Result counted = count(hosting.clusters(), List.of(), Minutes.NEVER, deeper);
        List<Downtime> stops = new ArrayList<>();
        for (ClusterLoss loss :
                Objects.requireNonNull(counted.clusters().get(hosting.host())).losses()) {
            long to = loss.to() == null ? Downtime.LASTING : loss.to().getEpochSecond();
            stops.add(new Downtime(loss.from().getEpochSecond(), to, Downtime.Reason.OFFLINE));
        }
        return stops;
    }

    private List<Outage> witnessOutages(String node, Set<String> counting) {
        List<Outage> outages = new ArrayList<>(witnessFailures.apply(node));
        for (Hosting hosting : witnessHosts(node)) {
            for (Downtime down : stops(hosting, counting)) {
                outages.add(Outage.ofWitness(
                        "", Minutes.notBefore(down.fromSeconds()), Minutes.notBefore(down.toSeconds())));
            }
        }
        return outages;
    }

    private FleetOutages.Result count(
            List<ClusterLayout> clusters, List<MachineGroup> groups, long end, Set<String> counting) {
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
        List<Outage> outages = new ArrayList<>();
        for (String machine : machines) {
            for (Downtime down : downtimes.apply(machine)) {
                long from = Minutes.notBefore(down.fromSeconds());
                long to = returnMinute(down, beginnings);
                // Such a machine is lost to its groups, but still serves a witness.
                boolean lacksOnlyService =
                        down.reason() == Downtime.Reason.CLUSTER_SERVICE && !clusterOf.containsKey(machine);
                outages.add(
                        lacksOnlyService
                                ? new Outage(Outage.Part.MACHINE, machine, Outage.Kind.OUTSIDE_CLUSTER, from, to)
                                : Outage.ofMachine(
                                        machine, from, to, down.reason().isOrderly()));
            }
        }
        for (ClusterLayout cluster : clusters) {
            if (!cluster.nodes().isEmpty()) {
                witnessOutages(cluster.nodes().getFirst(), counting)
                        .forEach(one -> outages.add(Outage.ofWitness(cluster.name(), one.from(), one.to())));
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
