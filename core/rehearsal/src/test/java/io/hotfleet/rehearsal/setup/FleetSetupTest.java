package io.hotfleet.rehearsal.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hotfleet.domain.apply.SetupProposal;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.Source;
import io.hotfleet.inventory.reader.FleetReader;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FleetSetupTest {
    private static final String PLAIN =
            "Server,OS\nlab-1,Windows Server 2025 Standard\nDC01,Windows Server 2019 Standard\nber-dc2,Windows Server 2019 Standard\n";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    Critical,Prod,Pilot,Test          | Test,Pilot,Prod,Critical
    Wave 10,Wave 2,wave 2,Wave 1      | Wave-1,Wave-2,Wave-10
    Kritisch,Büro,Pre-Prod,Testsystem | Testsystem,Pre-Prod,Büro,Kritisch
    Latest,Critical,Non-critical,Dev  | Dev,Latest,Non-critical,Critical
    Test,-,Test                       | Test,others
    Prod B,Do not patch,Dev,Prod A    | Dev,Prod-A,Prod-B
    Welle 1,Manuell,Test,Kritisch     | Test,Welle-1,Kritisch
    Test,-,Excluded                   | Test,others
    Prod,Prod                         | Prod
    """)
    void patchGroupsBecomeRingsWithTestGroupsFirst(String cells, String rings) {
        String[] groups = cells.split(",", -1);
        String table = IntStream.range(0, groups.length)
                .mapToObj(i -> "s" + i + ",Windows Server 2025 Standard," + groups[i])
                .collect(Collectors.joining("\n", "Server,OS,Patch group\n", "\n"));
        assertThat(fleet(table, List.of(), List.of()).policy().rings())
                .extracting(Policy.Ring::name)
                .containsExactly(rings.split(",", -1));
    }

    @Test
    void testServersGetTheRingsAndProtectionsOfInit() {
        Fleet fleet = fleet(PLAIN, List.of("lab-*"), List.of());
        Policy example = FleetReader.read(
                        List.of(Source.of(Path.of("../../cli/src/main/resources/io/hotfleet/cli/command/fleet.yaml"))))
                .policy();

        assertThat(fleet.policy().rings().subList(1, 3)).isEqualTo(Policy.DEFAULT_RINGS);
        assertThat(PolicySetting.ALL)
                .filteredOn(setting -> !setting.key().matches("rings|zone|schedules|ringWindows|tables"))
                .allSatisfy(setting ->
                        assertThat((Object) setting.inEffect(fleet.policy())).isEqualTo(setting.inEffect(example)));
        assertThat(fleet.groups().getFirst().machines()).containsExactly("DC01", "ber-dc2");
        assertThat(fleet.machines())
                .extracting(machine -> machine.facts().roles())
                .containsExactly(List.of(), List.of("domain-controller"), List.of("domain-controller"));
        assertThat(fleet.policy().windowOfRing(0).spelled()).startsWith("wed").endsWith("Europe/Berlin");
        assertThat(propose(PLAIN, List.of(), List.of()).windows()).hasSize(2);
    }

    @Test
    void windowsKeepOnlyTheZoneThatTheirCellsState() {
        Source table = source(
                "a.csv",
                "name,cluster,window\na1,,Sat 22:00 6h\nb1,,Sun 01:00 6h UTC\nc1,cl,Mon 01:00 6h\nc2,cl,Mon 01:00 6h\n",
                List.of());
        assertThat(new FleetSetup("f", null, List.of(), List.of(), null, null, false)
                        .propose(List.of(table), Setups.context(Optional.empty()))
                        .windows())
                .containsExactly("saturday 22:00 6h", "sunday 01:00 6h UTC", "monday 01:00 6h");
    }

    @Test
    void answersThatMatchNothingAreRefused() {
        assertThatThrownBy(() -> fleet(PLAIN, List.of("test-*"), List.of())).hasMessageContaining("matches no machine");
        assertThatThrownBy(() -> fleet(PLAIN, List.of(), List.of("Prod")))
                .hasMessageContaining("each patch group once");
    }

    @ParameterizedTest
    @CsvSource({
        "Do not patch,true",
        "Don't reboot,true",
        "NoPatch,true",
        "Manual,true",
        "Vendor managed,true",
        "Patched by supplier,true",
        "Vendor apps,false",
        "Nicht patchen,true",
        "Keine,true",
        "Ne pas patcher,true",
        "No parchear,true",
        "手動,true",
        "Manufacturing,false",
        "Non-prod,false",
        "Non-critical,false",
        "North,false",
        "Reno patch,false",
        "Patch group 1,false"
    })
    void groupsThatSeemExemptFromPatchingAreLeftOutAndNamed(String group, boolean exempt) {
        String table = "Server,Patch group\na1,Test\na2,Prod\na3," + group + "\n";
        assertThat(propose(table, List.of(), List.of()).omissions())
                .filteredOn(SetupProposal.Omission::leftOut)
                .hasSize(exempt ? 1 : 0);
    }

    @Test
    void rowOfAnUnsupportedProductMakesNoTestServerOfAMachineWithoutAGroup() {
        String table = """
            Server,OS,Patch group
            old,Windows Server 2012 R2,Test
            t1,Windows Server 2025 Standard,Test
            erp,Windows Server 2025 Standard,
            """;
        assertThat(propose(table, List.of(), List.of()).groups())
                .containsExactly(new SetupProposal.PatchGroup("Test", 1));
        assertThat(fleet(table, List.of(), List.of()).policy().rings())
                .extracting(Policy.Ring::name)
                .containsExactly("Test", "others");
    }

    @Test
    void controllersAreRecognisedAfterAnyPrefix() {
        assertThat(propose("Server\nSRVDC01\nnycaddc2\ndcom1\n", List.of(), List.of())
                        .controllers())
                .containsExactly("SRVDC01", "nycaddc2");
    }

    @Test
    void dataCentreInEveryNameMakesNoControllers() {
        assertThat(propose("Server\nweb-dc1\nweb-dc2\nsql-dc1\nsql-dc2\napp-dc1\n", List.of(), List.of())
                        .controllers())
                .isEmpty();
    }

    @Test
    void warningsAreThoseOfApply() {
        SetupProposal proposal = propose("""
                Server,OS,KB,Platform,Window
                a,Windows Server 2025 Standard,KB5000001,,Sat 22:00-04:00
                b,Windows Server 2025 Datacenter: Azure Edition,,azure,Sat 22:00-04:00
                """, List.of(), List.of());

        assertThat(proposal.diagnostics())
                .extracting(Diagnostic::code)
                .contains(DiagnosticCode.KB_NOT_IN_CATALOGUE, DiagnosticCode.AZURE_MAY_PATCH);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    My fleet | UTC          | Sat 22:00 6h    |          | /fleet: "My fleet"
    f        | Europe/Berln | Sat 22:00 6h    |          | /zone: "Europe/Berln"
    f        | UTC          | third Wednesday |          | /window: "third Wednesday"
    f        | UTC          | Sat 22:00 6h    | Saturday | /testWindow: "Saturday"
    f        | UTC          |                 |          | /window: is missing, and the tables have none for lab-1, DC01
    """)
    void faultyAnswerIsNamedInsteadOfALineOfTheWrittenFile(
            String name, String zone, String window, String testWindow, String message) {
        FleetSetup setup = new FleetSetup(name, zone, List.of(), List.of(), window, testWindow, false);
        assertThatThrownBy(() ->
                        setup.propose(List.of(source("a.csv", PLAIN, List.of())), Setups.context(Optional.empty())))
                .hasMessageStartingWith(message);
    }

    @Test
    void tableWithUnknownHeadingsStillShowsItsColumns() {
        SetupProposal proposal = propose("Kiste,Ort\na1,Berlin\na2,Bonn\n", List.of(), List.of());
        assertThat(proposal.problem()).contains("no column with machine names");
        assertThat(proposal.columns())
                .extracting(SetupProposal.TableColumn::heading)
                .containsExactly("Kiste", "Ort");
    }

    private static Fleet fleet(String table, List<String> test, List<String> rings) {
        SetupProposal proposal = propose(table, test, rings);
        assertThat(proposal.problem()).isNull();
        return FleetReader.read(List.of(
                source("fleet.yaml", proposal.fleetFile(), List.of()),
                source("servers.csv", table, proposal.mappings())));
    }

    private static SetupProposal propose(String table, List<String> test, List<String> rings) {
        return new FleetSetup("f", "Europe/Berlin", test, rings, "Sat 22:00-04:00", "Wed 10:00-16:00", true)
                .propose(List.of(source("servers.csv", table, List.of())), Setups.context(Optional.empty()));
    }

    private static Source source(String name, String text, List<String> columns) {
        return new Source(name, () -> new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)), columns);
    }
}
