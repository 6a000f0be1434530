package io.hotfleet.rehearsal.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hotfleet.assessment.Assessments;
import io.hotfleet.domain.apply.SetupProposal;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.fleet.ColumnQuestion;
import io.hotfleet.domain.fleet.ColumnQuestion.Topic;
import io.hotfleet.domain.fleet.DeclaredPolicy;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.fleet.TableFindings;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.domain.message.SetupText;
import io.hotfleet.inventory.Fleet;
import io.hotfleet.inventory.FleetInvalid;
import io.hotfleet.inventory.Machine;
import io.hotfleet.inventory.Source;
import io.hotfleet.inventory.reader.FleetReader;
import io.hotfleet.inventory.vendor.VendorFiles;
import io.hotfleet.report.check.CheckReport;
import io.hotfleet.report.check.CheckSections;
import io.hotfleet.report.check.ComplianceReport;
import io.hotfleet.report.check.ComplianceSections;
import java.time.Instant;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tables whose columns Hotfleet has no heading for. `~` separates rows, and Patch Tuesday is 12 January 2027.
@Tag("thorough")
class ColumnQuestionsTest {
    /// So that each server gets its first window.
    private static final String ONE_RING = "policy: {rings: [{name: all, share: 100%}]}";

    private static final String OS = "Windows Server 2022 Standard";
    private static final String SATURDAY = "Sat 20:00-04:00";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        day_of_week,count_of_week,hours | Thursday,3,20:00 - 22:00~Friday,4,22:00 - 00:00 | true | 21T20:00 22T22:00
        Bucket,PlusDays,StartHour,StartMinute,HourDuration,MinuteDuration | Early,6,21,30,3,0~Late,11,22,15,4,30 | true | 18T21:30 23T22:15
        Occurrence,Weekday,Start,End,Time zone | Last,Thursday,19:00,23:00,UTC | false | 28T19:00
        Night,Opens,Closes | Sat,10 PM,2 AM~Sun,1 AM,5 AM | true | 16T22:00 17T01:00
        Night,Opens,Closes | Sat,0.9166666666666666,0.125~Sun,0.75,0.875 | true | 16T22:00 17T18:00
        When,At,For | 3rd Wed,21:00,4h | true | 20T21:00
        Lag,Slot | PT+3,20:00-23:00~PT+10,20:00-23:00 | true | 15T20:00 22T20:00
        Agreed | Sun 02:00 4h~Friday 22:00 3h | true | 17T02:00 15T22:00
        Window,Wk | Sat 22:00-04:00,W4~Sat 22:00-04:00,W3 | false | 23T22:00 16T22:00
        Night,StartHour,EndHour | Friday,20,23 | true | 15T20:00
        """)
    void proposedAnswerGivesTheAgreedWindows(String headings, String rows, boolean refused, String starts) {
        String table = table(headings, rows);

        assertThat(questions(table)).map(ColumnQuestion::topic).containsExactly(Topic.WINDOW);
        assertThat(outcome(table).contains("looks like part")).isEqualTo(refused);
        assertThat(starts(answered(table))).isEqualTo(starts);
        assertThat(questions(table, questions(table).getFirst().no().toArray(String[]::new)))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        Jour,Heure | Samedi,22h00~Dimanche,02h00
        Expression | cron(0 2 ? * SUN#3 *)
        Tag value | Prod_Sat_2200~Test_Wed_2000
        Night | Saturday~Sunday
        Wed,Sat | x,~,x
        Dag,Tijd | za,22:00-02:00
        DayOfMonth,Opens,Closes | 15,20:00,23:00
        """)
    void scheduleThatCannotBeReadIsRefusedWithoutAProposal(String headings, String rows) {
        assertThat(outcome(table(headings, rows)))
                .contains("looks like part", "cannot be read as a maintenance window");
        assertThat(questions(table(headings, rows)))
                .flatMap(ColumnQuestion::proposed)
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        RebootGroup | 1~2~3 | order=RebootGroup
        Startreihenfolge | 10~20~last | order=Startreihenfolge
        Wave | Wave 1~Wave 2 | order=Wave
        Wait for | ~srv-1~srv-2 | order=Wait for
            Can reboot | yes~no | leaveOut=cell=Can reboot: no
            Patched by | IT~Vendor | leaveOut=cell=Patched by: Vendor
            Sequence,Window | 1,Sat 22:00-04:00~2,Sat 22:00-03:00 | order=Sequence
            Priority | 1~2~2 | ignore=Priority
        operational_status | Operational~Non-Operational | leaveOut=cell=operational_status: Non-Operational
        Statut | En production~En stock | leaveOut=cell=Statut: En stock
        Phase | Active~Active~Zombie | keep=cell=Phase: Zombie
        In service | Yes~No | leaveOut=cell=In service: No
        Usage | Payroll~Intranet~Powered off | leaveOut=cell=Usage: Powered off
        Cluster / HA Pair | SQL farm~SQL farm~- | neverTogether=Cluster / HA Pair
        Side | Active~Passive | neverTogether=Side
        Patch status | Done~Excluded | leaveOut=cell=Patch status: Excluded
            Jan | x~skip | leaveOut=cell=Jan: skip
            VIP | 10.0.0.50~10.0.0.50~ | neverTogether=VIP
        Clustered | Yes~Yes~N | neverTogether=Clustered
        SQL cluster | CL1~CL1~ | cluster=SQL cluster
        Other half | srv-2~srv-1~ | neverTogether=Other half
        Function | SQL cluster node 1~SQL cluster node 2~IIS | partnerNotes=Function
        Role | Exchange DAG member~Exchange DAG member | partnerNotes=Role
        Notes | Node of cluster FSCL01~FSCL01 cluster (passive) | clusterNotes=Notes
        Notes | Do not reboot at the same time as srv-2~ | partnerNotes=Notes
        Cluster | ESX-01~ESX-01 | hypervisor=Cluster
        Cluster,vCPUs | a,4~a,4~a,4~a,4~a,4 | confirm=Cluster
        Level | 20348.6016~20348.5870 | build=Level
        Required level | 20348.6016 | ignore=Required level
        """)
    void doubtfulColumnIsOneQuestionThatEitherAnswerEnds(String headings, String rows, String proposed) {
        String table = table(headings, rows);

        assertThat(questions(table)).singleElement().satisfies(question -> {
            assertThat(question.proposed()).containsExactly(proposed);
            assertThat(questions(table, question.yes().toArray(String[]::new))).isEmpty();
            assertThat(questions(table, question.no().toArray(String[]::new))).isEmpty();
            assertThat(starts(read(table, Policy.DEFAULT, question.no().toArray(String[]::new))))
                    .isEqualTo(outcome(table));
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        IP,Owner,Country,State | 10.0.0.1,Sun Li,FR,TX~10.0.0.2,Jo Friday,SA,CA
        CPUs,Sockets,RAM (GB),Tier,NICs | 1,1,4,1,1~2,2,8,2,2
        Checked,Purchased,Seen at | Wed 30 Dec 2026 08:15:00,2019-03-01,08:12:03~Thu 31 Dec 2026 09:00:00,2022-01-01,09:41:10
        Backup,Backup status,Antivirus | Daily,Failed,Active~Weekly,Success,Inactive
        Environment,Status,Patch status | Production,Active,Pending~Test,Active,Compliant
        ESX cluster,Clustered,HA partner | Prod,N,-~Prod,N,-
        Description,WSUS server | Runs on VMware cluster PROD01,srv-2~Runs on VMware cluster PROD01,srv-2
        Description,SQL | Same setup as srv-2,2019~Witness for cluster CL01,2022
        Cluster,vCPUs | sql,4~sql,4
        Customer,Purchase order | Contoso AG,12~Contoso AG,13
        Cluster,Notes | sql,Cluster SQL01~sql,Cluster SQL01
        """)
    void harmlessColumnsRaiseNoQuestion(String headings, String rows) {
        assertThat(questions(table(headings, rows))).isEmpty();
        assertThat(questions(table(
                        headings + ",Window",
                        (rows + "~").replace("~", "," + SATURDAY + "~").replaceFirst("~$", ""))))
                .isEmpty();
    }

    @Test
    void aZoneBesideWindowsWithoutOneIsAskedAbout() {
        assertThat(starts(answered(table("Window,Site TZ", "Sat 10:00-14:00,Eastern~Sat 10:00-14:00,Pacific"))))
                .isEqualTo("16T15:00 16T18:00");
        assertThat(questions(table("Site TZ", "Eastern~Pacific"))).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Knoten von HVCL1~Knoten von HVCL1", "Node 1 of cluster CL01~CL01 passive node"})
    void aRemarkNamesAClusterWithoutThatWord(String rows) {
        assertOneAtATime(plan(answered(table("Remarks", rows))));
    }

    @ParameterizedTest
    @CsvSource({"Comments, decom 11/2026", "Außer Betrieb seit, 30.06.2026"})
    void aSignOfRetirementIsQuoted(String heading, String cell) {
        assertThat(Diagnostic.messages(
                        read(table(heading, "~" + cell), Policy.DEFAULT).diagnostics()))
                .anyMatch(text -> text.contains(cell + "\" (srv-2)"));
    }

    @Test
    void sitesWithDifferentClocksAreAskedAbout() {
        String rows = "Sat 10:00-14:00,%s~Sat 10:00-14:00,%s";

        String local = table("Agreed (local),Site", rows.formatted("London", "New York"));
        assertThat(questions(local, "window=Agreed (local)"))
                .flatMap(ColumnQuestion::proposed)
                .containsExactly("zone=Site");
        assertThat(starts(read(local, Policy.DEFAULT, "window=Agreed (local)", "zone=Site")))
                .isEqualTo("16T10:00 16T15:00");
        assertThat(questions(table("Window,Site", rows.formatted("London", "New York"))))
                .singleElement()
                .satisfies(question -> assertThat(question.proposed()).containsExactly("ignore=Site"));
        assertThat(questions(table("Window,Site", rows.formatted("Berlin", "Paris"))))
                .map(ColumnQuestion::topic)
                .doesNotContain(Topic.ZONE);
    }

    @ParameterizedTest
    @CsvSource({
        "Notes, Vendor patches this one, true",
        "Compliance, Fully patched, false",
        "Q7, 28.01.2027, true",
        "Warranty, 28.01.2027, false",
        "Backup, daily 22:00-23:30, true",
        "Backup, daily 18:00-20:00, false"
    })
    void whatSinglesOutAServerIsQuoted(String heading, String cell, boolean quoted) {
        String table = table("Window," + heading, (SATURDAY + ",~").repeat(3) + SATURDAY + "," + cell);

        assertThat(read(table, Policy.DEFAULT).conflicts().stream()
                        .anyMatch(line -> line.contains(cell + "\" (srv-4)")))
                .isEqualTo(quoted);
    }

    @Test
    void primaryAndSecondaryAreKeptApart() {
        assertOneAtATime(plan(answered(table("HA role", "Primary~Secondary~Primary~Secondary"))));
    }

    @Test
    void resultsDoNotHideTheOtherColumnsOfATableOfMachines() {
        assertThat(answered(table("Patched with,Result,Status", "KB5133464,Success,Active~KB5133464,Success,Planned"))
                        .machines())
                .map(machine -> machine.facts().kb())
                .containsExactly("KB5133464");
    }

    @Test
    void guestsOfAHypervisorFormNoCluster() {
        Fleet fleet = answered(
                "Name,Status,Cluster,Platform,VCPUs\napp01,Active,prod-a,%1$s,4.00\ncrm01,Active,prod-a,%1$s,4.00\nhr01,Planned,prod-a,%1$s,4.00"
                        .formatted(OS));

        assertThat(fleet.clusters()).isEmpty();
        assertThat(fleet.machines()).map(Machine::name).containsExactly("app01", "crm01");
    }

    @Test
    void stateFarDownIsAskedAboutAndLaterTablesFollowTheAnswer() {
        String table = table("operational_status", "Operational~".repeat(300) + "Retired~Non-Operational");
        Policy live = answered(table).statedPolicy().ofNewFleet();

        assertThat(questions(table).getFirst().example()).isEqualTo("\"Non-Operational\" (srv-302)");
        assertThat(answered(table).machines()).hasSize(300);
        Fleet later = read(table("operational_status", "Non-Operational~DR Standby~Operational"), live);
        assertThat(later.machines()).map(Machine::name).containsExactly("srv-2", "srv-3");
        assertThat(open(later))
                .flatMap(ColumnQuestion::proposed)
                .containsExactly("keep=cell=operational_status: DR Standby");
    }

    @Test
    void aColumnThatTheUserMapsAsStatesLeavesOutEveryUnknownWord() {
        String table = table("operational_status", "Ready~DR Standby~Operational");

        assertThat(read(table, Policy.DEFAULT, "state=operational_status", "keep=cell=operational_status: DR Standby")
                        .machines())
                .map(Machine::name)
                .containsExactly("srv-2", "srv-3");
    }

    @Test
    void orderHoldsOnlyWithinAWindowAndFollowsLaterTables() {
        String table = table("RebootGroup,Window", "1,%1$s~2,%1$s~3,%1$s~2,Wed 20:00-23:00".formatted(SATURDAY));
        List<UpdatePlan.Entry> plan = plan(answered(table));

        assertThat(plan).map(UpdatePlan.Entry::name).containsExactly("srv-4", "srv-1", "srv-2", "srv-3");
        assertOneAtATime(plan);

        Policy first = answered(table).statedPolicy().ofNewFleet();
        Policy.Order own = new Policy.Order(List.of("srv-4"), List.of("srv-3"));
        Policy live = first.with(
                PolicySetting.ORDER,
                Stream.concat(Stream.of(own), first.orders().stream()).toList());
        assertThat(read(table, live).statedPolicy().appliedTo(live, DeclaredPolicy.NONE))
                .isEqualTo(live);
        assertThat(read(table("RebootGroup", "3"), live).statedPolicy().order())
                .containsExactly(own, new Policy.Order(List.of("srv-2"), List.of("srv-1", "srv-3")));
        assertThat(read(table, live, "ignore=RebootGroup").statedPolicy().order())
                .containsExactly(own);
        assertThatThrownBy(() -> read(table("RebootGroup", "soon"), live))
                .hasMessageContainingAll("srv-1", "servers.csv:2", "soon");
        assertThatThrownBy(() -> read(table, live, "order=RebotGroup")).hasMessageContaining("no table has");
    }

    @Test
    void theWindowIsFoundBesideHoursOfUse() {
        String table = table("Geschäftszeiten,Wartung,Peak", "Mo-Fr 07:00-18:00,Mi 19-23 Uhr,Mo-Fr 8-17 Uhr");

        assertThat(outcome(table)).doesNotContain("cannot be read");
        assertThat(starts(answered(table))).isEqualTo("13T19:00");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Agreed | Mon-Fri 08:00-18:00",
                "No reboots during | Sat 20:00-23:00",
                "Old window,New window | Sat 20:00-23:00,Sun 20:00-23:00"
            })
    void otherHoursAreNeverProposedAsTheWindow(String headings, String row) {
        assertThat(outcome(table(headings, row))).contains("looks like part").doesNotContain("cannot be read");
        assertThat(questions(table(headings, row)))
                .isNotEmpty()
                .flatMap(ColumnQuestion::proposed)
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"Wait for, srv-2; srv-3~srv-3~", "Reboot before, ~srv-1~srv-2"})
    void namedServersGiveTheOrder(String heading, String rows) {
        Fleet fleet = answered(table(heading, rows));

        assertThat(plan(fleet)).map(UpdatePlan.Entry::name).containsExactly("srv-3", "srv-2", "srv-1");
        assertOneAtATime(plan(fleet));
        assertThat(fleet.conflicts()).noneMatch(line -> line.contains("does not follow"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Seq,Window | 1,Sat 22:00-04:00~2,Sat 22:00-03:00~3,Sat 22:00-04:00 | order=Seq | and the others: srv-2
            Wait for,Window | ,Sat 22:00-04:00~srv-1,Sat 22:00-03:00 | order=Wait for | "srv-1" (srv-2)
            Wait for | srv-2~srv-3~srv-1 | order=Wait for | do not apply: srv-1, srv-2, srv-3
            Wait for | ~srv-1 and san-7 | order=Wait for | san-7" (srv-2)
            Wait for,Cluster | ,sql~srv-1,sql | order=Wait for | do not apply: srv-2
            Notes | Payroll~Intranet | clusterNotes=Notes | keeps no servers apart
            Lifecycle | Live~Sunset | leaveOut=auto | --value 'Lifecycle: Sunset=keep'
            """)
    void whatAnAnswerLeavesOpenIsReported(String headings, String rows, String answer, String warning) {
        assertThat(read(table(headings, rows), Policy.DEFAULT, answer).conflicts())
                .anyMatch(line -> line.contains(warning));
    }

    @Test
    void anIgnoredColumnStillExemptsAndSaysSo() {
        Fleet fleet = read(table("Lifecycle", "Sunset~Retired"), Policy.DEFAULT, "ignore=Lifecycle", "leaveOut=auto");

        assertThat(fleet.machines()).map(Machine::name).containsExactly("srv-1");
        assertThat(fleet.inputs().getLast()).contains("ignored except").doesNotContain("not read");
    }

    @Test
    void objectsAreClassifiedLikeRows() {
        String json = """
                [{"Name": "a1", "OS": "%1$s", "RebootOrder": 2}, {"Name": "a2", "OS": "%1$s", "RebootOrder": 1},
                 {"Name": "a3", "OS": "%1$s", "Status": "Planned"}]""".formatted(OS);

        assertThat(plan(answered(json))).map(UpdatePlan.Entry::name).containsExactly("a2", "a1");
        assertThat(outcome(json.replace("\"Status\": \"Planned", "\"Agreed\": \"" + SATURDAY)))
                .contains("looks like part");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "defaults: {window: Sat 20:00-04:00}",
                "policy: {rings: [{name: all, share: 100%, window: Sat 20:00-04:00}]}"
            })
    void hoursInAListOfObjectsAreOnlyAQuestionIfEveryServerHasAWindow(String fleetFile) {
        String json = "[{\"Name\": \"a1\", \"OS\": \"%s\", \"Staffed\": \"Mon-Fri 08:00-18:00\"}]".formatted(OS);
        Fleet fleet = FleetReader.forLiveFleet(
                List.of(Setups.source("fleet.yaml", fleetFile), Setups.source("list.json", json)),
                VendorFiles.shipped(),
                name -> Policy.DEFAULT);

        assertThat(starts(fleet)).isEqualTo("16T20:00");
        assertThat(open(fleet)).hasSize(1);
        assertThat(outcome(json)).contains("looks like part");
    }

    @Test
    void orderDoesNotCrossRings() {
        String table = table("Patch group,Sequence,Window", "Test,2,%1$s~Prod,1,%1$s~Prod,2,%1$s".formatted(SATURDAY));

        assertThat(Setups.fleet(Setups.propose(Setups.in("UTC"), table, "order=Sequence"), table)
                        .policy()
                        .orders())
                .containsExactly(new Policy.Order(List.of("srv-2"), List.of("srv-3")));
    }

    @Test
    void clustersAndPairsInRemarksRestartOneAtATime() {
        String table = table(
                "Function,Remarks",
                "SQL cluster node,Cluster SQLCL01; passive node first~SQL cluster node,Cluster SQLCL01~IIS,Never together with srv-4~IIS,Not at month end");
        Fleet fleet = answered(table);

        assertThat(questions(table)).hasSize(1);
        assertThat(fleet.machines()).map(Machine::cluster).containsExactly("SQLCL01", "SQLCL01", null, null);
        plan(fleet).stream()
                .collect(Collectors.partitioningBy(entry -> entry.cluster() == null))
                .values()
                .forEach(ColumnQuestionsTest::assertOneAtATime);
        assertThat(fleet.diagnostics())
                .filteredOn(one -> one.code() == DiagnosticCode.REMARKS_NOT_FOLLOWED)
                .flatMap(Diagnostic::machines)
                .containsExactly("srv-1", "srv-4");
    }

    @Test
    void liveFleetKeepsAQuestionUntilItIsAnswered() {
        String table = table("Remarks", "Cluster CL01~Cluster CL01");
        Policy live = read(table, Policy.DEFAULT).statedPolicy().ofNewFleet();

        assertThat(open(FleetReader.withAllQuestions(
                        List.of(Setups.source("more.csv", table("Owner", "Jo"))), VendorFiles.shipped(), name -> live)))
                .hasSize(1);
        Policy again = read(table, live).statedPolicy().appliedTo(live, DeclaredPolicy.NONE);
        assertThat(TableFindings.of(again.tables()).held()).isEmpty();
        assertThat(read(table, again).statedPolicy().appliedTo(again, DeclaredPolicy.NONE))
                .isEqualTo(again);
        assertThat(open(read(table, live))).flatMap(ColumnQuestion::proposed).containsExactly("partnerNotes=Remarks");
        assertThat(open(read(table, live, "partnerNotes=Remarks"))).isEmpty();
        assertThat(read(table, live, "partnerNotes=Remarks").related()).containsExactlyInAnyOrder("srv-1", "srv-2");
        assertThat(read(table("Remarks", "Cluster CL01"), live, "partnerNotes=Remarks")
                        .conflicts())
                .anyMatch(line -> line.contains("does not follow"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        SQL01\\SALES SQL02\\SALES SQL02\\STOCK SQL03 | 0 | SQL01 SQL02 SQL03
        DB01\\ERP1 DB02\\ERP2 | 1 | DB01 DB02
        EMEA\\app01 APAC\\app02 | 1 | app01 app02
        CORP\\sql01 CORP\\sql02 | 0 | sql01 sql02
        AD1\\sql-a AD2\\sql-b | 0 | sql-a sql-b
        """)
    void backslashFollowsAHostOrADomain(String names, int questions, String machines) {
        String table = "Server,OS\n" + (names + " ").replace(" ", "," + OS + "\n");

        assertThat(questions(table)).hasSize(questions);
        assertThat(answered(table).machines()).map(Machine::name).containsExactly(machines.split(" ", -1));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        Computer Name,OS~a1,Win2022 10.0.20348.6016 (21H2)~a2,Win2022 10.0.20348.5870 (21H2)~a3,Win2025 10.0.26100.34029 (24H2)~a4,Win2016 10.0.14393.9688 (1607) | 12 | SUFFICES MISSING SUFFICES MISSING
        Name,OS~a1,Windows Server 2022 Standard 20348.1.amd64fre.fe_release.210507-1500 Build 20348.6016~a2,Windows Server 2022 Standard 20348.1.amd64fre.fe_release.210507-1500 | 12 | SUFFICES UNKNOWN
        Name,OS,Build~a1,Win2022 10.0.20348.6016,20348.5870~a2,Win2019 10.0.20348.6016, | 12 | MISSING UNKNOWN
        Computer Name,Article ID,Title,Deployment Status~a1,5131080,Security Update (KB5131080),Installed~a2,5131080,Security Update (KB5131080),Failed | 11 | SUFFICES UNKNOWN
        Host,What,Job,How~a1,KB5131080,Completed,Installed~a2,KB5131080,Completed,Failed~a3,KB5131080,Completed, | 11 | SUFFICES UNKNOWN UNKNOWN
        Host,What,How~a1,KB5131080,Installed~a1,KB5122871,Installed~a2,KB5131080,Failed~a2,KB5122871,Installed | 11 | SUFFICES MISSING
        Host,What,Action,How~a1,KB5131080,Install,Succeeded~a2,KB5131080,Uninstall,Succeeded | 11 | SUFFICES UNKNOWN
        Host,What,Action,How~a1,KB5131080,Install,Succeeded~a2,KB5131080,Remove,Succeeded | 11 | SUFFICES UNKNOWN
        """)
    void buildsAndResultsAreFoundInCells(String rows, int month, String states) {
        List<Source> files = List.of(Setups.source("servers.csv", rows.replace('~', '\n')));

        assertThat(new Assessments(VendorFiles.shipped())
                        .compliance(files, false, Instant.parse("2026-" + month + "-30T00:00:00Z"))
                        .machines())
                .map(machine -> machine.state().name())
                .containsExactly(states.split(" ", -1));
    }

    @Test
    void systemsAreFoundUnderAnyHeadingButATarget() {
        String table = "Nom;Système d'exploitation - Nom\na1;Microsoft Windows Server 2019 Datacenter\na2;Ubuntu 24.04";

        assertThat(read(table, Policy.DEFAULT, "name=Nom").machines())
                .map(machine -> machine.facts().shownProduct())
                .containsExactly("windows-server-2019");
        assertThat(questions("Name,Target OS\na1," + OS))
                .flatMap(ColumnQuestion::proposed)
                .containsExactly("ignore=Target OS");
    }

    @Test
    void wrappedNamesAreReadWhole() {
        String table = table("Patch group,Window", "Test,%1$s~\"Wave\n2\",%1$s~Wave 2,%1$s".formatted(SATURDAY))
                .replace("srv-3", "\"srv-\r\n3\"");

        assertThat(plan(Setups.fleet(Setups.propose(Setups.in("UTC"), table), table)))
                .map(entry -> entry.name() + " " + entry.ring())
                .containsExactly("srv-1 Test", "srv-2 Wave-2", "srv-3 Wave-2");
    }

    @Test
    void numberedGroupsKeepTheirOrderAndNamesInASharedRing() {
        String table = table(
                "Patch group,Window",
                "0 Pilot,Thu after Patch Tuesday 20:00-23:00~1 A,3rd Sat 22:00-02:00~2 B,4th Sat 22:00-02:00~2 B,4th Sat 22:00-02:00~3 Critical,4th Sun 01:00-05:00~1 A,3rd Wed 10:00-14:00");
        SetupProposal proposal = Setups.propose(Setups.in("UTC"), table);
        UpdatePlan plan = Setups.plan(Setups.fleet(proposal, table), YearMonth.of(2027, 1));
        String[] numbered = {"0-Pilot", "1-A", "2-B", "3-Critical"};
        List<Source> files =
                List.of(Setups.source("fleet.yaml", proposal.fleetFile()), Setups.source("servers.csv", table));
        Assessments assessments = new Assessments(VendorFiles.shipped());
        CheckReport check = assessments.check(files, false, plan.from());
        ComplianceReport compliance = assessments.compliance(files, false, plan.from());

        assertThat(List.of(
                        CheckSections.cells(check.machines().get(4)),
                        ComplianceSections.cells(
                                compliance, compliance.machines().get(4))))
                .map(List::getLast)
                .containsOnly("3 Critical (1-A+2-B+3-Critical)");

        assertThat(proposal.groups()).map(SetupProposal.PatchGroup::name).containsExactly(numbered);
        assertThat(proposal.notes()).anyMatch(note -> note.is(SetupText.OWN_RINGS_COST));
        assertThat(plan.timed()).map(plan::ringLabel).contains("0-Pilot", "3 Critical (1-A+2-B+3-Critical)");
        assertThat(Setups.fleet(Setups.propose(Setups.in("UTC", numbered), table), table)
                        .policy()
                        .rings())
                .map(Policy.Ring::name)
                .containsExactly(numbered);
    }

    @ParameterizedTest
    @CsvSource({"3rd Sat, 3rd Sun, 0-Test 1-A 2-B", "Sun, Sat, 0-Test 2-B 1-A"})
    void numbersGiveWayOnlyToWindowsThatUsuallyContradictThem(String first, String second, String order) {
        String table = table(
                "Patch group,Window",
                "0 Test,Wed 20:00-23:00~1 A,%s 20:00-04:00~2 B,%s 01:00-05:00".formatted(first, second));
        FleetSetup survey = new FleetSetup("f", null, List.of(), List.of(), null, null, false);

        for (FleetSetup setup : List.of(survey, Setups.in("UTC"))) {
            assertThat(Setups.propose(setup, table).groups())
                    .map(SetupProposal.PatchGroup::name)
                    .containsExactly(order.split(" ", -1));
        }
        assertThat(Setups.propose(Setups.in("UTC"), table).notes())
                .anyMatch(note -> note.toString().contains("0-Test,1-A,2-B"));
    }

    @Test
    void meaninglessHeadingKeepsThePlanOrIsAskedAbout() {
        long seed = Long.getLong("hotfleet.seed", 92);
        Random random = new Random(seed);
        for (int round = 0; round < Integer.getInteger("hotfleet.rounds", 100); round++) {
            Map<String, List<String>> columns = randomColumns(random);
            String rows = IntStream.range(0, 2 + random.nextInt(4))
                    .mapToObj(row -> "srv-" + row
                            + columns.values().stream()
                                    .map(cells -> "," + cells.get(row == 0 ? 0 : random.nextInt(cells.size())))
                                    .collect(Collectors.joining()))
                    .collect(Collectors.joining("\n", "\n", ""));
            String known = "Name," + String.join(",", columns.keySet()) + rows;
            String expected = starts(read(known, Policy.DEFAULT, "state=Status"));
            List<String> renamed = columns.keySet().stream()
                    .map(heading -> random.nextInt(3) == 0 ? "Q" + random.nextInt(1_000_000) : heading)
                    .toList();
            String table = "Name," + String.join(",", renamed) + rows;

            // Each column that is asked about gets its heading back. The others must not matter.
            String outcome = "";
            for (int pass = 0; pass <= renamed.size(); pass++) {
                String[] answers = table.contains("Status") ? new String[] {"state=Status"} : new String[0];
                outcome = outcome(table, answers);
                String said = outcome + questions(table, answers);
                String before = table;
                for (int i = 0; i < renamed.size(); i++) {
                    table = said.contains(renamed.get(i))
                            ? table.replace(
                                    renamed.get(i),
                                    List.copyOf(columns.keySet()).get(i))
                            : table;
                }
                if (before.equals(table)) {
                    break;
                }
            }
            assertThat(outcome)
                    .as("seed %d, round %d:%n%s%n%s", seed, round, columns.keySet(), table)
                    .isEqualTo(expected);
            assertThat(read(table, Policy.DEFAULT).machines())
                    .map(Machine::facts)
                    .isEqualTo(read(known, Policy.DEFAULT).machines().stream()
                            .map(Machine::facts)
                            .toList());
        }
    }

    private static Map<String, List<String>> randomColumns(Random random) {
        List<String> schedules = List.of(
                "Window=Sat 22:00-04:00|3rd Wed 20:00 4h|Sonntag 01:00-05:00",
                "Patch day=Sat|Thursday|So;Patch time=22:00-02:00|1 AM - 5 AM",
                "Patch week=3|4|1|2;Patch day=Friday|Sun;Start=20:00|21:30;End=23:30|02:00",
                "Patch week=Last|Third|Week 4;Window=Sat 22:00-04:00|Tue 19:00-23:00;Time zone=Europe/Oslo|EST",
                "Patch day=Second Tuesday;Offset=2|5|11;Start=8 PM|22:00;Duration=3|4",
                "Patch day=4th Sat|Mon-Fri;Start=01:00|03:30;Duration=3h|240 min");
        List<String> all = new ArrayList<>(List.of(
                "OS=" + OS + "|Win2022 Datacenter|Microsoft Windows Server 2016 Standard",
                "Status=Active|In service|Planned|Offline|Non-Operational",
                schedules.get(random.nextInt(schedules.size()))));
        Collections.shuffle(all, random);
        Map<String, List<String>> columns = new LinkedHashMap<>();
        for (String column : String.join(";", all).split(";", -1)) {
            List<String> words = List.of(column.split("[=|]", -1));
            columns.put(words.getFirst(), words.subList(1, words.size()));
        }
        return columns;
    }

    private static void assertOneAtATime(List<UpdatePlan.Entry> entries) {
        assertThat(entries).hasSizeGreaterThan(1);
        for (int i = 1; i < entries.size(); i++) {
            assertThat(entries.get(i).start())
                    .isAfterOrEqualTo(entries.get(i - 1).end());
        }
    }

    private static String table(String headings, String rows) {
        String[] cells = rows.split("~", -1);
        return IntStream.range(0, cells.length)
                .mapToObj(i -> "srv-%d,%s,%s".formatted(i + 1, OS, cells[i]))
                .collect(Collectors.joining("\n", "Name,OS," + headings + "\n", "\n"));
    }

    /// As the set-up reads it, which leaves every question open.
    private static Fleet read(String table, Policy live, String... choices) {
        return FleetReader.withAllQuestions(
                List.of(Setups.source("fleet.yaml", ONE_RING), Setups.source("servers.csv", table, choices)),
                VendorFiles.shipped(),
                name -> live);
    }

    private static Fleet answered(String table) {
        return read(
                table,
                Policy.DEFAULT,
                questions(table).stream()
                        .flatMap(question -> question.proposed().stream())
                        .toArray(String[]::new));
    }

    private static List<ColumnQuestion> questions(String table, String... choices) {
        try {
            return open(read(table, Policy.DEFAULT, choices));
        } catch (FleetInvalid e) {
            assertThat(e.questions()).as("%s%n%s", e.getMessage(), table).isNotEmpty();
            return e.questions();
        }
    }

    private static List<ColumnQuestion> open(Fleet fleet) {
        return TableFindings.of(fleet.statedPolicy().tables()).questions();
    }

    private static String outcome(String table, String... choices) {
        try {
            return starts(read(table, Policy.DEFAULT, choices));
        } catch (FleetInvalid e) {
            return e.getMessage();
        }
    }

    private static List<UpdatePlan.Entry> plan(Fleet fleet) {
        return Setups.plan(fleet, YearMonth.of(2027, 1)).timed();
    }

    private static String starts(Fleet fleet) {
        return plan(fleet).stream()
                .sorted(Comparator.comparing(UpdatePlan.Entry::name))
                .map(entry -> entry.start().toString().substring(8, 16))
                .collect(Collectors.joining(" "));
    }
}
