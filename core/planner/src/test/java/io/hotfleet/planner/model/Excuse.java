package io.hotfleet.planner.model;

import io.hotfleet.domain.time.Minutes;

/// A reason for which an oracle does not judge a machine. It covers the updates that appear before it ends, so the
/// next rollout is judged again.
final class Excuse {
    private long until;

    void begin() {
        until = Minutes.NEVER;
    }

    void end(long minute) {
        until = Math.min(until, minute);
    }

    /// Begins or ends it.
    void set(boolean applies, long minute) {
        until = applies ? Minutes.NEVER : Math.min(until, minute);
    }

    boolean lasts() {
        return until == Minutes.NEVER;
    }

    boolean covers(Update update) {
        return hasAppliedSince(update.appears);
    }

    boolean hasAppliedSince(long minute) {
        return until >= minute;
    }

    boolean hasEverApplied() {
        return until > 0;
    }
}
