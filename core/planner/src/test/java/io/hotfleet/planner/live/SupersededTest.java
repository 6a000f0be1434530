package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.planner.action.CumulativeSteering;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.policy.Blocks;
import io.hotfleet.planner.wait.WaitCode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Windows Update offers only the newest update.
class SupersededTest extends FleetStory {
    @Test
    void aLateRingGetsTheSuccessorOnceThePilotsHaveSoaked() {
        create(
                "'rings': [{'sharePercent': 30, 'soakMinutes': 120}, {'sharePercent': 60, 'soakMinutes': 2880}, {'sharePercent': 100}]");
        servers("web", 3);
        work();
        settle(SOAK);
        work();
        release("2025-02-13", Release.Kind.OUT_OF_BAND, FIX);
        settle(Duration.ofDays(2));
        String late = ring(2).getFirst();

        offers(late, FIX);

        assertThat(work()).containsExactly(ring(0).getFirst() + " " + FIX);
        assertThat(status(FEBRUARY)).isEqualTo("FINISHED");
        assertThat(counts(FEBRUARY).superseded()).isEqualTo(1);
        assertThat(counts(FEBRUARY).failed()).isZero();
        settle(SOAK);
        assertThat(work()).contains(late + " " + FIX);
    }

    @Test
    void aBlockedSuccessorIsNotInstalledAndTheOldUpdateIsTriedAgain() {
        create();
        servers("web", 1);
        release("2025-02-13", Release.Kind.OUT_OF_BAND, FIX);
        fleet.block(FIX, new Blocks.Block("operator", "bad"));
        settle(Duration.ofDays(2));

        offers("web-1", FIX);

        assertThat(work()).isEmpty();
        assertThat(fleet.context()
                        .state()
                        .restraints()
                        .held(List.of(1))
                        .get()
                        .get(1)
                        .code())
                .isEqualTo(WaitCode.SUPERSEDED);
        settle(Duration.ofDays(7));
        assertThat(open()).containsExactly("web-1 " + HOTPATCH);
    }

    @Test
    void theSameMonthsCumulativeUpdateAndAnUnknownOneAreNoSuccessors() {
        create();
        servers("web", 1);
        settle();

        offers("web-1", CUMULATIVE, "KB9000999");
        settle();

        assertThat(status(FEBRUARY)).isEqualTo("HELD DEFERRED");
        assertThat(node("web-1").marks().has(Mark.Kind.UNKNOWN_OFFER, "KB9000999"))
                .isTrue();
        settle(SOAK);
        assertThat(open()).containsExactly("web-1 " + HOTPATCH);
    }

    @Test
    void anAbsentPilotStillCountsWhileItWaitsForItsPartnersWithdrawnRestart() {
        create("'rings': [{'machines': ['web-1', 'test-1'], 'soakMinutes': 0}, {'sharePercent': 100}]");
        window = MaintenanceWindow.parse("wednesday 12:00 6 UTC");
        servers("test", 1);
        notEligible("test-1");
        roles = List.of("web");
        register(null, List.of("web-1"));
        window = null;
        register(null, List.of("web-2"));
        fleet.register(new MachineGroup("web", MachineGroup.Kind.GENERAL, names("web", 2)));
        notEligible("web-1");
        notEligible("web-2");
        release("2025-03-11", Release.Kind.CUMULATIVE, FIX);
        fleet.block(FIX, new Blocks.Block("operator", "not yet"));
        workWithout(Duration.ofDays(28), machine -> answer(machine, Outcome.DEFERRED, "the disk is full"), "web-1");
        while (open().isEmpty()) {
            settle(Duration.ofHours(1));
        }
        offers("web-1", FIX);
        fleet.unblock(FIX);
        hold("web-1");
        settle(Duration.ofHours(6));
        assertThat(open()).contains("web-2 " + CUMULATIVE + " restart");

        fleet.lift("freeze");
        settle();

        assertThat(open()).noneMatch(command -> command.startsWith("web-2"));
    }

    @Test
    void aHotpatchDoesNotSupersedeItsBaseline() {
        inJanuary();
        create();
        servers("web", 1);
        settle();

        offers("web-1", HOTPATCH);
        settle();

        assertThat(status(JANUARY)).isEqualTo("HELD DEFERRED");
    }

