package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.action.AgentModes;
import io.hotfleet.planner.action.Restore;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.policy.Blocks;
import io.hotfleet.planner.policy.Strategy;
import io.hotfleet.planner.problem.Problems;
import io.hotfleet.planner.rollout.Findings;
import io.hotfleet.planner.rollout.RolloutId;
import io.hotfleet.planner.round.NextChange;
import io.hotfleet.planner.topology.ClusterSpec;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Evidence against an update lasts until it is explained.
class LastingEvidenceTest extends FleetStory {
    private static final String TESTED =
            "'rings': [{'name': 'test', 'machines': ['test-*'], 'soakMinutes': 120}, {'name': 'broad', 'sharePercent': 100}]";

    @Test
    void faultReturnsInTheNextHotpatch() {
        findingThenMarch();
        assertThat(updates()).containsExactly(MARCH_HOTPATCH, BASELINE, BASELINE);
        assertThat(status(MARCH)).isEqualTo("HELD SUSPECTED_UPDATE");
        steer(MARCH).resume();
        work();
        assertThat(updates()).containsOnly(MARCH_HOTPATCH);
    }

    @Test
    void theNextHotpatchContinuesOnceTheSymptomHasGone() {
        findingThenMarch();
        fleet.setFindings(new RolloutId(FEBRUARY), List.of());
        work();
        assertThat(updates()).containsOnly(MARCH_HOTPATCH);
    }

    @Test
    void aHarmedMachineSoaksTheNextUpdateFirst() {
        tested(GATE);
        work();
        settle(SOAK);
        finish("s-1");
        crash("s-1");
        settle();
        march();
        assertThat(updates()).containsExactly(MARCH_HOTPATCH, MARCH_HOTPATCH, BASELINE);
        settle(SOAK);
        assertThat(work()).containsExactly("s-2 " + MARCH_HOTPATCH);
    }

    @Test
    void aRetiredMachinesHarmIsNotCuredByTheOthers() {
        create(GATE, TESTED);
        servers("test", 2);
        servers("s", 1);
        work();
        crash("test-1");
        crash("test-2");
        settle();
        fleet.remove(number("test-1"));
        march();

        settle(SOAK);

        assertThat(work()).isEmpty();
        assertThat(status(MARCH)).isEqualTo("HELD SUSPECTED_UPDATE");
        steer(MARCH).resume();
        assertThat(work()).containsExactly("s-1 " + MARCH_HOTPATCH);
    }

    @Test
    void aTrialOnTheHarmedMachinesNeedsTimeAndNoDecision() {
        tested(GATE);
        work();
        settle(SOAK);
        finish("s-1");
        crash("s-1");
        settle();
        steer(FEBRUARY).abort();
        march();
        assertThat(status(MARCH)).isEqualTo("HELD SUSPECTED_UPDATE");
        assertThat(remedyOfSuspicion()).startsWith("The harmed machines try the new update first: s-1.");

        NextChange next = NextChange.of(fleet.context());
        assertThat(next.awaitsDecision()).isFalse();
        assertThat(next.usefulSoakEnd()).isLessThan(Minutes.NEVER);
        settle(Duration.ofMinutes(next.usefulSoakEnd() - fleet.context().minute()));
        assertThat(work()).containsExactly("s-2 " + MARCH_HOTPATCH);
    }

    @Test
    void anotherProductsUpdateOfTheHarmfulMonthNeedsADecision() {
        crashBesideAnOlderProduct(CUMULATIVE);
        assertThat(remedyOfSuspicion()).startsWith("Resume the rollout if");
        assertThat(NextChange.of(fleet.context()).usefulSoakEnd()).isEqualTo(Minutes.NEVER);
    }

    @Test
    void aSimulatedClockSkipsToTheEndOfAnotherProductsSoak() {
        tested(AUTO);
        older("old", null);
        work();
        assertThat(NextChange.of(fleet.context()).usefulSoakEnd()).isLessThan(Minutes.NEVER);
        settle(Duration.ofMinutes(
                NextChange.of(fleet.context()).usefulSoakEnd() - fleet.context().minute()));
        assertThat(work()).anyMatch(command -> command.startsWith("old "));
    }

    private String remedyOfSuspicion() {
        return remedy(Problems.of(fleet.context()).stream()
                .filter(problem -> problem.id().equals("SUSPECTED_UPDATE"))
                .findFirst()
                .orElseThrow());
    }

    @Test
    void anAbortDoesNotEraseTheHarm() {
        tested(GATE);
        work();
        settle(SOAK);
        finish("s-1");
        crash("s-1");
        settle();
        steer(FEBRUARY).abort();
        march();
        assertThat(updates()).containsExactly(MARCH_HOTPATCH, MARCH_HOTPATCH, BASELINE);
    }

