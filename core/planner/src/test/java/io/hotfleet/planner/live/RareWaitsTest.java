package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.fleet.Action;
import io.hotfleet.domain.fleet.ActionKind;
import io.hotfleet.domain.fleet.Freeze;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.PolicySetting;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.action.Holds;
import io.hotfleet.planner.action.Restore;
import io.hotfleet.planner.action.Urgency;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.machine.OtherOffer;
import io.hotfleet.planner.machine.RequestAction;
import io.hotfleet.planner.policy.Blocks;
import io.hotfleet.planner.problem.Problem;
import io.hotfleet.planner.problem.Problems;
import io.hotfleet.planner.progress.RolloutActions;
import io.hotfleet.planner.registry.MachineRemoval;
import io.hotfleet.planner.restart.FleetHold;
import io.hotfleet.planner.rollout.RolloutId;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Waits that must begin, last or end in situations that only one in thousands of random histories has.
class RareWaitsTest extends FleetStory {
    private static final String TEST_RING =
            "'rings': [{'name': 'test', 'machines': ['test-*'], 'soakMinutes': 120}, {'sharePercent': 100}]";
    private static final Duration MONTH = Duration.ofDays(28);

    @Test
    void aHarmedNodeThatKeepsDeferringDoesNotHideTheSuspicionThatHoldsItsPeers() {
        create(AUTO, TEST_RING);
        servers("test", 1);
        cluster("c", 3);
        work();
        settle(SOAK);
        finish("c-1");
        crash("c-1");
        settle();
        steer(FEBRUARY).undo();
        steer(FEBRUARY).abort();
        releaseMarch();
        settle(MONTH);

        workWithout(Duration.ofHours(6), this::defer, "c-1");

        assertThat(updates()).containsExactly(MARCH_HOTPATCH, HOTPATCH, BASELINE, BASELINE);
        assertThat(problems()).contains("HELD/" + MARCH + "/SUSPECTED_UPDATE");
    }

    @Test
    void anAbsentPilotThatBecomesTheOnlyTesterClosesTheLaterRings() {
        create(
                AUTO,
                EXTERNAL,
                "'rings': [{'name': 'pilot', 'sharePercent': 1},"
                        + " {'name': 'dmz', 'machines': ['web-*'], 'pilot': false}, {'sharePercent': 100}]");
        servers("test", 1);
        servers("web", 2);
        settle();
        switchOff("test-1");
        for (int day = 0; day < 3; day++) {
            settle(Duration.ofDays(1));
        }
        assertThat(rollout(FEBRUARY).rings().open()).isGreaterThan(1);

        fleet.setPolicy(policy(AUTO, TEST_RING));

        assertThat(work()).isEmpty();
        assertThat(rollout(FEBRUARY).rings().open()).isOne();
    }

    @Test
    void theDeferralOfACancelledRestartDoesNotMakeAPilotAbsent() {
        installed = HOTPATCH;
        create(AUTO, "'rings': [{'name': 'pilot', 'sharePercent': 1}, {'sharePercent': 100}]");
        servers("web", 3);
        settle();
        String pilot = ring(0).getFirst();
        submit("now", RequestAction.RESTART, pilot);
        settle();
        defer(pilot);
        settle();
        requests().cancel("now", "operator");
        settle(MONTH);

        hold(pilot);
        releaseMarch();
        settle(Duration.ofDays(1));

        assertThat(work()).isEmpty();
        assertThat(problems()).noneMatch(key -> key.startsWith("DEFER"));
    }

    @Test
    void aStandInWaitsForTheSoakOfTheTestRing() {
        create(AUTO, TEST_RING);
        servers("test", 2);
        servers("web", 2);
        List.of("test-2", "web-1", "web-2").forEach(this::notEligible);
        settle();
        answer("test-2", Outcome.FAILED, "0x80073712");
        finish("test-1");

        assertThat(work()).isEmpty();

        settle(SOAK);
        assertThat(open()).singleElement().asString().endsWith(CUMULATIVE + " restart");
    }

    @Test
    void aCommandThatHasFailedJustifiesNoSlot() {
        inJanuary();
        create();
        cluster("c", 3);
        fleet.block(BASELINE, new Blocks.Block("operator", "it does not boot"));
        fleet.requireFix(number("c-1"));
        settle();

        answer("c-1", Outcome.FAILED, "0x80073712");

        assertThat(slot("c-1", "cau")).isEqualTo("NODE_REPORT");
    }

