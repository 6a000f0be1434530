package io.hotfleet.inventory.merge;

import io.hotfleet.domain.Assumptions;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.inventory.Cluster;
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

    boolean has(Cluster cluster) {
        if (assumed.softRestart() == null) {
            warn(DiagnosticCode.SOFT_RESTART_DURATION_MISSING, cluster);
            return false;
        }
        if (assumed.softRestart().longestSeconds() > assumed.restart().longestSeconds()) {
            warn(DiagnosticCode.SOFT_RESTART_TOO_LONG, cluster);
            return false;
        }
        if (undocumented.contains(cluster.name())) {
            warn(DiagnosticCode.SOFT_RESTART_UNDOCUMENTED, cluster);
        }
        return true;
    }

    private void warn(DiagnosticCode code, Cluster cluster) {
        conflicts.add(Diagnostic.of(code, cluster.name()).about(cluster.nodes()));
    }
}