    @Test
    void oneSearchRulesOutEveryUpdateThatTheSuccessorReplaces() {
        create();
        servers("web", 1);
        release("2025-02-13", Release.Kind.OUT_OF_BAND, "KB9000240");
        release("2025-02-14", Release.Kind.OUT_OF_BAND, FIX);
        settle(Duration.ofDays(3));

        offers("web-1", FIX);

        assertThat(work()).containsExactly("web-1 " + FIX);
    }

    @Test
    void theOldUpdateIsRetriedOnlyIfItsSuccessorIsNotAvailable() {
        create();
        servers("web", 1);
        release("2025-02-13", Release.Kind.OUT_OF_BAND, FIX);
        settle(Duration.ofDays(2));
        offers("web-1", FIX);

        settle(Duration.ofDays(8));
        assertThat(open()).containsExactly("web-1 " + FIX);

        offers("web-1", HOTPATCH);
        settle();
        settle(SOAK);
        assertThat(open()).containsExactly("web-1 " + HOTPATCH);
    }

    @Test
    void aLateRingIsWokenWhenTheSuccessorIsProvenAndWhenItsPilotsLeave() {
        create(
                "'rings': [{'sharePercent': 30, 'soakMinutes': 120}, {'sharePercent': 60, 'soakMinutes': 2880}, {'sharePercent': 100}]");
        servers("web", 3);
        work();
        settle(SOAK);
        work();
        release("2025-02-13", Release.Kind.OUT_OF_BAND, FIX);
        settle(Duration.ofDays(2));
        finish(ring(0).getFirst());
        settle();
        String late = ring(2).getFirst();

        offers(late, FIX);
        settle(SOAK);
        assertThat(open()).contains(late + " " + FIX);

        fleet.remove(number(ring(0).getFirst()));
        settle();
        assertThat(open()).containsExactly(ring(0).getFirst() + " " + FIX);
    }

    @Test
    void aSuccessorWithARolloutOfItsOwnOvertakesItsRingInTime() {
        create("'rings': [{'sharePercent': 30}, {'sharePercent': 60}, {'sharePercent': 100}]");
        servers("web", 3);
        String late = ring(2).getFirst();
        workWithout(SOAK, machine -> {}, late);
        hold(ring(1).getFirst());
        releaseMarch();
        settle(Duration.between(now, Instant.parse("2025-04-03T12:00:00Z")));
        steer(MARCH).undo();
        new CumulativeSteering(steer(MARCH)).choose(List.of(), null);
        offers(late, MARCH_CUMULATIVE, MARCH_HOTPATCH);
        assertThat(work()).containsExactly(ring(0).getFirst() + " " + MARCH_CUMULATIVE + " restart");
        settle(SOAK);
        assertThat(open()).isEmpty();

        settle(Duration.between(now, Instant.parse("2025-04-08T16:00:00Z")));

        assertThat(open()).containsExactly(late + " " + MARCH_CUMULATIVE + " restart");
    }

    @Test
    void theMonthOfSuchASuccessorOvertakesItsRingInTimeOnceItIsResumed() {
        create("'rings': [{'sharePercent': 30}, {'sharePercent': 60}, {'sharePercent': 100}]");
        servers("web", 3);
        String late = ring(2).getFirst();
        workWithout(SOAK, machine -> {}, late);
        hold(ring(1).getFirst());
        releaseMarch();
        settle(Duration.between(now, Instant.parse("2025-04-03T12:00:00Z")));
        steer(MARCH).undo();
        new CumulativeSteering(steer(MARCH)).choose(List.of(), null);
        steer(MARCH + "-" + MARCH_CUMULATIVE).pause();
        fleet.unblock(MARCH_HOTPATCH);
        steer(MARCH).resume();
        offers(late, MARCH_CUMULATIVE);
        assertThat(work()).containsExactly(ring(0).getFirst() + " " + MARCH_HOTPATCH);
        settle(SOAK);
        assertThat(open()).isEmpty();

        settle(Duration.between(now, Instant.parse("2025-04-08T16:00:00Z")));

        assertThat(open()).singleElement().asString().startsWith(late);
    }

    private void offers(String machine, String... kbs) {
        answer(command(machine), Outcome.DEFERRED, "not offered by the update source", List.of(kbs));
    }
}
