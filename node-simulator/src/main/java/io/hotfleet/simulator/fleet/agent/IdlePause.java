package io.hotfleet.simulator.fleet.agent;

import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/// The pause after a step in which a fleet was idle. It grows while the fleet stays idle, because only patch-service
/// knows when that ends, and has to be asked for each fleet.
@NullMarked
final class IdlePause {
    static final Duration SHORTEST = Duration.ofSeconds(1);

    /// Half of the ten seconds within which a change has to take effect.
    static final Duration LONGEST = Duration.ofSeconds(5);

    private static final Duration GROWTH = Duration.ofMillis(100);

    /// Each new minute makes an idle fleet busy until its nodes have reported and the scheduler has had its round.
    static final int BUSY_STEPS_IGNORED = 16;

    private Duration next = SHORTEST;
    private int busySteps;

    Duration afterIdleStep() {
        Duration pause = next;
        next = pause.compareTo(LONGEST) < 0 ? pause.plus(GROWTH) : LONGEST;
        busySteps = 0;
        return pause;
    }

    void noteBusyStep() {
        if (++busySteps > BUSY_STEPS_IGNORED) {
            next = SHORTEST;
        }
    }
}
