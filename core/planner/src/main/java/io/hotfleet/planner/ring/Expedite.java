package io.hotfleet.planner.ring;

import io.hotfleet.domain.fleet.FreezeCalendar;
import java.util.Comparator;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// An operator's decision to hurry one rollout. Its hotpatch no longer waits for maintenance windows.
///
/// @param soakMinutes the longest soak of a ring, a batch or a cluster's node
/// @param restartsUntil the minute before which its restarts may begin outside the windows too; 0 if they never may.
///     The permission expires, so that a machine which comes back weeks later does not restart at noon
/// @param freezesBefore it passes the freezes that begin before this minute; 0 if it passes none
/// @param sparedFrom the first ring whose restarts wait while its hotpatch goes ahead through a freeze; or NO_RING
@NullMarked
public record Expedite(int soakMinutes, long restartsUntil, long freezesBefore, int sparedFrom) {
    public static final int NO_RING = Integer.MAX_VALUE;

    /// An exception covers the freezes that begin within this time. Nobody has thought of later ones.
    public static final int FREEZE_MINUTES = 7 * 1_440;

    public static final int SOAK_MINUTES = 60;
    public static final int RESTART_MINUTES = 1_440;
    public static final int RESTART_MINUTES_MAX = 7 * 1_440;

    public Expedite(int soakMinutes, long restartsUntil) {
        this(soakMinutes, restartsUntil, 0, NO_RING);
    }

    /// The minute before which the freezes that an installation passes begin; 0 if it passes none.
    public long freezesPassed(boolean restart, long minute) {
        return !restart || minute < restartsUntil ? freezesBefore : 0;
    }

    public Expedite passingBefore(long minute) {
        return new Expedite(soakMinutes, restartsUntil, minute, sparedFrom);
    }

    public Expedite sparing(int ring) {
        return new Expedite(soakMinutes, restartsUntil, freezesBefore, ring);
    }

    /// The freeze for whose end the restarts of a ring wait, because they are spared. It may be another ring's.
    public static Optional<FreezeCalendar.Period> sparingFreeze(
            @Nullable Expedite expedite, FreezeCalendar freezes, int ring, long minute) {
        return expedite == null || ring < expedite.sparedFrom
                ? Optional.empty()
                : freezes.periods().stream()
                        .filter(freeze -> freeze.start() <= minute && freeze.start() < expedite.freezesBefore)
                        .filter(freeze -> freeze.end() > minute)
                        .max(Comparator.comparingLong(FreezeCalendar.Period::end));
    }

    public static int firstSparedRing(@Nullable Expedite expedite) {
        return expedite == null ? NO_RING : expedite.sparedFrom;
    }

    public static int shortened(int soakMinutes, @Nullable Expedite expedite) {
        return expedite == null ? soakMinutes : Math.min(soakMinutes, expedite.soakMinutes);
    }
}
