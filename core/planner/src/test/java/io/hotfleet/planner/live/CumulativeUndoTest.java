package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hotfleet.domain.catalog.MissedBaseline;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.machine.RequestAction;
import io.hotfleet.planner.machine.Uninstalls;
import io.hotfleet.planner.policy.Strategy;
import io.hotfleet.planner.problem.ProblemKind;
import io.hotfleet.planner.problem.Problems;
import io.hotfleet.planner.rollout.ActionRefused;
import io.hotfleet.planner.rollout.MachineRequest;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A cumulative update or baseline is taken back.
class CumulativeUndoTest extends FleetStory {
    private static final String APART = FEBRUARY + "-" + CUMULATIVE;

    @Test
    void aClusterRemovesABaselineNodeByNodeAndReturnsToTheReportedBuild() {
        inJanuary();
        create();
        cluster("c", 3);
        work();
        assertThatThrownBy(() -> steer(JANUARY).undo()).hasMessageContaining("name its KB");
        assertThatThrownBy(() -> steer(JANUARY).undo(OLD)).isInstanceOf(ActionRefused.class);
        assertThat(steer(JANUARY).previewUndo(BASELINE).restarts()).isEqualTo(3);

        steer(JANUARY).undo(BASELINE);
        for (String node : names("c", 3)) {
            settle();
            assertThat(open()).containsExactly(node + " uninstall " + BASELINE + " restart");
            remove(node, 30_001);
        }

        assertThat(work()).isEmpty();
        assertThat(updates()).containsOnly(OLD);
        assertThat(status(JANUARY)).isEqualTo("UNDONE");
        assertThat(counts(JANUARY).removed()).isEqualTo(3);
        assertThatThrownBy(() -> steer(JANUARY).resume()).hasMessageContaining("is blocked");
        fleet.unblock(BASELINE);
        steer(JANUARY).resume();
        assertThat(work()).hasSize(3);
    }

    @Test
    void theMonthsHotpatchStaysAndGoesOn() {
        undoFebruary();
        servers("late", 1);
        remove("web-1", 30_100);

        assertThat(work()).containsExactly("late-1 " + HOTPATCH);
        assertThat(updates()).containsExactly(BASELINE, HOTPATCH, HOTPATCH);
        assertThat(status(APART)).isEqualTo("UNDONE");
        assertThat(status(FEBRUARY)).isEqualTo("FINISHED");
    }

    @ParameterizedTest
    @CsvSource({"30001, KB9000001", "29999,", "30150,"})
    void noOlderUpdateRestartsTheMachineButTheNextOneDoes(int revision, String left) {
        undoFebruary();
        remove("web-1", revision);

        assertThat(work()).isEmpty();
        assertThat(node("web-1").kb()).isEqualTo(left);
        releaseMarch();
        settle(Duration.ofDays(30));
        assertThat(work()).containsExactly("web-2 " + MARCH_HOTPATCH);
        steer(MARCH).resume();
        assertThat(work()).containsExactly("web-1 " + MARCH_CUMULATIVE + " restart");
        assertThat(node("web-1").marks().isEmpty()).isTrue();
    }

    @Test
    void anOperatorCanOfferTheOlderUpdate() {
        inJanuary();
        strategy = Strategy.CUMULATIVE;
        create();
        servers("web", 1);
        work();
        settle(Duration.ofDays(30));
        work();
        steer(FEBRUARY).undo(CUMULATIVE);
        settle();
        remove("web-1", 30_001);
        assertThat(work()).isEmpty();

        steer(JANUARY).offer(List.of("web-1"));
        assertThat(work()).containsExactly("web-1 " + BASELINE + " restart");
    }

    @ParameterizedTest
    @CsvSource({"FAILED, not removable; 0x800F0825, 0x800F0825", "RESTARTED, uninstalled; build 26100.30202, unchanged"
    })
    void anImpossibleRemovalIsListedAndNotRepeated(Outcome outcome, String state, String reason) {
        undoFebruary();
        answer("web-1", outcome, state);
        settle(Duration.ofDays(3));

        assertThat(open()).isEmpty();
        assertThat(status(APART)).isEqualTo("UNDOING REMOVAL_FAILED");
        assertThat(steer(APART).previewUndo(CUMULATIVE).keeping().toString())
                .contains("web-1", reason)
                .doesNotContain("web-2");
    }

