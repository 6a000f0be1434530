package io.hotfleet.planner.machine;

import io.hotfleet.domain.time.Minutes;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The virtual machines that ran on this host before its restart, until it is known that most of them run again.
///
/// @param until the minute from which those that are still off count; NEVER while the host may restart or is down
/// @param restarts the host's number of restarts before that one
/// @param changedAt when the host last installed an update that this mark knows of; see [Marks#changedAt]
/// @param kb the update that it has installed since, and against which they will count; null if there is none
/// @param isMalfunction whether they have already counted, as [Mark.Kind#GUESTS_OFF]
@NullMarked
public record AwaitedGuests(
        Pending pending,
        long until,
        int restarts,
        long changedAt,
        @Nullable String kb,
        boolean isMalfunction) implements Mark {
    /// How long virtual machines have to start after their host's return.
    public static final long START_MINUTES = 30;

    /// Those that are not known to run again.
    ///
    /// @param ran how many ran before the restart, without those that moved before they had counted
    /// @param machines the numbers of the machines that show by themselves whether they are up
    /// @param vms the others, as the hash codes of their names on the host's list, which keeps the mark short
    public record Pending(int ran, List<Integer> machines, List<Integer> vms) {
        public int size() {
            return machines.size() + vms.size();
        }

        public boolean isHalfOrMore() {
            return size() > 0 && 2 * size() >= ran;
        }
    }

    public boolean isHostAway() {
        return until == Minutes.NEVER;
    }

    public AwaitedGuests with(Pending now) {
        return new AwaitedGuests(now, until, restarts, changedAt, kb, isMalfunction);
    }

    public AwaitedGuests until(long minute) {
        return new AwaitedGuests(pending, minute, restarts, changedAt, kb, isMalfunction);
    }

    public AwaitedGuests after(String installed, long at) {
        return new AwaitedGuests(pending, until, restarts, at, installed, isMalfunction);
    }

    public AwaitedGuests counted(long lastChange) {
        return new AwaitedGuests(pending, until, restarts, lastChange, null, true);
    }

    @Override
    public boolean replaces(Mark earlier) {
        return earlier instanceof AwaitedGuests;
    }
}
