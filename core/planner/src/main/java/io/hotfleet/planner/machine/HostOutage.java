package io.hotfleet.planner.machine;

import org.jspecify.annotations.NullMarked;

/// A guest goes down with its host, or has just done so. The guest carries this mark, so that whoever judges it or
/// waits for it need not read its host.
///
/// @param until the minute in which time alone ends the phase; or NEVER
/// @param returnedMs the real time of the host's return, while a later heartbeat of the guest is awaited; otherwise 0
/// @param wasUp false if the guest was off anyway, and so is neither excused nor expected back
/// @param declared false if only the host's report says that the guest runs on it
/// @param host the number of the machine that takes it down; [#ANY_HOST] if several may, or if that is unknown
@NullMarked
public record HostOutage(Phase phase, long until, long returnedMs, boolean wasUp, boolean declared, int host)
        implements Mark {
    public static final int ANY_HOST = 0;

    /// How long after its host a guest without heartbeats counts as up.
    public static final long RETURN_MINUTES = 15;

    /// The names are stored.
    public enum Phase {
        /// The host has permission to restart.
        RESTARTING,
        /// It still has, but should be done by now.
        OVERDUE,
        /// The host is down without a permission, or has not returned.
        HOST_DOWN,
        /// The host is back.
        RETURNING,
        /// The guest should be back by now.
        MISSING,
        /// The guest is back, and may have yet to report its restart.
        BACK
    }

    /// Whether the host explains the guest's silence, restart or power loss.
    public boolean excuses() {
        return wasUp && phase != Phase.OVERDUE && phase != Phase.MISSING;
    }

    /// Whether everything goes as expected, so that those who wait for the guest only wait for their turn.
    public boolean isOnTime() {
        return phase == Phase.RESTARTING || phase == Phase.RETURNING;
    }

    /// A host may lie, so its report holds nobody once its restart is overdue.
    public boolean holdsPartners() {
        return isOnTime() || (declared && phase != Phase.BACK);
    }

    /// No round is woken by an ordinary heartbeat, so an awaited one is looked for in every minute.
    long nextChange(long minute) {
        return returnedMs > 0 ? minute + 1 : Math.max(minute + 1, until);
    }

    public HostOutage entering(Phase next, long nextUntil, long nextReturnedMs) {
        return new HostOutage(next, nextUntil, nextReturnedMs, wasUp, declared, host);
    }

    @Override
    public boolean replaces(Mark earlier) {
        return earlier instanceof HostOutage;
    }
}
