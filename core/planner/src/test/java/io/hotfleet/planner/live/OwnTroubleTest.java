package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.action.AgentModes;
import io.hotfleet.planner.action.Urgency;
import io.hotfleet.planner.cluster.Quorum;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.machine.ReportMeaning;
import io.hotfleet.planner.machine.RestartCause;
import io.hotfleet.planner.topology.ClusterSpec;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/// A server's own trouble delays only that server, and weak evidence ends with its cause.
class OwnTroubleTest extends FleetStory {
    private static final String TESTED =
            "'rings': [{'name': 'test', 'machines': ['test-*'], 'soakMinutes': 120}, {'name': 'broad', 'sharePercent': 100}]";
    private static final String PER_ROLE =
            "'rings': [{'name': 'pilot', 'sharePercent': 1, 'perRole': 1, 'soakMinutes': 120}, {'name': 'broad', 'sharePercent': 100}]";
    private static final String BATCHES =
            "'rings': [{'name': 'broad', 'sharePercent': 100, 'batchPercent': 50, 'batchSoakMinutes': 60}]";
    private static final Duration DAY = Duration.ofDays(1);

    @Test
    void pendingRestartInTheFirstBatch() {
        String first = batches();
        workWithout(SOAK, machine -> answer(machine, Outcome.DEFERRED, "a restart is pending"), first);
        assertThat(counts(FEBRUARY).done()).isEqualTo(3);
    }

    @Test
    void reportOnlyAgentInTheFirstBatch() {
        String first = batches();
        new AgentModes(fleet.context()).record(number(first), true);
        workWithout(SOAK, machine -> {}, first);
        assertThat(counts(FEBRUARY).done()).isEqualTo(3);
    }

    @Test
    void reportOnlyNodeLetsItsPeersGoFirst() {
        create(GATE);
        cluster("c", 3);
        new AgentModes(fleet.context()).record(number("c-1"), true);
        workWithout(SOAK, machine -> {}, "c-1");
        assertThat(updates()).containsExactly(BASELINE, HOTPATCH, HOTPATCH);
    }

    @Test
    void expeditedHotpatch() {
        window = MaintenanceWindow.parse("saturday 22:00 6 UTC");
        String first = batches();
        notEligible(first);
        steer(FEBRUARY).expedite(new Urgency(60, 0, false));
        workWithout(SOAK, machine -> {});
        assertThat(counts(FEBRUARY).done()).isEqualTo(3);
        assertThat(node(first).kb()).isEqualTo(BASELINE);
    }

    @Test
    void aDrainIsTriedTwiceInAWindow() {
        inJanuary();
        window = MaintenanceWindow.parse("wednesday 12:00 6 UTC");
        create(GATE);
        cluster("c", 3);
        workWithout(
                Duration.ofDays(8),
                machine -> fleet.report(
                        new NodeReport(
                                number(machine),
                                node(machine).seq() + 1,
                                Minutes.of(now),
                                command(machine).id(),
                                BASELINE,
                                Outcome.DEFERRED,
                                null,
                                0,
                                0,
                                0,
                                null,
                                null,
                                null,
                                List.of(),
                                new ReportMeaning(ReportMeaning.ReportCode.DRAIN_FAILED, null)),
                        true),
                "c-1");
        assertThat(node("c-1").marks().deferrals().times()).isEqualTo(4);
        assertThat(counts(JANUARY).done()).isEqualTo(2);
    }

    @Test
    void networkOutageAtTheEndOfASoak() {
        tested(GATE);
        work();
        silent.addAll(all());
        settle(SOAK);
        assertThat(status(FEBRUARY)).isEqualTo("RUNNING SOAK");
        fleet.restartService();
        silent.clear();
        settle();
        assertThat(open()).isEmpty();
        settle(SOAK);
        assertThat(work()).hasSize(6);
    }

    @Test
    void powerCutInTheServerRoom() {
        tested(GATE);
        work();
        powerCut();
        settle(SOAK);
        assertThat(work()).hasSize(6);
    }

