package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.fleet.Action;
import io.hotfleet.domain.fleet.ActionKind;
import io.hotfleet.domain.fleet.FleetProblem;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.action.CumulativeSteering;
import io.hotfleet.planner.action.FixSteering;
import io.hotfleet.planner.action.Urgency;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.machine.RequestAction;
import io.hotfleet.planner.policy.Blocks;
import io.hotfleet.planner.problem.ProblemKind;
import io.hotfleet.planner.problem.Problems;
import io.hotfleet.planner.progress.Exposures;
import io.hotfleet.planner.rollout.MachineRequest;
import io.hotfleet.planner.rollout.RolloutId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// The month's cumulative update for machines whose hotpatch is undone, missing or doubtful.
class CumulativeInsteadTest extends FleetStory {
    private static final String TESTED =
            "'rings': [{'name': 'test', 'machines': ['test-*'], 'soakMinutes': 120}, {'name': 'broad', 'sharePercent': 100}]";
    private static final String OWN_ROLLOUT = FEBRUARY + "-" + CUMULATIVE;
    private static final String RESTART = " " + CUMULATIVE + " restart";

    @Test
    void afterAnUndoItNeedsItsOwnApprovalAndBeginsWithThePilots() {
        undo(APPROVAL);
        assertThat(cause("s-1")).isEqualTo("UNDONE");
        assertThat(actions(ProblemKind.HOTPATCH_UNDONE)).containsExactly(ActionKind.INSTALL_CUMULATIVE);
        assertThat(steering().preview(List.of()).consequences())
                .extracting(FleetProblem.Text::text)
                .satisfiesExactly(
                        line -> assertThat(line).startsWith("3 machines restart"),
                        line -> assertThat(line).contains("2025-04", "1 more monthly update"),
                        line -> assertThat(line).endsWith("may have the same fault"));

        choose();
        assertThat(work()).containsExactly("test-1 uninstall " + HOTPATCH + " restart");
        assertThat(cause("s-1")).isEqualTo("APPROVAL");
        fleet.approve(new RolloutId(OWN_ROLLOUT));
        assertThat(work()).containsExactly("test-1" + RESTART);
        assertThat(cause("s-1")).isEqualTo("OTHER_MACHINES");
        settle(SOAK);
        assertThat(work()).containsExactly("s-1" + RESTART, "s-2" + RESTART);
        assertThat(Problems.of(fleet.context())).isEmpty();
    }

    @Test
    void machinesMayBeNamedInAnyCase() {
        undo();
        assertThat(steering().preview(List.of("S-1", "s-1")).machines()).containsExactly("s-1");
    }

    @Test
    void theSameFaultStopsItAtThePilots() {
        undo();
        choose();
        work();
        crash("test-1");
        settle(SOAK);
        assertThat(status(OWN_ROLLOUT)).isEqualTo("STOPPED");
        assertThat(open()).isEmpty();
    }

    @Test
    void withoutAPilotItBeginsPaused() {
        undo();
        choose("s-1");
        assertThat(status(OWN_ROLLOUT)).isEqualTo("PAUSED");
    }

    @Test
    void anUntriedOneStaysPausedWhileNobodyNeedsIt() {
        undo();
        notEligible("s-1");
        work();
        entitle("s-1");
        settle(SOAK);

        notEligible("s-2");

        assertThat(work()).isEmpty();
        assertThat(status(OWN_ROLLOUT)).isEqualTo("PAUSED");
    }

    @Test
    void aRolloutThatHasFinishedReturnsToItsPilots() {
        undo();
        register(null, List.of("test-old", "old"));
        notEligible("test-old");
        notEligible("old");
        work();
        steer(OWN_ROLLOUT).resume();
        work();
        settle(SOAK);
        work();
        assertThat(status(OWN_ROLLOUT)).isEqualTo("FINISHED");

        choose();
        assertThat(work()).containsExactly("test-1" + RESTART);
    }

    @Test
    void itCoversOnlyThePreviewedMachinesAndCanBeRetried() {
        undo();
        String first = steering().preview(List.of()).fingerprint();
        servers("late", 1);
        assertThatThrownBy(() -> steering().choose(List.of(), first)).hasMessageContaining("changed since the preview");

        String second = steering().preview(List.of()).fingerprint();
        assertThat(steering().choose(List.of(), second)).isEqualTo(steering().choose(List.of(), second));
        servers("later", 1);
        work();
        settle(SOAK);
        assertThat(work()).contains("late-1" + RESTART).noneMatch(command -> command.startsWith("later"));
    }

