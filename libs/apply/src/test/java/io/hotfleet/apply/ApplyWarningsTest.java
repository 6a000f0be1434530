package io.hotfleet.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hotfleet.assessment.InstallerWarnings;
import io.hotfleet.domain.apply.ApplyResult;
import io.hotfleet.domain.apply.Change;
import io.hotfleet.domain.apply.NextUpdate;
import io.hotfleet.domain.apply.Review;
import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.WaitText;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.Source;
import io.hotfleet.inventory.reader.FleetReader;
import io.hotfleet.inventory.vendor.VendorFiles;
import io.hotfleet.report.section.Fold;
import io.hotfleet.rest.ProblemException;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ApplyWarningsTest {
    private static final Instant NOW = Instant.parse("2026-12-26T00:00:00Z");

    @Test
    void aFaultyHotpatchNamesTheMachinesThatAlreadyHaveIt() {
        byte[] table = "name,kb\na,KB5050009\nb,KB5068966\nc,KB5073379\n".getBytes(StandardCharsets.UTF_8);
        DeclaredFleet fleet = simulated(new Source("a.csv", () -> new ByteArrayInputStream(table)));

        assertThat(fleet.faultyWarning("KB5068966").orElseThrow())
                .startsWith("The faulty update KB5068966 has no effect on b, c:");
        assertThat(fleet.faultyWarning("KB5131077")).isEmpty();
    }

    @Test
    void aFaultyHotpatchOfALaterMonthHasNoWarning() {
        assertThat(simulated(yaml("servers: [{name: a, kb: KB5122871}]")).faultyWarning("KB5131077"))
                .isEmpty();
    }

    @Test
    void theWarningsOfAnExistingFleetAreSaidToDescribeOnlyTheFiles() {
        assertThat(text(true)).contains("Warnings:\n  a warning");
        assertThat(text(false)).contains("Warnings about these files only", "witness host):\n  a warning");
    }

    @Test
    void theFirstScreenKeepsRemovalsAndHeldUpdatesAndTheDetailsHaveTheRest() {
        Instant later = NOW.plusSeconds(3_600);
        List<NextUpdate> next = new ArrayList<>();
        for (int kb = 1; kb <= 9; kb++) {
            next.add(new NextUpdate(
                    "p", "KB" + kb, false, kb > 7, 2, List.of("a", "b"), later, null, null, null, null, null));
        }
        next.add(new NextUpdate("p", "KB20", true, true, 1, List.of("c"), later, null, null, null, null, null));
        next.add(new NextUpdate("p", "KB21", false, false, 1, List.of("d"), null, "HOLD", null, null, null, null));
        List<Diagnostic> diagnostics = List.of(
                Diagnostic.of(DiagnosticCode.PLAN_ROLE_WITHOUT_PILOT, "erp").about("a"),
                Diagnostic.of(DiagnosticCode.PLAN_ROLE_WITHOUT_PILOT, "wsus").about("b"),
                Diagnostic.of(DiagnosticCode.LATEST_UPDATE_NOT_IMPORTED, "p").about("c"));

        String text = text(true, next, diagnostics, Diagnostic.messages(diagnostics));

        assertThat(Fold.firstScreen(text))
                .containsSubsequence(
                        "KB4 ",
                        "Removal of KB20",
                        "KB21, held",
                        "Later: 10 installations, with 4 restarts",
                        "The catalogue lacks",
                        "The role erp",
                        "(and 1 more like this: wsus)",
                        "The fleet is running")
                .doesNotContain("KB5 ", "The role wsus");
        assertThat(text).contains("KB5 ", "KB9 ", "The role wsus");
        assertThat(text(true)).doesNotContain(Fold.line());
    }

    @Test
    void anUnknownFactIsCalledUnknownAndNeedsAnInventory() {
        Message why = WaitText.ELIGIBILITY_UNKNOWN.of("a", List.of("UNKNOWN"));
        NextUpdate held = new NextUpdate(
                "p",
                "KB1",
                false,
                false,
                1,
                List.of("a"),
                null,
                "ELIGIBILITY_UNKNOWN",
                null,
                null,
                why.toString(),
                why);
        Change vbs = new Change(Change.Subject.MACHINE, Change.Action.CHANGE, "vbs", null, "off", 1, List.of("b"));

        assertThat(text(false, List.of(held), List.of(), List.of(), vbs))
                .contains("vbs unknown -> off", "an inventory has its missing facts")
                .doesNotContain("[UNKNOWN]");
    }

    @Test
    void settingsThatDelayTheListedUpdatesAreNamed() {
        assertThat(policyWarnings("installer: external, approvalRequired: true"))
                .satisfiesExactly(
                        first -> assertThat(first).contains("the simulated nodes install nothing"),
                        second -> assertThat(second).contains("until an operator approves it"));
        assertThat(policyWarnings("installer: hotfleet, approvalRequired: false"))
                .isEmpty();
    }

    @Test
    void aResyncTimeIsSaidToBeIgnored() {
        DeclaredFleet declared = simulated(yaml("servers: [a]\nassumptions: {storageResync: 30m}"));

        assertThat(declared.policyWarnings(declared.fleet().statedPolicy().ofNewFleet()))
                .anyMatch(warning -> warning.startsWith("`assumptions.storageResync` applies only to rehearsals"));
    }

    @Test
    void aSoakThatIsTooShortForFindingsIsNamed() {
        assertThat(
                        policyWarnings(
                                "healthFindings: hold, rings: [{name: pilot, share: 50%, soak: 4h}, {name: broad, share: 100%}]"))
                .singleElement()
                .asString()
                .contains("need a soak of 18 hours");
    }

    @Test
    void aCheckThatNoMachineRunsIsNamed() {
        assertThat(policyWarnings(
                        "healthChecks: [{name: rdp, tcp: 3389}, {name: ldap, role: domain-controler, tcp: 389}]"))
                .singleElement()
                .asString()
                .contains("ldap", "none has the role domain-controler");
    }

    @Test
    void aPatchLevelIsUnknownForRealMachinesAndTheStartOfSimulatedOnes() {
        Source file = yaml("servers: [{name: a, kb: up-to-date}, {name: b, kb: one-month-behind}]");
        Fleet files = FleetReader.read(List.of(file));
        Catalogue catalogue = VendorFiles.shipped().catalogue();
        DeclaredFleet real = DeclaredFleet.real(files, catalogue, NOW);

        assertThat(real.unconfirmed()).containsExactly("a", "b");
        assertThat(real.declaration(1, List.of(), true).members().machines())
                .extracting(Declaration.Machines::kb)
                .containsOnly("unknown");
        assertThat(DeclaredFleet.simulated(files, catalogue, YearMonth.of(2026, 12))
                        .declaration(1, List.of(), true)
                        .members()
                        .machines())
                .extracting(Declaration.Machines::kb)
                .containsExactly("KB5131077", "KB5126646");
    }

    @Test
    void aSimulatedMachineWithAnUnknownUpdateBeginsUpToDate() {
        byte[] rows = "name,OS,build\na1,Windows Server 2025,26100\na2,Windows Server 2025,\n"
                .getBytes(StandardCharsets.UTF_8);
        Fleet files = FleetReader.read(List.of(
                yaml("servers: [{name: b, kb: unknown}]"), new Source("a.csv", () -> new ByteArrayInputStream(rows))));

        assertThat(DeclaredFleet.simulated(files, VendorFiles.shipped().catalogue(), YearMonth.of(2026, 12))
                        .declaration(1, List.of(), true)
                        .members()
                        .machines())
                .extracting(Declaration.Machines::kb)
                .containsOnly("KB5131077");
    }

    @ParameterizedTest
    @ValueSource(strings = {",", ",26100", "Windows Server 2022,", "Windows Server 2016 or later,"})
    void aRealMachineIsRefusedUntilItsProductIsKnown(String cells) {
        byte[] rows = ("name,OS,build\na1,Windows Server 2025,\na2," + cells).getBytes(StandardCharsets.UTF_8);
        Source table = new Source("a.csv", () -> new ByteArrayInputStream(rows));
        Catalogue catalogue = VendorFiles.shipped().catalogue();
        String product = cells.contains("2022") ? "windows-server-2022" : "windows-server-2025";
        Source stated = yaml("servers: [{name: a2, product: %s, edition: standard}]".formatted(product));

        assertThatThrownBy(() -> DeclaredFleet.real(FleetReader.read(List.of(table)), catalogue, NOW))
                .isInstanceOf(ProblemException.class)
                .hasMessageContaining("the product or the edition of a2, so");
        assertThat(DeclaredFleet.real(FleetReader.read(List.of(table, stated)), catalogue, NOW)
                        .fleet()
                        .machines())
                .map(machine -> machine.facts().product())
                .containsExactly("windows-server-2025", product);
        assertThat(simulated(table).fleet().machines()).hasSize(2);
    }

    @Test
    void windowsThatLeaveNoTimeForDotNetAreNamed() {
        String servers = """
                servers: [any, {name: short, window: {day: saturday, start: "22:00", hours: 1}},
                  {name: long, window: {day: saturday, start: "22:00", hours: 2}}]
                clusters: [{name: c, nodes: [c1, c2], window: {day: sunday, start: "22:00", hours: 1}}]
                """;

        assertThat(installerWarnings(yaml(servers + "policy: {otherUpdates: with-restart}")))
                .flatMap(Diagnostic::machines)
                .containsExactlyInAnyOrder("short", "c1", "c2");
        assertThat(installerWarnings(yaml(servers + "policy: {otherUpdates: install}")))
                .isEmpty();
    }

    @Test
    void virtualMachinesThatAzureMayPatchAreNamed() {
        Source fleet = yaml("""
                policy: {otherUpdates: install}
                defaults: {product: windows-server-2025, edition: datacenter-azure-edition, platform: azure}
                servers: [vm, scheduled, {name: unsure, patchMode: unknown}, {name: manual, patchMode: other},
                  {name: arc, edition: standard, platform: on-premises}]""");
        byte[] export = """
                [{"name": "scheduled", "type": "Microsoft.Compute/virtualMachines", "properties": {"osProfile": {"windowsConfiguration": {
                  "provisionVMAgent": true, "patchSettings": {"patchMode": "AutomaticByPlatform", "enableHotpatching": true,
                  "automaticByPlatformSettings": {"bypassPlatformSafetyChecksOnUserSchedule": true}}}}}}]""".getBytes(StandardCharsets.UTF_8);

        assertThat(installerWarnings(fleet, new Source("vms.json", () -> new ByteArrayInputStream(export))))
                .flatMap(Diagnostic::machines)
                .containsExactlyInAnyOrder("vm", "unsure");
    }

    @Test
    void machinesWhoseLatestUpdateIsNotInTheCatalogueAreNamed() {
        Fleet fleet = FleetReader.read(
                List.of(
                        yaml(
                                "servers: [a, {name: b, product: windows-server-2019}, {name: c, product: windows-server-2022, edition: standard}]")));
        Catalogue catalogue = VendorFiles.shipped().catalogue();

        assertThat(InstallerWarnings.notImported(fleet, catalogue, Instant.parse("2026-12-27T00:00:00Z")))
                .flatMap(Diagnostic::machines)
                .containsExactly("b");
        assertThat(InstallerWarnings.notImported(fleet, catalogue, Instant.parse("2027-01-13T00:00:00Z")))
                .flatMap(Diagnostic::machines)
                .containsExactlyInAnyOrder("a", "b", "c");
    }

    private static List<Diagnostic> installerWarnings(Source... files) {
        DeclaredFleet declared = DeclaredFleet.real(
                FleetReader.read(List.of(files)), VendorFiles.shipped().catalogue(), NOW);
        return declared.installerWarnings(declared.fleet().statedPolicy().ofNewFleet());
    }

    private static List<String> policyWarnings(String settings) {
        DeclaredFleet declared = simulated(yaml("servers: [a]\npolicy: {%s}".formatted(settings)));
        return declared.policyWarnings(declared.fleet().statedPolicy().ofNewFleet());
    }

    private static Source yaml(String text) {
        return new Source("fleet.yaml", () -> new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
    }

    private static DeclaredFleet simulated(Source file) {
        Catalogue catalogue = VendorFiles.shipped().catalogue();
        Fleet files = FleetReader.read(List.of(file));
        return DeclaredFleet.simulated(files, catalogue, DeclaredFleet.firstMonth(files, catalogue, NOW));
    }

    private static String text(boolean created) {
        return text(created, List.of(), List.of(), List.of("a warning"));
    }

    private static String text(
            boolean created,
            List<NextUpdate> next,
            List<Diagnostic> diagnostics,
            List<String> warnings,
            Change... changes) {
        return new ApplyText(null)
                .render(new ApplyResult(
                        "f",
                        false,
                        created,
                        true,
                        false,
                        NOW,
                        2,
                        1,
                        0,
                        null,
                        List.of(changes),
                        next,
                        LocalDate.of(2027, 1, 12),
                        diagnostics,
                        warnings,
                        List.of(),
                        Review.NONE,
                        List.of(),
                        List.of()));
    }
}
