package io.hotfleet.planner.registry;

import io.hotfleet.planner.topology.RegisteredCluster;
import io.hotfleet.planner.topology.StatedCluster;

/// Which protections a change takes away.
final class Protections {
    private Protections() {}

    static boolean weakens(RegisteredCluster before, RegisteredCluster after) {
        boolean needsNoHost = after.witness().equals("cloud") || after.witness().equals("disk");
        boolean hadWitness =
                !before.witness().equals("none") && !before.witness().equals(StatedCluster.UNKNOWN_WITNESS);
        boolean hasWitness = !after.witness().equals("none") && !after.witness().equals(StatedCluster.UNKNOWN_WITNESS);
        return (hadWitness && !hasWitness)
                || (before.witnessHost() != null && after.witnessHost() == null && !needsNoHost)
                || (before.mode().pool() && !after.mode().pool())
                || (!before.mode().dynamic() && after.mode().dynamic());
    }
}
