package io.hotfleet.rehearsal.setup;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.apply.SetupProposal;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.message.SetupText;
import java.util.List;
import org.junit.jupiter.api.Test;

class WorkstationPilotsTest {

    private static final FleetSetup ANSWERS =
            new FleetSetup("f", "UTC", List.of(), List.of(), "saturday 22:00-04:00", null, false);

    @Test
    void ringNamesAServerIfItsShareWouldTakeOnlyWorkstations() {
        SetupProposal proposal = Setups.propose(ANSWERS, """
                Name,OS,Role
                ad1,Windows Server 2016,dc
                hv1,Windows Server 2025,Hyper-V
                shop1,Windows Server 2019,web
                desk1,Windows 11 Pro,
                desk2,Windows 11 Pro,
                """);

        assertThat(proposal.fleetFile()).contains("machines: [shop1]");
        assertThat(proposal.notes()).noneMatch(note -> note.is(SetupText.NO_SERVER_IS_PILOT));
    }

    @Test
    void pilotsByWindowReachToTheFirstServer() {
        SetupProposal proposal = Setups.propose(ANSWERS, """
                Name,OS,Window
                desk1,Windows 11 Pro,Wed 20:00-23:00
                shop1,Windows Server 2019,Thu 20:00-23:00
                shop2,Windows Server 2019,Sun 20:00-23:00
                """);

        assertThat(proposal.fleetFile()).contains("machines: [desk1, shop1]");
    }

    @Test
    void firstPatchGroupWithoutAServerIsReported() {
        SetupProposal proposal = Setups.propose(ANSWERS, """
                Name,OS,Patch group
                desk1,Windows 11 Pro,Test
                shop1,Windows Server 2019,Production
                """);

        assertThat(proposal.notes()).anyMatch(note -> note.is(SetupText.NO_SERVER_IS_PILOT));
    }

    @Test
    void rangeOfNamesIsReported() {
        SetupProposal proposal = Setups.propose(ANSWERS, """
                Name,OS
                r7-01..r7-12,Windows 11 Pro
                kiosk1..4,Windows 11 Pro
                web01-web05,Windows Server 2019
                sql01-sap01,Windows Server 2019
                """);

        assertThat(proposal.diagnostics())
                .filteredOn(warning -> warning.code() == DiagnosticCode.COLUMN_NOT_FOLLOWED)
                .flatMap(warning -> warning.machines())
                .containsExactlyInAnyOrder("r7-01..r7-12", "kiosk1..4", "web01-web05");
    }
}
