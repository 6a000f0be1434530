package io.hotfleet.planner.rollout;

import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.RolloutReason;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.wait.WaitCode;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// What a rollout or one of its units waits for.
///
/// @param until in the fleet's time: when the wait ends, or for a command when its result is overdue; null if no time
/// is known
@NullMarked
public record Waiting(
        WaitCode code, Message message, @Nullable Instant until) {
    public static final Waiting NEXT_ROUND = new Waiting(WaitCode.SCHEDULER, RolloutReason.NEXT_ROUND.of(), null);

    /// @param minute NEVER if no time is known
    public static Waiting until(WaitCode code, Message message, long minute) {
        return new Waiting(code, message, minute >= Minutes.NEVER ? null : Minutes.instant(minute));
    }

    /// From its three columns; null if they are.
    public static @Nullable Waiting stored(@Nullable String code, @Nullable Message message, @Nullable Integer until) {
        return code == null || message == null
                ? null
                : until(WaitCode.valueOf(code), message, until == null ? Minutes.NEVER : until);
    }

    /// The rollout whose id the message names. A month's id is the beginning of those of its out-of-band releases.
    public Optional<Rollout> named(List<Rollout> all) {
        return all.stream()
                .filter(one -> message.mentions(one.key().id().value()))
                .max(Comparator.comparingInt(one -> one.key().id().value().length()));
    }

    /// The message in English.
    public String reason() {
        return message.toString();
    }
}
