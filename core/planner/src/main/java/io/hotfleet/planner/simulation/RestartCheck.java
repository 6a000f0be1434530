package io.hotfleet.planner.simulation;

import io.hotfleet.domain.simulation.Downtime;
import io.hotfleet.domain.time.Minutes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What an agent checks before it begins work that needs a restart, and again just before that restart: its cluster's
/// nodes, witness and pool, and its related machines. The scheduler keeps the restarts for updates apart, so only other
/// downtimes count here.
public final class RestartCheck {
    public static final RestartCheck NONE = new RestartCheck(List.of(), List.of());

    private static final AgentAnswer NO_WITNESS = AgentAnswer.ofCluster("the witness is not online");

    private final Map<String, List<Peers>> peersOf = new HashMap<>();
    private final Map<String, List<Hosting>> witnessHostsOf = new HashMap<>();
    private final Set<String> clusterNodes = new HashSet<>();

    /// Machines that do not restart while one of them has an outage. Scenarios store it as JSON.
    ///
    /// @param resyncMinutes how long after a machine's return the others still refuse to restart
    /// @param cluster false for a group
    public record Peers(
            List<String> machines,
            int resyncMinutes,
            boolean cluster,
            @Nullable String witnessHost) {}

    /// What has happened up to the check.
    public interface Surroundings {
        List<Downtime> downtimes(String machine);

        /// Whether an event has made the witness of the node's cluster fail.
        boolean lacksWitness(String node, long minute);
    }

    public RestartCheck(List<Peers> all, List<Hosting> hosts) {
        for (Peers peers : all) {
            peers.machines().forEach(machine -> add(peersOf, machine, peers));
            if (peers.cluster()) {
                clusterNodes.addAll(peers.machines());
            }
            String host = peers.witnessHost();
            if (host != null) {
                add(peersOf, host, new Peers(peers.machines(), 0, false, null));
                Peers ofNodes = new Peers(List.of(host), 0, false, null);
                peers.machines().forEach(node -> add(peersOf, node, ofNodes));
            }
        }
        hosts.forEach(host ->
                host.witnessed().stream().flatMap(List::stream).forEach(node -> add(witnessHostsOf, node, host)));
    }

    /// A check for one machine alone, which is much cheaper to build in a large fleet.
    public static RestartCheck of(String machine, List<Peers> all, List<Hosting> hosts) {
        Set<String> related = all.stream()
                .filter(peers -> peers.machines().contains(machine) || machine.equals(peers.witnessHost()))
                .flatMap(peers -> Stream.concat(peers.machines().stream(), Stream.ofNullable(peers.witnessHost())))
                .collect(Collectors.toSet());
        return new RestartCheck(
                all.stream()
                        .filter(peers -> !Collections.disjoint(related, peers.machines()))
                        .toList(),
                hosts);
    }

    /// Empty if the machine may restart.
    public Optional<AgentAnswer> refusal(String machine, long minute, Surroundings site) {
        for (Peers peers : peersOf.getOrDefault(machine, List.of())) {
            if (lacksWitness(machine, peers, minute, site)) {
                return Optional.of(NO_WITNESS);
            }
            for (String peer : peers.machines()) {
                long back = lastReturn(site.downtimes(peer), minute, down -> counts(down, clusterNodes.contains(peer)));
                if (back > minute) {
                    String reason = peer + " is down";
                    return Optional.of(
                            peers.cluster() ? AgentAnswer.ofCluster(reason) : AgentAnswer.deferred(reason, null));
                }
                if (back + peers.resyncMinutes() > minute) {
                    return Optional.of(AgentAnswer.ofCluster("the storage is resynchronising"));
                }
            }
        }
        return Optional.empty();
    }

    private boolean lacksWitness(String node, Peers cluster, long minute, Surroundings site) {
        String server = cluster.witnessHost();
        return site.lacksWitness(node, minute)
                || (server != null && lastReturn(site.downtimes(server), minute, down -> counts(down, false)) > minute)
                || witnessHostsOf.getOrDefault(node, List.of()).stream()
                        .anyMatch(host -> lastReturn(site.downtimes(host.host()), minute, host::stopsGuests) > minute);
    }

    /// While a node is outside its cluster, its related machines are refused the renewal of their slots.
    private static boolean counts(Downtime down, boolean needsClusterService) {
        return down.reason() != Downtime.Reason.UPDATE
                && (needsClusterService || down.reason() != Downtime.Reason.CLUSTER_SERVICE);
    }

    /// The agent cannot see a machine that fails in the minute of its check.
    private static long lastReturn(List<Downtime> downtimes, long minute, Predicate<Downtime> counts) {
        long last = 0;
        for (Downtime down : downtimes) {
            if (Minutes.notBefore(down.fromSeconds()) < minute && counts.test(down)) {
                last = Math.max(last, Minutes.notBefore(down.toSeconds()));
            }
        }
        return last;
    }

    private static <T> void add(Map<String, List<T>> lists, String machine, T item) {
        lists.computeIfAbsent(machine, absent -> new ArrayList<>(1)).add(item);
    }
}
