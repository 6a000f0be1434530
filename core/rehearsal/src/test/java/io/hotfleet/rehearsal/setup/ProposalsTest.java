package io.hotfleet.rehearsal.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hotfleet.domain.InvalidInput;
import io.hotfleet.domain.apply.SetupProposal;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.cluster.Placement;
import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.domain.eligibility.HotpatchAnswer;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.domain.message.SetupText;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.Machine;
import io.hotfleet.inventory.Source;
import io.hotfleet.inventory.reader.FleetReader;
import io.hotfleet.inventory.vendor.VendorFiles;
import io.hotfleet.rehearsal.stress.FleetStress;
import java.nio.file.Path;
import java.time.YearMonth;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What `init --accept-proposals` makes of tables and exports. Patch Tuesday is 12 January 2027.
class ProposalsTest {

    private static final FleetSetup ANSWERS = answers(ServiceAnswers.NONE);
    private static final String VINFO =
            "VM,Powerstate,Template,DNS Name,Guest state,FT State,HA Restart Priority,Cluster,OS according to the configuration file,OS according to the VMware Tools,";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            n01-no-edition           | app01 2022, web01 2019
            n02-rvtools-label        | app01 2019
            n03-rvtools-powered-off  | app01 2019, app02 2019
            n05-answer-makes-cluster | web01 2022, erp01 2022
            n06-reboot-never         | web01 2022, tst01 2022
            n09-rvtools-2022         | app02 2022, web01 2022
            """)
    void proposalsGiveTheServersInService(String file, String servers) {
        Fleet fleet = accepted(table(file));

        assertThat(fleet.machines())
                .map(machine -> machine.name().replace("orv-", "")
                        + machine.facts().shownProduct().replace("windows-server-", " "))
                .containsExactly(servers.split(", ", -1));
        assertThat(fleet.clusters()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "VM,OS according to the VMware Tools\na1,Win2019\nPayroll (old copy),Win2019",
                "[{\"VM\": \"a1\", \"OS according to the VMware Tools\": \"Win2019\"}, {\"VM\": \"Payroll (old copy)\", \"OS according to the VMware Tools\": \"Win2019\"}]"
            })
    void aLabelThatIsNoNameCanBeLeftOut(String export) {
        assertThat(Setups.propose(ANSWERS, export).doubts())
                .map(SetupProposal.Omission::choice)
                .containsExactly("machine=Payroll (old copy)");
        assertThat(accepted(Setups.source("vms.txt", export, "leaveOut=machine=Payroll (old copy)"))
                        .machines())
                .hasSize(1);
    }

    @Test
    void controllersOfAnExportAreKeptApart() {
        assertThat(accepted(table("n04-rvtools-controllers")).groups())
                .map(MachineGroup::machines)
                .contains(List.of("orv-dc01", "orv-dc02"));
    }

    @Test
    void aHostWithTwoOfThreeNodesIsHeld() {
        Fleet fleet = accepted(table("n07-hosts-and-sites"));

        assertThat(fleet.policy().allPlacements())
                .map(Placement::name)
                .containsExactly("orv-hv01", "orv-hv02", "North", "South", "North R1", "South R7");
        assertThat(Setups.plan(fleet, YearMonth.of(2027, 1)).timed())
                .map(UpdatePlan.Entry::name)
                .containsExactlyInAnyOrder("orv-hv02", "orv-sql01", "orv-sql02", "orv-sql03");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Nœud        | pve07  | true
            Knoten      | blade3 | true
            Node        | web1   | true
            Placed      | hv-01  | true
            Node        | node1  | false
            Backup goal | esx01  | false
            """)
    void hostsUnderAnUnknownHeadingAreAQuestion(String heading, String host, boolean asked) {
        String table = "Name,OS,%1$s\ndc1,Win2019,%2$s\ndc2,Win2019,%2$s\nweb1,Win2019,\n".formatted(heading, host);

        assertThat(Setups.propose(ANSWERS, table).questions())
                .filteredOn(question -> question.proposed().contains("runsOn=" + heading))
                .hasSize(asked ? 1 : 0);
        assertThat(accepted(Setups.source("servers.csv", table)).policy().allPlacements())
                .hasSize(asked ? 1 : 0);
    }

    @Test
    void namesUnderAnUnknownHeadingAreProposed() {
        assertThat(accepted(Setups.source("servers.csv", "No,Stage,Item,OS\n1,Prod,a1,Win2019\n2,Prod,a2,Win2019"))
                        .machines())
                .map(Machine::name)
                .containsExactly("a1", "a2");
    }

    @Test
    void stressFindsTheHostOfAnExportThatHasTwoOfThreeNodes() {
        Source cluster = Setups.source("fleet.yaml", """
                defaults: {kb: up-to-date, hotpatching: enabled, window: "saturday 22:00-04:00 Europe/Berlin"}
                clusters: [{name: sql, nodes: 3, witness: cloud}]
                """);
        Fleet fleet = FleetReader.read(List.of(cluster, table("m02-host-column")));

        assertThat(FleetStress.run(
                                fleet,
                                Optional.of(YearMonth.of(2026, 10)),
                                VendorFiles.shipped(),
                                (percent, subject) -> {})
                        .subjects())
                .singleElement()
                .satisfies(sql -> {
                    assertThat(sql.survives()).isFalse();
                    assertThat(sql.failure()).asString().contains("esx01.corp.example");
                    assertThat(sql.freeRemedy().text()).matches("move sql-[12] to esx03.corp.example");
                    assertThat(sql.freeRemedy().survives()).isTrue();
                });
    }

    @Test
    void aLabelDoesNotSpoilTheScheduleBesideIt() {
        assertThat(Setups.plan(accepted(table("n08-schedule-with-label")), YearMonth.of(2027, 1))
                        .timed())
                .map(entry -> entry.start().toString())
                .containsExactly("2027-01-13T09:00:00Z", "2027-01-17T03:00:00Z");
    }

    @ParameterizedTest
    @ValueSource(strings = {"web-sat-3am", "web-3rd-sun-3am", "not-sun-3am"})
    void aLabelThatSaysMoreThanTheScheduleIsNotIgnored(String label) {
        Source table = Setups.source(
                "servers.csv",
                "name,os,config,day_of_week,time_of_day,duration\na1,Win2019," + label + ",Sunday,03:00,3h");

        assertThat(Setups.accepting(ANSWERS, table).fleetFile()).isNull();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Patch window      | Wed 20:00-23:00~Sun 01:00-05:00~Sun 01:00-05:00
            Night,Opens,Closes | Wed,20:00,23:00~Sun,01:00,05:00~Sun,01:00,05:00
            Patch group       | Test~Prod~Manual
            Failover cluster  | sql~sql~
            HA pair           | web~web~
            Annotation        | ~~Do not patch
            Auto patch        | Yes~Yes~No
            Reboot setting    | Always~Always~Never
            Lifecycle         | Live~Live~Planned
            """)
    void addedColumnsMeanTheSameInAnExportAndAPlainTable(String headings, String rows) {
        StringBuilder plain = new StringBuilder("Name,OS," + headings);
        StringBuilder export = new StringBuilder(VINFO + headings + "\ntemplate,poweredOff,True");
        String[] cells = rows.split("~", -1);
        for (int i = 0; i < cells.length; i++) {
            plain.append("\na%d,Win2019,%s".formatted(i, cells[i]));
            export.append(
                    "\nApp %1$d,poweredOn,False,a%1$d.example.test,running,notConfigured,medium,Prod,Win2016,Win2019,%2$s"
                            .formatted(i, cells[i]));
        }

        assertThat(outline(accepted(Setups.source("vInfo.csv", export.toString()))))
                .isEqualTo(outline(accepted(Setups.source("servers.csv", plain.toString()))));
    }

    @Test
    void aCloneThatIsSwitchedOffDoesNotTakeItsOriginalAlong() {
        Source export = Setups.source(
                "vInfo.csv",
                VINFO
                        + "\na1-old,poweredOff,False,a1.example.test,,,,,Win2016,\na1,poweredOn,False,a1.example.test,,,,,Win2019,");

        assertThat(accepted(export).machines())
                .map(machine -> machine.facts().shownProduct())
                .containsExactly("windows-server-2019");
    }

    @Test
    void anotherFileOutranksAnAssumedProduct() {
        Source export = table("n09-rvtools-2022").with(List.of("keep=product=windows-server-2022"));
        Source newer =
                Setups.source("servers.csv", "Name,OS,Build\norv-app02,Windows Server 2025,\norv-web01,,26100.6899");

        assertThat(FleetReader.read(List.of(newer, export)).machines())
                .map(machine -> machine.facts().product())
                .containsExactly("windows-server-2025", "windows-server-2025");
    }

    @Test
    void functionsCoresWitnessesAndAnyTimeAreUnderstood() {
        Fleet fleet = accepted(Setups.source("servers.csv", """
                Name,OS,Function,vCPU,Cluster,Quorum,Window
                fs1,Win2019,File server,4,,,anytime
                n1,Win2019,SQL,8,sql,FSW \\\\FS1\\witness$,Sat 22:00-04:00
                n2,Win2019,SQL,8,SQL,,Sat 22:00-04:00
                """));
        Machine first = fleet.machines().getFirst();

        assertThat(first.facts().roles()).containsExactly("file-server");
        assertThat(first.facts().value(Fact.CORES)).isEqualTo("4");
        assertThat(first.window().resolve().spelled()).startsWith("daily 00:00");
        assertThat(fleet.clusters().getFirst().witnessHost()).isEqualTo("fs1");
    }

    @Test
    void aWitnessStaysUnknownAndARoleRestartsTogetherUntilTheUserAnswers() {
        String table =
                "Name,OS,Role,Cluster,Patch group\nt1,Win2019,,,Test\nn1,Win2019,,sql,Prod\nn2,Win2019,,sql,Prod\nw1,Win2019,Web shop,,Prod\nw2,Win2019,Web shop,,Prod";
        SetupProposal open = Setups.accepting(ANSWERS, Setups.source("servers.csv", table));
        SetupProposal answered =
                Setups.propose(answers(new ServiceAnswers(List.of("SQL=file-share:t1"), List.of("Web shop"))), table);

        assertThat(open.withoutWitness()).containsExactly("sql");
        assertThat(open.proposedGroups()).hasSize(1);
        assertThat(answered.withoutWitness()).isEmpty();
        assertThat(answered.proposedGroups()).isEmpty();
        assertThat(Setups.fleet(answered, table).related()).containsExactlyInAnyOrder("t1", "w1", "w2");
        for (String wrong : List.of("sql", "sql=tape", "other=cloud", "sql=file-share:n1")) {
            assertThatThrownBy(() -> Setups.propose(answers(new ServiceAnswers(List.of(wrong), List.of())), table))
                    .isInstanceOf(InvalidInput.class)
                    .hasMessageContaining(wrong);
        }
    }

    @Test
    void environmentsBecomeRingsAndATestServerIsNoStandIn() {
        Source table = Setups.source(
                "servers.csv",
                "Name,OS,Role,Environment\nm1,Win2019,mail,prod\nm2,Win2019,mail,prod\nm3,Win2019,mail,dev");

        SetupProposal proposal = Setups.accepting(answers(new ServiceAnswers(List.of(), List.of("mail"))), table);

        assertThat(proposal.groups()).map(SetupProposal.PatchGroup::name).containsExactly("dev", "prod");
        assertThat(Setups.fleet(proposal, table).related()).containsExactlyInAnyOrder("m1", "m2");
    }

    @Test
    void nodesOfAnUnnamedClusterAreKeptApartAndNoPilotIsClaimed() {
        Source table = Setups.source(
                "servers.csv",
                "Name;OS;Role\ns1;Win2019;primary, cluster node 1\ns2;Win2019;secondary, cluster node 2");

        assertThat(accepted(table).related()).containsExactlyInAnyOrder("s1", "s2");
        assertThat(Setups.accepting(ANSWERS, table).notes()).noneMatch(note -> note.is(SetupText.PILOTS_ARE));
    }

    private static List<?> outline(Fleet fleet) {
        return List.of(
                fleet.groups(),
                Setups.plan(fleet, YearMonth.of(2027, 1)).timed().stream()
                        .map(entry -> Arrays.asList(entry.name(), entry.cluster(), entry.ring(), entry.start()))
                        .toList());
    }

    private static FleetSetup answers(ServiceAnswers services) {
        return new FleetSetup(
                "f",
                "UTC",
                List.of(),
                GroupOrder.SUGGESTED,
                "saturday 22:00-04:00",
                null,
                false,
                HotpatchAnswer.NO,
                null,
                services);
    }

    static Fleet accepted(Source table) {
        SetupProposal proposal = Setups.accepting(ANSWERS, table);
        assertThat(proposal.questions()).isEmpty();
        assertThat(proposal.windows()).allMatch(text -> Window.parse(text).name() == null);
        return Setups.fleet(proposal, table);
    }

    static Source table(String name) {
        return Source.of(Path.of("src/test/resources/tables", name + ".csv"));
    }
}
