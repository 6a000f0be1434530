package io.hotfleet.domain.application;

import io.hotfleet.domain.NameGraph;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;

/// Finds the needs through which a machine would need itself, or that make a chain too long. A need for a cluster or a
/// group leads to each of its members, and a need for a node is one for its cluster.
public final class NeedChains {

    /// The engine keeps all servers that a restart interrupts, which would grow with the square of a chain's length.
    public static final int TIERS_MAX = 16;

    private static final int SHOWN_MAX = 20;

    private final Applications applications;
    private final Map<String, String> clusterOfNode = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final NameGraph graph = new NameGraph();

    /// @param clusters the nodes of each cluster that has no machine as its namesake, and `groups` likewise
    public NeedChains(
            Applications applications,
            Map<String, ? extends Collection<String>> clusters,
            Map<String, ? extends Collection<String>> groups) {
        this.applications = applications;
        clusters.forEach((cluster, nodes) -> nodes.forEach(node -> {
            clusterOfNode.put(node, cluster);
            graph.link(cluster, node);
        }));
        groups.forEach((group, members) -> members.forEach(member -> graph.link(group, member)));
        for (String machine : applications.machines()) {
            for (String need : applications.needsOf(machine)) {
                graph.link(machine, target(need));
                graph.countLevel(machine);
            }
        }
        graph.findCycles();
    }

    public boolean isFaulty(String machine, String need) {
        return isInCycle(machine, need) || graph.depth(target(need)) + 2 > TIERS_MAX;
    }

    private boolean isInCycle(String machine, String need) {
        return graph.shareCycle(machine, target(need));
    }

    /// The error for the first faulty need.
    ///
    /// @param counts takes a machine and a need of a cycle, and tells whether that one is an error
    public Optional<String> firstError(BiPredicate<String, String> counts) {
        for (String machine : applications.machines()) {
            for (String need : applications.needsOf(machine)) {
                if (isInCycle(machine, need) ? counts.test(machine, need) : isFaulty(machine, need)) {
                    return Optional.of(error(machine, need));
                }
            }
        }
        return Optional.empty();
    }

    /// @param need one that [#isFaulty]
    public String error(String machine, String need) {
        if (!isInCycle(machine, need)) {
            return "puts %s on a chain of more than %d tiers, through %s; remove a need of that chain"
                    .formatted(machine, TIERS_MAX, need);
        }
        List<String> path = new ArrayList<>(List.of(machine));
        path.addAll(graph.path(target(need), machine));
        if (path.size() > SHOWN_MAX) {
            path.subList(SHOWN_MAX - 1, path.size() - 1).clear();
            path.add(SHOWN_MAX - 1, "…");
        }
        return "makes %s need itself: %s; remove one of these needs".formatted(machine, String.join(" → ", path));
    }

    private String target(String need) {
        return clusterOfNode.getOrDefault(need, need);
    }
}
