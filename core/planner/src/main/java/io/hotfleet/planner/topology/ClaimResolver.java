package io.hotfleet.planner.topology;

import io.hotfleet.planner.cluster.Dependencies;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntFunction;
import org.jspecify.annotations.NullMarked;

/// Finds the [MachineClaim]s that need a decision, and the stand-alone machines that name the same cluster.
@NullMarked
final class ClaimResolver {

    private final SortedMap<Integer, MachineClaim> claims = new TreeMap<>();
    private final Map<Integer, String> clusterOfClaimant = new HashMap<>();
    private final Set<String> clusters = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

    /// By a reported name, how many nodes of each declared cluster report it.
    private final Map<String, SortedMap<String, Integer>> reporters = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

    void claim(int machine, MachineClaim claim) {
        if (claim.equals(MachineClaim.NONE)) {
            claims.remove(machine);
        } else {
            claims.put(machine, claim);
        }
    }

    /// A copy that can take further claims.
    ClaimResolver withoutClusters() {
        ClaimResolver copy = new ClaimResolver();
        copy.claims.putAll(claims);
        return copy;
    }

    /// After all claims.
    void cluster(String name, String[] nodes, Names machines) {
        if (!claims.isEmpty()) {
            clusters.add(name);
            for (String node : nodes) {
                int machine = machines.find(node);
                clusterOfClaimant.put(machine, name);
                MachineClaim claim = claims.getOrDefault(machine, MachineClaim.NONE);
                if (claim.cluster() != null && !claim.dismissed()) {
                    reporters
                            .computeIfAbsent(claim.cluster(), absent -> new TreeMap<>())
                            .merge(name, 1, Integer::sum);
                }
            }
        }
    }

    /// A file need not call a cluster as Windows does, so a name also means the declared cluster whose nodes report it.
    private String meaning(String reported) {
        SortedMap<String, Integer> declared = reporters.get(reported);
        return declared == null || clusters.contains(reported)
                ? reported
                : Collections.max(declared.entrySet(), Map.Entry.comparingByValue())
                        .getKey();
    }

    /// By machine. Users name their clusters as they like, so a node differs only if it names another declared one.
    SortedMap<Integer, MachineClaim> open(IntFunction<String> productOf) {
        SortedMap<Integer, MachineClaim> open = new TreeMap<>();
        claims.forEach((machine, claim) -> {
            String declared = clusterOfClaimant.get(machine);
            String named = claim.dismissed() ? null : claim.cluster();
            boolean differs = named != null
                    && (declared == null || (clusters.contains(named) && !named.equalsIgnoreCase(declared)));
            open.put(
                    machine,
                    new MachineClaim(
                            named != null && differs ? meaning(named) : null,
                            productOf.apply(machine).equals(claim.product()) ? null : claim.product(),
                            false));
        });
        open.values().removeIf(MachineClaim.NONE::equals);
        return open;
    }

    /// The stand-alone machines that name a cluster.
    ///
    /// @param byCluster ignores the case of the cluster's name
    record Claimants(Map<String, List<Dependencies.Place>> byCluster) {
        List<Dependencies.Place> of(String cluster) {
            return byCluster.getOrDefault(cluster, List.of());
        }
    }

    Claimants claimants(MachineIndex machines) {
        Map<String, List<Dependencies.Place>> nodes = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        claims.forEach((machine, claim) -> {
            if (claim.cluster() != null && !claim.dismissed() && !clusterOfClaimant.containsKey(machine)) {
                nodes.computeIfAbsent(meaning(claim.cluster()), absent -> new ArrayList<>())
                        .add(machines.place(machine));
            }
        });
        return new Claimants(nodes);
    }
}
