package io.hotfleet.planner.progress;

import io.hotfleet.domain.fleet.ServerStatus.StatusCause;
import io.hotfleet.domain.message.InterruptionText;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.StatusText;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// What keeps an update from a server, and does not end in the ordinary course of a rollout.
///
/// @param rollout the one that awaits a decision; null if none does
@NullMarked
record FirstCause(
        StatusCause kind, Message reason, @Nullable String rollout) {
    static Optional<FirstCause> of(StatusCause kind, Message reason) {
        return Optional.of(new FirstCause(kind, reason, null));
    }

    static Optional<FirstCause> decision(Message reason, @Nullable String rollout) {
        return Optional.of(new FirstCause(StatusCause.DECISION, reason, rollout));
    }

    /// The same cause, for a server that comes after the one that has it.
    FirstCause behind(String server) {
        if (kind == StatusCause.DECISION || kind == StatusCause.FREEZE || reason.is(StatusText.COMES_AFTER)) {
            return this;
        }
        return isOwnHold()
                ? new FirstCause(kind, StatusText.COMES_AFTER.of(server, reason), null)
                : new FirstCause(StatusCause.OTHER_SERVER, StatusText.AWAITS_SERVER.of(server, reason), null);
    }

    /// The same hold, for a server whose restart would take the held one down or interrupt it.
    FirstCause ofAffected(String server) {
        return new FirstCause(kind, InterruptionText.AFFECTS_HELD.of(server, reason), null);
    }

    /// The same decision, for a server that waits for a pilot which awaits it.
    FirstCause ofPilot(String pilot) {
        return new FirstCause(kind, StatusText.AWAITS_PILOT.of(pilot, reason), rollout);
    }

    private boolean isOwnHold() {
        return reason.is(StatusText.AWAITS_HOLD)
                || reason.is(StatusText.AWAITS_HOLD_UNTIL)
                || reason.is(InterruptionText.AFFECTS_HELD);
    }
}