    @Test
    void crashInAMixedCluster() {
        create();
        fleet.register(new ClusterSpec("c", true, null, null, names("c", 2), List.of()));
        register("c", List.of("c-1"));
        older("c-2", "c");
        settle();
        finish("c-1");
        crash("c-1");
        assertThat(work()).isEmpty();
        assertThat(obstacle("c-2")).isEqualTo("UNHEALTHY_PEER");
        steer(FEBRUARY).accept(List.of("c-1"));
        assertThat(work()).hasSize(1);
    }

    @Test
    void olderProductionWaitsForTheTestRing() {
        tested(AUTO);
        older("old", null);
        work();
        assertThat(status(OLDER_FEBRUARY)).isEqualTo("RUNNING PILOT_AWAITED");
        settle(SOAK);
        assertThat(work()).hasSize(3);
    }

    @Test
    void aPilotThatFollowsAnotherProductInAnOrderDoesNotMakeItWait() {
        create(
                AUTO,
                "'rings': [{'name': 'first', 'machines': ['web-*'], 'sharePercent': 1},"
                        + " {'name': 'second', 'machines': ['db-*', 'old'], 'sharePercent': 2}, {'sharePercent': 100}]",
                "'order': [{'first': ['db-*'], 'then': ['old']}]");
        servers("web", 1);
        roles = List.of("db");
        servers("db", 1);
        older("old", null);

        assertThat(work()).containsExactly("web-1 " + HOTPATCH, "db-1 " + HOTPATCH, "old KB9001902 restart");
    }

    @Test
    void pausingAHarmfulRolloutDoesNotReleaseTheOtherProducts() {
        tested(AUTO);
        older("old", null);
        work();
        settle(SOAK);
        crash("test-1");
        settle();
        steer(FEBRUARY).pause();
        assertThat(work()).isEmpty();
        assertThat(status(OLDER_FEBRUARY)).isEqualTo("HELD SUSPECTED_UPDATE");
        steer(OLDER_FEBRUARY).resume();
        assertThat(work()).containsExactly("old KB9001902 restart");
    }

    @ParameterizedTest
    @ValueSource(strings = {HOTPATCH, CUMULATIVE})
    void undoingAHarmfulUpdateDoesNotReleaseTheOtherProducts(String kb) {
        crashBesideAnOlderProduct(kb);
        steer(FEBRUARY).undo(kb);

        assertThat(work()).noneMatch(command -> command.startsWith("old"));
        settle(Duration.ofDays(10));
        assertThat(status(OLDER_FEBRUARY)).isEqualTo("HELD SUSPECTED_UPDATE");

        steer(OLDER_FEBRUARY).resume();
        assertThat(work()).containsExactly("old KB9001902 restart");
    }

    @ParameterizedTest
    @ValueSource(strings = {HOTPATCH, CUMULATIVE})
    void aProductThatWasResumedIsNotHeldAgainByTheUndo(String kb) {
        crashBesideAnOlderProduct(kb);
        steer(OLDER_FEBRUARY).resume();
        steer(FEBRUARY).undo(kb);

        assertThat(work()).contains("old KB9001902 restart");
    }

    @Test
    void anUndoForAFaultThatNoMachineReportedHoldsTheOtherProducts() {
        tested(AUTO);
        older("old", null);
        work();
        steer(FEBRUARY).undo();
        settle(SOAK);

        assertThat(work()).noneMatch(command -> command.startsWith("old"));
        assertThat(status(OLDER_FEBRUARY)).isEqualTo("HELD SUSPECTED_UPDATE");
    }

    private void crashBesideAnOlderProduct(String kb) {
        tested(AUTO);
        older("old", null);
        if (kb.equals(CUMULATIVE)) {
            notEligible("test-1");
        }
        work();
        settle(SOAK);
        crash("test-1");
        settle();
        assertThat(status(OLDER_FEBRUARY)).isEqualTo("HELD SUSPECTED_UPDATE");
    }

    @Test
    void unbootableServersAreRestored() {
        inJanuary();
        tested(GATE);
        settle();
        assertThat(slot("test-1", "agent")).isEqualTo("GRANTED");
        silent.add("test-1");
        settle(Duration.ofDays(1));
        silent.clear();
        settle();
        report("test-1", Outcome.ONLINE, OLD, "present");
        assertThat(open()).isEmpty();
        settle();
        assertThat(status(JANUARY)).isEqualTo("STOPPED");
        assertThat(counts(JANUARY).stopErrors()).isEqualTo(1);
        steer(JANUARY).resume();
        assertThat(work()).noneMatch(command -> command.startsWith("test-1"));
        steer(JANUARY).offer(List.of("test-1"));
        assertThat(work()).contains("test-1 " + BASELINE + " restart");
    }

