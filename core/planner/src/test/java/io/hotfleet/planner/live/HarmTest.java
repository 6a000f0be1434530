package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.catalog.Release;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.machine.RestartCause;
import io.hotfleet.planner.problem.ProblemKind;
import io.hotfleet.planner.problem.Problems;
import io.hotfleet.planner.rollout.RolloutEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/// What unhealthy machines do to a rollout.
class HarmTest extends FleetStory {
    @Test
    void aStopErrorStopsTheOnlyRingAtOnceAndUndoesNothing() {
        create(UNDO, "'clusterSoakMinutes': 60");
        cluster("hv", 4);
        assertThat(work()).containsExactly("hv-1 " + HOTPATCH);

        crash("hv-1");
        settle(Duration.ofDays(2));

        assertThat(status(FEBRUARY)).isEqualTo("STOPPED");
        assertThat(rollout(FEBRUARY).state().reason()).contains("hv-1 had a stop error");
        assertThat(open()).isEmpty();
    }

    @Test
    void weakEvidenceInProductionHoldsOnlyRelatedMachines() {
        create();
        group("dc", 2);
        servers("web", 1);
        settle();
        finish("dc-1");
        restart("dc-1", RestartCause.POWER_LOSS);

        assertThat(slot("dc-2", "agent")).isEqualTo("UNHEALTHY_PEER");
        assertThat(work()).containsExactly("web-1 " + HOTPATCH);
        assertThat(status(FEBRUARY)).isEqualTo("HELD UNHEALTHY_PEER");

        steer(FEBRUARY).accept(List.of("dc-1"));
        assertThat(work()).containsExactly("dc-2 " + HOTPATCH);
    }

    @Test
    void harmThatAnUndoHasEndedDoesNotHideLaterHarm() {
        releaseMarch();
        now = Instant.parse("2025-03-12T12:00:00Z");
        installed = HOTPATCH;
        create();
        servers("web", 1);
        work();
        restart("web-1", RestartCause.POWER_LOSS);
        steer(MARCH).undo();
        work();
        assertThat(node("web-1").kb()).isEqualTo(HOTPATCH);
        assertThat(suspected()).isEmpty();

        restart("web-1", RestartCause.POWER_LOSS);
        assertThat(suspected()).containsExactly("web-1");

        steer(MARCH).accept(List.of("web-1"));
        assertThat(suspected()).isEmpty();
    }

    @Test
    void theFixIsNotHeldBack() {
        create("'clusterSoakMinutes': 60");
        cluster("hv", 2);
        work();
        crash("hv-1");

        release("2025-02-13", Release.Kind.OUT_OF_BAND, FIX);
        settle(Duration.ofDays(2));

        assertThat(work()).containsExactly("hv-1 " + FIX);
        settle(SOAK);
        assertThat(work()).containsExactly("hv-2 " + FIX);
    }

    @Test
    void aSlotIsRefusedBeforeTheNextRoundHasSeenTheCrash() {
        create(GATE);
        servers("web", 2);
        settle();
        finish("web-1");
        settle();

        crash("web-1");

        assertThat(slot("web-2", "agent")).isNotEqualTo("GRANTED");
    }

    @Test
    void everydayCrashesDoNotHoldALargeFleet() {
        updateAllButOne(200);
        names("web", 3).forEach(name -> restart(name, RestartCause.POWER_LOSS));
        settle();
        assertThat(open()).hasSize(1);

        restart("web-4", RestartCause.POWER_LOSS);
        settle();

        assertThat(status(FEBRUARY)).isEqualTo("HELD UNHEALTHY");
        assertThat(open()).isEmpty();
    }

    @Test
    void aCleanRestartAndOneUnderASlotAreNoEvidence() {
        updateAllButOne(2, GATE);

        restart("web-1", RestartCause.CLEAN);
        assertThat(slot("web-2", "cau")).isEqualTo("GRANTED");
        restart("web-2", null);
        settle();

        assertThat(counts(FEBRUARY).unhealthy()).isZero();
    }

