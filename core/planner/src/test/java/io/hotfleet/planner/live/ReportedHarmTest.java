package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.planner.action.FixSteering;
import io.hotfleet.planner.action.Urgency;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.machine.RestartCause;
import io.hotfleet.planner.problem.Problem;
import io.hotfleet.planner.problem.ProblemKind;
import io.hotfleet.planner.problem.Problems;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Failed checks, a Cluster service that keeps stopping, and a pilot that keeps returning to its snapshot.
class ReportedHarmTest extends FleetStory {
    private static final String TESTED =
            "'rings': [{'name': 'test', 'machines': ['test-*'], 'soakMinutes': 120}, {'name': 'broad', 'sharePercent': 100}]";
    private static final String POST_SCRIPT = "the post-script exited with code 1";
    private static final String HEALTH_SCRIPT = "the health script exited with code 1: ERP is down";
    private static final Duration HOUR = Duration.ofHours(1);

    @ParameterizedTest
    @ValueSource(strings = {POST_SCRIPT, HEALTH_SCRIPT, "the role erp was online before the drain, and is not now"})
    void threeLastingFailuresKeepTheUpdateFromTheNextNightUntilTheyPass(String check) {
        failOnThursday(3, check);
        settle(Duration.ofMinutes(55));
        assertThat(counts(FEBRUARY).unhealthy()).isZero();

        settle(Duration.ofDays(1));
        assertThat(status(FEBRUARY)).isEqualTo("HELD UNHEALTHY");
        assertThat(issued).noneMatch(command -> name(command).startsWith("friday"));
        assertThat(Problems.of(fleet.context()))
                .filteredOn(problem -> problem.kind() == ProblemKind.MALFUNCTION)
                .flatExtracting(Problem::names)
                .isEqualTo(names("thursday", 3));

        work();
        assertThat(status(FEBRUARY)).isEqualTo("FINISHED");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"node hv-2 is Down", "the witness share is not online", "virtual disk csv is being repaired"})
    void checksOfPeersWitnessesAndStorageAreNoEvidence(String check) {
        failOnThursday(3, check);
        settle(Duration.ofDays(1));
        assertThat(open()).contains("friday-1 " + HOTPATCH);
    }

    @Test
    void twoFailuresInProductionAreWithinTheLimit() {
        failOnThursday(2, POST_SCRIPT);
        settle(Duration.ofDays(1));
        assertThat(counts(FEBRUARY).unhealthy()).isEqualTo(2);
        assertThat(open()).contains("friday-1 " + HOTPATCH);
    }

    @Test
    void anAcceptanceOutlastsTheHourlyReports() {
        failOnThursday(3, POST_SCRIPT);
        settle(HOUR);
        steer(FEBRUARY).accept(List.of());
        names("thursday", 3).forEach(machine -> failCheck(machine, POST_SCRIPT));
        settle(Duration.ofDays(1));
        assertThat(counts(FEBRUARY).accepted()).isEqualTo(3);
        assertThat(open()).contains("friday-1 " + HOTPATCH);
    }

    @Test
    void aPeersProblemShowsThatThePostScriptHasPassedButHidesTheHealthScript() {
        failOnThursday(2, POST_SCRIPT);
        failCheck("thursday-2", HEALTH_SCRIPT);
        settle(HOUR);
        names("thursday", 2).forEach(machine -> failCheck(machine, "node hv-2 is Down"));
        settle();
        assertThat(counts(FEBRUARY).unhealthy()).isOne();
    }

    @Test
    void aLastingFailureMakesTheMonthsOtherProductsSuspect() {
        failOnThursday(3, POST_SCRIPT);
        older("old-1", null);
        settle(HOUR);
        settle(Duration.ofDays(1));
        assertThat(obstacle("old-1")).isEqualTo("SUSPECTED_UPDATE");
        assertThat(work()).contains("old-1 " + OLDER_UPDATE + " restart");
    }

    @Test
    void aCheckAfterAnotherInstallerCountsUntilTheSlotIsReleased() {
        create(GATE, EXTERNAL);
        servers("s", 2);
        settle();
        assertThat(slot("s-1", "cau")).isEqualTo("GRANTED");
        report("s-1", Outcome.INSTALLED, HOTPATCH, null);
        report("s-1", Outcome.PROGRESS, null, "health check failed: " + HEALTH_SCRIPT);
        settle();
        settle(HOUR);
        assertThat(slot("s-2", "cau")).isEqualTo("ROLLOUT_HELD");

        fleet.releaseSlot(number("s-1"));
        settle();
        assertThat(slot("s-2", "cau")).isEqualTo("GRANTED");
    }

    @ParameterizedTest
    @ValueSource(strings = {AUTO, UNDO, "'failureGate': {'number': 5}", "'failureGate': null"})
    void aSecondLossOfTheClusterServiceHoldsUntilItIsAccepted(String gate) {
        updateFirstNode(gate);
        loseClusterService(() -> {});
        assertThat(status(FEBRUARY)).isEqualTo("RUNNING CLUSTER_SOAK");
        loseClusterService(() -> {});
        settle(Duration.ofDays(9));
        assertThat(status(FEBRUARY)).isEqualTo("HELD UNHEALTHY");
        assertThat(open()).isEmpty();

        steer(FEBRUARY).accept(List.of("c-1"));
        assertThat(work()).containsExactly("c-2 " + HOTPATCH);
    }

    @Test
    void aClusterServiceThatIsStartingAfterARestartIsNotLost() {
        updateFirstNode(AUTO);
        loseClusterService(() -> restart("c-1", RestartCause.CLEAN));
        loseClusterService(() -> restart("c-1", RestartCause.CLEAN));
        settle(HOUR);
        assertThat(open()).containsExactly("c-2 " + HOTPATCH);
    }

    @ParameterizedTest
    @ValueSource(strings = {AUTO, UNDO, "'failureGate': null"})
    void aPilotsSecondReturnToItsSnapshotHoldsAndEndsItsUpdates(String gate) {
        create(gate, TESTED);
        servers("test", 1);
        servers("s", 1);
        for (int attempt = 1; attempt <= 2; attempt++) {
            assertThat(work()).containsExactly("test-1 " + HOTPATCH);
            report("test-1", Outcome.ONLINE, BASELINE, "present");
        }
        assertThat(work()).isEmpty();
        settle(SOAK);
        assertThat(status(FEBRUARY)).isEqualTo("HELD UNHEALTHY");

        steer(FEBRUARY).accept(List.of("test-1"));
        assertThat(work()).containsExactly("s-1 " + HOTPATCH);
        steer(FEBRUARY).offer(List.of("test-1"));
        assertThat(work()).containsExactly("test-1 " + HOTPATCH);
    }

    @Test
    void otherMachinesGetTheUpdateAfterEveryReturnToASnapshot() {
        create(AUTO);
        servers("s", 1);
        for (int attempt = 1; attempt <= 3; attempt++) {
            assertThat(work()).containsExactly("s-1 " + HOTPATCH);
            report("s-1", Outcome.ONLINE, BASELINE, "present");
        }
    }

    @Test
    void aHarmedMachineDoesNotOvertakeATestRingThatIsAddedLater() {
        updateFirstNode(AUTO);
        loseClusterService(() -> {});
        loseClusterService(() -> {});
        hold("c");
        release("2025-02-12", Release.Kind.OUT_OF_BAND, FIX);
        settle(Duration.ofDays(1));

        servers("test", 1);
        fleet.setPolicy(policy(AUTO, TESTED));
        fleet.lift("freeze");
        assertThat(work()).containsExactly("test-1 " + FIX);
    }

    private void failOnThursday(int machines, String check) {
        create(AUTO, TESTED, "'onFailure': 'undo'");
        servers("test", 1);
        window = MaintenanceWindow.parse("thursday 22:00 6 UTC");
        servers("thursday", machines);
        window = MaintenanceWindow.parse("friday 22:00 6 UTC");
        servers("friday", 3);
        work();
        settle(Duration.ofHours(34));
        names("thursday", machines).forEach(machine -> failCheck(machine, check));
        settle();
    }

    private void failCheck(String machine, String check) {
        answer(machine, Outcome.PROGRESS, "health check failed: " + check);
    }

    private void updateFirstNode(String gate) {
        create(gate, "'clusterSoakMinutes': 60");
        cluster("c", 3);
        assertThat(work()).containsExactly("c-1 " + HOTPATCH);
    }

    private void loseClusterService(Runnable meanwhile) {
        report("c-1", Outcome.PROGRESS, null, "reporting; outside its cluster");
        settle();
        meanwhile.run();
        report("c-1", Outcome.PROGRESS, null, "reporting");
        settle();
    }

    @Test
    void aPilotThatNoExpediteHasNamedKeepsItsWindowAfterARevert() {
        window = MaintenanceWindow.parse("wednesday 12:00 1 UTC");
        create(
                "'rings': [{'name': 'test', 'machines': ['test-*'], 'soakMinutes': 120}, {'name': 'broad', 'sharePercent': 100}]");
        servers("test", 1);
        work();
        settle(Duration.ofDays(1));
        installed = OLD;
        servers("s", 1);
        settle();
        new FixSteering(fleet.context(), "2025-01", REMARK).expedite(new Urgency(0, 600, false));

        report("test-1", NodeReport.Outcome.ONLINE, BASELINE, "present");
        settle();

        assertThat(open()).noneMatch(command -> command.startsWith("test-1"));
    }
}