    @Test
    void aSupersededStandInStaysOneWhileItsPeerWaitsForIt() {
        String laterFix = "KB9000260";
        create(AUTO);
        servers("web", 2);
        cluster("c", 2);
        work();
        crash("c-1");
        fleet.block(HOTPATCH, new Blocks.Block("operator", "it crashes"));
        release("2025-02-13", Release.Kind.OUT_OF_BAND, FIX);
        release("2025-02-14", Release.Kind.OUT_OF_BAND, laterFix);
        // The freeze keeps c-1 from the later fix.
        Freeze audit = new Freeze("audit", LocalDate.parse("2025-02-13"), LocalDate.parse("2025-02-20"), null, null);
        fleet.setPolicy(policy(AUTO).with(PolicySetting.FREEZES, List.of(audit)));
        settle(Duration.ofDays(3));
        steer(FEBRUARY + "-" + FIX).expedite(new Urgency(0, 0, true));
        settle();
        assertThat(open()).containsExactly("c-1 " + FIX);
        issued.clear();

        answer(command("c-1"), Outcome.DEFERRED, "not offered by the update source", List.of(laterFix));
        settle();
        settle();

        assertThat(issued).isEmpty();
    }

    @Test
    void harmThatIsLearnedLateHoldsTheMonthsOtherProduct() {
        create(AUTO);
        servers("web", 1);
        older("old-1", null);
        settle();
        finish("web-1");
        settle();
        assertThat(status(FEBRUARY)).isEqualTo("FINISHED");
        assertThat(open()).containsExactly("old-1 " + OLDER_UPDATE + " restart");

        crash("web-1");
        releaseMarch();
        settle(MONTH);

        assertThat(open()).noneMatch(command -> command.startsWith("old-1"));
    }

    @Test
    void aWaitForAHarmedPeerWithAnotherProductOffersToAcceptItInThatRollout() {
        create("'failureGate': {'number': 5}");
        servers("web", 1);
        older("old-1", null);
        fleet.register(new MachineGroup("pair", MachineGroup.Kind.GENERAL, List.of("web-1", "old-1")));
        hold("web-1");
        work();
        crash("old-1");
        fleet.lift("freeze");
        settle();
        assertThat(status(FEBRUARY)).isEqualTo("HELD UNHEALTHY_PEER");

        assertThat(rolloutsOffered("UNHEALTHY_PEER", ActionKind.ACCEPT)).containsExactly(OLDER_FEBRUARY);
        assertThat(decisions(FEBRUARY))
                .as("the rollout that waits has nobody to accept")
                .isEmpty();
    }

    @Test
    void aWaitForAFailedFirstWithAnotherProductOffersToSkipItInThatRollout() {
        create("'order': [{'first': ['old-1'], 'then': ['web-1']}]");
        servers("web", 1);
        older("old-1", null);
        workWithout(Duration.ofDays(5), machine -> answer(machine, Outcome.FAILED, "0x80073712"), "old-1");

        assertThat(status(FEBRUARY)).isEqualTo("HELD ORDER_FAILED");
        assertThat(rolloutsOffered("ORDER_FAILED", ActionKind.SKIP)).containsExactly(OLDER_FEBRUARY);
        assertThat(rolloutsOffered("ORDER_FAILED", ActionKind.OFFER)).containsExactly(OLDER_FEBRUARY);
        steer(OLDER_FEBRUARY).skip(List.of("old-1"));
        assertThat(work()).containsExactly("web-1 " + HOTPATCH);
    }

    @Test
    void aWaitForAFirstThatOnlyDefersDoesNotOfferItsUpdateAgain() {
        create("'order': [{'first': ['old-1'], 'then': ['web-1']}]");
        servers("web", 1);
        older("old-1", null);
        older("old-2", null);
        settle();
        steer(OLDER_FEBRUARY).skip(List.of("old-2"));
        workWithout(Duration.ofDays(1), this::defer, "old-1");

        assertThat(status(FEBRUARY)).isEqualTo("HELD ORDER_FAILED");
        assertThat(rolloutsOffered("ORDER_FAILED", ActionKind.SKIP)).containsExactly(OLDER_FEBRUARY);
        assertThat(rolloutsOffered("ORDER_FAILED", ActionKind.OFFER)).isEmpty();
    }

    @Test
    void aMonthThatWaitsForThePilotOfItsSuccessorCanAcceptIt() {
        create(AUTO, "'rings': [{'machines': ['first', 'erp-1'], 'soakMinutes': 60}, {'sharePercent': 100}]");
        register(null, List.of("first"));
        roles = List.of("erp");
        servers("erp", 2);
        hold("erp-2");
        work();
        settle(SOAK);
        releaseMarch();
        settle(MONTH);
        workWithout(Duration.ofDays(1), machine -> answer(machine, Outcome.FAILED, "0x80073712"), "erp-1");
        fleet.lift("freeze");
        settle();

        assertThat(status(FEBRUARY)).isEqualTo("HELD PILOT_MISSING");
        assertThat(rolloutsOffered("PILOT_MISSING", ActionKind.ACCEPT)).containsExactly(FEBRUARY);

        steer(FEBRUARY).accept(List.of());
        settle();

        assertThat(open()).contains("erp-2 " + MARCH_HOTPATCH);
    }

