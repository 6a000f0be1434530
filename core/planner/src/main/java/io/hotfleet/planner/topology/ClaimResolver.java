package io.hotfleet.planner.topology;

import io.hotfleet.planner.cluster.Dependencies;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Finds the [MachineClaim]s that need a decision, and the stand-alone machines that name the same cluster.
@NullMarked
final class ClaimResolver {

    private final SortedMap<Integer, MachineClaim> claims = new TreeMap<>();
    private final Map<Integer, String> clusterOfClaimant = new HashMap<>();
    private final Set<String> clusters = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

    void claim(int machine, MachineClaim claim) {
        if (!claim.equals(MachineClaim.NONE)) {
            claims.put(machine, claim);
        }
    }

    /// After all claims.
    void cluster(String name, String[] nodes, Names machines) {
        if (!claims.isEmpty()) {
            clusters.add(name);
            Stream.of(nodes).forEach(node -> clusterOfClaimant.put(machines.find(node), name));
        }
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
                            differs ? named : null,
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
                nodes.computeIfAbsent(claim.cluster(), absent -> new ArrayList<>())
                        .add(machines.place(machine));
            }
        });
        return new Claimants(nodes);
    }
}
