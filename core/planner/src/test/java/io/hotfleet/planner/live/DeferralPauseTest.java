package io.hotfleet.planner.live;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.planner.machine.ReportMeaning.ReportCode;
import io.hotfleet.planner.machine.RequestAction;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DeferralPauseTest extends FleetStory {
    @BeforeEach
    void createTwoServers() {
        create();
        servers("web", 2);
        settle();
        finish("web-2");
    }

    @Test
    void aChangeElsewhereDoesNotShortenThePause() {
        deferFiveTimes();
        hold("web-2");
        settle(Duration.ofMinutes(1));
        assertThat(open()).isEmpty();
        assertThat(obstacle("web-1")).isEqualTo("DEFERRED");

        settle(Duration.ofMinutes(14));
        assertThat(open()).isEmpty();
        settle(Duration.ofMinutes(1));
        assertThat(open()).containsExactly("web-1 " + HOTPATCH);
    }

    @Test
    void anUpdateThatIsNotOfferedIsRetriedOnlyAfterAnHour() {
        defer("web-1", ReportCode.NOT_OFFERED);
        settle(Duration.ZERO);
        hold("web-2");
        settle(Duration.ofMinutes(59));
        assertThat(open()).isEmpty();

        settle(Duration.ofMinutes(1));
        assertThat(open()).containsExactly("web-1 " + HOTPATCH);
    }

    @Test
    void aRequestEndsThePause() {
        deferFiveTimes();
        submit("now", RequestAction.UPDATE, "web-1");
        settle(Duration.ofMinutes(1));

        assertThat(open()).containsExactly("web-1 " + HOTPATCH);
    }

    @Test
    void aHoldOnTheMachineIsShownDuringThePause() {
        deferFiveTimes();
        hold("web-1");
        settle(Duration.ofMinutes(1));

        assertThat(obstacle("web-1")).isEqualTo("HOLD");
    }

    /// The fifth pause lasts 16 minutes.
    private void deferFiveTimes() {
        for (int time = 0; time < 5; time++) {
            settle(Duration.ofMinutes(16));
            defer("web-1", ReportCode.DISK_FULL);
            settle(Duration.ZERO);
        }
    }
}
