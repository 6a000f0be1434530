package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.cluster.Quorum;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.machine.OtherOffer;
import io.hotfleet.planner.machine.RequestAction;
import io.hotfleet.planner.machine.RestartCause;
import io.hotfleet.planner.problem.Problem;
import io.hotfleet.planner.problem.ProblemKind;
import io.hotfleet.planner.problem.Problems;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Combinations that only one in thousands of random histories has.
class RareCombinationsTest extends FleetStory {
    @Test
    void aCrashWithALaterUpdateHoldsTheEarlierRolloutUntilItIsAcceptedOnce() {
        create(RINGS.replace("120", "7200"));
        servers("web", 2);
        work();
        release("2025-02-12", Release.Kind.OUT_OF_BAND, FIX);
        settle(Duration.ofDays(1));
        work();
        crash(ring(0).getFirst());
        settle();
        assertThat(status(FEBRUARY)).isEqualTo("HELD UNHEALTHY");

        steer(FEBRUARY + "-" + FIX).accept(ring(0));
        settle();

        assertThat(status(FEBRUARY)).isEqualTo("RUNNING SOAK");
    }

    @Test
    void aFailedBaselineDoesNotTipTheUndoOfAHotpatch() {
        create("'failureGate': {'number': 1}, 'onFailure': 'undo', 'missedBaseline': 'catch-up'");
        servers("web", 1);
        installed = OLD;
        servers("old", 1);
        settle();

        answer("web-1", Outcome.FAILED, "the disk is full");
        answer("old-1", Outcome.FAILED, "the disk is full");
        settle();

        assertThat(status(FEBRUARY)).isEqualTo("STOPPED");
    }

    @Test
    void aMachineThatFailsAndCrashesCountsOnceForAnUndo() {
        create(RINGS, "'failureGate': {'number': 1}, 'onFailure': 'undo'");
        servers("web", 4);
        settle();
        String pilot = ring(0).getFirst();

        answer(pilot, Outcome.FAILED, "interrupted");
        send(pilot, Minutes.of(now), Outcome.RESTARTED, "restarted without a command", RestartCause.STOP_ERROR);
        settle();

        assertThat(counts(FEBRUARY).failed() + counts(FEBRUARY).stopErrors()).isEqualTo(2);
        assertThat(rollout(FEBRUARY).state().undoes()).isFalse();
    }

    @Test
    void aPowerLossFromBeforeItsRingOpenedIsNoEvidence() {
        create(
                "'rings': [{'name': 'test', 'machines': ['test-*']}, {'name': 'pilot', 'machines': ['pilot-*'], 'soakMinutes': 120}, {'sharePercent': 100}]");
        servers("test", 1);
        servers("web", 1);
        installed = HOTPATCH;
        servers("pilot", 1);
        settle();

        restart("pilot-1", RestartCause.POWER_LOSS);
        work();

        assertThat(status(FEBRUARY)).isEqualTo("RUNNING SOAK");
    }

    @Test
    void anAcceptedCrashStartsNoUndoWhenItsMachineBecomesAPilot() {
        String rings = "'rings': [{'name': 'pilot', 'machines': [%s], 'soakMinutes': 120}, {'sharePercent': 100}]";
        create(rings.formatted("'pilot-*'"), UNDO);
        servers("pilot", 1);
        servers("app", 1);
        installed = HOTPATCH;
        servers("web", 1);
        settle();
        crash("web-1");
        settle();

        steer(FEBRUARY).accept(List.of("web-1"));
        fleet.setPolicy(policy(rings.formatted("'pilot-*', 'web-*'"), UNDO));
        settle();

        assertThat(status(FEBRUARY)).isEqualTo("RUNNING NODE_REPORT");
    }

    @Test
    void aSkippedMachinesSecondRestartStopsNoRollout() {
        create(AUTO);
        servers("web", 2);
        settle();
        finish("web-1");
        restart("web-1", RestartCause.UNKNOWN);
        settle();
        steer(FEBRUARY).skip(List.of("web-1"));

        restart("web-1", RestartCause.POWER_LOSS);
        settle();

        assertThat(status(FEBRUARY)).doesNotStartWith("STOPPED");
    }

    @Test
    void anotherMachinesTrialDoesNotHideThatAClusterCannotRestart() {
        inJanuary();
        create("'otherUpdates': 'with-restart'");
        servers("a", 1);
        fleet.offer(number("a-1"), List.of(new OtherOffer("KB9000777", true)));
        settle();
        cluster("c", 2, new Quorum.Mode(false, false));
        fleet.offer(number("c-1"), List.of(new OtherOffer("KB9000777", true)));
        settle();

        assertThat(open()).containsExactly("a-1 " + BASELINE + "+KB9000777 restart");
        assertThat(obstacle("c-1")).isEqualTo("QUORUM");
    }

    @Test
    void aClockThatIsBehindDoesNotShortenAClusterSoakThatIsSetAfterwards() {
        create();
        cluster("c", 2);
        settle();
        settle(Duration.ofHours(3));
        hold("c");
        Command first = command("c-1");
        fleet.report(
                new NodeReport(
                        first.machine(), 1, first.at(), first.id(), HOTPATCH, Outcome.INSTALLED, null, 0, 0, 0, null),
                true);
        settle();

        fleet.setPolicy(policy("'clusterSoakMinutes': 60"));
        fleet.lift("freeze");
        settle();

        assertThat(status(FEBRUARY)).isEqualTo("RUNNING CLUSTER_SOAK");
    }

