package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hotfleet.domain.InvalidInput;
import io.hotfleet.domain.cluster.Placement;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.fleet.Freeze;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.planner.ahead.PlanScope;
import io.hotfleet.planner.ahead.RunAhead;
import io.hotfleet.planner.cluster.Quorum;
import io.hotfleet.planner.cluster.ReportedVm;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.machine.ReportMeaning;
import io.hotfleet.planner.machine.RestartCause;
import io.hotfleet.planner.memory.StateCopy;
import io.hotfleet.planner.policy.FleetDefinition;
import io.hotfleet.planner.problem.Problem;
import io.hotfleet.planner.problem.ProblemKind;
import io.hotfleet.planner.problem.Problems;
import io.hotfleet.planner.registry.Membership;
import io.hotfleet.planner.registry.PresentServices;
import io.hotfleet.planner.registry.RecordedMove;
import io.hotfleet.planner.registry.ReportedGuests;
import io.hotfleet.planner.restart.RestartSlot;
import io.hotfleet.planner.slot.SlotCandidate;
import io.hotfleet.planner.slot.SlotGrants;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.topology.ClusterSpec;
import io.hotfleet.planner.topology.Topology;
import java.time.Duration;
import java.time.LocalDate;
import java.time.YearMonth;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Unless a test says otherwise, the hosts `hv-1` and `hv-2` lack January's baseline, and the controllers have it.
class HostsAndGuestsTest extends HostStory {
    private static final String HOSTS_FIRST =
            "'rings': [{'name': 'hosts', 'sharePercent': 0, 'machines': ['hv-*']}, {'name': 'broad', 'sharePercent': 100}]";

    @Test
    void theSecondHostWaitsForAHeartbeatOfTheFirstHostsGuestAlthoughThatHostListsNone() {
        createReported();
        settle();
        assertThat(open()).containsExactly(FIRST_HOST);
        assertThat(slot("hv-1", "agent")).isEqualTo("GRANTED");
        silent.add("dc-1");
        lists("hv-1");
        fleet.releaseSlot(number("hv-1"));
        finish("hv-1");
        lists("hv-1");

        assertThat(work()).isEmpty();
        assertThat(refusal("hv-2")).contains("dc-1 is not back");
        silent.clear();
        assertThat(work()).containsExactly(SECOND_HOST);
    }

    @Test
    void aGuestWithoutAnAgentIsBackAfterFifteenMinutesUnlessItsHostReportsItAsStopped() {
        silent.addAll(names("dc", 2));
        createReported();
        assertThat(work()).containsExactly(FIRST_HOST);
        settle(Duration.ofMinutes(14));
        assertThat(open()).isEmpty();

        fleet.reportGuests(number("hv-1"), List.of(new ReportedVm("dc-1", null, null, false, false, false)));
        assertThat(work()).isEmpty();
        assertThat(problems(ProblemKind.NOT_BACK)).containsExactly("dc-1");
        lists("hv-1", "dc-1");
        assertThat(work()).containsExactly(SECOND_HOST);
    }

    @Test
    void aGuestWithoutAnAgentThatWasOffBeforeItsHostsRestartIsNotExpectedBack() {
        silent.add("app-1");
        createHosts();
        servers("app", 1);
        listsVms("hv-1", stopped("app-1"));
        assertThat(work()).contains(FIRST_HOST);

        settle(Duration.ofHours(1));
        assertThat(problems(ProblemKind.NOT_BACK)).isEmpty();
    }

    @Test
    void aSimulatedMachineIsNotBackOnlyAfterTheMinutesThatItsSimulatorHasYetToReport() {
        heartbeatSeconds = null;
        clock = new FleetDefinition.Pace(null, 1.0, null);
        createHosts();
        settle();
        answer("hv-1", NodeReport.Outcome.PROGRESS, "installing");
        report("hv-1", NodeReport.Outcome.OFFLINE, null, null);

        settle(Duration.ofMinutes(20));
        assertThat(problems(ProblemKind.NOT_BACK)).isEmpty();
        settle(Duration.ofMinutes(6));
        assertThat(problems(ProblemKind.NOT_BACK)).containsExactly("hv-1");
    }

