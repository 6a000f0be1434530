package io.hotfleet.planner.ring;

import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// One decision to expedite a rollout.
///
/// @param fix the CVE or month for which it was taken; null if the operator named the rollout itself
/// @param soakMinutes the longest soak of a ring, a batch or a cluster's node
/// @param restartsUntil the minute before which its restarts may begin outside the windows too; 0 if they never may.
///     The permission expires, so that a machine which comes back weeks later does not restart at noon
/// @param freezesBefore it passes the freezes that begin before this minute; 0 if it passes none
/// @param scope null if it covers every machine that lacks the rollout's update
@NullMarked
public record ExpediteGrant(
        @Nullable String fix,
        int soakMinutes,
        long restartsUntil,
        long freezesBefore,
        @Nullable FixScope scope) {

    boolean isFor(@Nullable String subject) {
        return Objects.equals(fix, subject);
    }

    /// Passes no freeze that begins in this minute or later.
    public ExpediteGrant passingBefore(long minute) {
        return new ExpediteGrant(fix, soakMinutes, restartsUntil, Math.min(freezesBefore, minute), scope);
    }

    public ExpediteGrant with(FixScope now) {
        return new ExpediteGrant(fix, soakMinutes, restartsUntil, freezesBefore, now);
    }
}