    @Test
    void acceptedFailureCoversNoOther() {
        create(GATE);
        servers("s", 3);
        settle();
        answer("s-1", Outcome.FAILED, "0x80073712");
        settle();
        steer(FEBRUARY).resume();
        steer(FEBRUARY).offer(List.of("s-1"));
        settle();
        finish("s-1");
        answer("s-2", Outcome.FAILED, "0x80073712");
        settle();
        assertThat(status(FEBRUARY)).isEqualTo("STOPPED");
    }

    @Test
    void aStoredNumberOfAcceptedFailuresCoversOnlyThePresentOnes() {
        create(GATE);
        servers("s", 3);
        settle();
        answer("s-1", Outcome.FAILED, "0x80073712");
        fleet.context().state().rollouts().write(rollout(FEBRUARY).accepting(new int[] {2}));
        settle();
        assertThat(status(FEBRUARY)).startsWith("RUNNING");
        answer("s-2", Outcome.FAILED, "0x80073712");
        settle();
        assertThat(status(FEBRUARY)).isEqualTo("STOPPED");
    }

    @Test
    void failedInstallationsStartNoUndo() {
        create(UNDO);
        servers("s", 3);
        settle();
        finish("s-1");
        answer("s-2", Outcome.FAILED, "0x80073712");
        assertThat(work()).isEmpty();
        assertThat(status(FEBRUARY)).isEqualTo("STOPPED");
    }

    @Test
    void aSkippedMachineStopsNoRolloutButProtectsItsPeers() {
        create(GATE);
        cluster("c", 3);
        servers("s", 1);
        settle();
        finish("c-1");
        crash("c-1");
        settle();
        steer(FEBRUARY).skip(List.of("c-1"));
        steer(FEBRUARY).resume();
        crash("c-1");
        assertThat(work()).containsExactly("s-1 " + HOTPATCH);
        assertThat(obstacle("c-2")).isEqualTo("UNHEALTHY_PEER");
    }

    @Test
    void anUpdateThatIsGoneAfterADatabaseRestoreStartsNoUndo() {
        create(UNDO, TESTED);
        servers("test", 2);
        servers("s", 1);
        work();
        new Restore(fleet.holds(), fleet.minute()).begin(now);
        report("test-1", Outcome.ONLINE, BASELINE, "present");
        report("test-2", Outcome.ONLINE, HOTPATCH, "present");
        report("s-1", Outcome.ONLINE, BASELINE, "present");
        settle(SOAK);
        assertThat(work()).isEmpty();
        assertThat(status(FEBRUARY)).isEqualTo("STOPPED");

        removeByHand("test-2");
        settle();
        assertThat(rollout(FEBRUARY).state().undoes()).isTrue();
    }

    @Test
    void anOutageDoesNotExcuseAMachineThatWasAlreadySilent() {
        create(TESTED);
        servers("test", 1);
        servers("s", 4);
        work();
        silent.add("test-1");
        settle(Duration.ofMinutes(45));
        assertThat(status(FEBRUARY)).isEqualTo("HELD UNHEALTHY");

        silent.addAll(names("s", 4));
        settle(Duration.ofMinutes(45));
        assertThat(node("s-1").marks().has(Mark.Kind.OUTAGE)).isTrue();
        fleet.restartService();
        settle();
        assertThat(status(FEBRUARY)).isEqualTo("HELD UNHEALTHY");
    }

    @Test
    void theOnlyUpdatedMachineOfARoleStaysItsPilot() {
        tested(AUTO);
        roles = List.of("dc");
        servers("dc", 2);
        hold("dc-2");
        work();
        settle(SOAK);
        work();
        settle(Duration.ofDays(2));
        crash("dc-1");
        settle();
        assertThat(status(FEBRUARY)).isEqualTo("STOPPED");
    }

    @Test
    void reportOnlyMachinesDoNotCountAsTrying() {
        create(AUTO);
        servers("s", 3);
        servers("idle", 30);
        names("idle", 30).forEach(name -> new AgentModes(fleet.context()).record(number(name), true));
        settle();
        names("s", 3).forEach(name -> answer(name, Outcome.FAILED, "0x80073712"));
        settle();
        assertThat(status(FEBRUARY)).isEqualTo("STOPPED");
    }

    @Test
    void aStopErrorInAnyRingBeforeTheBroadOneStopsTheRollout() {
        create(
                AUTO,
                "'rings': [{'name': 'test', 'sharePercent': 20}, {'name': 'pilot', 'sharePercent': 50, 'soakMinutes': 4320}, {'name': 'broad', 'sharePercent': 100}]");
        servers("s", 20);
        work();
        settle(Duration.ofDays(2));
        crash(ring(1).getFirst());
        settle();
        assertThat(status(FEBRUARY)).isEqualTo("STOPPED");
    }

