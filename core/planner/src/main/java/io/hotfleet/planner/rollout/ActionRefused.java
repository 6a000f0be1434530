package io.hotfleet.planner.rollout;

import org.jspecify.annotations.NullMarked;

/// An operator's action does not apply. The message says why, and nothing was changed.
@NullMarked
public final class ActionRefused extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public enum Why {
        ROLLOUT_NOT_FOUND,
        ROLLOUT_ENDED,
        NOT_REMOVABLE,
        MACHINE_NOT_FOUND,
        REQUEST_NOT_FOUND,
        ID_REUSED,
        PREVIEW_OUTDATED,
        REQUEST_REFUSED,
        FLEET_DIFFERS,
        MACHINE_DIFFERS,
        MACHINE_REFUSED,
        MACHINE_BUSY,
        STEP_NOT_FOUND,
        STEP_NOT_DUE
    }

    private final Why why;

    public ActionRefused(Why why, String message) {
        super(message);
        this.why = why;
    }

    public Why why() {
        return why;
    }
}
