package io.hotfleet.patch.fleet.declaration;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.apply.SetupProposal;
import io.hotfleet.inventory.Source;
import io.hotfleet.inventory.vendor.VendorFiles;
import io.hotfleet.rehearsal.setup.FleetSetup;
import io.hotfleet.rehearsal.setup.PlanLimit;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class RecentProposalsTest {
    private static final String TABLE = """
            Server,Operating System,Maintenance window
            s1,Windows Server 2025 Standard,Sat 22:00-04:00
            s2,Windows Server 2025 Standard,Sat 22:00-04:00
            """;

    private final RecentProposals recent = new RecentProposals();
    private Instant now = Instant.parse("2026-10-01T09:00:00Z");

    @Test
    void theSameFilesAndAnswersAreNotPlannedAgain() {
        SetupProposal first = propose(TABLE, "UTC", PlanLimit.NONE);

        assertThat(propose(TABLE, "Europe/Berlin", PlanLimit.NONE).fleetFile()).contains("Europe/Berlin");
        assertThat(propose(TABLE.replace("Sat", "Sun"), "UTC", PlanLimit.NONE).nights())
                .isNotEqualTo(first.nights());
        assertThat(propose(TABLE, "UTC", PlanLimit.NONE)).isSameAs(first);

        now = now.plus(Duration.ofMinutes(16));

        assertThat(propose(TABLE, "UTC", PlanLimit.NONE)).isNotSameAs(first);
    }

    @Test
    void plansThatWereOmittedAreTriedAgain() {
        assertThat(propose(TABLE, "UTC", new SetupPlans(() -> () -> true)).lacksPlans())
                .isTrue();

        assertThat(propose(TABLE, "UTC", PlanLimit.NONE).lacksPlans()).isFalse();
    }

    private SetupProposal propose(String table, String zone, PlanLimit plans) {
        FleetSetup setup = new FleetSetup("lab", zone, List.of(), List.of(), null, null, false);
        List<Source> files = List.of(
                new Source("servers.csv", () -> new ByteArrayInputStream(table.getBytes(StandardCharsets.UTF_8))));
        FleetSetup.Context context = new FleetSetup.Context(VendorFiles.shipped(), now, _ -> Optional.empty(), plans);
        return recent.orCompute(
                RecentProposals.Input.of(setup, false, files, context), now, () -> setup.propose(files, context));
    }
}
