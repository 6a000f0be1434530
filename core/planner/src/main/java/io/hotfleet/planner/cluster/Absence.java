package io.hotfleet.planner.cluster;

import org.jspecify.annotations.NullMarked;

/// Why a machine cannot be counted on to serve while another one restarts. A machine may have several at once.
@NullMarked
public enum Absence {
    /// It claims to be a node of a declared cluster, and is using its turn to restart.
    CLAIMED_TURN(Urgency.AWAITED),
    HOTPATCHING(Urgency.AWAITED),
    /// Its host's restart, or its own return from that, is going as expected.
    WITH_HOST(Urgency.AWAITED),
    /// Its host is overdue or down, or it has not returned with its host.
    LATE_WITH_HOST(Urgency.AWAITED),
    /// It has never sent a heartbeat, and no host stands for it.
    NEVER_SEEN(Urgency.UNKNOWN),
    /// It has never sent a heartbeat, but its hosts are known. What they show follows as further absences.
    WITHOUT_AGENT(Urgency.UNKNOWN),
    HOST_NEVER_SEEN(Urgency.UNKNOWN),
    /// It has a restart command or a slot.
    RESTARTING(Urgency.BUSY),
    HOST_DOWN(Urgency.ABSENT),
    DOWN(Urgency.ABSENT),
    OUTSIDE_CLUSTER(Urgency.ABSENT),
    /// It has no recent heartbeat, although its state does not show that yet.
    SILENT(Urgency.ABSENT),
    /// It has not reported since the database was restored.
    UNCONFIRMED(Urgency.ABSENT),
    /// It may be carrying out a restart that was withdrawn.
    WITHDRAWN(Urgency.ABSENT),
    /// It sends no heartbeats, and its hosts report it as stopped.
    STOPPED(Urgency.ABSENT),
    /// It keeps its vote, but no role can move to it.
    PAUSED(Urgency.ABSENT);

    /// Among the participants of one service, the absence that comes first here is the reason for a refusal.
    public enum Urgency {
        /// It keeps work from beginning whoever's turn it is, so a cluster goes on with another node.
        AWAITED,
        UNKNOWN,
        /// The restart only waits for its turn. The other participants are judged when that has come.
        BUSY,
        ABSENT
    }

    private final Urgency urgency;

    Absence(Urgency urgency) {
        this.urgency = urgency;
    }

    public Urgency urgency() {
        return urgency;
    }

    /// Whether the machine cannot be counted as running at all.
    public boolean meansOff() {
        return switch (this) {
            case LATE_WITH_HOST, NEVER_SEEN, WITHOUT_AGENT, HOST_NEVER_SEEN, HOST_DOWN, DOWN, SILENT, STOPPED -> true;
            default -> false;
        };
    }
}
