package io.hotfleet.patch.compatibility;

import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.fleet.FleetProblem;
import io.hotfleet.domain.fleet.UpdatePlan;
import java.util.List;
import java.util.Set;

/// The command of version 0.3 cannot translate a plan with a code that it does not know, so those
/// diagnostics are sent in a field of their own. The warnings stay complete.
public final class ReleasedPlans {
    private static final Set<DiagnosticCode> NEWER_CODES = Set.of(
            DiagnosticCode.SOAK_TOO_SHORT,
            DiagnosticCode.RINGS_LOSE_RELEASES,
            DiagnosticCode.FREEZE,
            DiagnosticCode.COLUMN_QUESTION,
            DiagnosticCode.FREEZE_SKIPS_RELEASE);

    private ReleasedPlans() {}

    public static UpdatePlan forAnyClient(UpdatePlan plan, List<FleetProblem> problems) {
        List<Diagnostic> newer = plan.diagnostics().stream()
                .filter(one -> NEWER_CODES.contains(one.code()))
                .toList();
        List<Diagnostic> known =
                plan.diagnostics().stream().filter(one -> !newer.contains(one)).toList();
        return plan.with(known, plan.warnings(), problems, newer);
    }
}
