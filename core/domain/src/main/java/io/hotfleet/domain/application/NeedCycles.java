package io.hotfleet.domain.application;

import io.hotfleet.domain.NameGraph;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiPredicate;

/// Finds the needs through which a machine would need itself. A need for a cluster or a group leads to each of its
/// members, and a need for a node is one for its cluster.
public final class NeedCycles {

    private static final int SHOWN_MAX = 20;

    private final Applications applications;
    private final Map<String, String> clusterOfNode = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final NameGraph graph = new NameGraph();

    /// @param clusters the nodes of each cluster that has no machine as its namesake, and `groups` likewise
    public NeedCycles(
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
            applications.needsOf(machine).forEach(need -> graph.link(machine, target(need)));
        }
        graph.findCycles();
    }

    public boolean contain(String machine, String need) {
        return graph.shareCycle(machine, target(need));
    }

    /// The error for the first need of a cycle that passes a test of its machine and its name.
    public Optional<String> first(BiPredicate<String, String> counts) {
        for (String machine : applications.machines()) {
            for (String need : applications.needsOf(machine)) {
                if (contain(machine, need) && counts.test(machine, need)) {
                    return Optional.of(error(machine, need));
                }
            }
        }
        return Optional.empty();
    }

    /// @param need one that the cycles [#contain]
    public String error(String machine, String need) {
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
