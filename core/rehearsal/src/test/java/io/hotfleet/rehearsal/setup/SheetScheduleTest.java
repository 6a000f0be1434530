package io.hotfleet.rehearsal.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hotfleet.domain.apply.SetupProposal;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.eligibility.Eligibility;
import io.hotfleet.domain.eligibility.HotpatchAnswer;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.domain.fleet.UpdatePlan.Entry;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.SetupText;
import io.hotfleet.inventory.Fleet;
import java.time.YearMonth;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The nights that a sheet states are those of the plan. Patch Tuesday is 12 January 2027.
@Tag("thorough")
class SheetScheduleTest {
    private static final String GROUPS_BY_NAME = sheet("""
            t01,Test,Wednesday after Patch Tuesday 22:00-02:00
            web01,Web,Friday after Patch Tuesday 22:00-02:00
            sql01,SQL,second Wednesday after Patch Tuesday 22:00-02:00
            app01,Apps,second Saturday after Patch Tuesday 22:00-02:00
            """);

    @Test
    void groupsFollowTheirWindowsInsteadOfTheirNames() {
        assertThat(starts(GROUPS_BY_NAME))
                .isEqualTo(Map.of("t01", "13T22:00", "web01", "15T22:00", "sql01", "20T22:00", "app01", "23T22:00"));
        assertThat(notes(GROUPS_BY_NAME)).anyMatch(note -> note.contains("no server misses its first window"));
    }

    @Test
    void criticalGroupAndLowerWaveDoNotOverruleTheWindows() {
        assertThat(starts(sheet("""
                        a1,Wave 1,last Sunday 04:00-08:00
                        b1,Wave 2,Monday 20:00-23:00
                        c1,Critical,Saturday 01:00-05:00
                        d1,UAT,Thursday 11:00-13:00
                        e1,Dev,Wednesday 09:00-12:00
                        """)))
                .isEqualTo(Map.of(
                        "e1", "13T09:00", "d1", "14T11:00", "c1", "16T01:00", "b1", "18T20:00", "a1", "31T04:00"));
    }

    @Test
    void wavesOfOneNightStayInThatNight() {
        assertThat(starts(sheet("""
                        t01,Test,Wednesday 22:00-02:00
                        sql01,Group 1,Saturday 20:00-22:00
                        app01,Group 2,Saturday 22:00-00:00
                        web01,Group 3,Sunday 00:00-02:00
                        """)))
                .isEqualTo(Map.of("t01", "13T22:00", "sql01", "16T20:00", "app01", "16T22:00", "web01", "17T00:00"));
    }

    @Test
    void groupsWithOneWindowTakeTurnsInItOrShareARing() {
        String table = sheet("""
                t1,Pilot,Wednesday 10:00-12:00
                a1,A,Friday 21:00-00:00
                b1,B,Friday 21:00-00:00
                c1,C,Friday 21:00-00:00
                """);
        Map<String, String> starts = starts(table);

        assertThat(List.of(starts.get("a1"), starts.get("b1"), starts.get("c1")))
                .allMatch(start -> start.startsWith("15T2"));
        assertThat(starts.get("b1")).isGreaterThan(starts.get("a1"));
        assertThat(notes(table)).anyMatch(note -> note.startsWith("The patch groups B, C share the ring B+C"));
    }

    @Test
    void serverWithALateWindowDoesNotDelayTheNextGroup() {
        String table = sheet("""
                t1,Test,Wednesday 10:00-12:00
                t2,Test,Wednesday 10:00-12:00
                t3,Test,Monday 10:00-12:00
                a1,Wave 1,Friday 22:00-02:00
                a2,Wave 1,Friday 22:00-02:00
                backup,Wave 1,Tuesday 10:00-14:00
                b1,Wave 2,Sunday 04:00-08:00
                """);

        assertThat(starts(table))
                .containsAllEntriesOf(
                        Map.of("a1", "15T22:00", "b1", "17T04:00", "t3", "18T10:00", "backup", "19T10:00"));
        assertThat(notes(table)).anyMatch(note -> note.contains("join the ring Wave-2") && note.endsWith("backup"));
        assertThat(policy(table).ringWindows()).containsEntry("Wave-1", "friday 22:00 4h");
    }

