package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.planner.action.Urgency;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.machine.RequestAction;
import io.hotfleet.planner.problem.ProblemKind;
import io.hotfleet.planner.restart.FleetHold;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Combinations of hosts and guests that only one in thousands of random histories has.
class RareHostCombinationsTest extends HostStory {
    private static final String RESTART = " " + BASELINE + " restart";

    @Test
    void aGuestIsStillAwaitedAfterTheFleetsOnlyHostHasStoppedListingIt() {
        inJanuary();
        create(AUTO);
        servers("hv", 1);
        settle();
        assertThat(open()).containsExactly("hv-1 " + BASELINE + " restart");
        servers("app", 1);
        installed = BASELINE;
        servers("partner", 1);
        fleet.register(new MachineGroup("pair", MachineGroup.Kind.GENERAL, List.of("app-1", "partner-1")));
        lists("hv-1", "app-1");
        settle();
        assertThat(obstacle("app-1")).isEqualTo("RELATED_MACHINE");

        lists("hv-1");
        settle(Duration.ZERO);

        assertThat(open()).noneMatch(command -> command.startsWith("app-1"));
        settle(Duration.ofHours(1));
        assertThat(open()).anyMatch(command -> command.startsWith("app-1"));
    }

    @Test
    void aClusterOfHostsGoesOnWithAnotherNodeWhenANeighbouringHostBeginsItsRestart() {
        inJanuary();
        create(AUTO);
        cluster("node", 3);
        servers("hv", 1);
        servers("app", 2);
        installed = BASELINE;
        cluster("sql", 3);
        lists("hv-1", "sql-1", "app-1");
        lists("node-1", "sql-2", "app-2");
        settle();
        assertThat(open()).containsExactlyInAnyOrder("app-1" + RESTART, "app-2" + RESTART);

        finish("app-1");
        settle();

        assertThat(open()).containsExactlyInAnyOrder("app-2" + RESTART, "hv-1" + RESTART, "node-2" + RESTART);
    }

    @Test
    void aHostWithdrawsAGuestThatHasLeftItAndIsAwayWithItsNewHost() {
        inJanuary();
        create(AUTO);
        servers("hv", 1);
        installed = BASELINE;
        register(null, List.of("former", "app-1"));
        lists("former", "app-1");
        lists("hv-1", "app-1");
        settle();
        assertThat(slot("hv-1", "agent")).isEqualTo("GRANTED");

        lists("former");

        assertThat(fleet.model().topology().guestsOf(number("former"))).isEmpty();
    }

    @Test
    void aHostWaitsForAGuestThatBeginsAnOldCommand() {
        inJanuary();
        create(AUTO);
        servers("hv", 1);
        servers("app", 1);
        lists("hv-1", "app-1");
        hold("hv-1");
        settle();
        settle(Duration.ofHours(2));
        assertThat(slot("app-1", "agent")).isEqualTo("GRANTED");

        fleet.lift("freeze");
        settle();

        assertThat(open()).containsExactly("app-1" + RESTART);
    }

    @Test
    void ringsPassAHostWhoseGuestIsOnHoldInAHotpatchMonthOfAnotherInstaller() {
        create(AUTO, EXTERNAL, "'rings': [{'machines': ['hv-*'], 'pilot': false}, {'sharePercent': 100}]");
        servers("hv", 2);
        servers("app", 2);
        place("hv-1", "app-1");
        fleet.hold(new FleetHold("audit", null, null, null, "audit", now, null, "app-1").lettingRingsContinue(true));
        settle();
        report("hv-2", Outcome.INSTALLED, HOTPATCH, null);
        settle();

        assertThat(slot("hv-1", "cau")).isEqualTo("HOLD");
        assertThat(slot("app-2", "cau")).isEqualTo("GRANTED");
    }

