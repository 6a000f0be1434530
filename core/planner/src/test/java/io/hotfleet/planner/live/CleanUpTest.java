package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.planner.action.MonthSteering;
import io.hotfleet.planner.policy.Blocks;
import io.hotfleet.planner.problem.Problem;
import io.hotfleet.planner.problem.Problems;
import io.hotfleet.planner.progress.Suspicions;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// An operator who cleans up after a bad update is protected at least as well as one who does nothing.
class CleanUpTest extends FleetStory {
    private static final String TESTED =
            "'rings': [{'name': 'test', 'machines': ['test-*'], 'soakMinutes': 120}, {'name': 'broad', 'sharePercent': 100}]";
    private static final String SUSPECTED = "HELD/" + MARCH + "/SUSPECTED_UPDATE";

    enum CleanUp {
        NONE,
        BLOCK,
        UNDO,
        UNDO_AND_UNBLOCK,
        RETIRE,
        UNDO_AND_RETIRE
    }

    @ParameterizedTest
    @EnumSource
    void theNextUpdateSparesThePeerOfACrashedNode(CleanUp cleanUp) {
        crashANode();
        cleanUp(cleanUp, "c-1");

        march();

        assertThat(node("c-2").kb()).isEqualTo(BASELINE);
        assertThat(status(MARCH)).isEqualTo("HELD SUSPECTED_UPDATE");
    }

    @Test
    void aHealthySoakOnTheHarmedMachineEndsTheSuspicionOfAnUndoneUpdate() {
        crashANode();
        cleanUp(CleanUp.UNDO, "c-1");
        march();
        assertThat(node("c-1").kb()).isEqualTo(MARCH_HOTPATCH);

        settle(SOAK);

        assertThat(work()).containsExactly("c-2 " + MARCH_HOTPATCH);
    }

    @Test
    void acceptingTheHarmedMachineAfterAnUndoDoesNotEndTheSuspicion() {
        crashANode();
        cleanUp(CleanUp.UNDO_AND_UNBLOCK, "c-1");
        steer(FEBRUARY).accept(List.of("c-1"));

        march();

        assertThat(node("c-1").kb()).isEqualTo(MARCH_HOTPATCH);
        assertThat(node("c-2").kb()).isEqualTo(BASELINE);
    }

    @Test
    void anEmptiedPilotRingIsFilledOnlyWhenTheSuspicionEnds() {
        create(RINGS);
        servers("s", 2);
        work();
        String pilot = ring(0).getFirst();
        servers("t", 2);
        fleet.block(HOTPATCH, new Blocks.Block("operator", "it breaks an application"));
        march();

        ring(0).forEach(name -> fleet.remove(number(name)));
        settle();
        assertThat(ring(0)).isEmpty();
        assertThat(problems()).contains(SUSPECTED);

        steer(MARCH).resume();
        settle();
        assertThat(ring(0)).isNotEmpty().doesNotContain(pilot);
    }

    @Test
    void aNewMachineDoesNotEndTheEvidenceOfARemovalByHand() {
        create(GATE);
        servers("s", 2);
        work();
        removeByHand("s-1");
        settle();

        servers("new", 1);
        settle();

        assertThat(work()).isEmpty();
        assertThat(rollout(FEBRUARY).harm()).isNotNull();
    }

    @Test
    void aRetirementHoldsAnUpdateThatIsAlreadySuspectForAnEarlierOne() {
        blockFebruary();
        installed = HOTPATCH;
        servers("affected", 1);
        releaseMarch();
        settle(Duration.ofDays(28));
        assertThat(work()).containsExactly("test-1 " + MARCH_HOTPATCH);
        crash("test-1");
        settle();

        fleet.remove(number("test-1"));
        settle(SOAK);

        assertThat(work()).isEmpty();
    }

    @Test
    void retiringTheCrashedTestServersDoesNotReleaseTheirUpdate() {
        testedWithoutGate();
        crash("test-1");
        settle(SOAK);

        fleet.remove(number("test-1"));
        settle(SOAK);
        assertThat(work()).isEmpty();
        assertThat(status(FEBRUARY)).isEqualTo("STOPPED");

        steer(FEBRUARY).resume();
        assertThat(work()).hasSize(2);
    }

    @Test
    void retiringTheCrashedPilotAppointsNoOther() {
        roles = List.of("domain-controller");
        create(
                AUTO,
                "'rings': [{'name': 'pilot', 'sharePercent': 1, 'perRole': 1, 'soakMinutes': 120}, {'name': 'broad', 'sharePercent': 100}]");
        servers("dc", 3);
        work();
        String pilot = ring(0).getFirst();
        crash(pilot);
        settle();

        fleet.remove(number(pilot));
        march();
        assertThat(updates()).containsOnly(BASELINE);

        steer(MARCH).resume();
        assertThat(work()).hasSize(1);
        assertThat(ring(0)).hasSize(1);
    }