    @Test
    void aSecondPowerCutStopsButUndoesNothing() {
        tested(AUTO + ", 'onFailure': 'undo'");
        work();
        powerCut();
        powerCut();
        assertThat(status(FEBRUARY)).isEqualTo("STOPPED");
    }

    @Test
    void silenceOfOnlyUpdatedMachinesIsNoOutage() {
        create(GATE, RINGS);
        servers("s", 8);
        work();
        silent.addAll(ring(0));
        settle(SOAK);
        assertThat(status(FEBRUARY)).isEqualTo("STOPPED");
    }

    @Test
    void aLonePowerLossLapsesAfterADay() {
        tested(AUTO);
        work();
        restart("test-1", RestartCause.POWER_LOSS);
        settle(Duration.ofHours(23));
        assertThat(status(FEBRUARY)).isEqualTo("HELD UNHEALTHY");
        settle(SOAK);
        assertThat(work()).hasSize(6);
    }

    @Test
    void testServersOffAtTheWeekend() {
        tested(AUTO);
        work();
        settle(SOAK);
        switchOff("test-1");
        switchOff("test-2");
        assertThat(work()).hasSize(6);
    }

    @Test
    void testServerOffForWeeks() {
        tested(AUTO);
        switchOff("test-2");
        workWithout(DAY, machine -> {}, "test-2");
        assertThat(counts(FEBRUARY).done()).isEqualTo(7);
        releaseMarch();
        settle(Duration.ofDays(28));
        workWithout(Duration.ofHours(4), machine -> {}, "test-2");
        assertThat(counts(MARCH).done()).isEqualTo(7);
    }

    @Test
    void aTestRingPassesOnlyAfterAMemberHasSoaked() {
        tested(AUTO);
        workWithout(DAY, this::fail, "test-1", "test-2");
        assertThat(status(FEBRUARY)).isEqualTo("HELD PILOT_MISSING");
        assertThat(counts(FEBRUARY).done()).isZero();
        steer(FEBRUARY).accept(ring(0));
        workWithout(DAY, this::fail, "test-1", "test-2");
        assertThat(counts(FEBRUARY).done()).isEqualTo(6);
    }

    @Test
    void theAcceptThatAMissingPilotOffersNeedsNoNames() {
        tested(AUTO);
        settle();
        fail("test-1");
        Consumer<String> defer = machine -> answer(machine, Outcome.DEFERRED, "the disk is full");
        workWithout(Duration.ofHours(14), defer, "test-2");
        assertThat(status(FEBRUARY)).isEqualTo("HELD PILOT_MISSING");

        steer(FEBRUARY).accept(List.of());
        workWithout(Duration.ofHours(6), defer, "test-2");

        assertThat(counts(FEBRUARY).done()).isEqualTo(6);
    }

    @Test
    void chronicallyBrokenServer() {
        tested(AUTO);
        workWithout(Duration.ofDays(5), this::fail, "s-1", "s-2");
        assertThat(status(FEBRUARY)).isEqualTo("FINISHED");
        releaseMarch();
        settle(Duration.ofDays(28));
        workWithout(Duration.ofDays(5), this::fail, "s-1", "s-2", "s-3");
        assertThat(status(MARCH)).isEqualTo("FINISHED");
    }

    @Test
    void threeFailuresStopTheRollout() {
        tested(AUTO + ", 'onFailure': 'undo'");
        workWithout(DAY.multipliedBy(2), this::fail, "s-1", "s-2", "s-3");
        assertThat(status(FEBRUARY)).isEqualTo("STOPPED");
    }

    @Test
    void anotherMachineStandsInForAFailedPilot() {
        roles();
        fail(pilot("web"));
        finish(pilot("dc"));
        assertThat(work()).singleElement().asString().startsWith("web-");
        settle(SOAK);
        assertThat(work()).hasSize(3);
    }