    @Test
    void noMachineStandsInForASuspectedUpdate() {
        create(AUTO, TESTED, "'healthFindings': 'hold'");
        servers("test", 1);
        servers("s", 2);
        work();
        fleet.setFindings(
                new RolloutId(FEBRUARY), List.of(new Findings.Item("kdc", false, Message.english("Kdc has stopped."))));
        releaseMarch();
        settle(Duration.ofDays(28));
        steer(MARCH).skip(List.of("test-1"));
        work();
        settle(SOAK);
        work();
        assertThat(updates()).containsExactly(HOTPATCH, BASELINE, BASELINE);
        assertThat(status(MARCH)).isEqualTo("HELD SUSPECTED_UPDATE");
    }

    @Test
    void aHarmedMachineThatFailsTheNextUpdateIsNoMissingPilot() {
        create(AUTO);
        servers("s", 2);
        settle();
        finish("s-1");
        crash("s-1");
        settle();
        releaseMarch();
        settle(Duration.ofDays(28));
        steer(MARCH).resume();
        settle();
        answer("s-1", Outcome.FAILED, "0x80073712");
        settle();
        assertThat(open()).contains("s-2 " + MARCH_HOTPATCH);
    }

    @Test
    void aHarmedMachineAndItsFirstDoNotWaitForEachOther() {
        create(AUTO, "'order': [{'first': ['s-1'], 'then': ['s-2']}]");
        servers("s", 3);
        hold("s-3");
        work();
        crash("s-2");
        settle();
        releaseMarch();
        settle(Duration.ofDays(28));
        assertThat(work()).containsExactly("s-1 " + MARCH_HOTPATCH, "s-2 " + MARCH_HOTPATCH);
    }

    @Test
    void noMachineStandsInForAPilotThatIsNotBackFromItsInstallation() {
        inJanuary();
        heartbeatSeconds = null;
        create(
                AUTO,
                "'rings': [{'name': 'pilot', 'sharePercent': 1, 'perRole': 1}, {'name': 'broad', 'sharePercent': 100}]");
        servers("s", 4);
        settle();
        String pilot = ring(0).getFirst();
        assertThat(slot(pilot, "agent")).isEqualTo("GRANTED");
        workWithout(Duration.ofDays(1), machine -> {}, pilot);
        assertThat(updates()).containsOnly(OLD);
    }

    @Test
    void anOrderBetweenProductsOverfillsNoBatch() {
        create(
                "'rings': [{'name': 'all', 'sharePercent': 100, 'batchPercent': 50}]",
                "'order': [{'first': ['db-*'], 'then': ['s-*']}]");
        older("db-1", null);
        releases.removeIf(release -> release.product().equals(OLDER));
        older("db-2", null);
        servers("s", 2);
        assertThat(names("s", 2))
                .map(name -> fleet.context().topology().batchOf(number(name)))
                .containsExactlyInAnyOrder(1, 2);
    }

    private void tested(String setting) {
        create(setting, TESTED);
        servers("test", 1);
        servers("s", 2);
    }

    private void findingThenMarch() {
        tested("'healthFindings': 'hold'");
        work();
        fleet.setFindings(
                new RolloutId(FEBRUARY), List.of(new Findings.Item("kdc", false, Message.english("Kdc has stopped."))));
        march();
    }

    private void march() {
        releaseMarch();
        settle(Duration.ofDays(28));
        work();
        settle(SOAK);
        work();
    }

    @Test
    void skippingASuspectUpdateDoesNotReleaseTheNextOne() {
        strategy = Strategy.CUMULATIVE;
        inJanuary();
        create(
                AUTO,
                "'rings': [{'name': 'test', 'sharePercent': 0, 'machines': ['test-1'], 'soakMinutes': 120}, {'name': 'broad', 'sharePercent': 100}]");
        servers("test", 1);
        servers("web", 1);
        work();
        fleet.block(BASELINE, new Blocks.Block("operator", "it breaks the application"));
        settle(Duration.ofDays(28));
        work();
        settle(SOAK);

        steer(FEBRUARY).skip(List.of("web-1"));
        settle();
        releaseMarch();
        settle(Duration.ofDays(28));
        work();
        settle(SOAK);

        assertThat(work()).isEmpty();
        assertThat(status(MARCH)).isEqualTo("HELD SUSPECTED_UPDATE");
        steer(MARCH).resume();
        assertThat(work()).containsExactly("web-1 " + MARCH_CUMULATIVE + " restart");
    }
}
