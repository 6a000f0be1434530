package io.hotfleet.planner.topology;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// Where clustered roles are taken to live while all nodes are up: they go round the nodes in order of name.
public final class RolePlacement {
    private RolePlacement() {}

    /// @param nodes one at least
    /// @param typesAndCounts as `generic:2`
    public static List<List<String>> byNode(int nodes, String[] typesAndCounts) {
        List<List<String>> roles = new ArrayList<>();
        IntStream.range(0, nodes).forEach(unused -> roles.add(new ArrayList<>()));
        int next = 0;
        for (String typeAndCount : typesAndCounts) {
            int colon = typeAndCount.lastIndexOf(':');
            String type = typeAndCount.substring(0, colon);
            for (int n = Integer.parseInt(typeAndCount.substring(colon + 1)); n > 0; n--) {
                roles.get(next++ % nodes).add(type);
            }
        }
        return roles;
    }
}