    @Test
    void delayByThePilotsIsStatedWithItsLength() {
        String table = sheet("""
                a1,Berlin,Saturday 20:00-22:00
                b1,Aachen,Saturday 23:00-01:00
                """);

        assertThat(starts(table)).isEqualTo(Map.of("a1", "16T20:00", "b1", "23T23:00"));
        assertThat(notes(table))
                .anyMatch(note -> note.startsWith("The pilots are the servers of Berlin"))
                .anyMatch(note ->
                        note.matches("Updated on 2027-01-23.*2027-01-16.* 7 days later, because the pilots .*: b1"));
    }

    @Test
    void pilotsSoakForLessThanADayIfThatSavesANight() {
        assertThat(starts(sheet("t1,Test,Wednesday 22:00-02:00\np1,Prod,Thursday 19:00-22:00\n")))
                .containsEntry("p1", "14T19:00");
    }

    @Test
    void orderOfTheUserIsKeptAndItsCostIsStated() {
        SetupProposal proposal = Setups.propose(Setups.in("UTC", "Test", "Apps", "Web", "SQL"), GROUPS_BY_NAME);

        assertThat(proposal.groups())
                .extracting(SetupProposal.PatchGroup::name)
                .containsExactly("Test", "Apps", "Web", "SQL");
        assertThat(proposal.notes()).anyMatch(note -> note.toString().endsWith("the order that you chose: web01"));
        assertThat(proposal.diagnostics().getFirst().code()).hasToString("RINGS_LOSE_RELEASES");
    }

    @Test
    void largeGroupGetsTheBatchesThatFitItsWindow() {
        for (Map.Entry<String, Double> fit :
                Map.of("19:00-04:00", 25.0, "22:00-02:00", 50.0).entrySet()) {
            String table = sheet(IntStream.range(0, 20)
                    .mapToObj(i -> "p" + i + ",Prod,Saturday " + fit.getKey() + "\n")
                    .collect(Collectors.joining("", "t1,Test,Wednesday 10:00-12:00\n", "")));

            assertThat(policy(table).rings().getLast().batchPercent()).isEqualTo(fit.getValue());
            assertThat(starts(table).values()).allMatch(start -> start.compareTo("17T04") < 0);
        }
    }

    @Test
    void onlyTestGroupsArePilots() {
        Policy policy = policy(sheet("""
                t1,Test,Wednesday 10:00-12:00
                a1,Wave 1,Friday 22:00-02:00
                b1,Wave 2,Sunday 04:00-08:00
                b2,Wave 2,Sunday 04:00-08:00
                """));

        assertThat(policy.broadRing()).isEqualTo(2);
        assertThat(policy.lastPilotRing()).isZero();
    }

    @Test
    void withoutGroupsTheEarliestWindowHasThePilots() {
        String table = GROUPS_BY_NAME.replace("Patch group", "Owner");

        assertThat(starts(table))
                .isEqualTo(Map.of("t01", "13T22:00", "web01", "15T22:00", "sql01", "20T22:00", "app01", "23T22:00"));
    }

    @Test
    void serverWithoutAWindowFollowsItsGroup() {
        String table = sheet("t1,Test,Wed 10:00-12:00\np1,Prod,Sat 22:00-04:00\np2,Prod,\n");

        assertThat(starts(table)).containsEntry("p2", "16T23:03");
        assertThat(notes(table))
                .anyMatch(note -> note.startsWith("Servers without a window get that of their ring Prod"));
    }

    @Test
    void nodeWithoutAWindowHasThatOfItsPartner() {
        assertThat(notes("""
                        Server,OS,Patch group,Cluster,Window
                        t1,Windows Server 2019 Standard,Test,,Wed 10:00-12:00
                        p1,Windows Server 2019 Standard,Prod,,Sat 22:00-04:00
                        p2,Windows Server 2019 Standard,Prod,,Sat 22:00-04:00
                        n1,Windows Server 2019 Standard,Prod,cl,
                        n2,Windows Server 2019 Standard,Prod,cl,Sun 10:00-14:00
                        """)).noneMatch(note -> note.contains("n1"));
    }

