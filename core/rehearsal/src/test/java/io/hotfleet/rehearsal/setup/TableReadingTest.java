package io.hotfleet.rehearsal.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hotfleet.domain.apply.SetupProposal;
import io.hotfleet.domain.apply.SetupProposal.Omission;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.eligibility.Eligibility;
import io.hotfleet.domain.eligibility.HotpatchAnswer;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.Machine;
import io.hotfleet.inventory.Source;
import io.hotfleet.inventory.reader.FleetReader;
import io.hotfleet.inventory.vendor.VendorFiles;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.dhatim.fastexcel.Workbook;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The set-up, `apply` and a later upload read a table alike.
class TableReadingTest {
    private static final String FIRST = """
            Asset,OS,Patch group,Window
            t1,Windows Server 2025 Standard,Test,Wed 19:00-23:00
            a1,Windows Server 2025 Standard,Wave 1,Sat 22:00-04:00
            a2,Windows Server 2025 Standard,Wave 1,Sat 22:00-04:00
            b1,Windows Server 2019 Standard,Wave 2,Mon 20:00-23:00
            odd,Windows Server 2019 Standard,Wave 2,TBC
            scada,Windows Server 2016 Standard,Manual,by arrangement
            """;
    private static final FleetSetup SURVEY = new FleetSetup("f", null, List.of(), List.of(), null, null, false);

    @Test
    void allDoubtfulRowsAreListedTogether() {
        SetupProposal proposal = Setups.propose(Setups.in("UTC"), """
                Server,OS,Patch group,Cluster,Window
                t1,Windows Server 2025 Standard,Test,,Wed 19:00-23:00
                bad name,Windows Server 2025 Standard,Prod,,Sat 22:00-04:00
                ,Windows Server 2025 Standard,Prod,,Sat 22:00-04:00
                later,Windows Server 2025 Standard,Prod,,to be agreed 2
                vague,Windows Server,Prod,,Sat 22:00-04:00
                n1,Windows Server 2025 Standard,Manual,cl,Sat 22:00-04:00
                n2,Windows Server 2025 Standard,Prod,cl,Sat 22:00-04:00
                p1,Windows Server 2025 Standard,Prod,,Sat 22:00-04:00
                """);

        assertThat(proposal.fleetFile()).isNull();
        assertThat(proposal.doubts())
                .extracting(Omission::subject)
                .containsExactlyInAnyOrder("bad name", "", "later", "vague", "n2");
    }

    @Test
    void nodeIsNeverMovedToTheWindowOfItsPartner() {
        SetupProposal proposal = Setups.propose(Setups.in("UTC"), """
                Server,OS,Cluster,Window
                n1,Windows Server 2025 Standard,cl,Sat 22:00-04:00
                n2,Windows Server 2025 Standard,cl,Sun 22:00-04:00
                """);

        assertThat(proposal.problem()).startsWith("n2 has the window");
    }

    @Test
    void splitClustersAndRepeatedRowsAreListedWithTheOtherDoubts() {
        SetupProposal proposal = Setups.propose(Setups.in("UTC"), """
                Server,OS,Patch group,Cluster,Window
                t1,Windows Server 2025 Standard,Test,,Wed 19:00-23:00
                a1,Windows Server 2025 Standard,A,hv,Sat 22:00-04:00
                a2,Windows Server 2025 Standard,A,hv,Sat 22:00-04:00
                a3,Windows Server 2025 Standard,B,hv,Sat 22:00-04:00
                b1,Windows Server 2025 Standard,A,sql,Sat 22:00-04:00
                b2,Windows Server 2025 Standard,B,sql,Sun 22:00-04:00
                odd,Windows Server 2025 Standard,B,,TBC
                twice,Windows Server 2025 Standard,A,,Sat 22:00-04:00
                twice,Windows Server 2025 Standard,B,,Sun 22:00-04:00
                """);

        assertThat(proposal.doubts())
                .extracting(Omission::subject)
                .containsExactlyInAnyOrder("a3", "b1", "b2", "odd", "twice");
    }

