package io.hotfleet.patch.rollout;

import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.state.LiveFleet;
import org.jspecify.annotations.NullMarked;

/// Decides how far the clock of a simulated fleet may jump ahead.
///
/// The clock moves in lockstep with the scheduler and the nodes: only when the nodes have reported everything up to
/// the current minute and the leader has processed it. A slow computer therefore slows the simulation down instead of
/// making it miss a maintenance window.
///
/// @param busy whether a machine is carrying out a command
/// @param waiting whether a unit is held, or a rollout is paused or stopped
/// @param due the first decision of a unit; this and the following minutes are NEVER if there is none
/// @param soakEnds the first end of a soak that is still ahead
/// @param release the next release for the fleet's products
@NullMarked
record ClockSkip(long minute, boolean paused, boolean busy, boolean waiting, long due, long soakEnds, long release) {

    static final long BUSY_MINUTES = LiveFleet.BUSY_JUMP_MINUTES;

    /// Short enough for a person to follow.
    static final long IDLE_MINUTES = 1_440;

    /// Longer than any wait for a window or a soak. What is due after that is the expiry of an entitlement.
    private static final long WAIT_MINUTES_MAX = 62 * IDLE_MINUTES;

    /// The minute to jump to; the current one if the clock must not jump.
    long target() {
        // Stop just before the health check, so that the nodes can report what happened during the soak.
        long soak = soakEnds > minute + 1 && soakEnds < Minutes.NEVER ? soakEnds - 1 : soakEnds;
        long next = Math.max(minute, Math.min(Math.min(due, soak), release));
        if (busy) {
            return Math.min(next, minute + BUSY_MINUTES);
        }
        boolean nothingAhead = release == Minutes.NEVER && next > minute + WAIT_MINUTES_MAX;
        // The next release would replace the rollout that needs attention.
        boolean needsAttention = waiting && next >= release;
        return paused || nothingAhead || needsAttention ? minute : Math.min(next, minute + IDLE_MINUTES);
    }
}