    @Test
    void windowInTheNameOfAGroupBelongsToItsRing() {
        assertThat(starts("""
                        Server,OS,Patch group
                        t1,Windows Server 2019 Standard,Test - Wed 22:00-02:00
                        p1,Windows Server 2019 Standard,Prod A (3rd Sat 01:00-05:00)
                        p2,Windows Server 2019 Standard,4th Sunday 01:00-05:00
                        """)).isEqualTo(Map.of("t1", "13T22:00", "p1", "16T01:00", "p2", "24T01:00"));
    }

    @Test
    void windowInANameIsNotReadWithoutItsWeek() {
        String table = "Server,OS,Patch group\np1,Windows Server 2019 Standard,Odd weeks - Sat 01:00-05:00\n";
        FleetSetup answered = new FleetSetup("f", "UTC", List.of(), List.of(), "Sun 01:00-05:00", null, false);

        assertThatThrownBy(() -> notes(table)).hasMessageContaining("/window: is missing");
        assertThat(Setups.propose(answered, table).notes()).anyMatch(note -> note.is(SetupText.GROUP_NAMES_DAY));
    }

    @Test
    void secondThursdayIsTheEarliestGroup() {
        assertThat(starts(sheet("""
                        a1,A,second Thursday 22:00-02:00
                        b1,B,third Saturday 01:00-05:00
                        c1,C,fourth Saturday 01:00-05:00
                        """))).isEqualTo(Map.of("a1", "14T22:00", "b1", "16T01:00", "c1", "23T01:00"));
    }

    @Test
    void soakOfTheSetUpLosesNoReleaseThatTheWindowsCarry() {
        String table = sheet("""
                t1,1,Wed 20:00-23:00
                a1,2,Sat 20:00-23:00
                b1,3,Saturday after Patch Tuesday 20:00-23:00
                """);

        assertThat(Setups.propose(Setups.in("UTC"), table).diagnostics())
                .noneMatch(warning -> warning.code() == DiagnosticCode.RINGS_LOSE_RELEASES);
    }

    @Test
    void serversWithoutAGroupAreNamed() {
        assertThat(
                        notes(
                                sheet(
                                        "t1,Test,Wed 10:00-12:00\np1,Prod,Sat 22:00-04:00\nx1,TBD,Sat 22:00-04:00\nx2,,Sat 22:00-04:00\n")))
                .contains("Servers without a patch group join the ring Prod: x1, x2");
    }

    @Test
    void answerAboutAzureDecidesTheNextHotpatchMonth() {
        String table = """
                Server,OS,Patch group,Window
                t1,Windows Server 2025 Standard,Test,Wed 10:00-12:00
                p1,Windows Server 2025,Prod,Sat 22:00-04:00
                p2,Windows Server 2025 Datacenter: Azure Edition,Prod,Sat 22:00-04:00
                p3,Windows Server 2022 Datacenter: Azure Edition,Prod,Sat 22:00-04:00
                """;
        for (HotpatchAnswer answer : HotpatchAnswer.values()) {
            UpdatePlan plan = Setups.plan(answered(answer, table), YearMonth.of(2027, 2));

            assertThat(plan.timed())
                    .as("%s", plan.machines())
                    .hasSize(4)
                    .allMatch(entry -> entry.restart() == (answer == HotpatchAnswer.NO));
        }
    }

    @Test
    void answerAboutAzureNeverOverrulesTheSheet() {
        Fleet fleet = answered(HotpatchAnswer.YES, """
                Server,OS,Build,VBS,Window
                bare,Windows Server 2025 Standard,26100,,Sat 22:00-04:00
                preview,Windows Server 2025 Standard,26100.1301,,Sat 22:00-04:00
                vague,Windows Server 2025 Standard,,?,Sat 22:00-04:00
                off,Windows Server 2025 Standard,,off,Sat 22:00-04:00
                """);

        assertThat(fleet.machines())
                .extracting(
                        machine -> Eligibility.decide(machine.facts()).status().name())
                .containsExactly("ELIGIBLE", "BLOCKED", "UNKNOWN", "BLOCKED");
    }