    @Test
    void aHostsReportHoldsOthersOnlyUntilItsRestartIsOverdue() {
        createReported();
        settle();
        slot("hv-1", "agent");
        settle(Duration.ofHours(3));

        assertThat(open()).contains(SECOND_HOST);
        assertThat(slot("hv-1", "agent")).isEqualTo("RELATED_MACHINE");
    }

    @Test
    void aHostCannotHoldOthersForEverByRenewingItsSlot() {
        createReported();
        settle();
        for (int renewal = 0; renewal < 16; renewal++) {
            assertThat(slot("hv-1", "agent")).isEqualTo("GRANTED");
            settle(Duration.ofMinutes(30));
        }

        assertThat(open()).containsExactly(FIRST_HOST);
        assertThat(slot("hv-1", "agent")).isEqualTo("SLOT");
    }

    @Test
    void aHoldOnAGuestHoldsItsHostOnlyWhileTheGuestRuns() {
        createHosts();
        place("hv-1", "dc-1");
        hold("dc-1");
        assertThat(work()).containsExactly(SECOND_HOST);
        assertThat(refusal("hv-1")).contains("dc-1 would go down with hv-1", "change freeze");

        switchOff("dc-1");
        assertThat(work()).containsExactly(FIRST_HOST);
    }

    @Test
    void aFreezeOfAGuestsRingHoldsItsHostUntilItEnds() {
        createHosts(HOSTS_FIRST);
        place("hv-1", "dc-1");
        LocalDate today = LocalDate.parse("2025-01-15");
        fleet.setPolicy(
                present().with(PolicySetting.FREEZES, List.of(new Freeze("audit", today, today, "broad", null))));

        assertThat(work()).containsExactly(SECOND_HOST);
        assertThat(refusal("hv-1")).contains("dc-1 would go down with hv-1", "audit");
        settle(Duration.ofHours(12));
        assertThat(open()).containsExactly(FIRST_HOST);
    }

    @Test
    void aHostWithBothControllersIsOneProblemAndNoPilotUntilTheOutageIsAllowed() {
        createHosts("'rings': [{'name': 'pilot', 'sharePercent': 99}, {'name': 'broad', 'sharePercent': 100}]");
        place("hv-1", "dc-1", "dc-2");

        assertThat(warnings()).contains(DiagnosticCode.PLAN_HOST_HELD);
        assertThat(work()).containsExactly(SECOND_HOST);
        assertThat(ring(1)).containsExactly("hv-1");
        assertThat(Problems.of(fleet.context())).extracting(Problem::kind).containsExactly(ProblemKind.HOST_HELD);

        fleet.setPolicy(present().with(PolicySetting.ALLOW_OUTAGES, List.of("domain-controllers")));
        assertThat(warnings()).contains(DiagnosticCode.PLAN_HOST_STOPS_SERVICE, DiagnosticCode.PLAN_GUESTS_GO_DOWN);
        assertThat(work()).containsExactly(FIRST_HOST);
    }

    @Test
    void aHeldHostInAnEarlierRingDelaysNoLaterOne() {
        createHosts(HOSTS_FIRST);
        place("hv-1", "dc-1", "dc-2");
        installed = OLD;
        servers("app", 1);

        assertThat(work()).containsExactly(SECOND_HOST, "app-1 " + BASELINE + " restart");
    }

    @Test
    void aNodeThatIsDownWithItsHostIsNoProblemForPeersInAClosedRing() {
        createHosts(HOSTS_FIRST);
        installed = OLD;
        cluster("sql", 3);
        place("hv-1", "sql-3");
        settle();
        silent.add("sql-3");
        settle(Duration.ofMinutes(12));

        assertThat(node("sql-3").online()).isFalse();
        assertThat(Problems.of(fleet.context())).isEmpty();
    }