    @Test
    void theLastServerOfARoleWaitsAloneForItsPilot() {
        roles();
        workWithout(DAY, this::fail, pilot("dc"));
        assertThat(counts(FEBRUARY).done()).isEqualTo(4);
        String last = pilot("dc").equals("dc-1") ? "dc-2" : "dc-1";
        assertThat(obstacle(last)).isEqualTo("PILOT_MISSING");
        steer(FEBRUARY).accept(List.of(pilot("dc")));
        workWithout(SOAK, this::fail, pilot("dc"));
        assertThat(node(last).kb()).isEqualTo(HOTPATCH);
    }

    @Test
    void theAcceptThatAMissingPilotOffersAlsoCoversAPilotWithAnotherProduct() {
        create(AUTO, "'rings': [{'machines': ['old-1', 'first'], 'soakMinutes': 60}, {'sharePercent': 100}]");
        register(null, List.of("first"));
        roles = List.of("erp");
        older("old-1", null);
        servers("erp", 1);
        workWithout(DAY, this::fail, "old-1");
        assertThat(status(FEBRUARY)).isEqualTo("HELD PILOT_MISSING");

        steer(FEBRUARY).accept(List.of());
        workWithout(SOAK, this::fail, "old-1");

        assertThat(node("erp-1").kb()).isEqualTo(HOTPATCH);
    }

    @Test
    void aPilotWhoseUpdateWasSupersededCanBeAccepted() {
        create(AUTO, PER_ROLE);
        roles = List.of("erp");
        servers("erp", 2);
        roles = List.of("web");
        servers("web", 4);
        settle();
        String pilot = pilot("erp");
        String last = pilot.equals("erp-1") ? "erp-2" : "erp-1";
        Consumer<String> defer = machine -> answer(machine, Outcome.DEFERRED, "the disk is full");
        workWithout(DAY, defer, pilot);
        settle(Duration.ofHours(2));
        assertThat(slot(pilot, "agent")).isEqualTo("GRANTED");
        releaseMarch();
        settle(Duration.ofDays(28));
        fleet.releaseSlot(number(pilot));
        answer(command(pilot), Outcome.DEFERRED, "not offered by the update source", List.of(MARCH_HOTPATCH));
        settle();
        assertThat(status(FEBRUARY)).isEqualTo("HELD PILOT_MISSING");

        steer(FEBRUARY).accept(List.of());
        settle();

        assertThat(open()).contains(last + " " + HOTPATCH);
    }

    @Test
    void ringsKeepTheirOrderWhileTheWholeProductWaitsForItsPilot() {
        create(AUTO, """
                'rings': [{'machines': ['first']}, {'machines': ['second'], 'pilot': false, 'soakMinutes': 60},
                    {'machines': ['third'], 'pilot': false, 'sharePercent': 100}]""");
        register(null, List.of("first", "second", "third"));
        settle();
        workWithout(DAY.multipliedBy(2), machine -> answer(machine, Outcome.DEFERRED, "the disk is full"), "first");
        assertThat(status(FEBRUARY)).isEqualTo("HELD PILOT_MISSING");

        steer(FEBRUARY).accept(List.of("first"));
        settle();

        assertThat(open()).contains("second " + HOTPATCH).doesNotContain("third " + HOTPATCH);
    }

    @Test
    void stopErrorsBeyondThePilotsCountFromThree() {
        tested(AUTO);
        work();
        settle(Duration.ofDays(2));
        workWithout(MINUTES, machine -> {}, "s-6");
        crash("s-1");
        crash("s-2");
        settle();
        assertThat(status(FEBRUARY)).startsWith("RUNNING");
        crash("s-3");
        settle();
        assertThat(status(FEBRUARY)).isEqualTo("STOPPED");
    }

    @Test
    void theFirstMachineOfARoleCountsAsAPilot() {
        tested(AUTO);
        roles = List.of("erp");
        servers("erp", 1);
        work();
        settle(Duration.ofDays(2));
        finish("erp-1");
        crash("erp-1");
        settle();
        assertThat(status(FEBRUARY)).isEqualTo("STOPPED");
    }

    @Test
    void anAutomaticUndoNeedsTwoMachines() {
        tested(AUTO + ", 'onFailure': 'undo'");
        work();
        crash("test-1");
        settle();
        assertThat(status(FEBRUARY)).isEqualTo("STOPPED");
        crash("test-2");
        settle();
        assertThat(status(FEBRUARY)).startsWith("UNDOING");
    }

