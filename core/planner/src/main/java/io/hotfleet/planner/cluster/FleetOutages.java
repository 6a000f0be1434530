package io.hotfleet.planner.cluster;

import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.planner.cluster.Outage.Part;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// The part of the count that spans machines of several units: witnesses on other clusters, and groups.
@NullMarked
public final class FleetOutages {
    /// Each map is in order of name.
    ///
    /// @param groups the times in which a group had fewer machines up than it needs
    /// @param witnesses the times in which a cluster's witness was down, for any reason; they may overlap
    public record Result(
            Map<String, OutageFigures> clusters,
            Map<String, List<Outage>> groups,
            Map<String, List<Outage>> witnesses,
            Map<String, OutageLog> logs) {}

    private FleetOutages() {}

    /// Counts a fleet whose outages are all known.
    ///
    /// @param outages of machines and witnesses, in any order
    /// @param end the minute at which the outages of groups end, if they still last
    public static Result count(
            List<ClusterLayout> clusters, List<MachineGroup> groups, List<Outage> outages, long end) {
        Map<Part, Map<String, List<Outage>>> byName =
                outages.stream().collect(Collectors.groupingBy(Outage::part, Collectors.groupingBy(Outage::name)));
        Map<String, List<Outage>> ofMachine = byName.getOrDefault(Part.MACHINE, Map.of());
        Map<String, OutageLog> logs = new HashMap<>();
        for (ClusterLayout cluster : clusters) {
            List<Outage> own = new ArrayList<>(
                    byName.getOrDefault(Part.WITNESS, Map.of()).getOrDefault(cluster.name(), List.of()));
            cluster.nodes().forEach(node -> own.addAll(ofMachine.getOrDefault(node, List.of())));
            if (cluster.witnessHost() != null) {
                ofMachine.getOrDefault(cluster.witnessHost(), List.of()).stream()
                        .filter(one -> one.kind() != Outage.Kind.OUTSIDE_CLUSTER)
                        .forEach(one ->
                                own.add(new Outage(Part.WITNESS_HOST, one.name(), one.kind(), one.from(), one.to())));
            }
            own.removeIf(one -> one.from() >= one.to());
            logs.put(cluster.name(), new OutageLog(OutageLog.of(cluster).earlier(), own));
        }
        Map<String, String> servers = clusters.stream()
                .filter(cluster -> logs.containsKey(cluster.witnessHost()))
                .collect(Collectors.toMap(ClusterLayout::name, ClusterLayout::witnessHost));

        Result result = new Result(new TreeMap<>(), new TreeMap<>(), new TreeMap<>(), new TreeMap<>());
        for (ClusterLayout cluster : clusters) {
            OutageLog log = withWitnessCluster(
                    cluster.name(),
                    name -> Objects.requireNonNull(logs.get(name)),
                    name -> Optional.ofNullable(servers.get(name)),
                    end);
            result.clusters().put(cluster.name(), log.figures());
            result.logs().put(cluster.name(), log);
            result.witnesses()
                    .put(
                            cluster.name(),
                            log.recent().stream()
                                    .filter(one -> one.part() != Part.MACHINE)
                                    .toList());
        }
        for (MachineGroup group : groups) {
            List<List<Outage>> members = group.machines().stream()
                    .map(machine -> ofMachine.getOrDefault(machine, List.of()))
                    .toList();
            int needed = group.limits().needed(members.size());
            result.groups().put(group.name(), tooFewUp(group.name(), members, needed, 0, end));
        }
        return result;
    }

    /// A cluster's log, in which its witness is down while the cluster that serves it does not serve. Where clusters
    /// serve each other's witnesses, the one that closes the circle is judged as if its witness were up.
    ///
    /// @param serverOf is empty for a cluster whose witness no other cluster serves
    /// @param minute the present one
    public static <K> OutageLog withWitnessCluster(
            K cluster, Function<K, OutageLog> logOf, Function<K, Optional<K>> serverOf, long minute) {
        List<K> chain = new ArrayList<>();
        Set<K> seen = new HashSet<>();
        for (K next = cluster;
                next != null && seen.add(next);
                next = serverOf.apply(next).orElse(null)) {
            chain.add(next);
        }
        K last = chain.removeLast();
        OutageLog log = logOf.apply(last);
        if (serverOf.apply(last).isEmpty()) {
            log = log.unserved(minute);
        } else {
            log = new OutageLog(
                    log.earlier(),
                    log.recent().stream()
                            .filter(one -> one.part() != Part.WITNESS_CLUSTER)
                            .toList());
        }
        for (K served : chain.reversed()) {
            log = logOf.apply(served).servedBy(log);
        }
        return log;
    }

    /// The times between two minutes in which a group had fewer machines up than it needs.
    ///
    /// @param members the outages of each machine, in any order
    public static List<Outage> tooFewUp(String group, List<List<Outage>> members, int needed, long start, long end) {
        SortedMap<Long, Integer> changes = new TreeMap<>(Map.of(start, 0));
        for (List<Outage> outages : members) {
            for (Outage time : joined(outages, start, end)) {
                changes.merge(time.from(), -1, Integer::sum);
                changes.merge(time.to(), 1, Integer::sum);
            }
        }
        changes.putIfAbsent(end, 0);
        List<Outage> times = new ArrayList<>();
        int up = members.size();
        long since = start;
        for (Map.Entry<Long, Integer> change : changes.entrySet()) {
            if (up < needed) {
                append(times, Outage.ofMachine(group, since, Math.min(change.getKey(), end), false));
            }
            up += change.getValue();
            since = change.getKey();
        }
        return times;
    }

    /// The times between two minutes that any of these outages covers, in order.
    public static List<Outage> joined(List<Outage> outages, long start, long end) {
        List<Outage> sorted = new ArrayList<>(outages);
        sorted.sort(Comparator.comparingLong(Outage::from));
        List<Outage> times = new ArrayList<>();
        sorted.forEach(one -> append(times, one.during(Math.max(start, one.from()), Math.min(end, one.to()))));
        return times;
    }

    /// Joins the time to the last one if they touch.
    private static void append(List<Outage> times, Outage time) {
        if (time.from() >= time.to()) {
            return;
        }
        if (times.isEmpty() || times.getLast().to() < time.from()) {
            times.add(time);
        } else {
            Outage last = times.removeLast();
            times.add(last.during(last.from(), Math.max(last.to(), time.to())));
        }
    }
}
