package io.hotfleet.planner.live;

import static io.hotfleet.planner.machine.RequestAction.RESTART;
import static io.hotfleet.planner.machine.RequestAction.UPDATE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.planner.action.HealthVerdicts;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.machine.RequestAction;
import io.hotfleet.planner.machine.RequestStep;
import io.hotfleet.planner.policy.Blocks;
import io.hotfleet.planner.restart.FleetHold;
import io.hotfleet.planner.rollout.MachineRequest;
import io.hotfleet.planner.rollout.MachineRequest.Scope;
import io.hotfleet.planner.rollout.RolloutId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Acting now, on a Wednesday, with windows on Sunday.
class MachineRequestsTest extends FleetStory {

    MachineRequestsTest() {
        window = MaintenanceWindow.parse("sunday 02:00 4 UTC");
    }

    @Test
    void anUpdateSkipsTheWindowAndTheRingOfItsMachineOnly() {
        create(RINGS);
        servers("web", 4);
        settle();
        String late = ring(1).getFirst();

        submit("r", UPDATE, late);
        settle();

        assertThat(slot(late, "cau")).isEqualTo("WINDOW");
        assertThat(slot(late, "agent")).isEqualTo("GRANTED");
        assertThat(work()).containsExactly(late + " " + HOTPATCH);
        assertThat(states("r")).containsExactly("DONE");
        assertThat(node(late).marks().entries()).isEmpty();
        submit("again", UPDATE, late);
        assertThat(states("again")).containsExactly("UP_TO_DATE");
    }

    @Test
    void aHoldOnAllOtherMachinesLetsOnlyItsExceptionUpdate() {
        create(RINGS);
        servers("web", 4);
        settle();
        String spare = ring(1).getFirst();
        fleet.hold(new FleetHold("others", null, null, null, "trial", now, null).except(spare));
        servers("later", 1);

        submit("r", UPDATE, "*");

        assertThat(work()).containsExactly(spare + " " + HOTPATCH);
        assertThat(states("r")).containsOnlyOnce("DONE").containsOnly("DONE", "WAITING HOLD");
    }

    @Test
    void anExceptedNodeDoesNotFreeItsPeers() {
        create();
        cluster("c", 3);
        fleet.hold(new FleetHold("others", null, null, null, "trial", now, null).except("C-2"));

        submit("r", RESTART, "c");

        assertThat(work()).containsExactly("c-2 null restart");
        assertThat(states("r")).containsExactly("WAITING HOLD", "DONE", "WAITING HOLD");
    }

    @Test
    void aPreviewNamesTheNodesThatARunningRequestHasRestarted() {
        create();
        cluster("c", 3);
        fleet.hold(new FleetHold("others", null, null, null, "trial", now, null).except("c-2"));
        assertThat(restartedAgain("c")).isEmpty();

        submit("r", RESTART, "c");
        assertThat(work()).containsExactly("c-2 null restart");

        assertThat(restartedAgain("c")).containsExactly("c-2");
        assertThat(restartedAgain("c-1")).isEmpty();
    }

    private List<String> restartedAgain(String target) {
        return requests().restartedAgain(requests().preview("", new Scope(RESTART, List.of(target), null), 60, REMARK));
    }

    @Test
    void aCancelledUpdateStopsAtTheRenewalOfItsSlot() {
        create();
        servers("web", 1);
        settle();
        submit("r", UPDATE, "web-1");
        settle();
        assertThat(slot("web-1", "agent")).isEqualTo("GRANTED");

        requests().cancel("r", "operator");
        settle();

        assertThat(slot("web-1", "agent")).isEqualTo("NOT_OFFERED");
        fleet.releaseSlot(number("web-1"));
        answer("web-1", Outcome.DEFERRED, "the slot was denied");
        assertThat(work()).isEmpty();
        assertThat(states("r")).containsExactly("CANCELLED");
    }

    @Test
    void aRestartThatItsAgentHasJustDeferredGivesNobodyASlot() {
        create();
        servers("web", 1);
        settle();
        submit("r", RESTART, "web-1");
        settle();

        answer("web-1", Outcome.DEFERRED, "Windows Update is busy");

        assertThat(slot("web-1", "cau")).isEqualTo("NODE_REPORT");
    }

