package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.hotfleet.domain.apply.FleetPause;
import io.hotfleet.domain.apply.NextUpdate;
import io.hotfleet.domain.diagnostic.Diagnostic;
import io.hotfleet.domain.diagnostic.DiagnosticCode;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.PatchNight;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.domain.fleet.UpdatePlan.Entry;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.action.MachineRequests;
import io.hotfleet.planner.ahead.PlanScope;
import io.hotfleet.planner.ahead.RunAhead;
import io.hotfleet.planner.machine.RequestAction;
import io.hotfleet.planner.memory.StateCopy;
import io.hotfleet.planner.restart.FleetHold;
import io.hotfleet.planner.rollout.Findings;
import io.hotfleet.planner.rollout.MachineRequest;
import io.hotfleet.planner.rollout.Remark;
import io.hotfleet.planner.rollout.RolloutId;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.util.List;
import org.junit.jupiter.api.Test;

/// What a plan assumes, and what it says about the machines that get no time.
class PlanTest extends FleetStory {

    @Test
    void itAssumesApprovalAndResumptionAndSaysSo() {
        inJanuary();
        create(APPROVAL);
        servers("s", 1);
        fleet.hold(FleetHold.of(new FleetPause("operator", null, now)));
        settle();

        UpdatePlan plan = plan();

        assertThat(plan.paused()).isTrue();
        assertThat(plan.machines())
                .extracting(Entry::kb, Entry::start, Entry::awaitsApproval)
                .containsExactly(tuple(BASELINE, now, true));
        assertThat(plan.restarts(plan.from(), plan.until())).isEmpty();
    }

    @Test
    void aNightKnowsItsApprovalAndTheRestartsAfterMidnight() {
        inJanuary();
        create(APPROVAL);
        window = MaintenanceWindow.parse("saturday 22:00 6 UTC");
        servers("evening", 1);
        window = MaintenanceWindow.parse("sunday 01:00 4 UTC");
        servers("early", 2);
        window = MaintenanceWindow.parse("sunday 20:00 4 UTC");
        servers("late", 1);
        settle();

        UpdatePlan plan = plan();
        PatchNight first = PatchNight.firstByWindowDate(plan, Entry::restart).orElseThrow();

        assertThat(first.names()).containsExactly("evening-1");
        assertThat(first.awaitsApproval()).isTrue();
        assertThat(first.restartsAfterMidnight(plan)).isEqualTo(2);
        assertThat(PatchNight.ofRestarts(plan))
                .extracting(PatchNight::date, PatchNight::machines, PatchNight::afterMidnight)
                .containsExactly(
                        tuple(first.date(), 3, true), tuple(first.date().plusDays(1), 1, false));
    }

    @Test
    void aHeldPilotLeavesTheNextRingWithoutATime() {
        create(RINGS);
        servers("s", 2);
        hold(ring(0).getFirst());
        settle();

        assertThat(plan().machines())
                .allMatch(entry -> entry.start() == null && entry.reason().contains("change freeze"))
                .extracting(Entry::ring, Entry::kb, Entry::held)
                .containsOnly(tuple("pilot", HOTPATCH, "HOLD"), tuple("broad", HOTPATCH, "EARLIER_MACHINES"));
    }

    @Test
    void aCrashThatTheLeaderHasNotSeenHoldsTheRest() {
        create(RINGS, GATE);
        servers("s", 2);
        work();
        crash(ring(0).getFirst());

        assertThat(plan().timed()).isEmpty();
        assertThat(plan().machines().getFirst().reason()).contains("is stopped", "had a stop error");
    }

    @Test
    void anOverdueCommandIsNotExpectedToEnd() {
        create();
        cluster("c", 2);
        settle();
        settle(Duration.ofHours(3));

        assertThat(plan().machines()).extracting(Entry::held).containsOnly("NODE_REPORT");
    }

    @Test
    void aValidEntitlementIsRenewedAndAnExpiredOneIsNot() {
        window = MaintenanceWindow.parse("saturday 22:00 6 UTC");
        create();
        servers("s", 2);
        notEligible("s-1", Minutes.of(now) + 60);
        notEligible("s-2", Minutes.of(now));
        settle();

        assertThat(plan().machines())
                .extracting(Entry::name, Entry::held)
                .containsExactly(tuple("s-1", null), tuple("s-2", "ENTITLEMENT_EXPIRED"));
    }

    @Test
    void aFinishedMonthIsFollowedByTheForecastOfTheNext() {
        create();
        servers("s", 1);
        work();

        assertThat(plan().machines())
                .extracting(Entry::forecast, Entry::restart, Entry::start)
                .containsExactly(tuple(true, false, Instant.parse("2025-03-11T17:00:00Z")));
        assertThat(plan().diagnostics()).extracting(Diagnostic::code).contains(DiagnosticCode.PLAN_FORECAST);
    }

    @Test
    void aPlanThatEndsEarlySaysSo() {
        inJanuary();
        create(RINGS);
        servers("s", 2);
        settle();

        UpdatePlan hour =
                RunAhead.plan(StateCopy.of(fleet.context()), new PlanScope.Within(Duration.ofHours(1)), () -> false);
        UpdatePlan cut = RunAhead.plan(StateCopy.of(fleet.context()), new PlanScope.Next(false), () -> true);

        assertThat(hour.machines()).extracting(Entry::held).containsExactly(null, "LATER");
        assertThat(cut.diagnostics()).extracting(Diagnostic::code).containsExactly(DiagnosticCode.PLAN_INCOMPLETE);
    }

