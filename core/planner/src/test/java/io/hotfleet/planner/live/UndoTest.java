package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.message.Message;
import io.hotfleet.planner.action.HealthVerdicts;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.rollout.Findings;
import io.hotfleet.planner.rollout.RolloutId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A hotpatch is taken back.
class UndoTest extends FleetStory {
    private static final String APART = FEBRUARY + "-" + CUMULATIVE;

    /// February has no rollout in a fleet that was created in March.
    @Test
    void aHotpatchFromBeforeTheFleetWasCreatedIsReinstalled() {
        releaseMarch();
        now = Instant.parse("2025-03-12T12:00:00Z");
        installed = HOTPATCH;
        updatedServer();
        steer(MARCH).undo();
        installed = BASELINE;
        servers("behind", 1);

        assertThat(work()).containsExactly("web-1 uninstall " + MARCH_HOTPATCH + " restart", "web-1 " + HOTPATCH);
        assertThat(status(MARCH)).isEqualTo("UNDONE");
        assertThat(updates()).containsExactly(HOTPATCH, BASELINE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"2025-02-21", "2025-03-12"})
    void theNewestEarlierHotpatchIsReinstalledDirectlyAndNeedsNoApproval(String created) {
        release("2025-02-14", Release.Kind.OUT_OF_BAND, FIX);
        releaseMarch();
        now = Instant.parse(created + "T12:00:00Z");
        updatedServer();
        settle(Duration.ofDays(20));
        work();
        assertThat(status(MARCH)).isEqualTo("FINISHED");
        fleet.setPolicy(policy(APPROVAL));

        steer(MARCH).undo();
        settle();
        finish("web-1");
        settle();

        assertThat(open()).containsExactly("web-1 " + FIX);
    }

    @Test
    void anUndoApprovesNoHotpatchWhoseRolloutStillWaits() {
        releaseMarch();
        create(APPROVAL);
        servers("web", 2);
        settle();
        settle(Duration.ofDays(30));
        fleet.approve(new RolloutId(MARCH));
        settle();
        finish("web-1");

        steer(MARCH).undo();
        work();

        assertThat(updates()).containsOnly(BASELINE);
        assertThat(status(FEBRUARY)).isEqualTo("HELD APPROVAL");
    }

    @Test
    void aRemovalWaitsForTheWindowAndForHolds() {
        window = MaintenanceWindow.parse("wednesday 12:00 4 UTC");
        create();
        cluster("c", 1);
        work();
        settle(Duration.ofDays(1));

        steer(FEBRUARY).undo();
        settle();
        assertThat(status(FEBRUARY)).isEqualTo("UNDOING WINDOW");

        hold("c");
        settle(Duration.ofDays(6));
        assertThat(status(FEBRUARY)).isEqualTo("UNDOING HOLD");

        fleet.lift("freeze");
        settle();
        assertThat(open()).containsExactly("c-1 uninstall " + HOTPATCH + " restart");
    }

    @ParameterizedTest
    @CsvSource({"undo, true, UNDONE", "undo, false, UNDONE", "abort, false, ABORTED"})
    void theFixIsStillOffered(String action, boolean agentCanUninstall, String end) {
        canUninstall = agentCanUninstall;
        create();
        servers("web", 2);
        settle();
        finish("web-1");
        halt(action);
        work();

        settle(Duration.ofDays(3));
        release("2025-02-14", Release.Kind.OUT_OF_BAND, FIX);
        settle();
        assertThat(rollout(FEBRUARY + "-" + FIX).showsSuspicion()).isEqualTo(action.equals("undo"));
        steer(FEBRUARY + "-" + FIX).resume();

        assertThat(work()).containsExactly("web-1 " + FIX, "web-2 " + FIX);
        assertThat(status(FEBRUARY)).isEqualTo(end);
    }

    @ParameterizedTest
    @CsvSource({"undo, HELD BLOCKED", "abort, RUNNING OTHER_ROLLOUT", "pause, RUNNING OTHER_ROLLOUT"})
    void aFixWithoutABuildNumberWaitsForTheHotpatchThatItMayNotContain(String action, String waiting) {
        create();
        servers("web", 1);
        settle();
        halt(action);
        settle(Duration.ofDays(3));
        release("2025-02-14", Release.Kind.OUT_OF_BAND, FIX, null);
        settle();

        assertThat(open()).isEmpty();
        assertThat(counts(FEBRUARY).done()).isZero();
        assertThat(status(FEBRUARY + "-" + FIX)).isEqualTo(waiting);
        assertThat(rollout(FEBRUARY + "-" + FIX).waiting().reason())
                .contains(FIX + " has no build number, so " + HOTPATCH + " must be installed first");

        release("2025-02-14", Release.Kind.OUT_OF_BAND, FIX);
        settle();
        steer(FEBRUARY + "-" + FIX).resume();
        settle();

        assertThat(open()).containsExactly("web-1 " + FIX);
    }

    @Test
    void abortingStopsTheRemoval() {
        updatedServer();
        steer(FEBRUARY).undo();
        settle();
        assertThat(open()).hasSize(1);

        steer(FEBRUARY).abort();
        settle();

        assertThat(open()).isEmpty();
        assertThat(status(FEBRUARY)).isEqualTo("ABORTED");
    }

    @Test
    void anInstallationThatIsReportedAfterTheUndoIsRemovedToo() {
        create();
        servers("web", 1);
        settle();
        Command withdrawn = command("web-1");
        steer(FEBRUARY).undo();
        settle();
        assertThat(status(FEBRUARY)).isEqualTo("UNDONE");

        answer(withdrawn, Outcome.INSTALLED, null, null);
        settle();

        assertThat(status(FEBRUARY)).isEqualTo("UNDOING NODE_REPORT");
    }

