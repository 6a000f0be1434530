package io.hotfleet.inventory.merge;

import io.hotfleet.domain.fleet.Window;
import io.hotfleet.inventory.fact.FactSheet;

/// One mention of a machine in a file.
///
/// @param name a short name or a fully qualified one
/// @param cluster null where the file tells none
/// @param numbered a node that a cluster's bare number made up
/// @param resource null where no Azure resource speaks
/// @param whole whether the source knows names of more than 15 characters, so that a shorter one is not cut off
record MachineRecord(
        String name,
        FactSheet facts,
        String cluster,
        Window window,
        int line,
        boolean numbered,
        Resource resource,
        boolean whole) {
    MachineRecord in(String otherCluster) {
        return new MachineRecord(name, facts, otherCluster, window, line, numbered, resource, whole);
    }

    MachineRecord with(FactSheet otherFacts) {
        return facts == otherFacts
                ? this
                : new MachineRecord(name, otherFacts, cluster, window, line, numbered, resource, whole);
    }
}