    @Test
    void itIsNotOfferedIfItIsBlockedOrACorrectedHotpatchIsComing() {
        undo();
        fleet.block(CUMULATIVE, new Blocks.Block("operator", "same fault"));
        assertThat(actions(ProblemKind.HOTPATCH_UNDONE)).isEmpty();
        assertThatThrownBy(this::choose).hasMessageContaining("on any machine");

        fleet.unblock(CUMULATIVE);
        release("2025-02-12", Release.Kind.OUT_OF_BAND, FIX);
        settle(Duration.ofDays(1));
        assertThat(actions(ProblemKind.HOTPATCH_UNDONE)).isEmpty();
    }

    @Test
    void aMissingHotpatchOffersTheImportFirstWhichThenSavesTheRestart() {
        release("2025-03-11", Release.Kind.CUMULATIVE, MARCH_CUMULATIVE);
        now = Instant.parse("2025-03-12T12:00:00Z");
        installed = HOTPATCH;
        create(TESTED);
        servers("test", 1);
        servers("s", 1);
        assertThat(work()).isEmpty();
        assertThat(cause("s-1")).isEqualTo("HOTPATCH_MISSING");
        assertThat(actions(ProblemKind.BLOCKED))
                .containsExactly(ActionKind.IMPORT_RELEASES, ActionKind.INSTALL_CUMULATIVE);

        new CumulativeSteering(steer(MARCH)).choose(List.of(), null);
        assertThat(work()).containsExactly("test-1 " + MARCH_CUMULATIVE + " restart");
        releaseMarch();
        settle(SOAK);
        assertThat(work()).containsExactly("s-1 " + MARCH_HOTPATCH);
    }

    @Test
    void stoppedVbsOrdersNothingUntilTheOfferIsTakenAndThenKeepsTheWindow() {
        stopVbs();
        assertThat(workNextWindow()).isEmpty();
        assertThat(cause("s-1")).isEqualTo("HOTPATCH_UNCONFIRMED");
        assertThat(actions(ProblemKind.HOTPATCH_UNCONFIRMED)).containsExactly(ActionKind.INSTALL_CUMULATIVE);

        choose();
        assertThat(work()).isEmpty();
        assertThat(actions(ProblemKind.HOTPATCH_UNCONFIRMED)).isEmpty();
        assertThat(workNextWindow()).containsExactly("s-1" + RESTART);
        assertThat(status(FEBRUARY)).isEqualTo("FINISHED");
    }

    @Test
    void theChoiceEndsForGoodWhenVbsRunsAgain() {
        stopVbs();
        choose();
        vbs("s-1", "running");
        vbs("s-1", "configured");
        assertThat(workNextWindow()).isEmpty();
    }

    @Test
    void aRequestReplacesADoubtfulHotpatch() {
        stopVbs();
        submit("now", RequestAction.UPDATE, "*");
        assertThat(work()).containsExactly("s-1" + RESTART);
        assertThat(states("now")).containsExactly("DONE", "UP_TO_DATE");
    }

    @Test
    void onlyAnExpediteWithRestartsReplacesItAndOnlyWhereVbsHadStoppedBefore() {
        stopVbs();
        assertThatThrownBy(() -> expedite(0)).hasMessageContaining("VBS does not run on s-1");
        assertThat(expedite(600).machines()).isOne();
        vbs("s-2", "configured");
        assertThat(work()).containsExactly("s-1" + RESTART);
    }

    @Test
    void cancellingARequestOrAnExpediteEndsWhatItBegan() {
        stopVbs();
        submit("now", RequestAction.UPDATE, "s-1");
        settle();
        requests().cancel("now", "operator");
        settle();
        assertThat(states("now")).containsExactly("CANCELLED");
        steer(FEBRUARY).expedite(new Urgency(0, 600, false));
        settle();
        assertThat(open()).containsExactly("s-1" + RESTART);
        steer(FEBRUARY).cancelExpedite();
        assertThat(workNextWindow()).isEmpty();
    }

    @Test
    void aRequestThatHasExpiredRestartsNothing() {
        stopVbs();
        submit("now", RequestAction.UPDATE, "s-1");
        settle();
        assertThat(open()).containsExactly("s-1" + RESTART);

        // In its next window, only the end of the request can withdraw the command.
        settle(Duration.ofDays(6));

        assertThat(open()).isEmpty();
        assertThat(states("now")).containsExactly("EXPIRED");
    }