    @Test
    void aGuestWithoutHeartbeatsThatStaysOffOnItsNewHostIsNotBackAlthoughItsFormerHostHadItRunning() {
        heartbeatSeconds = null;
        createReported();
        register(null, List.of("spare"));
        settle();
        assertThat(slot("hv-1", "agent")).isEqualTo("GRANTED");
        advance(MINUTES);
        lists("spare", "dc-1");
        lists("hv-1");
        advance(MINUTES);
        listsVms("spare", stopped("dc-1"));
        finish("hv-1");
        fleet.releaseSlot(number("hv-1"));
        settle();

        settle(Duration.ofMinutes(20));
        assertThat(open()).isEmpty();

        lists("spare", "dc-1");
        settle();
        assertThat(open()).containsExactly(SECOND_HOST);
    }

    @Test
    void aRequestedRestartFollowsTheSoakWhileAnExpeditedPeerWaitsForItsGuest() {
        inJanuary();
        create(AUTO, "'clusterSoakMinutes': 10");
        cluster("node", 2);
        servers("app", 1);
        lists("node-2", "app-1");
        settle();
        assertThat(slot("app-1", "agent")).isEqualTo("GRANTED");
        finish("node-1");
        steer(JANUARY).expedite(new Urgency(0, 600, false));
        submit("now", RequestAction.RESTART, "node-1");
        settle();
        assertThat(open()).containsExactly("app-1" + RESTART);

        settle(Duration.ofMinutes(10));

        assertThat(command("node-1").action()).isEqualTo(Command.Action.FIX);
    }

    @Test
    void aHeldHostDelaysNoLaterRingInAHotpatchMonthOfAnotherInstaller() {
        create(AUTO, EXTERNAL, "'rings': [{'machines': ['hv-*'], 'pilot': false}, {'sharePercent': 100}]");
        roles = List.of("hyper-v");
        servers("hv", 2);
        roles = List.of();
        cluster("sql", 3);
        place("hv-1", "sql-1", "sql-2");
        settle();
        report("hv-2", Outcome.INSTALLED, HOTPATCH, null);
        settle();

        assertThat(slot("hv-1", "cau")).isEqualTo("HOST_HELD");
        assertThat(slot("sql-3", "cau")).isEqualTo("GRANTED");
    }

    @Test
    void aHeldHostIsNotCountedLikeTheOtherHostsOfItsRing() {
        create(AUTO, EXTERNAL, "'rings': [{'machines': ['hv-*'], 'pilot': false}, {'sharePercent': 100}]");
        roles = List.of("hyper-v");
        servers("hv", 3);
        roles = List.of();
        cluster("sql", 3);
        place("hv-2", "sql-1", "sql-2");
        settle();

        assertThat(counts(FEBRUARY).excused()).isOne();
    }

    @Test
    void anUndoThatWaitsForTheReportOfAWithdrawnRestartIsAProblem() {
        heartbeatSeconds = null;
        inJanuary();
        create();
        cluster("c", 3);
        settle();
        finish("c-1");
        settle();
        assertThat(open()).containsExactly("c-2" + RESTART);
        steer(JANUARY).undo(BASELINE);
        settle();
        assertThat(obstacle("c-1")).isEqualTo("WITHDRAWN_COMMAND");
        assertThat(problems(ProblemKind.BLOCKED)).isEmpty();

        settle(Duration.ofHours(6));
        assertThat(problems(ProblemKind.BLOCKED)).containsExactly("c-1");

        report("c-2", Outcome.ONLINE, null, null);
        settle();
        assertThat(problems(ProblemKind.BLOCKED)).isEmpty();
        assertThat(command("c-1").action()).isEqualTo(Command.Action.UNINSTALL);
    }

    @Test
    void aGuestWithoutHeartbeatsIsOffWhileItsNestedHostIsStopped() {
        heartbeatSeconds = null;
        createHosts();
        servers("nested", 1);
        listsVms("hv-1", stopped("nested-1"));
        lists("nested-1", "dc-1");
        lists("hv-2", "dc-2");
        hold("hv-1");
        settle();
        assertThat(open()).isEmpty();

        lists("hv-1", "nested-1");
        settle();
        assertThat(open()).containsExactly(SECOND_HOST);
    }
}
