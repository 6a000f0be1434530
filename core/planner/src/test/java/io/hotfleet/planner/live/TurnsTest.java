package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.apply.FleetPause;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.cluster.Quorum;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.restart.FleetHold;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// When a machine gets its command and its slot.
class TurnsTest extends FleetStory {
    @Test
    void aClusterSoaksAfterAWithdrawnCommandThatWasCarriedOut() {
        create("'clusterSoakMinutes': 60");
        cluster("sql", 2);
        settle();
        Command begun = command("sql-1");
        steer(FEBRUARY).pause();
        settle();
        answer(begun, Outcome.INSTALLED, null, null);
        steer(FEBRUARY).resume();

        assertThat(work()).isEmpty();
        settle(SOAK);
        assertThat(open()).containsExactly("sql-2 " + HOTPATCH);
    }

    @Test
    void aMachineThatWasNeverSeenBlocksRestartsButIsNoOutage() {
        inJanuary();
        create();
        cluster("sql", 2);
        group("dc", 2);
        silent.addAll(List.of("sql-2", "dc-2"));
        settle();
        settle(SOAK);

        assertThat(open()).isEmpty();
        assertThat(List.of(slot("sql-1", "cau"), slot("dc-1", "cau"))).containsOnly("NEVER_SEEN");
        assertThat(node("sql-2").online()).isTrue();
        assertThat(status(JANUARY)).isEqualTo("HELD NEVER_SEEN");
        silent.clear();
        assertThat(work()).hasSize(4);
    }

    @Test
    void aMachineThatWasNeverSeenBlocksNoHotpatch() {
        create();
        cluster("sql", 2);
        silent.add("sql-1");

        assertThat(work()).containsExactly("sql-2 " + HOTPATCH);
    }

    @Test
    void aMachineThatDeferredIsWokenWhenItsRelatedMachineIsBack() {
        inJanuary();
        create();
        group("dc", 2);
        settle();
        answer("dc-1", Outcome.DEFERRED, "busy");
        settle(Duration.ZERO);
        assertThat(open()).containsExactly("dc-2 " + BASELINE + " restart");
        settle(Duration.ofMinutes(9));

        finish("dc-2");
        settle();

        assertThat(open()).containsExactly("dc-1 " + BASELINE + " restart");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "the cluster is not ready: sql-3 is down",
                "node SQL-3 is Down",
                "the witness Cloud Witness is not online",
                "virtual disk csv-1 is being repaired"
            })
    void aNodeKeepsItsTurnIfItsWholeClusterWaits(String reason) {
        inJanuary();
        create();
        cluster("sql", 3);
        settle();

        answer("sql-1", Outcome.DEFERRED, reason);
        settle(SOAK);

        assertThat(open()).containsExactly("sql-1 " + BASELINE + " restart");
    }

    @Test
    void aNodeThatDefersGoesLast() {
        create();
        cluster("sql", 3);
        settle();

        answer("sql-1", Outcome.DEFERRED, "a restart is pending");

        assertThat(work()).containsExactly("sql-2 " + HOTPATCH, "sql-3 " + HOTPATCH, "sql-1 " + HOTPATCH);
    }

    @Test
    void theAgentsSlotForAHotpatchNeedsNoQuorum() {
        create();
        cluster("sql", 2, new Quorum.Mode(false, false));
        settle();

        assertThat(slot("sql-1", "cau")).isEqualTo("QUORUM");
        assertThat(slot("sql-1", "agent")).isEqualTo("GRANTED");
    }

    @Test
    void aRemovalByHandGetsItsSlot() {
        installed = HOTPATCH;
        create();
        cluster("sql", 2);
        settle();
        steer(FEBRUARY).undo();
        settle();
        assertThat(status(FEBRUARY)).isEqualTo("UNDOING AGENT_OUTDATED");

        assertThat(slot("sql-1", "operator")).isEqualTo("GRANTED");
        assertThat(slot("sql-2", "operator")).isEqualTo("SLOT");
    }

    @Test
    void aCommandEndsWithItsWindowUnlessItHasStarted() {
        inJanuary();
        window = MaintenanceWindow.parse("wednesday 12:00 2 UTC");
        create();
        servers("web", 2);
        settle();
        answer("web-2", Outcome.PROGRESS, "installing");

        settle(SOAK);

        assertThat(open()).containsExactly("web-2 " + BASELINE + " restart");
    }

    @Test
    void theFleetsPauseLetsAStartedCommandRenewItsSlot() {
        inJanuary();
        create();
        servers("web", 2);
        settle();
        slot("web-1", "agent");

        fleet.hold(FleetHold.of(new FleetPause("operator", "freeze", now)));

        assertThat(slot("web-1", "agent")).isEqualTo("GRANTED");
        assertThat(slot("web-2", "agent")).isEqualTo("FLEET_PAUSED");
    }

    @Test
    void aClockThatIsBehindDoesNotShortenTheSoak() {
        create("'clusterSoakMinutes': 60");
        cluster("sql", 2);
        settle();
        settle(Duration.ofMinutes(70));

        fleet.report(
                new NodeReport(
                        number("sql-1"),
                        1,
                        Minutes.of(now) - 600,
                        command("sql-1").id(),
                        HOTPATCH,
                        Outcome.INSTALLED,
                        null,
                        0,
                        0,
                        0,
                        null),
                true);

        settle(Duration.ZERO);
        settle(Duration.ofMinutes(59));
        assertThat(open()).isEmpty();
        assertThat(work()).containsExactly("sql-2 " + HOTPATCH);
    }

    @Test
    void aRelatedMachineThatDiesWithItsCommandBlocksOnlyItsOwnPartner() {
        inJanuary();
        create();
        servers("dc", 1);
        cluster("sql", 2);
        fleet.register(new MachineGroup("pair", MachineGroup.Kind.GENERAL, List.of("dc-1", "sql-1")));
        settle();
        switchOff("dc-1");
        settle(SOAK);

        assertThat(open()).containsExactly("dc-1 " + BASELINE + " restart", "sql-2 " + BASELINE + " restart");
    }

    @Test
    void aRestartIsWithdrawnWhenTheClusterLosesANodeOrGainsAnUnknownOne() {
        inJanuary();
        create();
        cluster("app", 3, new Quorum.Mode(false, false));
        cluster("sql", 2);
        settle();
        assertThat(open()).hasSize(2);

        fleet.remove(number("app-3"));
        entitled = false;
        silent.add("sql-3");
        register("sql", List.of("sql-3"));
        settle();

        assertThat(open()).isEmpty();
    }
}