    @Test
    void aDoubtfulFixThatNoCumulativeUpdateContainsNeedsVbs() {
        inJanuary();
        create();
        servers("s", 1);
        work();
        release("2025-01-16", Release.Kind.OUT_OF_BAND, FIX);
        settle(Duration.ofDays(3));
        assertThat(work()).containsExactly("s-1 " + FIX);

        vbs("s-1", "configured");

        assertThatThrownBy(
                        () -> new FixSteering(fleet.context(), "2025-01", REMARK).expedite(new Urgency(0, 600, false)))
                .hasMessageContaining("VBS does not run on s-1")
                .hasMessageContaining("restore VBS");
        assertThat(requests()
                        .preview("now", new MachineRequest.Scope(RequestAction.UPDATE, List.of("*"), null), 60, REMARK)
                        .parts())
                .noneMatch(part -> part.state() == MachineRequest.RequestState.UP_TO_DATE);
    }

    @Test
    void aMachineDoesNotWaitForTheSoakOfItsOwnDoubtfulHotpatch() {
        create(AUTO, "'clusterSoakMinutes': 60");
        group("g", 2);
        assertThat(work()).containsExactly("g-1 " + HOTPATCH);
        vbs("g-1", "configured");

        choose();

        assertThat(work()).hasSize(1);
    }

    @Test
    void anotherToolGetsNoSlotWithWhichItWouldInstallTheUndoneHotpatch() {
        create();
        servers("s", 1);
        settle();
        steer(FEBRUARY).undo();
        settle();

        choose();

        assertThat(slot("s-1", "cau")).isEqualTo("BLOCKED");
    }

    @Test
    void aChosenMachineStillSoaksTheBaselineForItsGroup() {
        installed = OLD;
        create(AUTO, "'clusterSoakMinutes': 60, 'missedBaseline': 'catch-up'");
        group("g", 2);
        settle();
        finish("g-1");
        steer(FEBRUARY).undo();
        settle();

        choose("g-1");
        steer(OWN_ROLLOUT).pause();
        submit("now", RequestAction.UPDATE, "g-2");

        assertThat(work()).isEmpty();
    }

    @Test
    void anExpediteCountsAMachineThatLosesItsHotpatchAndThePreviewWarnsOfIt() {
        undo();
        choose();

        assertThat(expedite(600).machines()).isEqualTo(3);
        assertThat(steering().preview(List.of()).consequences().getLast().text())
                .contains("outside their windows");
    }

    @Test
    void harmThatWasAcceptedJustBeforeTheUndoIsNotKept() {
        create(AUTO, TESTED);
        servers("test", 1);
        servers("s", 1);
        work();
        crash("test-1");
        settle();

        steer(FEBRUARY).accept(List.of("test-1"));
        steer(FEBRUARY).undo();
        settle();

        assertThat(rollout(FEBRUARY).harm()).isNull();
    }

    private void undo(String... settings) {
        create(Stream.concat(Stream.of(AUTO, TESTED), Stream.of(settings)).toArray(String[]::new));
        servers("test", 1);
        servers("s", 2);
        settle();
        if (fleet.context().policy().needsApproval()) {
            fleet.approve(new RolloutId(FEBRUARY));
        }
        work();
        crash("test-1");
        settle();
        steer(FEBRUARY).undo();
        settle();
    }

    private void stopVbs() {
        window = MaintenanceWindow.parse("wednesday 12:00 4 UTC");
        create(AUTO);
        servers("s", 2);
        work();
        settle(Duration.ofDays(1));
        vbs("s-1", "configured");
    }

    private List<String> workNextWindow() {
        settle(Duration.ofDays(6));
        List<String> done = work();
        settle(Duration.ofDays(1));
        return done;
    }

    private void vbs(String machine, String state) {
        fleet.report(
                new NodeReport(
                        number(machine),
                        node(machine).seq() + 1,
                        Minutes.of(now),
                        0,
                        null,
                        Outcome.PROGRESS,
                        "reporting",
                        0,
                        0,
                        0,
                        Node.Memory.ofVbs(state)),
                true);
        settle();
    }

    private FixSteering.FixDecision expedite(int restartMinutes) {
        return new FixSteering(fleet.context(), "2025-02", REMARK).expedite(new Urgency(0, restartMinutes, false));
    }

    private CumulativeSteering steering() {
        return new CumulativeSteering(steer(FEBRUARY));
    }

    private void choose(String... machines) {
        steering().choose(List.of(machines), null);
    }

    private String cause(String machine) {
        return Exposures.of(fleet.context())
                .byMachine(List.of(number(machine)))
                .get(number(machine))
                .cause();
    }

    private List<ActionKind> actions(ProblemKind kind) {
        return Problems.of(fleet.context()).stream()
                .filter(problem -> problem.kind() == kind)
                .flatMap(problem -> problem.actions().stream())
                .map(Action::kind)
                .toList();
    }
}
