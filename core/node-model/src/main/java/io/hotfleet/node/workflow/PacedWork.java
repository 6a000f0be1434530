package io.hotfleet.node.workflow;

import io.hotfleet.domain.simulation.UpdateCycle;
import io.hotfleet.domain.time.Minutes;
import java.time.Instant;
import org.jspecify.annotations.NullMarked;

/// The times of a [NodeInput.Paced]. The node goes down and comes up in whole minutes, like a machine in memory.
///
/// @param changeSeconds when its restart begins, or its hotpatch takes effect
@NullMarked
record PacedWork(NodeInput input, long drainedSeconds, long changeSeconds, long downMinutes) {
    static PacedWork of(NodeInput input, UpdateCycle cycle, long atSeconds) {
        long minute = Minutes.of(Instant.ofEpochSecond(atSeconds));
        long change = cycle.restartMinute(minute);
        return new PacedWork(
                input,
                Math.max(atSeconds, cycle.drainedSeconds(minute)),
                Math.max(atSeconds, Minutes.seconds(change)),
                cycle.endMinute(minute) - change);
    }

    boolean installs() {
        return input instanceof NodeInput.Offered;
    }

    /// The installation again, after a failure.
    PacedWork retriedAt(long seconds) {
        return new PacedWork(input, seconds, seconds + changeSeconds - drainedSeconds, downMinutes);
    }

    long endOf(Step step, boolean files) {
        return step == Step.RESTART
                ? Minutes.seconds(Minutes.notBefore(changeSeconds) + downMinutes)
                : drainedSeconds + step.endWithin(changeSeconds - drainedSeconds, files);
    }
}