    @Test
    void theUpdateAfterABlockedOneIsAProblemOnItsReleaseDayAndStaysWithThePilots() {
        blockFebruary();
        releaseMarch();
        settle(Duration.ofDays(28));
        assertThat(problems()).contains(SUSPECTED);

        work();
        settle(SOAK);
        work();

        assertThat(updates()).containsExactly(MARCH_HOTPATCH, BASELINE, BASELINE);
        assertThat(problems()).containsOnlyOnce(SUSPECTED);
    }

    @Test
    void oneResumeOnTheReleaseDayEndsTheSuspicionForGood() {
        blockFebruary();
        releaseMarch();
        settle(Duration.ofDays(28));

        steer(MARCH).resume();
        work();
        assertThat(problems()).doesNotContain(SUSPECTED);
        settle(SOAK);

        assertThat(work()).hasSize(2);
    }

    @Test
    void aResumeNamesTheOtherRolloutsThatItReleases() {
        older();
        crash("test-1");
        settle();
        assertThat(remedy("STOPPED/" + FEBRUARY)).contains("A resume also releases " + OLDER_FEBRUARY + ".");

        assertThat(remedy("HELD/" + OLDER_FEBRUARY)).contains("The fleet has no pilot for this product");
        assertThat(MonthSteering.resume(steer(FEBRUARY)).orElseThrow().getFirst())
                .hasToString("the same evidence in " + OLDER_FEBRUARY + ", which this resume releases too");

        settle();
        assertThat(rollout(OLDER_FEBRUARY).clearance().suspicion()).isNull();
    }

    @Test
    void aResumeDoesNotNameARolloutThatStaysSuspectOrPaused() {
        older();
        crash("test-1");
        settle();
        assertThat(released(OLDER_FEBRUARY)).isEmpty();

        steer(OLDER_FEBRUARY).pause();
        assertThat(released(FEBRUARY)).isEmpty();
    }

    @Test
    void unblockingEndsTheSuspicionOfABlock() {
        blockFebruary();
        march();

        fleet.unblock(HOTPATCH);
        work();

        assertThat(updates()).containsOnly(MARCH_HOTPATCH);
    }

    private void crashANode() {
        create(AUTO, TESTED);
        servers("test", 1);
        cluster("c", 2);
        work();
        settle(SOAK);
        finish("c-1");
        crash("c-1");
        settle();
        assertThat(status(FEBRUARY)).isEqualTo("STOPPED");
    }

    private void cleanUp(CleanUp how, String harmed) {
        switch (how) {
            case NONE, RETIRE -> {}
            case BLOCK -> fleet.block(HOTPATCH, new Blocks.Block("operator", "crashes"));
            case UNDO, UNDO_AND_UNBLOCK, UNDO_AND_RETIRE -> steer(FEBRUARY).undo();
        }
        work();
        switch (how) {
            case NONE, BLOCK, UNDO -> {}
            case UNDO_AND_UNBLOCK -> fleet.unblock(HOTPATCH);
            case RETIRE, UNDO_AND_RETIRE -> fleet.remove(number(harmed));
        }
        work();
    }

    private void testedWithoutGate() {
        create(TESTED);
        servers("test", 1);
        servers("s", 2);
        work();
    }

    private void blockFebruary() {
        testedWithoutGate();
        steer(FEBRUARY).pause();
        fleet.block(HOTPATCH, new Blocks.Block("operator", "it breaks an application"));
        settle();
    }

    private void older() {
        create(AUTO, TESTED);
        servers("test", 1);
        servers("s", 2);
        older("old-1", null);
        work();
    }

    private List<String> released(String resumed) {
        return new Suspicions(fleet.context(), fleet.rollouts()).releasedByResuming(rollout(resumed));
    }

    private String remedy(String key) {
        return remedy(Problems.of(fleet.context()).stream()
                .filter(problem -> problem.key().startsWith(key))
                .findAny()
                .orElseThrow(() -> new AssertionError(key + " is not among " + problems())));
    }

    private void march() {
        releaseMarch();
        settle(Duration.ofDays(28));
        work();
        settle(SOAK);
        work();
    }

    private List<String> problems() {
        return Problems.of(fleet.context()).stream().map(Problem::key).toList();
    }
}
