package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hotfleet.domain.catalog.Release;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.planner.action.Urgency;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Installations outside the maintenance window, which here is three days away.
class ExpediteTest extends FleetStory {
    private static final String ANY_TIME = "'hotpatchWindow': 'ignore'";

    ExpediteTest() {
        window = MaintenanceWindow.parse("saturday 22:00 6 UTC");
    }

    @Test
    void hotpatchesPassANodeThatWaitsForItsRestart() {
        create(ANY_TIME);
        cluster("c", 3);
        notEligible("c-1");
        settle();

        assertThat(slot("c-2", "cau")).isEqualTo("WINDOW");
        assertThat(slot("c-2", "agent")).isEqualTo("GRANTED");
        fleet.releaseSlot(number("c-2"));
        assertThat(work()).containsExactly("c-2 " + HOTPATCH, "c-3 " + HOTPATCH);
        assertThat(status(FEBRUARY)).isEqualTo("RUNNING WINDOW");
    }

    @Test
    void ringsKeepTheirOrderWithShorterSoaks() {
        create(RINGS, "'clusterSoakMinutes': 600");
        cluster("a", 2);
        cluster("b", 2);
        assertThat(work()).isEmpty();

        steer(FEBRUARY).expedite(new Urgency(30, 0, false));
        for (String machine : Stream.concat(ring(0).stream(), ring(1).stream()).toList()) {
            assertThat(work()).containsExactly(machine + " " + HOTPATCH);
            settle(Duration.ofMinutes(30));
        }
        assertThatThrownBy(() -> steer(FEBRUARY).expedite(new Urgency(0, 0, false)))
                .hasMessageContaining("FINISHED");
    }

    @Test
    void restartsNeedAPermissionThatExpires() {
        inJanuary();
        create();
        cluster("c", 3);
        servers("held", 1);
        hold("held-1");
        settle();
        steer(JANUARY).expedite(new Urgency(0, 0, false));
        assertThat(work()).isEmpty();

        steer(JANUARY).expedite(new Urgency(0, 30, false));
        settle();
        assertThat(open()).containsExactly("c-1 " + BASELINE + " restart");

        settle(Duration.ofMinutes(28));
        assertThat(open()).isEmpty();
    }

    @Test
    void cancellingWithdrawsCommandsAtOnce() {
        create();
        servers("s", 1);
        settle();
        steer(FEBRUARY).expedite(new Urgency(0, 0, false));
        settle();
        assertThat(open()).hasSize(1);

        steer(FEBRUARY).cancelExpedite();
        assertThat(slot("s-1", "agent")).isEqualTo("WINDOW");
        settle(Duration.ZERO);
        assertThat(open()).isEmpty();
    }

    @Test
    void anOutOfBandHotpatchDoesNotQueueBehindItsMonth() {
        release("2025-02-12", Release.Kind.OUT_OF_BAND, FIX);
        create();
        servers("s", 1);
        settle(Duration.ofHours(12));

        steer(FEBRUARY + "-" + FIX).expedite(new Urgency(0, 0, false));

        assertThat(work()).containsExactly("s-1 " + FIX);
    }

    @Test
    void neitherALaterMachineNorAnUndoIsExpedited() {
        create();
        servers("s", 1);
        settle();
        steer(FEBRUARY).expedite(new Urgency(0, 1_440, false));
        assertThat(work()).hasSize(1);

        servers("later", 1);
        assertThat(work()).isEmpty();
        steer(FEBRUARY).expedite(new Urgency(0, 1_440, false));
        steer(FEBRUARY).undo();
        assertThat(work()).isEmpty();
    }

    @Test
    void aShorterSoakDoesNotTurnWeakEvidenceIntoAnUndo() {
        create(RINGS, UNDO, ANY_TIME);
        servers("s", 2);
        work();
        switchOff(ring(0).getFirst());

        steer(FEBRUARY).expedite(new Urgency(0, 0, false));

        assertThat(work()).isEmpty();
        assertThat(status(FEBRUARY)).isEqualTo("HELD UNHEALTHY");
    }
}
