package io.hotfleet.simulator.fleet.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class IdlePauseTest {
    private final IdlePause pause = new IdlePause();

    @Test
    void pauseGrowsUpToItsLimit() {
        assertThat(idleSteps()).isSorted().startsWith(IdlePause.SHORTEST).endsWith(IdlePause.LONGEST);
    }

    @Test
    void newMinutesKeepTheLongPauseAndWorkEndsIt() {
        idleSteps();
        for (int minute = 0; minute < 3; minute++) {
            busySteps(IdlePause.BUSY_STEPS_IGNORED);
            assertThat(pause.afterIdleStep()).isEqualTo(IdlePause.LONGEST);
        }

        busySteps(IdlePause.BUSY_STEPS_IGNORED + 1);

        assertThat(pause.afterIdleStep()).isEqualTo(IdlePause.SHORTEST);
    }

    private List<Duration> idleSteps() {
        return Stream.generate(pause::afterIdleStep).limit(100).toList();
    }

    private void busySteps(int count) {
        for (int i = 0; i < count; i++) {
            pause.noteBusyStep();
        }
    }
}