    @Test
    void controllerWhoseRoleIsWrittenOtherwiseIsKnownByItsName() {
        String table = """
                Host,OS,Role,Patch Grp,Window
                t1,Windows Server 2025 Standard,Web,Test,Wed 19:00-23:00
                NW-DC01,Windows Server 2025 Standard,Domain Controller,Prod,Sat 22:00-04:00
                NW-DC02,Windows Server 2025 Standard,DC,Prod,Sat 22:00-04:00
                NW-DC03,Windows Server 2025 Standard,AD / DNS,Prod,Sat 22:00-04:00
                """;

        Fleet fleet = Setups.fleet(Setups.propose(Setups.in("UTC"), table), table);

        assertThat(fleet.groups()).singleElement().satisfies(group -> assertThat(group.machines())
                .containsOnly("NW-DC01", "NW-DC02", "NW-DC03"));
        assertThat(Setups.propose(Setups.in("UTC"), table).fleetFile()).contains("ring=Patch Grp");
    }

    @Test
    void exactCopyOfARowCostsNoServer() {
        String table = """
                Host,OS Ver,WSFC,Wave,Maint. slot
                t1,Windows Server 2025 Standard,,Test,Wed 19:00-23:00
                WEB,Windows Server 2019 Standard,,Wave 1,Sat 22:00-04:00
                n1,Windows Server 2025 Standard,sql,Wave 1,Sat 22:00-04:00
                n2,Windows Server 2025 Standard,sql,Wave 1,Sat 22:00-04:00
                web,Windows Server 2019 Standard,,wave 1,Sat 22:00-04:00
                """;

        Fleet fleet = Setups.fleet(Setups.propose(Setups.in("UTC"), table), table);

        assertThat(fleet.machines())
                .extracting(machine -> machine.name() + " " + machine.facts().product() + " " + machine.cluster())
                .containsExactlyInAnyOrder(
                        "t1 windows-server-2025 null",
                        "WEB windows-server-2019 null",
                        "n1 windows-server-2025 sql",
                        "n2 windows-server-2025 sql");
        assertThat(fleet.diagnostics()).anyMatch(warning -> warning.code() == DiagnosticCode.ROW_REPEATED);
    }