    @Test
    void aRemovalIsGivenUpAfterFourAttempts() {
        updatedServer();
        steer(FEBRUARY).undo();

        for (int attempt = 0; attempt < 4; attempt++) {
            settle(Duration.ofHours(25));
            answer("web-1", Outcome.FAILED, null);
            settle();
            assertThat(status(FEBRUARY)).isEqualTo(attempt < 3 ? "UNDOING RETRY" : "UNDOING REMOVAL_FAILED");
        }

        removeByHand("web-1");
        settle();
        assertThat(status(FEBRUARY)).isEqualTo("UNDONE");
    }

    @Test
    void thePolicyLeavesTheHotpatchAloneIfOnlyTheCumulativeUpdateFails() {
        create(UNDO);
        servers("web", 2);
        notEligible("web-2");
        settle();
        finish("web-1");

        answer("web-2", Outcome.FAILED, null);
        settle();

        assertThat(status(FEBRUARY)).isEqualTo("STOPPED");
        assertThat(fleet.context().plan().blocks().byKb()).isEmpty();
    }

    @Test
    void theCumulativeUpdateGoesThroughItsOwnRings() {
        mixedFleet(UNDO);
        finish("web-1");
        crash("web-1");

        assertThat(work())
                .containsExactlyInAnyOrder(
                        "web-1 uninstall " + HOTPATCH + " restart", "old-1 " + CUMULATIVE + " restart");
        assertThat(status(FEBRUARY)).isEqualTo("UNDONE");
        assertThat(status(APART)).isEqualTo("RUNNING SOAK");

        settle(SOAK);
        assertThat(work()).containsExactly("old-2 " + CUMULATIVE + " restart");
        assertThat(status(APART)).isEqualTo("FINISHED");
        assertThat(counts(APART).machines()).isEqualTo(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void afterHarmACumulativeUpdateWithoutAPilotWaitsForADecision(boolean byPolicy) {
        mixedFleet(byPolicy ? UNDO : GATE);
        steer(FEBRUARY).skip(List.of("old-1"));
        finish("web-1");
        crash("web-1");
        settle();
        steer(FEBRUARY).undo();
        settle(SOAK);

        assertThat(work()).containsExactly("web-1 uninstall " + HOTPATCH + " restart");
        assertThat(status(APART)).isEqualTo("PAUSED");

        steer(APART).resume();
        settle();
        settle(SOAK);
        assertThat(work()).containsExactly("old-2 " + CUMULATIVE + " restart");
    }

    @Test
    void withoutHarmACumulativeUpdateNeedsNoPilot() {
        mixedFleet(GATE);
        steer(FEBRUARY).skip(List.of("old-1"));
        steer(FEBRUARY).undo();
        settle();
        settle(SOAK);

        assertThat(work()).contains("old-2 " + CUMULATIVE + " restart");
    }

    @Test
    void aCumulativeUpdateWithTheSameFaultIsStopped() {
        mixedFleet(GATE);
        work();
        crash("old-1");
        settle();

        steer(FEBRUARY).undo();
        settle(SOAK);

        assertThat(work()).containsExactly("web-1 uninstall " + HOTPATCH + " restart");
        assertThat(status(APART)).isEqualTo("STOPPED");
    }

    @ParameterizedTest
    @ValueSource(strings = {"pause", "abort"})
    void theCumulativeUpdateStaysHaltedAndSkipped(String action) {
        mixedFleet(GATE);
        steer(FEBRUARY).skip(List.of("old-2"));
        halt(action);
        steer(FEBRUARY).undo();

        assertThat(work()).isEmpty();
        assertThat(status(APART)).isEqualTo("PAUSED");

        steer(APART).resume();
        assertThat(work()).containsExactly("old-1 " + CUMULATIVE + " restart");
        assertThat(status(APART)).isEqualTo("FINISHED");
    }

    @Test
    void aFindingPausesTheCumulativeUpdateThatItMayConcern() {
        mixedFleet("'healthFindings': 'hold'");
        work();
        new HealthVerdicts(fleet.context())
                .setFindings(
                        new RolloutId(FEBRUARY),
                        List.of(new Findings.Item("f", false, Message.verbatim("A service has stopped."))));

        steer(FEBRUARY).undo();

        assertThat(status(APART)).isEqualTo("PAUSED");
    }

    @Test
    void aMachineThatNeedsTheCumulativeUpdateLaterIsShownAndNotRestarted() {
        updatedServer();
        steer(FEBRUARY).undo();
        work();
        assertThat(fleet.rollouts()).hasSize(1);

        servers("old", 1);
        notEligible("old-1");

        assertThat(work()).isEmpty();
        assertThat(status(APART)).isEqualTo("PAUSED");
    }

    private void mixedFleet(String setting) {
        create(
                setting,
                "'rings': [{'name': 'test', 'machines': ['*-1'], 'soakMinutes': 120}, {'name': 'broad', 'sharePercent': 100}]");
        servers("web", 2);
        servers("old", 2);
        names("old", 2).forEach(this::notEligible);
        settle();
    }

    private void updatedServer() {
        create();
        servers("web", 1);
        work();
    }

    private void halt(String action) {
        switch (action) {
            case "undo" -> steer(FEBRUARY).undo();
            case "abort" -> steer(FEBRUARY).abort();
            default -> steer(FEBRUARY).pause();
        }
    }
}
