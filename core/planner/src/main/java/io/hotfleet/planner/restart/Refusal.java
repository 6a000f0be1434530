package io.hotfleet.planner.restart;

import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.cluster.Absence.Urgency;
import io.hotfleet.planner.wait.Decision.Hold;
import io.hotfleet.planner.wait.Obstacle;
import io.hotfleet.planner.wait.WaitCode;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Why a machine may not restart now.
///
/// @param again when to look again; NEVER if a report or the return of a slot ends the wait
/// @param expected the minute by which the awaited work should be done; 0 if that is unknown
@NullMarked
record Refusal(Urgency urgency, Obstacle obstacle, long again, long expected) {

    static Refusal of(Urgency urgency, WaitCode code, Message reason) {
        return new Refusal(urgency, new Obstacle(code, reason), Minutes.NEVER, 0);
    }

    static Refusal turn(Message reason, long again, long expected) {
        return new Refusal(Urgency.BUSY, new Obstacle(WaitCode.RELATED_MACHINE, reason), again, expected);
    }

    /// Of the refusals for two services, the one to report: a wait for a turn hides nothing that lasts.
    static @Nullable Refusal graver(@Nullable Refusal first, @Nullable Refusal second) {
        if (first == null || second == null) {
            return first == null ? second : first;
        }
        if (first.urgency == Urgency.AWAITED || second.isTurn()) {
            return first;
        }
        return first.isTurn() || second.urgency == Urgency.AWAITED ? second : first;
    }

    boolean isTurn() {
        return urgency == Urgency.BUSY;
    }

    Hold hold() {
        return new Hold(again, obstacle.code(), obstacle.message());
    }
}
