package io.hotfleet.patch.fleet.declaration;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.apply.FleetFiles;
import io.hotfleet.domain.apply.GroupProposal;
import io.hotfleet.domain.apply.SetupProposal;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.fleet.Pace;
import io.hotfleet.inventory.Source;
import io.hotfleet.inventory.vendor.VendorFiles;
import io.hotfleet.rehearsal.setup.FleetSetup;
import io.hotfleet.rehearsal.setup.GroupOrder;
import io.hotfleet.rehearsal.setup.ServiceAnswers;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SetupPlansTest {
    private static final String TABLE = """
            Server,Operating System,Maintenance window
            web01,Windows Server 2025 Standard,Sat 22:00-04:00
            web02,Windows Server 2025 Standard,Sat 22:00-04:00
            web03,Windows Server 2025 Standard,Sat 22:00-04:00
            """;

    @Test
    void setUpWithinItsDeadlineHasItsPlans() {
        SetupProposal proposal = propose(() -> false);

        assertThat(proposal.lacksPlans()).isFalse();
        assertThat(proposal.paces()).hasSize(2);
        assertThat(proposal.nights()).isNotEmpty();
        assertThat(proposal.diagnostics()).extracting(Diagnostic::code).doesNotContain(DiagnosticCode.PLAN_OMITTED);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 3})
    void setUpAfterItsDeadlineHasAFleetFileAndAWarningButNoPartOfAPlan(int checksInTime) {
        AtomicInteger checks = new AtomicInteger();

        SetupProposal proposal = propose(() -> checks.incrementAndGet() > checksInTime);

        assertThat(proposal.fleetFile()).contains("fleet: f");
        assertThat(proposal.paces()).isEmpty();
        assertThat(proposal.nights()).isEmpty();
        assertThat(proposal.diagnostics())
                .extracting(Diagnostic::code)
                .contains(DiagnosticCode.PLAN_OMITTED)
                .doesNotContain(DiagnosticCode.PLAN_INCOMPLETE);
    }

    @Test
    void setUpWithoutPlansSaysSoAndSelectsTheSameGroups() {
        SetupProposal proposal = propose(() -> true);

        assertThat(proposal.lacksPlans()).isTrue();
        assertThat(proposal.proposedGroups())
                .isNotEmpty()
                .allMatch(GroupProposal::applies)
                .isEqualTo(propose(() -> false).proposedGroups());
    }

    @Test
    void anotherUploadIsReadWhileASetUpIsPlanned() {
        SetupPlans plans = new SetupPlans(() -> () -> false);

        Optional<String> other = FleetFiles.reading(
                () -> plans.run(_ -> CompletableFuture.supplyAsync(() -> FleetFiles.reading(() -> "read"))
                        .join()));

        assertThat(other).contains("read");
    }

    private static SetupProposal propose(BooleanSupplier outOfTime) {
        FleetSetup setup = new FleetSetup(
                "f",
                "UTC",
                List.of(),
                GroupOrder.of(List.of(), List.of()),
                null,
                null,
                false,
                null,
                Pace.CAREFUL,
                ServiceAnswers.NONE);
        Source table =
                new Source("servers.csv", () -> new ByteArrayInputStream(TABLE.getBytes(StandardCharsets.UTF_8)));
        return setup.propose(
                List.of(table),
                new FleetSetup.Context(
                        VendorFiles.shipped(),
                        Instant.parse("2026-12-30T12:00:00Z"),
                        _ -> Optional.empty(),
                        new SetupPlans(() -> outOfTime)));
    }
}