    @ParameterizedTest
    @CsvSource({"WEB,2019,Test", "web,2019,Test", "web,2016,Prod"})
    void repeatedRowThatDiffersIsOneDoubt(String name, String version, String group) {
        SetupProposal proposal = Setups.propose(Setups.in("UTC"), """
                Server,OS,Patch group,Window
                t1,Windows Server 2025 Standard,Test,Sat 22:00-04:00
                p1,Windows Server 2025 Standard,Prod,Sat 22:00-04:00
                WEB,Windows Server 2019 Standard,Prod,Sat 22:00-04:00
                %s,Windows Server %s Standard,%s,Sat 22:00-04:00
                """.formatted(name, version, group));

        assertThat(proposal.doubts()).extracting(Omission::subject).containsExactly(name);
        assertThat(proposal.omissions()).isEqualTo(proposal.doubts());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Status          | Decommissioned                    | true
            Auto Patch      | No                                | true
            Reboot          | Manual                            | true
            Excluded        | Yes                               | true
            Notes           | DO NOT PATCH - vendor appliance   | true
            Bemerkung       | nicht patchen!                    | true
            Auto Patch      | Yes                               | false
            Last patched    | Never                             | false
            Reboot pending  | No                                | false
            Notes           | Do not reboot before its database | false
            Notes           | replaces a decommissioned server  | false
            """)
    void cellThatExemptsItsRowLeavesItOutUnlessItIsKept(String heading, String cell, boolean exempt) {
        String table = """
                Server,OS,Window,%s
                a,Windows Server 2019 Standard,Sat 22:00-04:00,
                b,Windows Server 2019 Standard,Sat 22:00-04:00,%s
                """.formatted(heading, cell);
        String choice = "cell=" + heading + ": " + cell;
        SetupProposal proposal = Setups.propose(Setups.in("UTC"), table);

        assertThat(proposal.omissions())
                .isEqualTo(exempt ? List.of(new Omission(choice, true, null, List.of("b"))) : List.of());
        assertThat(Setups.fleet(proposal, table).machines()).hasSize(exempt ? 1 : 2);
        assertThat(later(Policy.DEFAULT, table).diagnostics())
                .filteredOn(warning -> warning.code() == DiagnosticCode.EXEMPT_MACHINES_UPDATED)
                .hasSize(exempt ? 1 : 0);
        assertThat(Setups.fleet(Setups.propose(Setups.in("UTC"), table, "keep=" + choice), table)
                        .machines())
                .hasSize(2);
    }

    @Test
    void oneAnswerSettlesEveryServer2022WithoutAnEditionAlsoInLaterTables() {
        String table = """
                Server,OS,Window
                a,Windows Server 2022,Sat 22:00-04:00
                b,Windows Server 2022 Datacenter: Azure Edition,Sat 22:00-04:00
                """;
        assertThat(Setups.propose(Setups.in("UTC"), table).withoutEdition()).containsExactly("a");

        Fleet fleet = Setups.fleet(Setups.propose(Setups.in("UTC"), table, "keep=product=windows-server-2022"), table);

        assertThat(later(fleet.statedPolicy().ofNewFleet(), table).machines())
                .noneMatch(machine -> machine.facts().isProductOpen())
                .extracting(machine -> machine.facts().product())
                .containsExactly("windows-server-2022", "windows-server-2022-azure-edition");
    }

    @Test
    void fleetFileNamesWhatIsLeftOutAndIsEnoughToReadTheTable() {
        assertThat(Setups.propose(Setups.in("UTC"), FIRST, "name=Asset").doubts())
                .extracting(Omission::choice)
                .containsExactly("machine=odd");
        SetupProposal proposal = first();

        assertThat(Setups.fleet(proposal, FIRST).machines())
                .extracting(Machine::name)
                .containsExactly("t1", "a1", "a2", "b1");
        assertThat(Diagnostic.messages(proposal.diagnostics()))
                .contains("The patch group \"Manual\" is left out: scada", "These rows are left out: odd");
    }

    @Test
    void laterTableIsReadAsTheFleetRemembers() {
        Fleet later = later(live(), """
                Asset,OS,Update ring,Window
                t2,Windows Server 2025 Standard,test,Wed 19:00-23:00
                b2,Windows Server 2025 Standard,Wave2,
                a2,Windows Server 2025 Standard,Wave 2,Mon 20:00-23:00
                odd,Windows Server 2019 Standard,Wave 2,TBC
                plant,Windows Server 2016 Standard,Do not patch,Sun 01:00-05:00
                """);

        assertThat(later.machines()).extracting(Machine::name).containsExactly("t2", "b2", "a2");
        assertThat(later.policy().rings())
                .extracting(Policy.Ring::assigned)
                .containsExactly(List.of("t1", "t2"), List.of("a1"), List.of("b1", "a2", "b2"));
        assertThat(later.statedPolicy().tables())
                .usingRecursiveComparison()
                .ignoringFields("found.leftOut")
                .isEqualTo(live().tables());
        assertThat(later.statedPolicy().tables().found().leftOut()).contains("odd", "plant");
    }

    @Test
    void laterControllerIsRecognisedByItsName() {
        assertThat(later(live(), "Asset,OS,Patch group\nmuc-dc03,Windows Server 2025 Standard,Wave 2\n")
                        .machines())
                .singleElement()
                .satisfies(machine -> assertThat(machine.facts().roles()).containsExactly("domain-controller"));
    }

    @Test
    void laterServerWithALateWindowDelaysNoRing() {
        Fleet later = later(live(), """
                Asset,OS,Patch group,Window
                late,Windows Server 2025 Standard,Wave 1,last Sunday 02:00-06:00
                soon,Windows Server 2025 Standard,Wave 1,Sunday 02:00-06:00
                """);

        assertThat(later.policy().rings())
                .extracting(Policy.Ring::assigned)
                .containsExactly(List.of("t1"), List.of("a1", "a2", "soon"), List.of("b1", "late"));
        assertThat(later.conflicts()).anyMatch(warning -> warning.matches("These machines join ring Wave-2.*: late"));
    }

    @Test
    void laterServersTakeTheAnswerAboutAzureFromTheCommandOrTheirCell() {
        String table = """
                Asset,OS,Patch group,Hotpatch
                c1,Windows Server 2025 Standard,Wave 1,
                c2,Windows Server 2025 Standard,Wave 1,nein
                """;

        assertThat(later(live(), table).machines())
                .extracting(machine -> HotpatchAnswer.isMissing(machine.facts()))
                .containsExactly(true, false);
        assertThat(later(live(), table, HotpatchAnswer.YES.choice()).machines())
                .extracting(
                        machine -> Eligibility.decide(machine.facts()).status().name())
                .containsExactly("ELIGIBLE", "BLOCKED");
    }

    @Test
    void ringHasTheMostFrequentWindowOfItsGroupAndNeverTheAnswer() {
        String table = """
                Server,OS,Patch group,Window
                t1,Windows Server 2019 Standard,Test,Wed 19:00-23:00
                a1,Windows Server 2019 Standard,A,Fri 19:00-23:00
                a2,Windows Server 2019 Standard,A,Fri 19:00-23:00
                a3,Windows Server 2019 Standard,A,Fri 20:00-23:00
                a4,Windows Server 2019 Standard,A,Fri 21:00-23:00
                b1,Windows Server 2019 Standard,B,Sun 19:00-23:00
                b2,Windows Server 2019 Standard,B,Sun 20:00-23:00
                c1,Windows Server 2019 Standard,C,
                """;
        FleetSetup answers = new FleetSetup("f", "UTC", List.of(), List.of(), "Tue 01:00-05:00", null, false);

        assertThat(Setups.fleet(Setups.propose(answers, table), table).policy().ringWindows())
                .containsEntry("A", "friday 19:00 4h")
                .containsOnlyKeys("Test", "A", "C");
    }

    @Test
    void mergedCellsApplyToAllTheirRowsAndAStruckRowIsLeftOut() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (Workbook workbook = new Workbook(bytes, "test", null)) {
            var sheet = workbook.newWorksheet("Servers");
            List<String> rows = List.of(
                    "Server,OS,Window", "a,Win 2019,Sat 22:00-04:00", "b,Win 2019", "c,Win 2019", "old,Win 2019");
            for (int row = 0; row < rows.size(); row++) {
                String[] cells = rows.get(row).split(",", -1);
                for (int column = 0; column < cells.length; column++) {
                    sheet.value(row, column, cells[column]);
                }
            }
            sheet.range(1, 2, 2, 2).merge();
            sheet.style(4, 0).strikethrough().set();
        }
        List<Source> files = List.of(new Source("s.xlsx", () -> new ByteArrayInputStream(bytes.toByteArray())));
        SetupProposal proposal = SURVEY.propose(files, Setups.context(Optional.empty()));

        assertThat(proposal.omissions())
                .containsExactly(new Omission("cell=strikethrough", true, null, List.of("old")));
        assertThat(FleetReader.read(files).machines())
                .filteredOn(machine -> machine.window() != null)
                .extracting(Machine::name)
                .containsExactly("a", "b");
    }

    @Test
    void fleetOfAnEarlierReleaseGetsNoExemptServerEither() {
        Fleet later = later(
                live().with(PolicySetting.TABLES, null),
                "Server,OS,Patch group\nt2,Windows Server 2025 Standard,Test\nx,Windows Server 2025 Standard,Never\n");

        assertThat(later.machines()).extracting(Machine::name).containsExactly("t2");
        assertThat(later.policy().rings().getFirst().assigned()).contains("t2");
    }

    @Test
    void newGroupOfALaterTableIsNoDoubtBecauseItGetsARing() {
        SetupProposal proposal = SURVEY.propose(
                List.of(
                        Setups.source(
                                "later.csv",
                                "Asset,OS,Patch group\nc1,Windows Server 2025 Standard,Wave 9\nt2,Windows Server 2025 Standard,Test\n")),
                Setups.context(Optional.of(live())));

        assertThat(proposal.doubts()).isEmpty();
        assertThat(proposal.machines()).isEqualTo(2);
    }

    @Test
    void rowThatWasLeftOutCanBeKeptLater() {
        Fleet later = later(live(), FIRST.replace("TBC", "Mon 20:00-23:00"), "keep=machine=ODD");

        assertThat(later.machines()).extracting(Machine::name).contains("odd");
        assertThat(later.statedPolicy().tables().leaveOut()).containsExactly("auto");
    }

    @Test
    void newWindowOfAWholeGroupMovesItsRing() {
        assertThat(later(live(), FIRST.replace("Sat 22", "Fri 22"))
                        .statedPolicy()
                        .ringWindows())
                .containsOnlyKeys("Wave-1");
        assertThat(later(live(), FIRST.replaceFirst("Sat 22", "Fri 22"))
                        .statedPolicy()
                        .ringWindows())
                .isNull();
    }

    @Test
    void misspelledChoiceIsRefused() {
        assertThatThrownBy(() -> later(live(), FIRST, "leaveOut=machine=a11")).hasMessageContaining("matches nothing");
    }

    @Test
    void exemptGroupGetsARingOnRequest() {
        String table = FIRST.replaceAll("TBC|by arrangement", "Mon 20:00-23:00");

        for (SetupProposal proposal : List.of(
                Setups.propose(Setups.in("UTC"), table, "name=Asset", "keep=group=manual"),
                Setups.propose(Setups.in("UTC", "Test", "Wave 1", "Wave 2", "Manual"), table, "name=Asset"))) {
            assertThat(Setups.fleet(proposal, table).machines())
                    .extracting(Machine::name)
                    .contains("scada");
        }
    }

    @Test
    void exemptGroupBesideAHandWrittenFileIsWarnedOf() {
        Fleet fleet = later(Policy.DEFAULT, "Server,OS,Patch group\nx,Windows Server 2025 Standard,Do not patch\n");

        assertThat(fleet.diagnostics())
                .filteredOn(Diagnostic::comesFirst)
                .singleElement()
                .extracting(Diagnostic::machines)
                .isEqualTo(List.of("x"));
    }

    @ParameterizedTest
    @CsvSource({"Decommissioned,1", "Retired 2026,1", "Stillgelegt,1", "Do not patch,1", "Old,1", "Oldenburg,2", "DMZ,2"
    })
    void sheetOfRetiredServersIsLeftOut(String name, int machines) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (Workbook workbook = new Workbook(bytes, "test", null)) {
            for (String title : List.of(name, "Servers")) {
                var sheet = workbook.newWorksheet(title);
                sheet.value(0, 0, "Server");
                sheet.value(0, 1, "OS");
                sheet.value(1, 0, "srv" + title.length() + title.charAt(1));
                sheet.value(1, 1, "Windows Server 2025 Standard");
            }
        }
        Source.Opener content = () -> new ByteArrayInputStream(bytes.toByteArray());
        SetupProposal proposal =
                SURVEY.propose(List.of(new Source("s.xlsx", content)), Setups.context(Optional.empty()));

        assertThat(proposal.machines()).isEqualTo(machines);
        assertThat(proposal.omissions()).filteredOn(Omission::leftOut).hasSize(2 - machines);
        assertThat(SURVEY.propose(
                                List.of(new Source("s.xlsx", content, List.of("keep=sheet=" + name))),
                                Setups.context(Optional.empty()))
                        .machines())
                .isEqualTo(2);
    }

    private static SetupProposal first() {
        return Setups.propose(Setups.in("UTC"), FIRST, "name=Asset", "leaveOut=machine=odd");
    }

    private static Policy live() {
        return Setups.fleet(first(), FIRST).statedPolicy().ofNewFleet();
    }

    private static Fleet later(Policy live, String table, String... choices) {
        return FleetReader.withAllQuestions(
                List.of(Setups.source("later.csv", table, choices)), VendorFiles.shipped(), name -> live);
    }
}