    @Test
    void anEverydayStopErrorStaysOneWhenTheOthersMoveOn() {
        tested(AUTO);
        work();
        settle(Duration.ofDays(2));
        hold("s-6");
        work();
        crash("s-1");
        releaseMarch();
        settle(Duration.ofDays(28));
        workWithout(DAY, machine -> {});
        fleet.restartService();
        settle();
        assertThat(counts(MARCH).done()).isEqualTo(7);
        assertThat(status(FEBRUARY)).isNotEqualTo("STOPPED");
    }

    @Test
    void aBrokenServerWithAMonthlyWindowLeavesNoEarlierRolloutOpen() {
        tested(AUTO);
        window = MaintenanceWindow.parse("patch-tuesday+2 00:00 6 UTC");
        servers("broken", 1);
        workWithout(DAY, this::fail, "broken-1");
        releaseMarch();
        settle(Duration.ofDays(27));
        workWithout(DAY, this::fail, "broken-1");
        assertThat(status(FEBRUARY)).isEqualTo("FINISHED");
        assertThat(counts(FEBRUARY).failed()).isOne();
    }

    @Test
    void theLastOfARoleDoesNotStandInWithItsCluster() {
        create(
                AUTO,
                "'rings': [{'name': 'pilot', 'sharePercent': 1, 'soakMinutes': 4320}, {'name': 'broad', 'sharePercent': 100}]");
        roles = List.of("web");
        servers("web", 2);
        settle();
        String pilot = ring(0).getFirst();
        String other = ring(1).getFirst();
        fleet.register(
                new ClusterSpec("a", true, null, null, List.of("a-web", "a-db"), List.of(), null, Quorum.Mode.DEFAULT));
        register("a", List.of("a-web"));
        cluster("b", 2);
        roles = List.of("db");
        register("a", List.of("a-db"));
        fleet.remove(number(other));
        settle();
        assertThat(ring(0)).containsExactly(pilot);

        workWithout(DAY, this::fail, pilot);

        assertThat(node("a-web").kb()).isEqualTo(HOTPATCH);
        assertThat(node("a-db").kb()).isEqualTo(BASELINE);
    }

    @Test
    void aTroubledServerThatRunsLetsAnotherOfItsRoleStandIn() {
        create(AUTO, PER_ROLE);
        roles = List.of("web");
        servers("web", 3);
        settle();
        new AgentModes(fleet.context()).record(number(ring(1).getFirst()), true);
        workWithout(DAY, this::fail, pilot("web"), ring(1).getFirst());
        assertThat(node(ring(1).getLast()).kb()).isEqualTo(HOTPATCH);
    }

    @Test
    void aMachineThatHasNotBegunItsCommandWitnessesAnOutage() {
        create(GATE);
        servers("s", 4);
        settle();
        finish("s-1");
        powerCut();
        assertThat(counts(FEBRUARY).unhealthy()).isZero();
    }

    @Test
    void anOutageKeepsNoPowerLossFromBeforeAMachinesLastUpdate() {
        create(GATE);
        servers("s", 6);
        settle();
        restart("s-1", RestartCause.POWER_LOSS);
        advance(Duration.ofMinutes(2));
        finish("s-1");
        settle();

        names("s", 6).stream().skip(1).forEach(machine -> restart(machine, RestartCause.POWER_LOSS));
        settle();

        assertThat(node("s-1").marks().has(Mark.Kind.OUTAGE)).isTrue();
        assertThat(node("s-1").marks().has(Mark.Kind.EXCUSED_RESTART)).isFalse();
        assertThat(node("s-2").marks().has(Mark.Kind.EXCUSED_RESTART)).isTrue();
    }

    private void tested(String gate) {
        create(gate, TESTED);
        servers("test", 2);
        servers("s", 6);
        settle();
    }

    private void roles() {
        create(AUTO, PER_ROLE);
        roles = List.of("dc");
        servers("dc", 2);
        roles = List.of("web");
        servers("web", 4);
        settle();
    }