    @Test
    void aCrashAfterTheWatchIsNoEvidence() {
        updateAllButOne(2, GATE);
        settle(Duration.ofDays(8));

        crash("web-1");
        settle();

        assertThat(counts(FEBRUARY).unhealthy()).isZero();
    }

    @Test
    void aPilotIsWatchedForItsWholeSoak() {
        String pilot = soaking(RINGS.replace("120", "14400"), GATE);
        settle(Duration.ofDays(9));

        crash(pilot);
        settle();

        assertThat(status(FEBRUARY)).isEqualTo("STOPPED");
    }

    @Test
    void aPilotsStopErrorStartsTheUndoAtOnce() {
        crash(soaking(RINGS, UNDO));

        assertThat(work()).hasSize(2).allMatch(command -> command.contains("uninstall"));
    }

    @Test
    void weakEvidenceHoldsWhileTheSoakGoesOn() {
        String pilot = soaking(RINGS, UNDO);
        switchOff(pilot);
        settle(Duration.ofMinutes(100));
        assertThat(status(FEBRUARY)).isEqualTo("HELD UNHEALTHY");

        silent.clear();
        settle(Duration.ofMinutes(25));

        assertThat(open()).hasSize(2).noneMatch(command -> command.contains("uninstall"));
    }

    @Test
    void weakEvidenceAtTheEndOfTheSoakCountsAgainstTheGate() {
        switchOff(soaking(RINGS, GATE));
        settle(SOAK);
        assertThat(status(FEBRUARY)).isEqualTo("STOPPED");

        steer(FEBRUARY).resume();
        settle();

        assertThat(open()).hasSize(2);
    }

    @Test
    void endingAPauseDoesNotAcceptWhatWasNeverShown() {
        String pilot = soaking(RINGS);
        steer(FEBRUARY).pause();
        crash(pilot);
        settle(SOAK);

        steer(FEBRUARY).resume();
        settle();

        assertThat(status(FEBRUARY)).isEqualTo("STOPPED");
    }

    @Test
    void anAcceptanceDoesNotCoverTheNextCrash() {
        String pilot = soaking(RINGS, GATE);
        crash(pilot);
        settle();
        steer(FEBRUARY).resume();
        settle();
        assertThat(status(FEBRUARY)).isEqualTo("RUNNING SOAK");

        crash(pilot);
        settle();

        assertThat(status(FEBRUARY)).isEqualTo("STOPPED");
    }

    @Test
    void aMachineThatDoesNotComeBackHoldsTheRollout() {
        inJanuary();
        create(GATE);
        servers("web", 2);
        settle();
        slot("web-1", "agent");

        silent.add("web-1");
        settle(Duration.ofMinutes(20));

        assertThat(status(JANUARY)).isEqualTo("HELD UNHEALTHY");
        assertThat(open()).containsExactly("web-1 " + BASELINE + " restart");
    }

    @Test
    void aFinishedRolloutShowsLaterHarmAndKeepsItFromNewMachines() {
        create(UNDO);
        servers("web", 4);
        work();

        names("web", 4).forEach(this::crash);
        settle();

        assertThat(status(FEBRUARY)).isEqualTo("FINISHED");
        assertThat(counts(FEBRUARY).unhealthy()).isEqualTo(4);
        assertThat(events.getLast().kind()).isEqualTo(RolloutEvent.Kind.HARMED);
        servers("new", 1);
        settle();
        assertThat(status(FEBRUARY)).isEqualTo("STOPPED");
        assertThat(open()).isEmpty();
    }

