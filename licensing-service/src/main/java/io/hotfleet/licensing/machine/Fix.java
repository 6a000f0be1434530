package io.hotfleet.licensing.machine;

import io.hotfleet.domain.eligibility.Facts;
import io.hotfleet.domain.eligibility.Fixes;
import io.hotfleet.domain.eligibility.Gate;
import io.hotfleet.domain.eligibility.Verdict;
import io.hotfleet.licensing.fleet.MachineId;
import java.util.List;

/// The facts that make a machine eligible: `now` those that need no restart, `atRestart` the others.
record Fix(MachineId machine, List<Gate> gates, Facts now, Facts atRestart) {
    static Fix of(MachineId machine, Verdict verdict) {
        Fixes fixes = Fixes.of(verdict);
        return new Fix(machine, fixes.gates(), fixes.now(), fixes.atRestart());
    }
}