    /// Returns a machine of the first batch.
    private String batches() {
        create(GATE, BATCHES);
        servers("s", 4);
        settle();
        return ring(0).stream()
                .filter(name -> fleet.model().topology().batchOf(number(name)) == 0)
                .findFirst()
                .orElseThrow();
    }

    private String pilot(String role) {
        return ring(0).stream()
                .filter(name -> name.startsWith(role))
                .findFirst()
                .orElseThrow();
    }

    private List<String> all() {
        return fleet.model().topology().machines().map(Member::name).toList();
    }

    private void powerCut() {
        all().forEach(machine -> restart(machine, RestartCause.POWER_LOSS));
        settle();
    }

    private void fail(String machine) {
        answer(machine, Outcome.FAILED, "0x80073712");
    }

    @Test
    void reportOnlyMachineDoesNotBlockARelatedOne() {
        inJanuary();
        create(GATE);
        group("dc", 2);
        settle();
        String first = name(fleet.feed(0).getFirst());
        new AgentModes(fleet.context()).record(number(first), true);
        workWithout(DAY, machine -> {}, first);
        assertThat(updates()).containsExactlyInAnyOrder(OLD, BASELINE);

        new AgentModes(fleet.context()).record(number(first), false);
        assertThat(work()).containsExactly(first + " " + BASELINE + " restart");
    }

    @Test
    void waitingForADeferringFirstDoesNotDelayTheNextBatch() {
        create(BATCHES, "'order': [{'first': ['db-1'], 'then': ['app-1']}]");
        servers("db", 1);
        servers("app", 1);
        servers("s", 1);
        window = MaintenanceWindow.parse("saturday 22:00 6 UTC");
        servers("late", 3);
        assertThat(fleet.context().topology().batchOf(number("app-1"))).isZero();
        workWithout(Duration.ofDays(4), machine -> answer(machine, Outcome.DEFERRED, "a restart is pending"), "db-1");
        assertThat(counts(FEBRUARY).done()).isEqualTo(4);
    }

    @Test
    void aMachineWithAPlainRestartAheadWitnessesAnOutage() {
        create(GATE, TESTED);
        servers("test", 1);
        servers("s", 3);
        work();
        fleet.requireFix(number("s-1"));
        settle();
        List.of("test-1", "s-1", "s-2", "s-3").forEach(machine -> restart(machine, RestartCause.POWER_LOSS));
        settle();
        assertThat(counts(FEBRUARY).unhealthy()).isZero();
    }

    @Test
    void waitingForAClusterWithASilentNodeDoesNotDelayTheNextBatch() {
        inJanuary();
        create(BATCHES, "'order': [{'first': ['db'], 'then': ['app-1']}]");
        cluster("db", 3);
        servers("app", 1);
        servers("s", 1);
        window = MaintenanceWindow.parse("saturday 22:00 6 UTC");
        servers("late", 3);
        settle();
        silent.add("db-3");
        settle(SOAK);
        workWithout(Duration.ofDays(4), machine -> {}, "db-3");
        assertThat(names("late", 3)).allMatch(name -> BASELINE.equals(node(name).kb()));
        assertThat(node("app-1").kb()).isEqualTo(OLD);
    }

    @Test
    void troubleThatHasJustBegunHasCostNoWindow() {
        inJanuary();
        window = MaintenanceWindow.parse("saturday 22:00 6 UTC");
        create(AUTO, TESTED);
        group("test", 2);
        servers("s", 1);
        settle(DAY);
        switchOff("test-2");
        steer(JANUARY).expedite(new Urgency(0, 1_440, false));
        settle();

        fleet.context().state().restraints().wakeAll(fleet.minute());
        settle();
        assertThat(obstacle("test-1")).isEqualTo("NODE_DOWN");
        assertThat(node("test-1").marks().has(Mark.Kind.MISSED_WINDOW)).isFalse();

        settle(SOAK);
        assertThat(node("test-1").marks().has(Mark.Kind.MISSED_WINDOW)).isTrue();
    }
}
