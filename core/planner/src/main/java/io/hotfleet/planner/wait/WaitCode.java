package io.hotfleet.planner.wait;

import org.jspecify.annotations.NullMarked;

/// What a unit or a rollout waits for. The names are part of the API and are stored; the text beside them is not.
@NullMarked
public enum WaitCode {
    ENTITLEMENT_MISSING,
    ENTITLEMENT_EXPIRED,
    ELIGIBILITY_UNKNOWN,
    INSTALLED_UNKNOWN,
    TRACK_UNKNOWN,
    HOTPATCH_MISSING,
    FLEET_PAUSED,
    ROLLOUT_HALTED,
    HOLD,
    APPROVAL,
    SLOT,
    NODE_DOWN,
    HEARTBEAT,
    QUORUM,
    WITHDRAWN_COMMAND,
    WINDOW_TOO_SHORT,
    DEFERRED,
    NODE_REPORT,
    WINDOW,
    CLUSTER_SOAK,
    RETRY,
    EXTERNAL_INSTALLER,
    SOAK,
    UNHEALTHY,
    NOT_OFFERED,
    RELEASE_REMOVED,
    OTHER_ROLLOUT,
    SCHEDULER,
    BLOCKED,
    AGENT_OUTDATED,
    REMOVAL_FAILED,
    RELATED_MACHINE,
    NEVER_SEEN,
    SUPERSEDED,
    ORDER,
    ORDER_FAILED,
    UNHEALTHY_PEER,
    ROLLOUT_HELD,
    OTHER_UPDATE,
    OTHER_UPDATE_FAILED,
    PILOT_AWAITED,
    PILOT_MISSING,
    SUSPECTED_UPDATE,
    HOST_HELD;

    /// Whether the unit, or a machine that it depends on, is out of order. That says nothing about the update.
    public boolean isOwnTrouble() {
        return switch (this) {
            case NODE_DOWN,
                    NEVER_SEEN,
                    QUORUM,
                    WINDOW_TOO_SHORT,
                    DEFERRED,
                    ORDER_FAILED,
                    ENTITLEMENT_MISSING,
                    ENTITLEMENT_EXPIRED,
                    ELIGIBILITY_UNKNOWN,
                    INSTALLED_UNKNOWN,
                    TRACK_UNKNOWN,
                    PILOT_MISSING,
                    HOST_HELD -> true;
            default -> false;
        };
    }

    /// Whether a unit that waits for this does not delay the next batch.
    public boolean letsBatchesPass() {
        return isOwnTrouble() || this == HOLD || this == PILOT_AWAITED;
    }
}
