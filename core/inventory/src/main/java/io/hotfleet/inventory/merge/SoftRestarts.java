package io.hotfleet.inventory.merge;

import io.hotfleet.domain.Assumptions;
import io.hotfleet.inventory.Machine;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// Whether a cluster of which a file says so restarts softly. Nobody publishes how long that takes, so a file has to
/// tell it, and it must not outlast the full restart, by which windows are planned.
final class SoftRestarts {
    private static final String DOCUMENTED = "azure-local";

    private final Assumptions assumed;
    private final Set<String> undocumented;
    private final Conflicts conflicts;

    SoftRestarts(Assumptions assumed, List<Machine> machines, Conflicts conflicts) {
        this.assumed = assumed;
        this.undocumented = machines.stream()
                .filter(machine -> !DOCUMENTED.equals(machine.facts().platform()))
                .map(Machine::cluster)
                .collect(Collectors.toSet());
        this.conflicts = conflicts;
    }

    boolean has(String cluster) {
        if (assumed.softRestart() == null) {
            conflicts.add(cluster + ": no file tells how long a soft restart takes (assumptions.softRestart), and"
                    + " nobody publishes it: full restarts are assumed");
            return false;
        }
        if (assumed.softRestart().longestSeconds() > assumed.restart().longestSeconds()) {
            conflicts.add(cluster + ": softRestart may take longer than restart, by which windows are planned: full"
                    + " restarts are assumed");
            return false;
        }
        if (undocumented.contains(cluster)) {
            conflicts.add(cluster + ": soft restarts are documented for Azure Local alone; they are assumed because a"
                    + " file says so");
        }
        return true;
    }
}