    @Test
    void testGroupsOfOneNightGetNoWarningAboutTheirSoak() {
        String table = sheet("d1,Dev,Wed 18:00-20:00\nq1,QA,Wed 21:00-23:00\np1,Prod,Sat 22:00-04:00\n");

        assertThat(starts(table)).isEqualTo(Map.of("d1", "13T18:00", "q1", "13T21:00", "p1", "16T22:00"));
        assertThat(Setups.propose(Setups.in("UTC"), table).diagnostics())
                .noneMatch(warning -> warning.code() == DiagnosticCode.SOAK_TOO_SHORT);
    }

    private static Fleet answered(HotpatchAnswer answer, String table) {
        return Setups.fleet(
                Setups.propose(
                        new FleetSetup(
                                "f",
                                "UTC",
                                List.of(),
                                GroupOrder.SUGGESTED,
                                null,
                                null,
                                false,
                                answer,
                                null,
                                ServiceAnswers.NONE),
                        table),
                table);
    }

    private static String sheet(String rows) {
        return "Server,Patch group,Maintenance window,OS\n" + rows.replace("\n", ",Windows Server 2022 Standard\n");
    }

    private static Policy policy(String table) {
        return Setups.fleet(Setups.propose(Setups.in("UTC"), table), table).policy();
    }

    private static List<String> notes(String table) {
        return Setups.propose(Setups.in("UTC"), table).notes().stream()
                .map(Message::toString)
                .toList();
    }

    /// The day of January and the time at which each server begins.
    private static Map<String, String> starts(String table) {
        return Setups.plan(Setups.fleet(Setups.propose(Setups.in("UTC"), table), table), YearMonth.of(2027, 1))
                .timed()
                .stream()
                .collect(Collectors.toMap(
                        Entry::name, entry -> entry.start().toString().replaceAll("^2027-01-|:00Z$", "")));
    }

    @ParameterizedTest
    @CsvSource({"true, 2027-01-23", "false, 2027-01-16"})
    void groupsWithOneShortWindowShareItUnlessEachGetsItsOwnRing(boolean ownRings, String night) {
        String table = """
                Server,OS,Patch group,Window
                t1,Windows Server 2019,Test,Wed 20:00-23:00
                a1,Windows Server 2019,A,Sat 22:00-23:00
                b1,Windows Server 2019,B,Sat 22:00-23:00
                """;
        GroupOrder order = new GroupOrder(List.of("Test", "A", "B"), ownRings);
        SetupProposal proposal = Setups.propose(
                new FleetSetup("f", "UTC", List.of(), order, null, null, false, null, null, ServiceAnswers.NONE),
                table);

        assertThat(proposal.nights().getLast().date()).hasToString(night);
        assertThat(proposal.notes().toString().matches(".*--group-order .?Test,A,B.*"))
                .isEqualTo(ownRings);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            dc01,,Thu~dc02,,Thu~app1,,Thu~web1,,Sun    | dc01 app1 | false
            dc01,,Thu~app1,,Thu~web1,,Sun              | app1      | false
            dc01,,Thu~web1,,Sun                        | web1      | false
            dc01,Infra,Thu~dc02,Infra,Thu~web1,Web,Sun | web1      | false
            dc01,Pilot,Thu~dc02,Pilot,Thu~web1,Web,Sun | dc01 dc02 | true
            """)
    void onlyTheUserMakesAllControllersPilotsAndIsWarned(String rows, String pilots, boolean warned) {
        String table =
                "Server,Patch group,Window,OS\n" + (rows + "~").replace("~", " 19:00-23:00,Windows Server 2019\n");
        SetupProposal proposal = Setups.propose(Setups.in("UTC"), table);
        UpdatePlan plan = Setups.plan(Setups.fleet(proposal, table), YearMonth.of(2027, 1));

        assertThat(plan.timed())
                .filteredOn(entry -> entry.ring().equals(plan.rings().getFirst()))
                .map(UpdatePlan.Entry::name)
                .containsExactlyInAnyOrder(pilots.split(" ", -1));
        assertThat(proposal.notes().stream().anyMatch(note -> note.is(SetupText.CONTROLLERS_ARE_PILOTS)))
                .isEqualTo(warned);
    }
}
