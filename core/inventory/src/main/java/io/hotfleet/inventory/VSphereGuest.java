package io.hotfleet.inventory;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// What an export shows of the hosts to which vSphere may move a virtual machine.
///
/// @param cluster its vSphere cluster; null if that is unknown, or it has none
/// @param standAlone whether its host is known to be in no cluster
/// @param antiAffinityRules the names of those that have it
@NullMarked
public record VSphereGuest(@Nullable String cluster, boolean standAlone, Set<String> antiAffinityRules) {
    public static final VSphereGuest UNKNOWN = new VSphereGuest(null, false, Set.of());

    private static final String ANTI_AFFINITY = "Anti Affinity";

    /// RVTools lists the kinds of a machine's rules in one cell, and their names in another, in the same order.
    ///
    /// @param cluster its cell; null if the export has no such column
    public static VSphereGuest ofRvTools(@Nullable String cluster, String ruleKinds, String ruleNames) {
        List<String> kinds = split(ruleKinds);
        List<String> names = split(ruleNames);
        Set<String> rules = new HashSet<>();
        // If the numbers differ, a name has a comma, and it is unknown which kind it has.
        for (int i = 0; kinds.size() == names.size() && i < kinds.size(); i++) {
            if (kinds.get(i).replace('-', ' ').equalsIgnoreCase(ANTI_AFFINITY)) {
                rules.add(names.get(i));
            }
        }
        boolean standAlone = cluster != null && cluster.isEmpty();
        return new VSphereGuest(standAlone ? null : cluster, standAlone, Set.copyOf(rules));
    }

    /// Whether vSphere's balancing could put both on one host, as far as it is known.
    public boolean mayMeet(VSphereGuest other) {
        boolean areInTwoClusters = cluster != null && other.cluster != null && !cluster.equals(other.cluster);
        return !standAlone
                && !other.standAlone
                && !areInTwoClusters
                && Collections.disjoint(antiAffinityRules, other.antiAffinityRules);
    }

    private static List<String> split(String cell) {
        List<String> parts = new ArrayList<>(List.of(cell.split(",", -1)));
        parts.replaceAll(String::strip);
        parts.removeIf(String::isEmpty);
        return parts;
    }
}