    @Test
    void aPilotWithTheCumulativeUpdateIsNoTestOfTheHotpatch() {
        create(RINGS);
        servers("s", 2);
        settle();
        assertThat(plan().warnings()).isEmpty();

        notEligible(ring(0).getFirst());
        work();

        assertThat(plan().warnings()).singleElement().asString().startsWith(HOTPATCH + " has no pilot");
    }

    @Test
    void loneTestServerNeedsNoPilotButAWholeRoleInTheFirstRingDoes() {
        create(
                "'rings': [{'name': 'test', 'sharePercent': 0, 'machines': ['lab-1', 'dns-*']}, {'name': 'broad', 'sharePercent': 100}]");
        for (String role : List.of("lab", "dns", "erp")) {
            roles = List.of(role);
            servers(role, role.equals("dns") ? 2 : 1);
        }
        settle();

        assertThat(plan().diagnostics())
                .filteredOn(one -> one.code() == DiagnosticCode.PLAN_ROLE_WITHOUT_PILOT)
                .map(one -> one.arguments().get("role"))
                .containsExactly("dns", "erp");
    }

    @Test
    void anUndoNeedsNeitherApprovalNorANewRegistration() {
        create(APPROVAL);
        servers("s", 2);
        names("s", 2).forEach(this::notEligible);
        fleet.approve(new RolloutId(FEBRUARY));
        settle();
        finish("s-1");
        entitle("s-1");
        settle();
        steer(FEBRUARY).undo(CUMULATIVE);
        settle();

        assertThat(plan().machines())
                .noneMatch(Entry::awaitsApproval)
                .map(Entry::reason)
                .anyMatch(reason -> reason != null && reason.contains("lacks this month's fixes"));
    }

    @Test
    void aRequestSkipsTheWindowAndAHeldNodeLetsItsPeerGoOn() {
        window = MaintenanceWindow.parse("saturday 22:00 6 UTC");
        create();
        servers("s", 1);
        cluster("c", 2);
        settle();
        fleet.hold(new FleetHold("one", null, null, null, "test", now, now.plus(Duration.ofDays(7)), "c-1"));
        new MachineRequests(fleet.context())
                .submit(
                        "r",
                        new MachineRequest.Scope(RequestAction.RESTART, List.of("s-1"), null),
                        60,
                        null,
                        new Remark("operator", null));

        assertThat(plan().machines())
                .map(entry -> entry.name() + " " + entry.action() + " " + entry.night())
                .containsExactly(
                        "s-1 RESTART 2025-02-12",
                        "c-2 INSTALL 2025-02-15",
                        "s-1 INSTALL 2025-02-15",
                        "c-1 INSTALL 2025-02-22");
    }

    @Test
    void aHealthFindingHoldsTheRest() {
        create(RINGS, "'healthFindings': 'hold'");
        servers("s", 2);
        work();
        fleet.setFindings(
                new RolloutId(FEBRUARY), List.of(new Findings.Item("dns", false, Message.english("DNS has stopped"))));

        assertThat(plan().timed()).isEmpty();
        assertThat(plan().machines().getFirst().reason()).contains("DNS has stopped");
    }

    @Test
    void aMonthThatIsNotImportedIsNotShownAsNothingDue() {
        create();
        servers("s", 2);
        work();
        settle(Duration.ofDays(30));

        UpdatePlan plan = RunAhead.plan(StateCopy.of(fleet.context()), new PlanScope.Next(false), () -> false);

        assertThat(plan.totals().held()).isEqualTo(2);
        assertThat(plan.machines())
                .allMatch(entry ->
                        "NOT_IMPORTED".equals(entry.held()) && entry.reason().contains("2025-03"));
        assertThat(List.of(plan, plan()))
                .allMatch(one -> one.diagnostics().getFirst().code() == DiagnosticCode.LATEST_UPDATE_NOT_IMPORTED);
    }

    @Test
    void aLaterMonthsPlanInstallsNothingOfTheMonthThatIsNotImported() {
        create();
        servers("s", 2);
        work();
        settle(Duration.ofDays(30));

        UpdatePlan plan =
                RunAhead.plan(StateCopy.of(fleet.context()), new PlanScope.Through(YearMonth.of(2025, 4)), () -> false);

        assertThat(plan.timed()).hasSize(2).allMatch(entry -> entry.kb().endsWith("2025-04"));
    }

    @Test
    void aMachineOfUnknownEligibilityMayRestartInEveryRing() {
        entitled = false;
        create(RINGS);
        servers("s", 2);
        settle();

        assertThat(NextUpdate.of(plan())).hasSize(2).allMatch(NextUpdate::mayRestart);
    }

    @Test
    void itPromisesNoUpdateThatWindowsUpdateHasWithdrawn() {
        create(RINGS);
        servers("s", 2);
        work();
        String late = ring(1).getFirst();
        hold(late);
        settle(SOAK);
        releaseMarch();
        settle(Duration.ofDays(28));
        fleet.lift("freeze");

        assertThat(plan().timed())
                .extracting(entry -> entry.name() + " " + entry.kb())
                .containsExactly(ring(0).getFirst() + " " + MARCH_HOTPATCH, late + " " + MARCH_HOTPATCH);
    }

    private UpdatePlan plan() {
        return RunAhead.plan(StateCopy.of(fleet.context()), new PlanScope.Next(true), () -> false);
    }
}
