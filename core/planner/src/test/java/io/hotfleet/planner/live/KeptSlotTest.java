package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.restart.RestartSlot;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// `web-1` has left its load balancer and then ended its command, so only its slot keeps `web-2` from restarting.
class KeptSlotTest extends FleetStory {
    private static final String FAILING = "health check failed: the post-script exited with code 1";
    private static final Duration HEARTBEAT = Duration.ofMinutes(5);

    @BeforeEach
    void theFirstOfTwoServersHasItsSlot() {
        inJanuary();
        create();
        group("web", 2);
        settle();
        assertThat(slot("web-1", RestartSlot.AGENT)).isEqualTo("GRANTED");
    }

    @ParameterizedTest
    @ValueSource(strings = {"DEFERRED", "FAILED"})
    void aFailingPostScriptKeepsTheSlotThroughALongLossOfContact(Outcome outcome) {
        answer("web-1", outcome, "the pre-script exited with code 1");
        report("web-1", Outcome.PROGRESS, null, FAILING);
        settle();

        cutOffUntilItsFirstHeartbeat();
        assertThat(mayRestartPartner()).isFalse();

        for (int hour = 0; hour < 6; hour++) {
            report("web-1", Outcome.PROGRESS, null, FAILING);
            stayInTouch(Duration.ofHours(1));
            assertThat(mayRestartPartner()).isFalse();
        }

        fleet.releaseSlot(number("web-1"));
        assertThat(work()).contains("web-2 " + BASELINE + " restart");
    }

    @Test
    void aSlotThatItsAgentHasForgottenEndsHalfAnHourAfterItsReturn() {
        finish("web-1");
        settle();
        cutOffUntilItsFirstHeartbeat();

        stayInTouch(Duration.ofMinutes(25));
        assertThat(open()).isEmpty();

        stayInTouch(HEARTBEAT);
        assertThat(open()).containsExactly("web-2 " + BASELINE + " restart");
    }

    private void cutOffUntilItsFirstHeartbeat() {
        silent.add("web-1");
        settle(Duration.ofHours(5));
        silent.clear();
        settle();
    }

    private void stayInTouch(Duration time) {
        for (long beat = 0; beat < time.dividedBy(HEARTBEAT); beat++) {
            settle(HEARTBEAT);
        }
    }

    private boolean mayRestartPartner() {
        return open().contains("web-2 " + BASELINE + " restart")
                || slot("web-2", "cau").equals("GRANTED");
    }
}