    @Test
    void anApprovalSucceedsAlthoughTheProductsLastMachineHasJustBeenRemoved() {
        create(APPROVAL);
        servers("web", 1);
        older("old-1", null);
        settle();
        new MachineRemoval(fleet).removeAll(List.of("old-1"));

        fleet.approve(new RolloutId(OLDER_FEBRUARY));

        assertThat(fleet.context()
                        .state()
                        .restraints()
                        .restraints(List.of(0))
                        .get()
                        .approved())
                .containsExactly(OLDER_FEBRUARY);
    }

    @Test
    void eachRolloutOfAMixedClusterOffersOnlyAnApprovalThatItLacks() {
        create(APPROVAL);
        cluster("c", 3);
        older("old-1", "c");
        settle();

        for (String id : List.of(FEBRUARY, OLDER_FEBRUARY)) {
            assertThat(rollout(id).waiting().reason()).isEqualTo(id + " waits for its approval");
            assertThat(decisions(id)).containsExactly(ActionKind.APPROVE);
        }

        switchOff("c-3");
        fleet.approve(new RolloutId(FEBRUARY));
        work();

        assertThat(rollout(FEBRUARY).waiting().reason()).isEqualTo("c-3 is down");
        assertThat(decisions(FEBRUARY)).isEmpty();
        assertThat(decisions(OLDER_FEBRUARY)).containsExactly(ActionKind.APPROVE);
    }

    @Test
    void anUndoNamesItsMachineThatIsDownInsteadOfWhatHoldsTheNextMonth() {
        create();
        cluster("c", 3);
        settle();
        finish("c-1");
        steer(FEBRUARY).undo();
        switchOff("c-1");
        releaseMarch();
        settle(MONTH);

        assertThat(status(MARCH)).isEqualTo("HELD SUSPECTED_UPDATE");
        assertThat(status(FEBRUARY)).isEqualTo("UNDOING NODE_DOWN");
        assertThat(rollout(FEBRUARY).waiting().reason()).contains("c-1", HOTPATCH);
    }

    @Test
    void anOtherUpdateThatIsReportedAfterARestoreIsNotInstalledAgain() {
        create("'otherUpdates': 'install'");
        servers("web", 1);
        fleet.offer(number("web-1"), List.of(new OtherOffer("KB9000777", true)));
        settle();
        long afterBackup = command("web-1").id() + 1;
        finish("web-1");

        new Restore(fleet.holds(), fleet.minute()).begin(now);
        fleet.report(
                new NodeReport(
                        number("web-1"),
                        2,
                        Minutes.of(now),
                        afterBackup,
                        "KB9000777",
                        Outcome.RESTARTED,
                        null,
                        0,
                        0,
                        0,
                        null),
                true);
        report("web-1", Outcome.ONLINE, HOTPATCH, "present");
        new Holds(fleet).resume(false);
        notEligible("web-1");
        releaseMarch();
        settle(MONTH);

        assertThat(work()).containsExactly("web-1 " + MARCH_CUMULATIVE + " restart");
    }

    @Test
    void aWindowThatAHoldHasTakenIsNotBlamedOnTheAgent() {
        inJanuary();
        window = MaintenanceWindow.parse("wednesday 13:00 6 UTC");
        create(AUTO);
        servers("web", 1);
        fleet.hold(new FleetHold("audit", null, null, null, "audit", now, null, "web-1").lettingRingsContinue(true));
        settle();
        settle(Duration.ofHours(2));
        report("web-1", Outcome.ONLINE, OLD, "present");
        settle(Duration.ofMinutes(290));
        fleet.lift("audit");
        settle();

        settle(Duration.ofHours(1));

        assertThat(problems()).noneMatch(key -> key.startsWith("WINDOW_MISSED"));
    }

    private List<String> rolloutsOffered(String problem, ActionKind kind) {
        return Problems.of(fleet.context()).stream()
                .filter(one -> one.id().equals(problem))
                .flatMap(one -> one.actions().stream())
                .filter(action -> action.kind() == kind)
                .map(action -> action.names().get("rollout"))
                .toList();
    }

    @Test
    void aRolloutNamesItsMachineThatIsDownInsteadOfAnotherRolloutsPause() {
        create();
        cluster("c", 3);
        older("old-1", "c");
        settle();
        steer(OLDER_FEBRUARY).pause();
        switchOff("c-3");
        work();

        assertThat(updates()).startsWith(HOTPATCH, HOTPATCH);
        assertThat(status(FEBRUARY)).isEqualTo("HELD NODE_DOWN");
        assertThat(rollout(FEBRUARY).waiting().reason()).contains("c-3").doesNotContain(OLDER_FEBRUARY);
    }

    private List<ActionKind> decisions(String id) {
        return RolloutActions.of(fleet.context(), rollout(id), fleet.rollouts()).decisions().stream()
                .map(Action::kind)
                .toList();
    }

    private List<String> problems() {
        return Problems.of(fleet.context()).stream().map(Problem::key).toList();
    }

    private void defer(String machine) {
        answer(machine, Outcome.DEFERRED, "a restart is pending");
    }
}