    @Test
    void aRequestEndsWhenItExpiresDuringThePauseAfterADeferral() {
        create();
        servers("web", 1);
        settle();
        long expiry = fleet.minute() + MachineRequest.MINUTES_DEFAULT;
        submit("r", RESTART, "web-1");
        for (settle(); fleet.minute() < expiry; settle(Duration.ofMinutes(1))) {
            if (!open().isEmpty()) {
                answer("web-1", Outcome.DEFERRED, "Windows Update is busy");
                settle(Duration.ZERO);
            }
        }

        assertThat(node("web-1").marks().hasRequest()).isFalse();
    }

    @Test
    void anUpdateSaysThatItWaitsForAVerdict() {
        create("'healthFindings': 'hold'");
        servers("web", 1);
        settle();
        new HealthVerdicts(fleet.context()).signalsArrived(true);

        submit("r", UPDATE, "web-1");

        assertThat(work()).isEmpty();
        assertThat(states("r")).containsExactly("WAITING SCHEDULER");
    }

    @Test
    void aMissedBaselineAndItsHotpatchAreBothShownAndInstalled() {
        installed = OLD;
        create("'missedBaseline': 'catch-up'");
        servers("web", 1);
        settle();

        assertThat(submit("r", UPDATE, "WEB-?").parts().getFirst().steps())
                .extracting(RequestStep::kb)
                .containsExactly(BASELINE, HOTPATCH);
        assertThat(work()).containsExactly("web-1 " + BASELINE + " restart", "web-1 " + HOTPATCH);
    }

    @Test
    void aConfirmedHotpatchNeverBecomesARestart() {
        create();
        servers("web", 1);
        settle();
        MachineRequest confirmed = submit("r", UPDATE, "web-1");

        notEligible("web-1");

        assertThat(work()).isEmpty();
        assertThat(states("r")).containsExactly("WAITING NOT_OFFERED");
        assertThatThrownBy(() -> requests().submit("late", confirmed.scope(), 60, confirmed.fingerprint(), REMARK))
                .hasMessageContaining("changed since the preview");
    }

    @Test
    void pausesApprovalsAndBlocksApply() {
        create(APPROVAL);
        servers("web", 2);
        settle();
        steer(FEBRUARY).pause();
        submit("r", UPDATE, "web-1");
        assertThat(work()).isEmpty();
        assertThat(states("r")).containsExactly("WAITING ROLLOUT_HALTED");

        steer(FEBRUARY).resume();
        assertThat(work()).isEmpty();
        assertThat(states("r")).containsExactly("WAITING APPROVAL");

        fleet.approve(new RolloutId(FEBRUARY));
        assertThat(work()).containsExactly("web-1 " + HOTPATCH);

        fleet.block(HOTPATCH, new Blocks.Block("operator", "crashes"));
        submit("blocked", UPDATE, "web-2");
        assertThat(states("blocked")).containsExactly("WITHHELD BLOCKED");
    }

    @Test
    void aClusterRestartsNodeByNodeWithItsSoakAndWithoutItsHeldNode() {
        create("'clusterSoakMinutes': 120");
        cluster("c", 3);
        fleet.hold(new FleetHold("one", null, null, null, "backup", now, null, "C-1"));
        submit("r", RESTART, "c");

        assertThat(work()).containsExactly("c-2 null restart");
        assertThat(states("r")).containsExactly("WAITING HOLD", "DONE", "WAITING CLUSTER_SOAK");
        settle(SOAK);
        assertThat(work()).containsExactly("c-3 null restart");

        settle(SOAK);
        fleet.lift("one");
        assertThat(work()).isEmpty();
        assertThat(states("r")).containsExactly("EXPIRED", "DONE", "DONE");
    }

    @Test
    void aSecondRequestTakesOverAndAFailedRestartIsNotRetried() {
        create();
        servers("web", 1);
        submit("first", RESTART, "web-1");
        settle();
        submit("second", RESTART, "*");

        answer("web-1", Outcome.FAILED, "the node has not rejoined its cluster");

        assertThat(work()).isEmpty();
        assertThat(states("first")).containsExactly("REPLACED");
        assertThat(states("second")).containsExactly("FAILED");
        assertThatThrownBy(() -> submit("first", UPDATE, "web-1")).hasMessageContaining("different request");
    }