    @Test
    void aHotpatchKeepsItsBaselineUntilItIsUndoneToo() {
        inJanuary();
        create();
        servers("web", 1);
        work();
        settle(Duration.ofDays(30));
        work();

        steer(JANUARY).undo(BASELINE);
        assertThat(work()).isEmpty();
        assertThat(steer(JANUARY).previewUndo(BASELINE).keeping().toString()).contains(HOTPATCH + ", which builds on");

        steer(FEBRUARY).undo();
        assertThat(work())
                .containsExactly(
                        "web-1 uninstall " + HOTPATCH + " restart", "web-1 uninstall " + BASELINE + " restart");
    }

    @Test
    void anAgentThatRemovesOnlyHotpatchesGetsNoCommand() {
        undoFebruary();
        fleet.report(
                new NodeReport(number("web-1"), 99, Minutes.of(now), 0, null, Outcome.ONLINE, null, 0, 0, 0, null),
                Uninstalls.HOTPATCHES);

        assertThat(work()).isEmpty();
        assertThat(status(APART)).isEqualTo("UNDOING AGENT_OUTDATED");
    }

    @Test
    void thePolicyNeverUndoesABaselineAndARequestSkipsTheWindow() {
        inJanuary();
        window = MaintenanceWindow.parse("wednesday 12:00 4 UTC");
        create(RINGS, UNDO);
        servers("web", 2);
        work();
        String pilot = ring(0).getFirst();
        crash(pilot);
        settle(Duration.ofDays(1));
        assertThat(status(JANUARY)).isEqualTo("STOPPED");

        steer(JANUARY).undo(BASELINE);
        settle();
        assertThat(status(JANUARY)).isEqualTo("UNDOING WINDOW");
        requests().submit("now", new MachineRequest.Scope(RequestAction.UNDO, List.of("*"), JANUARY), 60, null, REMARK);
        assertThat(work()).containsExactly(pilot + " uninstall " + BASELINE + " restart");
    }

    @Test
    void aMissedBaselineIsCaughtUpOnlyOnceItIsOffered() {
        undoFebruary();
        remove("web-1", 30_001);
        entitle("web-1");
        fleet.setPolicy(policy().with(PolicySetting.MISSED_BASELINE, MissedBaseline.CATCH_UP));
        assertThat(work()).isEmpty();
        assertThat(counts(FEBRUARY).skipped()).isOne();

        steer(FEBRUARY).offer(List.of("web-1"));
        assertThat(work()).containsExactly("web-1 " + BASELINE + " restart", "web-1 " + HOTPATCH);
    }

    @Test
    void aMachineThatStaysBehindAfterAnUnblockIsAProblem() {
        undoFebruary();
        remove("web-1", 30_001);
        entitle("web-1");
        fleet.setPolicy(policy().with(PolicySetting.MISSED_BASELINE, MissedBaseline.CATCH_UP));
        work();
        assertThat(Problems.of(fleet.context())).noneMatch(problem -> problem.kind() == ProblemKind.BEHIND);

        fleet.unblock(CUMULATIVE);
        assertThat(work()).isEmpty();

        assertThat(Problems.of(fleet.context()))
                .filteredOn(problem -> problem.kind() == ProblemKind.BEHIND)
                .singleElement()
                .satisfies(problem -> assertThat(problem.remedy().toString()).contains("rollout offer", FEBRUARY));
        steer(FEBRUARY).offer(List.of("web-1"));
        assertThat(work()).startsWith("web-1 " + BASELINE + " restart");
        assertThat(Problems.of(fleet.context())).isEmpty();
    }

    @Test
    void anOfferOfTheHotpatchLeavesTheEvidenceAgainstTheUndoneUpdate() {
        create();
        servers("web", 2);
        notEligible("web-1");
        work();
        removeByHand("web-1");
        settle();
        String undone = steer(FEBRUARY).undo(CUMULATIVE).key().id().value();
        settle();
        assertThat(counts(undone).unhealthy()).isOne();

        steer(FEBRUARY).offer(List.of("web-1"));
        settle();

        assertThat(counts(undone).unhealthy()).isOne();
    }

    private void undoFebruary() {
        create();
        servers("web", 2);
        notEligible("web-1");
        work();
        steer(FEBRUARY).undo(CUMULATIVE);
        settle();
        assertThat(open()).containsExactly("web-1 uninstall " + CUMULATIVE + " restart");
    }

    private void remove(String machine, int revision) {
        answer(machine, Outcome.RESTARTED, "uninstalled; build 26100." + revision);
    }
}