    @Test
    void aNewServerNeverUndoesAFinishedRollout() {
        create(UNDO);
        servers("web", 10);
        work();
        removeByHand("web-1");
        settle(Duration.ofDays(14));

        servers("new", 1);
        settle();
        assertThat(status(FEBRUARY)).isEqualTo("STOPPED");
        assertThat(open()).isEmpty();

        steer(FEBRUARY).resume();
        settle();
        assertThat(open()).containsExactly("new-1 " + HOTPATCH);
        answer("new-1", Outcome.FAILED, "disk full");
        settle();
        assertThat(status(FEBRUARY)).isEqualTo("STOPPED");
        assertThat(open()).isEmpty();
    }

    @Test
    void aFailureThatARetryRepairedStaysVisible() {
        create();
        servers("web", 1);
        settle();
        answer("web-1", Outcome.FAILED, "disk full");
        settle();
        assertThat(status(FEBRUARY)).isEqualTo("RUNNING RETRY");

        settle(Duration.ofDays(1));
        work();

        assertThat(counts(FEBRUARY).failed()).isZero();
        assertThat(counts(FEBRUARY).repaired()).isEqualTo(1);
    }

    @Test
    void withoutAGateAnUnexplainedRestartOfAPilotHoldsTheRolloutUntilItIsResumed() {
        restart(soaking(RINGS), null);
        settle(SOAK);
        assertThat(status(FEBRUARY)).isEqualTo("HELD UNHEALTHY");

        steer(FEBRUARY).resume();

        assertThat(work()).hasSize(2);
    }

    @Test
    void aPilotThatRollsBackStopsTheRollout() {
        String pilot = soaking(RINGS);
        assertThat(rollout(FEBRUARY).waiting().until()).isEqualTo(now.plus(Duration.ofHours(2)));

        report(pilot, Outcome.RESTARTED, BASELINE, "rolled-back");
        settle(Duration.ofDays(2));

        assertThat(status(FEBRUARY)).isEqualTo("STOPPED");
        assertThat(open()).isEmpty();
    }

    @Test
    void aNewNodeDoesNotGetTheUpdateThatWasJustRemovedFromItsPeer() {
        create();
        cluster("sql", 2);
        work();
        removeByHand("sql-1");
        settle();
        register("sql", List.of("sql-3"));

        assertThat(work()).isEmpty();
        steer(FEBRUARY).resume();
        assertThat(work()).containsExactly("sql-3 " + HOTPATCH);
    }

    @Test
    void anAcceptedMachineDoesNotHideWhyOthersWait() {
        create();
        servers("web", 1);
        silent.add("web-1");
        cluster("sql", 2);
        settle();
        steer(FEBRUARY).accept(List.of("web-1"));
        finish("sql-1");
        restart("sql-1", RestartCause.POWER_LOSS);
        settle();

        assertThat(status(FEBRUARY)).isEqualTo("HELD UNHEALTHY_PEER");
    }

    @Test
    void anotherInstallerGetsNoSlotForAnOutOfBandUpdateThatWasRemoved() {
        create("'installer': 'external'");
        servers("web", 1);
        release("2025-02-13", Release.Kind.OUT_OF_BAND, FIX);
        settle(Duration.ofDays(2));
        report("web-1", Outcome.INSTALLED, FIX, null);
        removeByHand("web-1");
        settle();

        assertThat(slot("web-1", "cau")).isEqualTo("NOT_OFFERED");
        steer(FEBRUARY + "-" + FIX).offer(List.of("web-1"));
        settle();
        assertThat(slot("web-1", "cau")).isEqualTo("GRANTED");
    }

    private List<String> suspected() {
        return Problems.of(fleet.context()).stream()
                .filter(problem -> problem.kind() == ProblemKind.SUSPECTED)
                .flatMap(problem -> problem.names().stream())
                .toList();
    }

    private void updateAllButOne(int updated, String... policy) {
        create(policy);
        servers("web", updated + 1);
        settle();
        names("web", updated).forEach(this::finish);
        settle();
    }

    /// Returns one of two pilots that have the hotpatch.
    private String soaking(String... policy) {
        create(policy);
        servers("web", 4);
        assertThat(work()).hasSize(2);
        return ring(0).getFirst();
    }
}
