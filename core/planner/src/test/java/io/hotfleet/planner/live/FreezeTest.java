package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.fleet.Freeze;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.action.Urgency;
import io.hotfleet.planner.entitlement.Entitlement;
import io.hotfleet.planner.machine.RequestAction;
import io.hotfleet.planner.problem.Problem;
import io.hotfleet.planner.problem.ProblemKind;
import io.hotfleet.planner.problem.Problems;
import io.hotfleet.planner.rollout.MachineRequest.Scope;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FreezeTest extends FleetStory {
    private static final LocalDate DAY = LocalDate.parse("2025-02-13");
    private static final String ONE_PILOT = RINGS.replace("50", "25");

    @Test
    void anUnstartedCommandIsWithdrawnInTimeAndOnlyALongWaitIsAProblem() {
        freezeFor(40);
        assertThat(open()).hasSize(1);

        settle(Duration.between(now, Instant.parse("2025-02-12T23:59:00Z")));
        assertThat(open()).isEmpty();
        assertThat(refusal("app-1")).contains("the freeze audit");
        settle(Duration.ofDays(20));
        assertThat(Problems.of(fleet.context())).isEmpty();

        settle(Duration.ofDays(20));
        assertThat(open()).isEmpty();
        assertThat(rollout(FEBRUARY).waiting().message().toString()).contains("the freeze audit");
        assertThat(Problems.of(fleet.context()))
                .extracting(Problem::kind)
                .contains(ProblemKind.BEHIND)
                .doesNotContain(ProblemKind.STALLED);
        assertThat(work()).containsExactly("app-1 " + HOTPATCH);
    }

    @Test
    void theOpenCommandOfAPeerWithRelatedMachinesIsJudgedForASlot() {
        freezeFor(1);
        work();
        cluster("sql", 2);
        notEligible("sql-1");
        fleet.register(new MachineGroup("shop", MachineGroup.Kind.GENERAL, List.of("sql-1", "app-1")));
        settle();
        assertThat(open()).contains("sql-1 " + CUMULATIVE + " restart");

        assertThat(slot("sql-2", "cau")).isEqualTo("NODE_REPORT");
    }

    @Test
    void aRequestWaitsForItsEnd() {
        freezeFor(1);
        work();
        settle(Duration.ofDays(1));
        submit("now", RequestAction.RESTART, "app-1");

        assertThat(work()).isEmpty();
        assertThat(states("now").getFirst()).endsWith("HOLD");
    }

    @Test
    void anExpeditedUpdateThatAFreezeStopsIsAProblem() {
        freezeFor(5);
        settle(Duration.ofDays(1));

        steer(FEBRUARY).expedite(new Urgency(0, 0, false));

        assertThat(work()).isEmpty();
        assertThat(Problems.of(fleet.context())).extracting(Problem::key).containsExactly("BLOCKED//FREEZE");
    }

    @Test
    void anUndoThatAFreezeStopsIsAProblem() {
        freezeFor(5);
        work();
        settle(Duration.ofDays(1));

        steer(FEBRUARY).undo();

        assertThat(work()).isEmpty();
        assertThat(Problems.of(fleet.context()))
                .extracting(Problem::key)
                .containsExactly("HOTPATCH_UNDONE/" + FEBRUARY + "/", "BLOCKED//FREEZE");
    }

    @Test
    void anExceptionPassesTheFreezeWithHotpatchesAndRestartsOnlyIfAllowed() {
        frozen();
        servers("app", 2);
        notEligible("app-2");
        settle();

        steer(FEBRUARY).expedite(new Urgency(0, 0, true));
        settle();
        assertThat(slot("app-1", "cau")).isEqualTo("HOLD");
        assertThat(slot("app-1", "agent")).isEqualTo("GRANTED");
        assertThat(work()).containsExactly("app-1 " + HOTPATCH);
        assertThat(rollout(FEBRUARY).waiting().message().toString()).contains("the freeze audit");

        steer(FEBRUARY).expedite(new Urgency(0, 60, false));
        assertThat(work()).isEmpty();
        steer(FEBRUARY).expedite(new Urgency(0, 60, true));
        assertThat(work()).containsExactly("app-2 " + CUMULATIVE + " restart");
    }

    @Test
    void sparedRestartsDelayNoHotpatchAndKeepTheirRingsAfterTheFreeze() {
        frozen(RINGS);
        servers("s", 4);
        settle();
        List<String> pilots = ring(0);
        List<String> others = ring(1);
        notEligible(pilots.getLast());
        notEligible(others.getLast());
        settle();

        steer(FEBRUARY).expedite(new Urgency(30, 0, true));
        assertThat(work()).containsExactly(pilots.getFirst() + " " + HOTPATCH);
        settle(Duration.ofMinutes(30));
        assertThat(work()).containsExactly(others.getFirst() + " " + HOTPATCH);

        settle(Duration.ofDays(6));
        assertThat(work()).containsExactly(pilots.getLast() + " " + CUMULATIVE + " restart");
        settle(Duration.ofMinutes(30));
        assertThat(work()).containsExactly(others.getLast() + " " + CUMULATIVE + " restart");
    }

    @Test
    void aHotpatchWithoutItsOwnPilotWaitsForTheFrozenOnes() {
        frozen(RINGS);
        servers("s", 4);
        settle();
        ring(0).forEach(this::notEligible);
        settle();

        steer(FEBRUARY).expedite(new Urgency(0, 0, true));

        assertThat(work()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aPilotThatIsDownGetsAStandInWithinTwoHoursOfAnExpedite(boolean inFreeze) {
        window = MaintenanceWindow.parse("saturday 22:00-04:00 UTC");
        if (inFreeze) {
            frozen(ONE_PILOT, AUTO);
        } else {
            create(ONE_PILOT, AUTO);
        }
        servers("s", 4);
        settle();
        switchOff(ring(0).getFirst());

        steer(FEBRUARY).expedite(new Urgency(30, 0, inFreeze));
        assertThat(work()).isEmpty();
        IntStream.range(0, 12).forEach(_ -> settle(Duration.ofMinutes(10)));
        assertThat(work()).singleElement().asString().endsWith(HOTPATCH);
        settle(Duration.ofMinutes(30));
        assertThat(work()).hasSize(2).allMatch(command -> command.endsWith(HOTPATCH));
    }

    @Test
    void aClusterNodeThatIsDownIsPassedWhileItsPeerOwesAResult() {
        window = MaintenanceWindow.parse("saturday 22:00-04:00 UTC");
        create(AUTO);
        cluster("sql", 2);
        settle();
        switchOff("sql-2");

        steer(FEBRUARY).expedite(new Urgency(30, 0, false));
        settle();
        assertThat(open()).hasSize(1);
        settle(Duration.ofHours(3));

        assertThat(counts(FEBRUARY).absent()).isOne();
    }

    @Test
    void aPilotWithAnExpiredEntitlementDoesNotHoldAPassingExpedite() {
        window = MaintenanceWindow.parse("saturday 22:00-04:00 UTC");
        frozen(RINGS, AUTO);
        servers("s", 4);
        settle();
        fleet.entitle(number(ring(0).getFirst()), new Entitlement(0, Minutes.of(now), true, List.of()));

        steer(FEBRUARY).expedite(new Urgency(0, 0, true));
        workWithout(Duration.ofHours(2), _ -> {});

        assertThat(counts(FEBRUARY).done()).isEqualTo(3);
    }

    @Test
    void aPilotThatIsDownMissesNoTurnInAFreezeThatTheExpediteDoesNotPass() {
        frozen(ONE_PILOT, AUTO);
        servers("s", 4);
        settle();
        switchOff(ring(0).getFirst());

        steer(FEBRUARY).expedite(new Urgency(30, 0, false));
        settle();
        settle(Duration.ofDays(1));

        assertThat(counts(FEBRUARY).absent()).isZero();
    }

    @Test
    void aSparedRestartInAnUnfrozenRingIsListedAndGetsNoSlot() {
        create(RINGS);
        fleet.setPolicy(policy(RINGS)
                .with(
                        PolicySetting.FREEZES,
                        List.of(new Freeze("audit", DAY.minusDays(3), DAY.plusDays(2), "pilot", null))));
        servers("s", 4);
        settle();
        String pilot = ring(0).getLast();
        String later = ring(1).getLast();
        notEligible(pilot);
        notEligible(later);
        settle();
        steer(FEBRUARY).expedite(new Urgency(0, 0, true));
        assertThat(work()).hasSize(2).allMatch(command -> command.endsWith(HOTPATCH));

        assertThat(refusal(later)).contains("the freeze audit");
        assertThat(Problems.of(fleet.context()))
                .filteredOn(problem -> problem.id().equals("FREEZE"))
                .flatExtracting(Problem::names)
                .containsExactlyInAnyOrder(pilot, later);

        settle(Duration.ofDays(5));
        assertThat(slot(later, "cau")).isEqualTo("SOAK");
        assertThat(work())
                .containsExactly(pilot + " " + CUMULATIVE + " restart", later + " " + CUMULATIVE + " restart");
    }

    @Test
    void anExceptionCoversNoFreezeThatBeginsAWeekLater() {
        create();
        fleet.setPolicy(policy().with(
                        PolicySetting.FREEZES,
                        List.of(new Freeze("audit", DAY.plusDays(8), DAY.plusDays(12), null, null))));
        servers("app", 1);
        settle();
        steer(FEBRUARY).expedite(new Urgency(0, 0, true));

        settle(Duration.ofDays(10));

        assertThat(work()).isEmpty();
    }

    @Test
    void aFreezeThatIsAddedLaterStopsAnExpediteUntilItIsRepeated() {
        frozen();
        servers("app", 2);
        notEligible("app-2");
        settle();
        steer(FEBRUARY).expedite(new Urgency(0, 600, true));
        settle();
        assertThat(open()).hasSize(2);

        addFreeze();
        settle();

        assertThat(open()).isEmpty();
        assertThat(Problems.of(fleet.context())).extracting(Problem::key).containsExactly("BLOCKED//FREEZE");
        steer(FEBRUARY).expedite(new Urgency(0, 600, true));
        assertThat(work()).hasSize(2);
    }

    @Test
    void aFreezeThatIsAddedLaterStopsAnUndoAndARequest() {
        frozen();
        servers("app", 1);
        settle();
        steer(FEBRUARY).expedite(new Urgency(0, 0, true));
        work();
        servers("new", 1);
        steer(FEBRUARY).undo(null, true);
        requests().submit("now", new Scope(RequestAction.RESTART, List.of("new-1"), null, true), 60, null, REMARK);
        settle();
        assertThat(open()).hasSize(2);

        addFreeze();
        settle();

        assertThat(open()).isEmpty();
    }

    @Test
    void aFreezeThatIsOnlyExtendedKeepsItsException() {
        frozen();
        servers("app", 1);
        settle();
        steer(FEBRUARY).expedite(new Urgency(0, 0, true));

        fleet.setPolicy(policy().with(
                        PolicySetting.FREEZES,
                        List.of(new Freeze("audit", DAY.minusDays(3), DAY.plusDays(9), null, null))));

        assertThat(work()).containsExactly("app-1 " + HOTPATCH);
    }

    @Test
    void anUndoPassesTheFreezeAndPutsTheEarlierHotpatchBack() {
        frozen();
        servers("app", 1);
        settle();
        steer(FEBRUARY).expedite(new Urgency(0, 0, true));
        work();
        release("2025-02-12", Release.Kind.OUT_OF_BAND, FIX);
        settle(Duration.ofDays(1));
        assertThat(work()).isEmpty();
        steer(FEBRUARY + "-" + FIX).expedite(new Urgency(0, 0, true));
        assertThat(work()).containsExactly("app-1 " + FIX);
        steer(FEBRUARY + "-" + FIX).undo();
        assertThat(work()).isEmpty();

        steer(FEBRUARY + "-" + FIX).undo(null, true);

        assertThat(work()).containsExactly("app-1 uninstall " + FIX + " restart", "app-1 " + HOTPATCH);
    }

    @Test
    void aRequestPassesTheFreezeOnlyWithItsOwnSteps() {
        frozen();
        cluster("c", 3);
        settle();
        submit("plain", RequestAction.RESTART, "c-1");

        requests().submit("now", new Scope(RequestAction.UPDATE, List.of("c-2"), null, true), 60, null, REMARK);

        assertThat(work()).containsExactly("c-2 " + HOTPATCH);
    }

    /// A freeze is in force, and ends within five days.
    private void frozen(String... settings) {
        create(settings);
        fleet.setPolicy(policy(settings)
                .with(
                        PolicySetting.FREEZES,
                        List.of(new Freeze("audit", DAY.minusDays(3), DAY.plusDays(2), null, null))));
    }

    private void addFreeze() {
        Freeze known = fleet.context().policy().freezes().getFirst();
        fleet.setPolicy(policy().with(
                        PolicySetting.FREEZES, List.of(known, new Freeze("stop", DAY.minusDays(1), DAY, null, null))));
    }

    private void freezeFor(int days) {
        create();
        fleet.setPolicy(policy().with(
                        PolicySetting.FREEZES, List.of(new Freeze("audit", DAY, DAY.plusDays(days - 1), null, null))));
        servers("app", 1);
        settle();
    }
}
