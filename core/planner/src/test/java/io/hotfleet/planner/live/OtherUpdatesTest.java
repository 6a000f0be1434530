package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.fleet.Freeze;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.action.AgentModes;
import io.hotfleet.planner.action.Restore;
import io.hotfleet.planner.action.Urgency;
import io.hotfleet.planner.ahead.PlanScope;
import io.hotfleet.planner.ahead.RunAhead;
import io.hotfleet.planner.entitlement.Entitlement;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.machine.OtherOffer;
import io.hotfleet.planner.machine.OtherResult;
import io.hotfleet.planner.machine.OtherResult.OtherOutcome;
import io.hotfleet.planner.machine.RequestAction;
import io.hotfleet.planner.machine.RestartCause;
import io.hotfleet.planner.memory.StateCopy;
import io.hotfleet.planner.policy.Blocks;
import io.hotfleet.planner.progress.WatchedMachines;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OtherUpdatesTest extends FleetStory {

    private static final String NET = "KB9000777";
    private static final String WITH_RESTART = "'otherUpdates': 'with-restart'";
    private static final String INSTALL = "'otherUpdates': 'install'";
    private static final MaintenanceWindow SUNDAY = MaintenanceWindow.parse("sunday 02:00 4 UTC");
    private static final String SHARED = " " + BASELINE + "+" + NET + " restart";
    private static final String OWN = " " + NET + " restart";

    @ParameterizedTest
    @ValueSource(strings = {"'otherUpdates': 'report'", INSTALL + ", 'excludeOtherUpdates': ['" + NET + "']"})
    void whatThePolicyDoesNotWantIsNotInstalled(String setting) {
        inJanuary();
        start(1, setting);

        assertThat(work()).containsExactly("s-1 " + BASELINE + " restart");
        assertThat(status(JANUARY)).isEqualTo("FINISHED");
    }

    @Test
    void withRestartWaitsForTheNextBaseline() {
        release("2025-04-08", Release.Kind.BASELINE, "KB9000400");
        start(1, WITH_RESTART);

        assertThat(work()).containsExactly("s-1 " + HOTPATCH);
        assertThat(status(FEBRUARY)).isEqualTo("FINISHED");
        settle(Duration.ofDays(56));
        assertThat(work()).containsExactly("s-1 KB9000400+" + NET + " restart");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theResultOfASharedRestartCountsAfterARestore(boolean installed) {
        inJanuary();
        start(1, WITH_RESTART);
        long lost = command("s-1").id();
        new Restore(fleet.holds(), fleet.minute()).begin(now);
        OtherOutcome outcome = installed ? OtherOutcome.INSTALLED : OtherOutcome.FAILED;
        int seq = node("s-1").seq() + 1;
        long at = Minutes.of(now) + 1;

        fleet.report(
                new NodeReport(
                                number("s-1"),
                                seq,
                                at,
                                lost,
                                BASELINE,
                                Outcome.RESTARTED,
                                null,
                                0,
                                0,
                                0,
                                null,
                                null,
                                null)
                        .with(List.of(new OtherResult(NET, outcome, null))),
                true);

        assertThat(node("s-1").kb()).isEqualTo(BASELINE);
        assertThat(node("s-1").marks().others().hasInstalled(NET)).isEqualTo(installed);
    }

    @Test
    void restartsWaitWhileASingleMachineTriesTheUpdate() {
        inJanuary();
        start(3, WITH_RESTART);
        fleet.restartService();
        settle();

        assertThat(open()).containsExactly("s-1" + SHARED);
        finish("s-1");
        settle();
        assertThat(open()).containsExactly("s-2" + SHARED, "s-3" + SHARED);
    }

    @Test
    void aFirstMachineThatDoesNotComeBackStopsTheRollout() {
        inJanuary();
        start(2, WITH_RESTART);
        slot("s-1", "agent");
        silent.add("s-1");
        settle(SOAK);
        assertThat(status(JANUARY)).isEqualTo("STOPPED");

        steer(JANUARY).resume();
        settle();

        assertThat(command("s-2").kbs()).contains(BASELINE);
    }

    @Test
    void threeFailuresStopTheRolloutUntilTheyAreAccepted() {
        inJanuary();
        failing.add(NET);
        start(4, WITH_RESTART);

        assertThat(work()).containsExactly("s-1" + SHARED, "s-2" + SHARED, "s-3" + SHARED);
        assertThat(status(JANUARY)).isEqualTo("STOPPED");

        steer(JANUARY).resume();
        assertThat(work()).containsExactly("s-4" + SHARED);
    }

    @Test
    void aFailureCountsForTheGateUntilTheUpdateIsBlocked() {
        inJanuary();
        failing.add(NET);
        start(2, WITH_RESTART, GATE);
        work();
        assertThat(status(JANUARY)).isEqualTo("STOPPED");

        fleet.block(NET, new Blocks.Block("operator", "it fails"));
        steer(JANUARY).resume();

        assertThat(work()).containsExactly("s-2 " + BASELINE + " restart");
        assertThat(counts(JANUARY).done()).isEqualTo(2);
    }

    @Test
    void aRestartThatWasDecidedBeforeTheOfferIsDecidedAgain() {
        inJanuary();
        create(WITH_RESTART);
        servers("s", 1);
        settle();
        slot("s-1", "agent");

        assertThat(List.of(offer("s-1"), offer("s-1"))).containsOnly(true);
        fleet.releaseSlot(1);
        answer("s-1", Outcome.DEFERRED, "outdated");
        settle();
        assertThat(offer("s-1")).isFalse();
        assertThat(open()).containsExactly("s-1" + SHARED);
    }

    @Test
    void aLateUpdateGoesThroughTheRingsOfAFinishedMonth() {
        create(INSTALL, RINGS);
        servers("s", 2);
        work();
        settle(SOAK);
        work();
        names("s", 2).forEach(this::offer);

        assertThat(work()).containsExactly(ring(0).getFirst() + OWN);
        assertThat(status(FEBRUARY)).isEqualTo("RUNNING OTHER_UPDATE");
        settle(SOAK);
        assertThat(work()).containsExactly(ring(1).getFirst() + OWN);
        assertThat(status(FEBRUARY)).isEqualTo("FINISHED");
        assertThat(updates()).containsOnly(HOTPATCH);
    }

    @Test
    void theHotpatchDoesNotWaitForThePilotsRestart() {
        start(2, INSTALL, RINGS);
        String pilot = ring(0).getFirst();
        finish(pilot);
        hold(pilot);
        settle();
        settle(SOAK);

        assertThat(work()).containsExactly(ring(1).getFirst() + " " + HOTPATCH);
        assertThat(status(FEBRUARY)).isEqualTo("HELD HOLD");
        steer(FEBRUARY).skip(List.of(pilot));
        assertThat(work()).containsExactly(ring(1).getFirst() + OWN);
    }

    @Test
    void aCrashOfTheFirstMachineKeepsTheUpdateFromTheOthersUntilItIsAccepted() {
        start(3, INSTALL);
        work();
        restart("s-1", RestartCause.POWER_LOSS);
        settle(SOAK);

        assertThat(open()).isEmpty();
        assertThat(status(FEBRUARY)).isEqualTo("HELD OTHER_UPDATE_FAILED");
        steer(FEBRUARY).accept(List.of("s-1"));
        assertThat(work()).containsExactly("s-2" + OWN, "s-3" + OWN);
    }

    @Test
    void aCrashAfterAnOtherUpdateStopsTheRolloutButDoesNotUndoItsHotpatch() {
        start(2, INSTALL, RINGS, UNDO);
        work();
        crash(ring(0).getFirst());

        assertThat(work()).isEmpty();
        assertThat(status(FEBRUARY)).isEqualTo("STOPPED");
    }

    @Test
    void anUpdateThatIsOfferedAgainCausesNoSecondRestartUntilAnOperatorAsks() {
        start(1, INSTALL);
        work();
        settle(SOAK);
        offer("s-1");

        assertThat(work()).isEmpty();
        steer(FEBRUARY).offer(List.of("s-1"));
        assertThat(work()).containsExactly("s-1" + OWN);
    }

    @Test
    void afterAnUndoOnlyTheMachinesWithTheCumulativeUpdateGetIt() {
        create(INSTALL);
        servers("s", 2);
        notEligible("s-2");
        hold("s-2");
        work();
        steer(FEBRUARY).undo();
        fleet.lift("freeze");
        work();
        names("s", 2).forEach(this::offer);

        assertThat(work()).containsExactly("s-2" + OWN);
        assertThat(status(FEBRUARY + "-" + CUMULATIVE)).isEqualTo("FINISHED");
    }

    @Test
    void aFailedUpdateIsTriedFourTimes() {
        installed = HOTPATCH;
        start(1, INSTALL);
        for (int attempt = 0; attempt < 4; attempt++) {
            answer("s-1", Outcome.FAILED, "0x800f0922");
            assertThat(work()).isEmpty();
            settle(Duration.ofDays(1));
        }

        assertThat(open()).isEmpty();
        assertThat(counts(FEBRUARY).givenUp()).isEqualTo(1);
    }

    @Test
    void aCumulativeUpdateIsNeverInstalledAsAnOtherOne() {
        create(INSTALL);
        servers("s", 1);
        fleet.offer(1, List.of(new OtherOffer(CUMULATIVE, true), new OtherOffer(NET, false)));

        assertThat(work()).containsExactly("s-1 " + HOTPATCH, "s-1 " + NET);
    }

    @Test
    void thePlanHasTheRestartsAndTheMachinesThatAreHeld() {
        installed = HOTPATCH;
        start(3, INSTALL);
        hold("s-3");

        UpdatePlan plan = RunAhead.plan(StateCopy.of(fleet.context()), new PlanScope.Next(false), () -> false);

        assertThat(plan.machines())
                .allMatch(entry -> entry.onlyOthers() && entry.restart() && FEBRUARY.equals(entry.rollout()))
                .extracting(UpdatePlan.Entry::held)
                .containsExactly(null, null, "HOLD");
        assertThat(plan.timed().getLast().start())
                .isEqualTo(plan.timed().getFirst().end().plus(Duration.ofHours(1)));
    }

    @Test
    void signalsAreComparedFromTheHotpatchButCrashesCountFromTheOtherUpdate() {
        create(INSTALL);
        servers("s", 1);
        work();
        List<WatchedMachines.Machine> before = WatchedMachines.of(fleet.context(), rollout(FEBRUARY));
        settle(Duration.ofDays(3));

        offer("s-1");
        assertThat(work()).containsExactly("s-1" + OWN);

        assertThat(WatchedMachines.of(fleet.context(), rollout(FEBRUARY)))
                .hasSize(1)
                .isEqualTo(before);
        settle(Duration.ofDays(6));
        crash("s-1");
        settle();
        assertThat(counts(FEBRUARY).unhealthy()).isOne();
    }

    @Test
    void aSharedRestartDoesNotBeginInTheLastHourOfItsWindow() {
        inJanuary();
        window = MaintenanceWindow.parse("wednesday 11:00 2 UTC");
        start(1, WITH_RESTART);
        assertThat(status(JANUARY)).isEqualTo("RUNNING WINDOW");

        settle(Duration.ofDays(7).minusHours(1));

        assertThat(open()).containsExactly("s-1" + SHARED);
    }

    @Test
    void expeditingShortensTheSoak() {
        installed = HOTPATCH;
        start(2, INSTALL, RINGS);
        work();

        steer(FEBRUARY).expedite(new Urgency(10, 0, false));
        assertThat(work()).isEmpty();
        settle(Duration.ofMinutes(10));

        assertThat(work()).containsExactly(ring(1).getFirst() + OWN);
    }

    @Test
    void expeditingRestartsNoHotpatchedMachineOutsideItsWindow() {
        window = SUNDAY;
        start(1, INSTALL);

        steer(FEBRUARY).expedite(new Urgency(0, 600, false));

        assertThat(work()).containsExactly("s-1 " + HOTPATCH);
    }

    @Test
    void anExpeditedRestartTakesNoOtherUpdateThroughAFreezeEvenIfItIsRequested() {
        inJanuary();
        create(WITH_RESTART);
        LocalDate day = LocalDate.parse("2025-01-15");
        fleet.setPolicy(
                policy(WITH_RESTART).with(PolicySetting.FREEZES, List.of(new Freeze("audit", day, day, null, null))));
        servers("s", 1);
        offer("s-1");
        settle();
        submit("now", RequestAction.UPDATE, "s-1");

        steer(JANUARY).expedite(new Urgency(0, 60, true));

        assertThat(work()).containsExactly("s-1 " + BASELINE + " restart");
    }

    @Test
    void anExpeditedRestartThatEndsHoursBeforeAFreezeInstallsTheOtherUpdate() {
        inJanuary();
        window = SUNDAY;
        create(WITH_RESTART);
        LocalDate tomorrow = LocalDate.parse("2025-01-16");
        Freeze audit = new Freeze("audit", tomorrow, tomorrow, null, null);
        fleet.setPolicy(policy(WITH_RESTART).with(PolicySetting.FREEZES, List.of(audit)));
        servers("s", 1);
        offer("s-1");
        settle();

        steer(JANUARY).expedite(new Urgency(0, 120, true));

        assertThat(work()).containsExactly("s-1 " + BASELINE + "+" + NET + " restart");
    }

    @Test
    void aRequestInstallsTheConfirmedUpdatesOutsideWindowAndRing() {
        window = SUNDAY;
        start(2, INSTALL, RINGS);
        String late = ring(1).getFirst();

        submit("r", RequestAction.UPDATE, late);
        fleet.offer(number(late), List.of(new OtherOffer(NET, true), new OtherOffer("KB9000778", true)));

        assertThat(work()).containsExactly(late + " " + HOTPATCH, late + OWN);
        assertThat(states("r")).containsExactly("DONE");
    }

    @Test
    void aRequestWaitsForAPauseAndForTheFirstMachine() {
        window = SUNDAY;
        installed = HOTPATCH;
        start(2, INSTALL);
        steer(FEBRUARY).pause();
        submit("r", RequestAction.UPDATE, "*");
        settle();
        assertThat(states("r")).containsOnly("WAITING ROLLOUT_HALTED");

        steer(FEBRUARY).resume();
        settle();

        assertThat(states("r")).containsExactly("RUNNING", "WAITING OTHER_UPDATE");
        assertThat(slot("s-1", "agent")).isEqualTo("GRANTED");
        assertThat(work()).containsExactly("s-1" + OWN, "s-2" + OWN);
    }

    @Test
    void aPeersObstacleDoesNotHideThatARequestWaitsForTheFirstMachine() {
        window = SUNDAY;
        installed = HOTPATCH;
        start(1, INSTALL);
        cluster("c", 2);
        report("c-2", Outcome.ONLINE, BASELINE, "present");
        offer("c-1");
        submit("first", RequestAction.UPDATE, "s-1");
        settle();
        submit("r", RequestAction.UPDATE, "c");
        fleet.entitle(number("c-2"), new Entitlement(0, Minutes.NEVER, false, List.of(), true));

        settle();

        assertThat(states("r")).containsExactly("WAITING OTHER_UPDATE", "WAITING ELIGIBILITY_UNKNOWN");
    }

    @Test
    void anExpediteDoesNotTakeOtherUpdatesThroughAFreezeWithARequestedRestart() {
        inJanuary();
        start(1, WITH_RESTART);
        Freeze audit = new Freeze("audit", LocalDate.of(2025, 1, 15), LocalDate.of(2025, 1, 20), null, null);
        fleet.setPolicy(policy(WITH_RESTART).with(PolicySetting.FREEZES, List.of(audit)));
        settle();
        submit("r", RequestAction.UPDATE, "s-1");

        steer(JANUARY).expedite(new Urgency(0, 120, true));
        settle();

        assertThat(open()).containsExactly("s-1 " + BASELINE + " restart");
    }

    @Test
    void aFinishedRolloutInstallsNothingOnceALaterMonthHasBegun() {
        start(1, INSTALL);
        fleet.block(NET, new Blocks.Block("operator", "not tested yet"));
        assertThat(work()).containsExactly("s-1 " + HOTPATCH);
        releaseMarch();
        settle(Duration.ofDays(28));
        steer(MARCH).skip(List.of("s-1"));

        fleet.unblock(NET);

        assertThat(work()).isEmpty();
        steer(MARCH).offer(List.of("s-1"));
        assertThat(work()).containsExactly("s-1 " + MARCH_HOTPATCH, "s-1" + OWN);
    }

    @Test
    void aFirstMachineWhoseCommandIsWithdrawnWaitsForAPilotThatTriesTheUpdate() {
        inJanuary();
        create(INSTALL, RINGS);
        servers("s", 2);
        work();
        String pilot = ring(0).getFirst();
        String first = ring(1).getFirst();
        fleet.offer(number(first), List.of(new OtherOffer(NET, true), new OtherOffer("KB9000778", true)));
        settle(SOAK);
        offer(pilot);
        settle();
        assertThat(open()).containsExactly(first + " " + BASELINE + "+" + NET + "+KB9000778 restart", pilot + OWN);
        issued.clear();

        // One round withdraws the restart and decides it again.
        fleet.setPolicy(policy(INSTALL, RINGS, "'excludeOtherUpdates': ['KB9000778']"));
        settle();

        assertThat(issued).isEmpty();
        assertThat(open()).containsExactly(pilot + OWN);
    }

    @Test
    void noMachineWaitsForAReportOnlyAgentToTryTheUpdate() {
        inJanuary();
        create(INSTALL);
        servers("s", 2);
        names("s", 2).forEach(this::offer);
        new AgentModes(fleet.context()).record(number("s-1"), true);
        settle();
        assertThat(open()).contains("s-2 " + BASELINE + "+" + NET + " restart");
    }

    @Test
    void aPilotThatDoesNotFitIntoTheRoundStillGetsANewUpdateFirst() {
        create(INSTALL, "'rings': [{'name': 'test', 'machines': ['test-*']}, {'name': 'broad', 'sharePercent': 100}]");
        servers("s", 1);
        servers("test", 1);
        work();
        fleet.limitRounds(1);

        offer("s-1");
        offer("test-1");
        settle();
        settle();

        assertThat(open()).containsExactly("test-1" + OWN);
    }

    private void start(int servers, String... settings) {
        create(settings);
        servers("s", servers);
        names("s", servers).forEach(this::offer);
        settle();
    }

    private boolean offer(String machine) {
        return fleet.offer(number(machine), List.of(new OtherOffer(NET, true)));
    }
}