    @Test
    void aWitnessThatIsDownWithItsHostIsNoProblemForItsClusterInAClosedRing() {
        createHosts(HOSTS_FIRST);
        installed = OLD;
        fleet.register(
                new ClusterSpec("sql", true, null, null, names("sql", 2), List.of(), "dc-1", Quorum.Mode.DEFAULT));
        register("sql", names("sql", 2));
        place("hv-1", "dc-1");
        settle();
        silent.add("dc-1");
        settle(Duration.ofMinutes(12));

        assertThat(node("dc-1").online()).isFalse();
        assertThat(Problems.of(fleet.context())).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aPlanExpectsAGuestBackThatIsDownWithItsHost(boolean hostIsBack) {
        createReported();
        settle();
        silent.add("dc-1");
        settle(Duration.ofMinutes(12));
        if (hostIsBack) {
            finish("hv-1");
            settle();
        }

        assertThat(node("dc-1").online()).isFalse();
        assertThat(plan().timed()).hasSize(hostIsBack ? 1 : 2);
    }

    @Test
    void aHostWaitsWhileTheWitnessOfItsGuestHasFailed() {
        createHosts();
        fleet.register(new ClusterSpec("sql", true, null, null, names("sql", 2), List.of(), null, Quorum.Mode.DEFAULT));
        register("sql", names("sql", 2));
        place("hv-1", "sql-1");
        notice("sql-2", ReportMeaning.ReportCode.WITNESS_OFFLINE);
        settle();
        assertThat(open()).containsExactly(SECOND_HOST);
        assertThat(Problems.of(fleet.context())).singleElement().asString().contains("hv-1", "witness");

        settle(Duration.ofMinutes(2));
        notice("sql-1", ReportMeaning.ReportCode.WITNESS_ONLINE);
        settle();
        assertThat(open()).containsExactlyInAnyOrder(FIRST_HOST, SECOND_HOST);
    }

    @Test
    void aFailedWitnessHoldsAHostWhoseOtherNodeMayHaveLeftDuringItsSlot() {
        createHosts("'allowOutages': ['sql']");
        fleet.register(new ClusterSpec("sql", true, null, null, names("sql", 2), List.of(), null, Quorum.Mode.DEFAULT));
        register("sql", names("sql", 2));
        lists("hv-1", "sql-1", "sql-2");
        settle();
        assertThat(slot("hv-1", "agent")).isEqualTo("GRANTED");

        lists("hv-1", "sql-2");
        notice("sql-1", ReportMeaning.ReportCode.WITNESS_OFFLINE);
        settle();

        assertThat(slot("hv-1", "agent")).isEqualTo("QUORUM");
    }

    @Test
    void aHostWaitsWhileThePeerOfItsGuestIsPaused() {
        createHosts();
        fleet.register(new ClusterSpec("sql", true, null, null, names("sql", 2), List.of(), null, Quorum.Mode.DEFAULT));
        register("sql", names("sql", 2));
        lists("hv-1", "sql-1");
        lists("hv-2", "sql-2");
        report("sql-2", NodeReport.Outcome.PROGRESS, null, ReportMeaning.PAUSED);

        assertThat(work()).containsExactly(SECOND_HOST);
        assertThat(work()).isEmpty();
        assertThat(Problems.of(fleet.context())).singleElement().asString().contains("hv-1", "sql-2 is paused");
        report("sql-2", NodeReport.Outcome.PROGRESS, null, ReportMeaning.REPORTING);
        assertThat(work()).containsExactly(FIRST_HOST);
    }

    @Test
    void aGuestThatIsOffLosesItsCommandWhenItsHostGoesAhead() {
        createHosts();
        installed = OLD;
        servers("app", 1);
        place("hv-1", "app-1");
        settle();
        assertThat(open()).containsExactlyInAnyOrder("app-1 " + BASELINE + " restart", SECOND_HOST);

        silent.add("app-1");
        settle(Duration.ofMinutes(20));
        assertThat(open()).containsExactlyInAnyOrder(FIRST_HOST, SECOND_HOST);
    }

    @Test
    void aHostsRestartExcusesAPowerLossButNoStopError() {
        createReported();
        settle();
        restart("dc-1", RestartCause.POWER_LOSS);
        crash("dc-1");

        assertThat(node("dc-1").marks().has(Mark.Kind.POWER_LOSS)).isFalse();
        assertThat(node("dc-1").marks().has(Mark.Kind.STOP_ERROR)).isTrue();
    }

    @Test
    void aHostsOwnPowerLossExcusesOnlyItsDeclaredGuests() {
        createHosts();
        work();
        place("hv-1", "dc-1");
        lists("hv-2", "dc-2");
        List.of("dc-1", "dc-2", "hv-1", "hv-2").forEach(machine -> {
            restart(machine, RestartCause.POWER_LOSS);
            settle();
        });

        assertThat(node("dc-1").marks().has(Mark.Kind.POWER_LOSS)).isFalse();
        assertThat(node("dc-2").marks().has(Mark.Kind.POWER_LOSS)).isTrue();
    }

    @Test
    void oneRequestGetsNoSlotsForBothHostsOrForAHostAndItsGuest() {
        createReported(EXTERNAL);
        settle();
        LiveContext in = fleet.context();
        SlotGrants grants = new SlotGrants(
                in,
                "update-manager",
                new MaintenanceWindow.Span(in.minute(), in.minute()),
                now.plus(Duration.ofHours(1)));

        for (String other : List.of("hv-2", "dc-1", "dc-2")) {
            List<SlotCandidate> both = Stream.of("hv-1", other)
                    .map(name -> SlotCandidate.of(
                            in.topology(), in.topology().find(name).orElseThrow()))
                    .toList();
            assertThat(grants.judge(both.subList(1, 2))).isInstanceOf(SlotGrants.Granted.class);
            assertThat(grants.judge(both)).isInstanceOf(SlotGrants.Refused.class);
        }
    }

    @Test
    void theStoragePoolOfGuestsGetsAnHourBeforeTheNextHostRestarts() {
        createHosts();
        cluster("fs", 3, new Quorum.Mode(true, true));
        lists("hv-1", "fs-1");
        lists("hv-2", "fs-2");
        assertThat(work()).containsExactly(FIRST_HOST);

        settle(Duration.ofMinutes(59));
        assertThat(open()).isEmpty();
        assertThat(work()).containsExactly(SECOND_HOST);
    }

    @Test
    void aHostThatHasLongBeenSilentDoesNotExcuseItsGuestsLaterSilence() {
        createHosts();
        work();
        place("hv-1", "dc-1");
        switchOff("hv-1");
        settle(Duration.ofDays(1));
        silent.add("dc-1");
        settle(Duration.ofMinutes(20));

        assertThat(problems(ProblemKind.SILENT)).contains("dc-1");
    }

    @Test
    void aHostThatKeepsItsCommandAfterAFailedCheckHoldsNobodyOnceItsGuestIsBack() {
        createReported();
        place("hv-1", "dc-1");
        settle();
        slot("hv-1", "agent");
        fleet.slots().extend(List.of("hv-1"), now.plus(RestartSlot.EXTENSION));
        settle(Duration.ofHours(3));
        settle();

        assertThat(open()).contains(SECOND_HOST);
        assertThat(slot("hv-1", "agent")).isEqualTo("RELATED_MACHINE");
    }

    @Test
    void withoutHeartbeatsAControllerThatIsReportedAsStoppedHoldsTheOtherHost() {
        heartbeatSeconds = null;
        createReported();
        hold("hv-1");
        fleet.reportGuests(number("hv-1"), List.of(new ReportedVm("dc-1", null, null, false, false, false)));

        assertThat(work()).isEmpty();
        assertThat(refusal("hv-2")).contains("reports it as stopped");
    }

    @Test
    void aHotpatchAfterTheBaselineDoesNotLetTheHostWithdrawAGuestThatIsNotBack() {
        createReported();
        hold("hv-2");
        settle();
        answer("hv-1", NodeReport.Outcome.PROGRESS, "installing");
        settle(Duration.ofDays(28));
        silent.add("dc-1");
        finish("hv-1");
        settle();
        assertThat(open()).contains("hv-1 " + HOTPATCH);

        lists("hv-1");
        assertThat(guestsOf("hv-1")).containsExactly("dc-1");
    }

    @Test
    void theHostsOfOneServiceSoakInTurn() {
        createReported("'clusterSoakMinutes': 60");
        assertThat(work()).containsExactly(FIRST_HOST);

        settle(Duration.ofMinutes(50));
        assertThat(open()).isEmpty();
        settle(Duration.ofMinutes(10));
        assertThat(open()).containsExactly(SECOND_HOST);
    }

    @Test
    void aHostWithThirtyGuestsFinishesInOneWindowOfSixHours() {
        window = MaintenanceWindow.parse("saturday 22:00 6 UTC");
        inJanuary();
        create(AUTO);
        servers("app", 15);
        servers("hv", 1);
        servers("web", 15);
        place(
                "hv-1",
                Stream.concat(names("app", 15).stream(), names("web", 15).stream())
                        .toArray(String[]::new));

        List<UpdatePlan.Entry> entries = plan().timed();

        assertThat(entries).hasSize(31).allMatch(entry -> entry.night().equals(LocalDate.parse("2025-01-18")));
        assertThat(entries.getLast().name()).isEqualTo("hv-1");
        assertThat(entries.subList(0, 30))
                .noneMatch(guest -> guest.end().isAfter(entries.getLast().start()));
    }

    @Test
    void aNodeCannotBeMovedToItsOwnCluster() {
        createHosts();
        cluster("db", 2);

        assertThatThrownBy(() -> new RecordedMove(fleet).record(List.of("db-1"), "db"))
                .isInstanceOf(InvalidInput.class);
    }

    @Test
    void aPlanWarnsOfGuestsThatGoDownOutsideTheirWindows() {
        window = MaintenanceWindow.parse("thursday 10:00 6 UTC");
        createHosts();
        window = MaintenanceWindow.parse("saturday 22:00 6 UTC");
        servers("app", 1);
        place("hv-1", "app-1", "dc-1");

        assertThat(plan().diagnostics())
                .filteredOn(one -> one.code() == DiagnosticCode.PLAN_GUESTS_OUTSIDE_WINDOW)
                .flatExtracting(Diagnostic::machines)
                .containsExactly("app-1");
    }

    @Test
    void aVmIsMatchedByItsHardwareInEitherByteOrderOrByANameThatFitsOnlyOneMachine() {
        createHosts();
        register(null, List.of("app.a.example", "app.b.example"));
        fleet.reportFacts(
                number("dc-1"), new Membership.Reported(List.of(), null, null, "01020304-0506-0708-090A-0B0C0D0E0F10"));
        fleet.reportGuests(
                number("hv-1"),
                List.of(
                        new ReportedVm("dc-2", null, "{04030201-0605-0807-090a-0b0c0d0e0f10}", true, false, false),
                        new ReportedVm("app", null, null, true, false, false),
                        new ReportedVm("Shop (new)", "APP.b.example", null, true, false, false)));

        assertThat(guestsOf("hv-1")).containsExactly("app.b.example", "dc-1");
    }

    @Test
    void aStoppedGuestKeepsItsHostUnlessItRunsElsewhere() {
        createHosts();
        fleet.reportGuests(number("hv-1"), List.of(new ReportedVm("dc-1", null, null, false, false, false)));
        assertThat(guestsOf("hv-1")).containsExactly("dc-1");

        lists("hv-2", "dc-1");
        assertThat(guestsOf("hv-1")).isEmpty();
    }

    @Test
    void aGuestThatHasStoppedOnANewHostCountsThereUntilItsOldHostListsItAgain() {
        silent.add("dc-1");
        createReported();
        settle(Duration.ofMinutes(1));
        List<ReportedVm> both = List.of(
                new ReportedVm("dc-1", null, null, false, false, false),
                new ReportedVm("dc-2", null, null, true, false, false));
        fleet.reportGuests(number("hv-2"), both);
        assertThat(guestsOf("hv-2")).containsExactly("dc-1", "dc-2");

        lists("hv-1", "dc-1");
        assertThat(guestsOf("hv-2")).containsExactly("dc-2");
        Topology before = fleet.model().topology();
        settle(Duration.ofMinutes(1));
        fleet.reportGuests(number("hv-2"), both);
        lists("hv-1", "dc-1");
        assertThat(fleet.model().topology()).isSameAs(before);
    }

    @Test
    void aReportThatClosesACycleIsIgnored() {
        createHosts();
        place("hv-2", "hv-1");
        lists("hv-1", "hv-1", "hv-2", "dc-1");

        assertThat(guestsOf("hv-1")).containsExactly("dc-1");
        assertThat(guestsOf("hv-2")).containsExactly("dc-1", "hv-1");
    }

    @Test
    void aHostCannotFreeAnotherByReportingItAsItsGuest() {
        createHosts();
        place("hv-1", "dc-1", "dc-2");
        lists("hv-2", "hv-1");

        assertThat(work()).doesNotContain(FIRST_HOST);
    }

    @Test
    void aDismissalAndARecordOutlastTheNextReport() {
        createReported();
        new ReportedGuests(fleet).dismiss(List.of(fleet.model().topology().machine(number("dc-1"))), null);
        new ReportedGuests(fleet).record(List.of(fleet.model().topology().machine(number("dc-2"))), null);
        lists("hv-1", "dc-1");
        lists("hv-2");

        assertThat(guestsOf("hv-1")).isEmpty();
        assertThat(guestsOf("hv-2")).containsExactly("dc-2");
    }

    @Test
    void aMoveWithinAClusterIsShownButWakesOnlyThePartnersOfTheGuest() {
        createHosts();
        cluster("node", 3);
        List<ReportedVm> role = List.of(new ReportedVm("dc-1", null, null, true, true, false));
        fleet.reportGuests(number("node-1"), role);
        settle(Duration.ofMinutes(1));
        lists("node-1");
        fleet.reportGuests(number("node-2"), role);

        assertThat(fleet.context()
                        .state()
                        .loadOverdue(fleet.minute() + 1, Set.of(), 10)
                        .units())
                .extracting(unit -> unit.unit().name())
                .containsExactly("dc-1", "dc-2");
        assertThat(fleet.model()
                        .topology()
                        .dependencies()
                        .serviceMap()
                        .placements()
                        .hostsOf(number("dc-1")))
                .extracting(guest -> guest.host().machine())
                .containsExactly(number("node-2"));
    }

    @Test
    void theStartOfAClusteredGuestIsNoticedAtOnce() {
        createHosts();
        cluster("node", 3);
        fleet.reportGuests(number("node-1"), List.of(new ReportedVm("dc-1", null, null, false, true, false)));
        fleet.reportGuests(number("node-1"), List.of(new ReportedVm("dc-1", null, null, true, true, false)));

        assertThat(fleet.model()
                        .topology()
                        .dependencies()
                        .serviceMap()
                        .placements()
                        .isReportedStopped(number("dc-1")))
                .isFalse();
    }

    @Test
    void thePresentServicesFollowAMoveWithinAClusterAndAMemberThatIsDown() {
        createHosts();
        cluster("node", 3);
        place("node-1", "dc-1", "dc-2");
        assertThat(stoppingHosts()).containsExactly("node-1");

        fleet.reportGuests(number("node-2"), List.of(new ReportedVm("dc-2", null, null, true, true, false)));
        assertThat(stoppingHosts()).isEmpty();
        assertThat(PresentServices.of(fleet, Set.of()).placements())
                .containsExactly(
                        Placement.on("node-1", List.of("dc-1"), List.of()),
                        Placement.on("node-2", List.of("dc-2"), List.of()));

        report("dc-1", NodeReport.Outcome.OFFLINE, null, null);
        assertThat(stoppingHosts()).containsExactly("node-2");
    }

    @Test
    void theReportOfAnotherHostDoesNotClearADeclaredDanger() {
        createHosts();
        place("esx-1", "dc-1", "dc-2");
        lists("hv-2", "dc-2");

        assertThat(stoppingHosts()).containsExactly("esx-1");
    }

    private List<String> stoppingHosts() {
        return PresentServices.of(fleet, Set.of()).stoppingHosts().values().stream()
                .flatMap(List::stream)
                .toList();
    }

    private UpdatePlan plan() {
        settle();
        return RunAhead.plan(StateCopy.of(fleet.context()), new PlanScope.Through(YearMonth.of(2025, 1)), () -> false);
    }

    private List<DiagnosticCode> warnings() {
        return plan().diagnostics().stream().map(Diagnostic::code).toList();
    }
}
