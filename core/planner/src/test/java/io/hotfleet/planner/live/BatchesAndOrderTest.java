package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.machine.RestartCause;
import io.hotfleet.planner.restart.FleetHold;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class BatchesAndOrderTest extends FleetStory {
    private static final String BATCHES =
            "'rings': [{'name': 'broad', 'sharePercent': 100, 'batchPercent': 34, 'batchSoakMinutes': 120}]";
    private static final String PER_ROLE =
            "'rings': [{'name': 'pilot', 'perRole': 1, 'soakMinutes': 120}, {'name': 'broad', 'sharePercent': 100}]";
    private static final String ORDER = "'order': [{'first': ['sql*'], 'then': ['app-*']}]";

    @Test
    void aCrashDuringTheSoakOfABatchKeepsTheUpdateFromTheRest() {
        create(BATCHES, GATE);
        servers("web", 8);
        assertThat(work()).hasSize(3);
        assertThat(status(FEBRUARY)).isEqualTo("RUNNING SOAK");
        settle(SOAK);
        String second = name(fleet.feed(0).getFirst());
        assertThat(work()).hasSize(3);

        crash(second);
        settle(SOAK);

        assertThat(open()).isEmpty();
        assertThat(status(FEBRUARY)).isEqualTo("STOPPED");
    }

    @Test
    void aHeldMachineDoesNotDelayTheNextBatchButAHeldFleetPassesNone() {
        create(BATCHES);
        servers("web", 8);
        settle();
        hold(name(fleet.feed(0).getFirst()));
        fleet.hold(new FleetHold("all", null, null, null, "freeze", now, null));
        settle(SOAK);
        settle(SOAK);
        assertThat(status(FEBRUARY)).isEqualTo("HELD HOLD");

        fleet.lift("all");

        assertThat(work()).hasSize(2);
        settle(SOAK);
        assertThat(work()).hasSize(3);
    }

    @Test
    void aChangeOfTheFleetDoesNotRestartTheSoakOfABatchWithAHeldMachine() {
        create(BATCHES);
        servers("web", 8);
        settle();
        hold(name(fleet.feed(0).getFirst()));
        settle();
        assertThat(work()).hasSize(2);
        settle(SOAK.dividedBy(2));

        fleet.setPolicy(policy(BATCHES, GATE));
        settle();
        assertThat(open()).isEmpty();
        settle(SOAK.dividedBy(2));

        assertThat(open()).hasSize(3);
    }

    @Test
    void theNextBatchWaitsForAMachineThatAChangeOfTheFleetHasFreed() {
        create(BATCHES);
        servers("web", 8);
        settle();
        String held = name(fleet.feed(0).getFirst());
        hold(held);
        settle();
        assertThat(work()).hasSize(2);
        advance(SOAK);

        fleet.lift("freeze");
        fleet.setPolicy(policy(BATCHES, GATE));
        settle(Duration.ZERO);

        assertThat(open()).containsExactly(held + " " + HOTPATCH);
    }

    @Test
    void anotherInstallerGetsSlotsOnlyForTheOpenBatch() {
        create(BATCHES, EXTERNAL);
        servers("web", 8);
        settle();

        assertThat(names("web", 8).stream().map(name -> slot(name, "cau")))
                .containsOnly("GRANTED", "SOAK")
                .filteredOn("GRANTED"::equals)
                .hasSize(3);
    }

    @Test
    void applicationsFollowTheWholeDatabaseClusterWithoutHoldingTheRollout() {
        create(ORDER);
        servers("app", 1);
        cluster("sql", 2);

        assertThat(work()).containsExactly("sql-1 " + HOTPATCH, "sql-2 " + HOTPATCH, "app-1 " + HOTPATCH);
        assertThat(rollout(FEBRUARY).version()).as("running, then finished").isEqualTo(2);
    }

    @Test
    void aSlotForAFirstWithdrawsTheCommandsOfTheOthersAtOnce() {
        databaseAndApplication();
        settle();
        finish("sql-1");
        settle();
        assertThat(open()).hasSize(1);

        assertThat(slot("sql-1", "cau")).isEqualTo("GRANTED");

        assertThat(fleet.round().result().withdrawn()).hasSize(1);
    }

    @Test
    void anUnhealthyFirstHoldsTheOthersUntilItIsAccepted() {
        databaseAndApplication();
        notEligible("app-1");
        settle();
        finish("sql-1");
        restart("sql-1", RestartCause.POWER_LOSS);

        assertThat(work()).isEmpty();
        assertThat(status(FEBRUARY)).isEqualTo("HELD UNHEALTHY_PEER");
        steer(FEBRUARY).accept(List.of("sql-1"));
        assertThat(work()).containsExactly("app-1 " + CUMULATIVE + " restart");
    }

    @Test
    void aSkippedFirstIsDoneButNothingRestartsWhileItIsDown() {
        create(ORDER);
        servers("sql", 1);
        servers("app", 2);
        notEligible("app-2");
        switchOff("sql-1");
        assertThat(work()).isEmpty();
        assertThat(status(FEBRUARY)).isEqualTo("HELD NODE_DOWN");

        steer(FEBRUARY).skip(List.of("sql-1"));

        assertThat(work()).containsExactly("app-1 " + HOTPATCH);
    }

    @Test
    void aFirstDoesNotWaitForAMachineAfterItThatIsDown() {
        inJanuary();
        databaseAndApplication();
        switchOff("app-1");

        assertThat(work()).containsExactly("sql-1 " + BASELINE + " restart");
    }

    @Test
    void anUndoDoesNotWaitForAnUnhealthyFirst() {
        databaseAndApplication();
        work();
        crash("sql-1");
        hold("sql-1");

        steer(FEBRUARY).undo();
        settle();

        assertThat(open()).containsExactly("app-1 uninstall " + HOTPATCH + " restart");
    }

    @Test
    void removingTheTestRingDoesNotEndTheSoakOfThePilots() {
        create(RINGS.replace("[", "[{'name': 'test', 'machines': ['test-*']}, "));
        servers("test", 1);
        servers("web", 8);
        work();

        fleet.remove(number("test-1"));
        fleet.setPolicy(policy(RINGS));

        assertThat(work()).isEmpty();
        settle(SOAK);
        assertThat(work()).hasSize(4);
    }

    @Test
    void deletedPilotsAreReplaced() {
        create(RINGS);
        servers("web", 8);
        hold("web-1");
        settle();

        ring(0).stream().map(this::number).toList().forEach(fleet::remove);
        fleet.lift("freeze");

        assertThat(work()).hasSize(2);
        assertThat(ring(0)).hasSize(2);
        assertThat(status(FEBRUARY)).isEqualTo("RUNNING SOAK");
    }

    @Test
    void theHotpatchGetsAnotherPilotWhenItsOwnIsNotEligible() {
        create(PER_ROLE);
        servers("web", 6);
        notEligible(ring(0).getFirst());

        assertThat(work()).hasSize(2).anyMatch(command -> command.endsWith(HOTPATCH));
    }

    @Test
    void theHotpatchGetsAnotherPilotWhenItsOwnHasLeftTheTrack() {
        create(PER_ROLE);
        servers("web", 6);
        hold(ring(0).getFirst());
        settle();
        report(ring(0).getFirst(), NodeReport.Outcome.RESTARTED, CUMULATIVE, null);
        fleet.lift("freeze");
        assertThat(work()).singleElement().asString().endsWith(HOTPATCH);
        settle(SOAK);
        work();

        releaseMarch();
        settle(Duration.ofDays(28));

        assertThat(work()).hasSize(2).anyMatch(command -> command.endsWith(MARCH_HOTPATCH));
    }

    @Test
    void machinesThatLeaveTheTrackDuringTheSoakGetAPilot() {
        create(PER_ROLE);
        servers("web", 6);
        work();

        ring(1).subList(0, 2)
                .forEach(machine -> report(machine, NodeReport.Outcome.ONLINE, null, "present; build 26100.30001"));
        settle(SOAK);

        assertThat(work()).singleElement().asString().endsWith(CUMULATIVE + " restart");
        settle(SOAK);
        assertThat(work()).hasSize(4);
    }

    @Test
    void anInstallerThatTakesEveryPilotOffTheTrackDoesNotMakePilotsOfAll() {
        create(PER_ROLE, EXTERNAL);
        servers("web", 6);
        settle();

        for (int i = 0; i < 4; i++) {
            ring(0).stream()
                    .filter(pilot -> node(pilot).kb().equals(BASELINE))
                    .forEach(pilot -> report(pilot, NodeReport.Outcome.RESTARTED, CUMULATIVE, null));
            settle();
        }

        assertThat(ring(0)).hasSize(2);
    }

    @Test
    void aLastRingDoesNotMakePilotsOfTheBroadOne() {
        create(
                "'rings': [{'name': 'broad', 'sharePercent': 100, 'soakMinutes': 120}, {'name': 'last', 'machines': ['erp-1']}]");
        servers("web", 6);
        servers("erp", 1);
        work();

        restart("web-1", RestartCause.POWER_LOSS);
        settle(SOAK);

        assertThat(open()).containsExactly("erp-1 " + HOTPATCH);
    }

    private void databaseAndApplication() {
        create(ORDER);
        servers("sql", 1);
        servers("app", 1);
    }
}
