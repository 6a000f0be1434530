package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.planner.action.Urgency;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.machine.OtherOffer;
import io.hotfleet.planner.machine.RequestAction;
import io.hotfleet.planner.policy.Blocks;
import io.hotfleet.planner.rollout.RolloutId;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Changes that give work to a unit which is waiting for something else. [#settle] fails if only the sweep finds it.
class WakeUpTest extends FleetStory {
    private static final MaintenanceWindow SUNDAY = MaintenanceWindow.parse("sunday 02:00 4 UTC");
    private static final String FIX_ROLLOUT = FEBRUARY + "-" + FIX;
    private static final String NET = "KB9000777";
    private static final String PILOTS_IN_TWO_BATCHES =
            "'rings': [{'machines': ['pilot-*'], 'batchPercent': 50, 'batchSoakMinutes': 240}, {'sharePercent': 100}]";

    @Test
    void aRequestContinuesAfterTheClusterSoakWhileAnotherNodeWaitsForItsWindow() {
        clusterLacksAnExpeditedBaselineAndItsFix();
        submit("r", RequestAction.UPDATE, "c-2");
        assertThat(work()).containsExactly("c-2 " + BASELINE + " restart");

        settle(Duration.ofHours(1));

        assertThat(open()).containsExactly("c-2 " + FIX);
    }

    @Test
    void aRequestShowsTheLongerSoakOfTheNodeWhoseTurnComesFirst() {
        clusterLacksAnExpeditedBaselineAndItsFix();

        submit("r", RequestAction.UPDATE, "c");

        assertThat(work()).containsExactly("c-1 " + BASELINE + " restart");
        assertThat(states("r")).containsExactly("WAITING CLUSTER_SOAK", "WAITING CLUSTER_SOAK");
    }

    @Test
    void aClusterThatWaitsForARetryShowsAMissingApprovalAndActsOnIt() {
        create(APPROVAL);
        cluster("c", 2);
        release("2025-02-12", Release.Kind.OUT_OF_BAND, FIX);
        fleet.approve(new RolloutId(FEBRUARY));
        settle(Duration.ofDays(1));
        finish("c-1");
        settle();
        answer("c-2", Outcome.FAILED, "the disk is full");
        settle();
        assertThat(obstacle("c-1")).isEqualTo("APPROVAL");

        fleet.approve(new RolloutId(FIX_ROLLOUT));
        settle();

        assertThat(open()).containsExactly("c-1 " + FIX);
    }

    @Test
    void approvingAnExpeditedFixWakesAMachineThatWaitsForItsWindow() {
        window = SUNDAY;
        create(APPROVAL);
        servers("web", 1);
        release("2025-02-12", Release.Kind.OUT_OF_BAND, FIX);
        fleet.approve(new RolloutId(FEBRUARY));
        settle(Duration.ofDays(1));
        steer(FIX_ROLLOUT).expedite(new Urgency(0, 0, false));
        assertThat(work()).isEmpty();

        fleet.approve(new RolloutId(FIX_ROLLOUT));

        assertThat(work()).containsExactly("web-1 " + FIX);
    }

    @Test
    void revokingAnApprovalWakesAMachineThatCanTakeAnEarlierUpdateAtOnce() {
        window = SUNDAY;
        create(APPROVAL);
        servers("web", 1);
        settle();
        releaseMarch();
        settle(Duration.ofDays(28));
        fleet.approve(new RolloutId(FEBRUARY));
        fleet.approve(new RolloutId(MARCH));
        steer(FEBRUARY).expedite(new Urgency(0, 0, false));
        assertThat(work()).isEmpty();

        fleet.revokeApproval(new RolloutId(MARCH));

        assertThat(work()).containsExactly("web-1 " + HOTPATCH);
    }

    @Test
    void theNextRingWakesAClosedBatchThatFoundTheUpdateSuperseded() {
        List<String> pilots = pilotsByBatch(PILOTS_IN_TWO_BATCHES);
        release("2025-02-12", Release.Kind.OUT_OF_BAND, FIX);
        fleet.block(FIX, new Blocks.Block("operator", "bad"));
        settle(Duration.ofDays(1));
        submit("r", RequestAction.UPDATE, pilots.getLast());
        settle();
        answer(command(pilots.getLast()), Outcome.DEFERRED, "not offered by the update source", List.of(FIX));
        settle();
        // A superseded update is tried again after a week.
        settle(Duration.ofDays(8));
        assertThat(open()).containsExactly(pilots.getFirst() + " " + HOTPATCH);

        finish(pilots.getFirst());
        settle();

        assertThat(open()).containsExactlyInAnyOrder(pilots.getLast() + " " + HOTPATCH, "web-1 " + HOTPATCH);
    }

    @Test
    void theNextRingWakesAClosedBatchThatLacksOnlyAnOtherUpdate() {
        List<String> pilots = pilotsByBatch(PILOTS_IN_TWO_BATCHES, "'otherUpdates': 'install'");
        report(pilots.getLast(), Outcome.INSTALLED, HOTPATCH, null);
        fleet.offer(number(pilots.getLast()), List.of(new OtherOffer(NET, false)));
        settle();
        assertThat(open()).containsExactly(pilots.getFirst() + " " + HOTPATCH);

        finish(pilots.getFirst());
        settle();

        assertThat(open()).containsExactlyInAnyOrder(pilots.getLast() + " " + NET, "web-1 " + HOTPATCH);
    }

    @Test
    void aRetryWakesAClusterThatWaitsForARelatedMachine() {
        create();
        cluster("c", 2);
        servers("dc", 1);
        fleet.register(new MachineGroup("pair", MachineGroup.Kind.GENERAL, List.of("c-2", "dc-1")));
        notEligible("c-2");
        notEligible("dc-1");
        settle();
        assertThat(slot("dc-1", "agent")).isEqualTo("GRANTED");
        answer("c-1", Outcome.FAILED, "0x80073712");
        settle(Duration.ofHours(3));
        assertThat(obstacle("c-2")).isEqualTo("RELATED_MACHINE");

        settle(Duration.ofDays(1));

        assertThat(open()).contains("c-1 " + HOTPATCH);
    }

    /// The baseline needs no soak between the nodes, and the fix needs an hour.
    private void clusterLacksAnExpeditedBaselineAndItsFix() {
        inJanuary();
        window = SUNDAY;
        create("'clusterSoakMinutes': 60");
        cluster("c", 2);
        release("2025-01-15", Release.Kind.OUT_OF_BAND, FIX, 30_150);
        settle(Duration.ofDays(1));
        steer(JANUARY).expedite(new Urgency(0, 0, false));
    }

    private List<String> pilotsByBatch(String... settings) {
        create(settings);
        servers("pilot", 2);
        servers("web", 1);
        settle();
        return open().contains("pilot-1 " + HOTPATCH)
                ? names("pilot", 2)
                : names("pilot", 2).reversed();
    }
}
