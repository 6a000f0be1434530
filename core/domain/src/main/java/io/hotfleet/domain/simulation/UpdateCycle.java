package io.hotfleet.domain.simulation;

import io.hotfleet.domain.Assumptions;

/// How long the parts of one node's cycle take: drain, install, restart.
///
/// @param drainSeconds all roles together
/// @param downSeconds 0 without restart
public record UpdateCycle(int drainSeconds, int installSeconds, int downSeconds) {
    /// The `slow-node` value of a machine that is not slow.
    public static final int USUAL_PERCENT = 100;

    public static final int SLOWEST_PERCENT = 10_000;
    private static final int SECONDS_A_MINUTE = 60;

    /// A restart that belongs to no update, such as that after a crash, takes the usual time.
    public static UpdateCycle ofRestart(Assumptions assumed) {
        return new UpdateCycle(0, 0, assumed.restart().seconds());
    }

    public UpdateCycle slowed(int percent) {
        long factor = Math.clamp(percent, USUAL_PERCENT, SLOWEST_PERCENT);
        return new UpdateCycle(drainSeconds, (int) (installSeconds * factor / USUAL_PERCENT), (int)
                (downSeconds * factor / USUAL_PERCENT));
    }

    public UpdateCycle withoutInstallation() {
        return new UpdateCycle(drainSeconds, 0, downSeconds);
    }

    /// The second in which the drain ends and the installation begins.
    public long drainedSeconds(long atMinute) {
        return Math.min(atMinute * SECONDS_A_MINUTE + drainSeconds, restartMinute(atMinute) * SECONDS_A_MINUTE);
    }

    /// The minute at which the cycle that began at `atMinute` has ended: rounded up, and later than its start.
    public long endMinute(long atMinute) {
        long seconds = (long) drainSeconds + installSeconds + downSeconds;
        return atMinute + Math.max(1, Math.ceilDiv(seconds, SECONDS_A_MINUTE));
    }

    /// The minute from which the machine is down; the cycle's end if it has no restart.
    public long restartMinute(long atMinute) {
        return endMinute(atMinute) - Math.ceilDiv(downSeconds, SECONDS_A_MINUTE);
    }

    /// Without the last minutes of its restart.
    public UpdateCycle shortened(long minutes) {
        return new UpdateCycle(drainSeconds, installSeconds, Math.toIntExact(downSeconds - minutes * SECONDS_A_MINUTE));
    }
}
