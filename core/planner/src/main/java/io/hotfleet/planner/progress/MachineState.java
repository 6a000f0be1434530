package io.hotfleet.planner.progress;

import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.NullMarked;

/// What a machine is doing, in the API's map. Each machine has exactly one state. Pages show a `ServerState` instead.
@NullMarked
@Schema(name = "MapState")
public enum MachineState {
    /// No current rollout has anything left to do on it.
    DONE,
    /// It has begun an installation that needs no restart.
    INSTALLING,
    /// It has begun an installation or a removal that restarts it, or another tool holds a slot for it.
    RESTARTING,
    WAITING,
    UNHEALTHY,
    /// Its latest installation or removal failed.
    FAILED,
    /// Its slot has expired, or the result of the command that it has begun is late.
    OVERDUE,
    OFFLINE,
    NO_AGENT,
    /// It lacks an update that it is not going to get, such as after a skip or an undo.
    NOT_UPDATED;

    public boolean isTrouble() {
        return this == UNHEALTHY || this == FAILED || this == OVERDUE || this == OFFLINE;
    }
}