    @Test
    void aRestartDoesNotClearAFailedUpdate() {
        create();
        servers("web", 1);
        submit("update", UPDATE, "web-1");
        settle();
        answer("web-1", Outcome.FAILED, "the disk is full");

        submit("restart", RESTART, "web-1");

        assertThat(work()).containsExactly("web-1 null restart");
        assertThat(counts(FEBRUARY).failed()).isOne();
    }

    @Test
    void anUndoPutsTheEarlierHotpatchBackAtOnceButNotWithAnOldAgent() {
        releaseMarch();
        now = Instant.parse("2025-03-12T12:00:00Z");
        create();
        servers("web", 3);
        submit("update", UPDATE, "*");
        work();
        canUninstall = false;
        report("web-2", Outcome.ONLINE, null, null);
        canUninstall = true;

        Scope some = new Scope(RequestAction.UNDO, List.of("web-1", "web-2"), MARCH);
        assertThatThrownBy(() -> requests().submit("undo", some, 60, null, REMARK))
                .hasMessageContaining("also restart web-3");
        steer(MARCH).undo();
        requests().submit("undo", some, 60, null, REMARK);

        assertThat(work()).containsExactly("web-1 uninstall " + MARCH_HOTPATCH + " restart", "web-1 " + HOTPATCH);
        assertThat(states("undo")).containsExactly("DONE", "WAITING AGENT_OUTDATED");
        fleet.unblock(MARCH_HOTPATCH);
        assertThat(states("undo")).containsExactly("DONE", "CANCELLED");
    }

    @Test
    void aNameThatTwoDomainsShareIsRefused() {
        create();
        register(null, List.of("dc.a.example", "dc.b.example"));

        assertThatThrownBy(() -> submit("r", RESTART, "dc")).hasMessageContaining("Add the domain");
    }

    @Test
    void theOrderBetweenMachinesApplies() {
        create("'order': [{'first': ['sql-*'], 'then': ['app-*']}]");
        servers("app", 1);
        servers("sql", 1);
        submit("app", UPDATE, "app-1");
        assertThat(work()).isEmpty();
        assertThat(states("app")).containsExactly("WAITING ORDER");

        submit("sql", UPDATE, "sql-1");
        assertThat(work()).containsExactly("sql-1 " + HOTPATCH, "app-1 " + HOTPATCH);

        submit("both", RESTART, "*");
        settle();
        assertThat(open()).hasSize(1);
        switchOff("sql-1");
        settle();
        assertThat(open()).doesNotContain("app-1 null restart");
    }

    @Test
    void aRequestSaysThatItWaitsForItsTurn() {
        create();
        servers("dc", 3);
        fleet.register(new MachineGroup("a", MachineGroup.Kind.GENERAL, List.of("dc-1", "dc-2")));
        fleet.register(new MachineGroup("b", MachineGroup.Kind.GENERAL, List.of("dc-2", "dc-3")));
        settle();

        submit("r", RESTART, "*");
        settle();

        assertThat(states("r")).containsExactly("RUNNING", "WAITING RELATED_MACHINE", "WAITING RELATED_MACHINE");
        assertThat(requests().find("r").parts().getLast().obstacle().message().code())
                .isEqualTo("RESTARTS_FIRST");
        assertThat(work()).containsExactly("dc-1 null restart", "dc-2 null restart", "dc-3 null restart");
    }

    @Test
    void theRestartOfAFirstWithdrawsTheLostRestartOfAMachineAfterIt() {
        create("'order': [{'first': ['sql-*'], 'then': ['app-*']}]");
        servers("app", 1);
        servers("sql", 1);
        settle();
        submit("app", RESTART, "app-1");
        settle();
        switchOff("app-1");
        settle(SOAK);
        assertThat(open()).containsExactly("app-1 null restart");

        submit("sql", RESTART, "sql-1");
        settle();

        assertThat(open()).isEmpty();
        assertThat(states("sql")).containsExactly("WAITING WITHDRAWN_COMMAND");
        settle(SOAK);
        assertThat(open()).containsExactly("sql-1 null restart");
    }
}
