package io.hotfleet.patch.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.fleet.UpdatePlan;
import java.time.Instant;
import java.time.YearMonth;
import java.util.List;
import org.junit.jupiter.api.Test;

class ReleasedPlansTest {
    private static final Diagnostic RELEASED =
            Diagnostic.of(DiagnosticCode.WINDOW_TOO_SHORT).about(List.of("web-01"));
    private static final Diagnostic NEWER =
            Diagnostic.of(DiagnosticCode.FREEZE_SKIPS_RELEASE, "2026-12").about(List.of("web-02"));
    private static final UpdatePlan PLAN = new UpdatePlan(
                    "f",
                    YearMonth.of(2026, 12),
                    Instant.EPOCH,
                    Instant.EPOCH,
                    false,
                    List.of(),
                    new UpdatePlan.Totals(0, 0, 0, 0),
                    List.of(),
                    List.of(),
                    List.of(),
                    null,
                    List.of())
            .with(List.of(NEWER, RELEASED));

    @Test
    void olderClientGetsOnlyTheCodesThatItKnowsButEveryWarning() {
        UpdatePlan sent = ReleasedPlans.forAnyClient(PLAN, List.of());

        assertThat(sent.diagnostics()).containsExactly(RELEASED);
        assertThat(sent.furtherDiagnostics()).containsExactly(NEWER);
        assertThat(sent.warnings()).hasSize(2).isEqualTo(PLAN.warnings());
    }

    @Test
    void currentClientGetsTheWholePlanBack() {
        assertThat(ReleasedPlans.forAnyClient(PLAN, List.of()).received()).isEqualTo(PLAN);
    }
}