    @Test
    void aMachineThatLostAnUpdateToItsSuccessorIsListedAsBehind() {
        window = MaintenanceWindow.parse("wednesday 02:00 4 UTC");
        create();
        servers("web", 1);
        hold("web-1");
        settle(Duration.ofDays(27));
        fleet.lift("freeze");
        settle(Duration.ofHours(15));
        releaseMarch();

        answer(command("web-1"), Outcome.DEFERRED, "not offered by the update source", List.of(MARCH_HOTPATCH));
        settle();

        assertThat(status(FEBRUARY)).isEqualTo("FINISHED");
        assertThat(Problems.of(fleet.context())).extracting(Problem::kind).contains(ProblemKind.BEHIND);
    }

    @Test
    void aClockThatIsBehindDoesNotShortenTheWatch() {
        create();
        servers("web", 1);
        settle();
        send("web-1", Minutes.of(now.minus(Duration.ofDays(30))), Outcome.INSTALLED, null, null);
        settle(Duration.ofDays(6));

        crash("web-1");
        settle();

        assertThat(counts(FEBRUARY).unhealthy()).isOne();
    }

    @Test
    void theSlotOfAHotpatchDoesNotWithdrawARelatedRestart() {
        create();
        group("dc", 2);
        notEligible("dc-2");
        settle();

        assertThat(slot("dc-1", "agent")).isEqualTo("GRANTED");
        settle();

        assertThat(open()).containsExactly("dc-1 " + HOTPATCH, "dc-2 " + CUMULATIVE + " restart");
    }

    @Test
    void aStricterFailureGateRefusesASlotBeforeTheNextRound() {
        create("'failureGate': {'number': 1}");
        servers("web", 2);
        settle();
        answer("web-1", Outcome.FAILED, "the disk is full");
        settle();
        assertThat(open()).containsExactly("web-2 " + HOTPATCH);

        fleet.setPolicy(policy(GATE));

        assertThat(slot("web-2", "agent")).isNotEqualTo("GRANTED");
        settle();
        assertThat(status(FEBRUARY)).isEqualTo("STOPPED");
    }

    @Test
    void aPilotThatIsDownWhenItsRestartIsWithdrawnCountsBeforeTheNextCommand() {
        create(GATE, "'rings': [{'machines': ['pilot-*'], 'soakMinutes': 60}, {'sharePercent': 100}]");
        servers("pilot", 1);
        window = MaintenanceWindow.parse("thursday 12:00 4 UTC");
        servers("web", 1);
        work();
        submit("r", RequestAction.RESTART, "pilot-1");
        settle();
        switchOff("pilot-1");
        settle();
        assertThat(status(FEBRUARY)).isEqualTo("RUNNING SOAK");
        issued.clear();

        // One round finds the request expired and the window of web-1 open.
        settle(Duration.ofDays(1));

        assertThat(issued).isEmpty();
        assertThat(counts(FEBRUARY).unhealthy()).isOne();
    }

    @Test
    void aFinishedRolloutThatWasUndoneAndResumedIsNotUndoneAutomatically() {
        create(RINGS, UNDO);
        servers("web", 2);
        work();
        settle(SOAK);
        work();
        assertThat(status(FEBRUARY)).isEqualTo("FINISHED");
        steer(FEBRUARY).undo();
        work();
        fleet.unblock(HOTPATCH);
        steer(FEBRUARY).resume();
        assertThat(work()).containsExactly(ring(0).getFirst() + " " + HOTPATCH);

        crash(ring(0).getFirst());

        assertThat(work()).isEmpty();
        assertThat(status(FEBRUARY)).isEqualTo("STOPPED");
    }

    @Test
    void anOfferAlsoReachesAMachineThatTakesTheCumulativeUpdateAtTheTime() {
        create();
        servers("web", 1);
        work();
        notEligible("web-1");
        steer(FEBRUARY).undo();
        removeByHand("web-1");
        settle();
        assertThat(status(FEBRUARY + "-" + CUMULATIVE)).isEqualTo("PAUSED");

        steer(FEBRUARY).offer(List.of("web-1"));
        entitle("web-1");
        settle();
        fleet.unblock(HOTPATCH);
        steer(FEBRUARY).resume();

        assertThat(work()).containsExactly("web-1 " + HOTPATCH);
    }

    @Test
    void skippingTheFirstMachineInAFixFreesTheOrderAfterItsMonthHasEnded() {
        create("'order': [{'first': ['sql-*'], 'then': ['app-*']}]");
        servers("sql", 1);
        installed = HOTPATCH;
        servers("app", 1);
        release("2025-02-12", Release.Kind.OUT_OF_BAND, FIX);
        settle(Duration.ofDays(1));
        answer(command("sql-1"), Outcome.DEFERRED, "not offered by the update source", List.of(FIX));
        hold("sql-1");
        settle();
        // After a week, sql-1 is due the superseded hotpatch again.
        settle(Duration.ofDays(8));
        assertThat(status(FEBRUARY)).isEqualTo("FINISHED");
        assertThat(obstacle("app-1")).isEqualTo("ORDER_FAILED");

        steer(FEBRUARY + "-" + FIX).skip(List.of("sql-1"));

        assertThat(work()).containsExactly("app-1 " + FIX);
    }

    private void send(String machine, long at, Outcome outcome, String state, RestartCause cause) {
        fleet.report(
                new NodeReport(
                        number(machine),
                        node(machine).seq() + 1,
                        at,
                        0,
                        HOTPATCH,
                        outcome,
                        state,
                        0,
                        0,
                        0,
                        null,
                        cause,
                        null),
                true);
    }
}
