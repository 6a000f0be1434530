package io.hotfleet.planner.machine;

import io.hotfleet.domain.time.Minutes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;

/// A restart that Hotfleet ordered or permitted has taken down something that this server needs. The server has one
/// such mark for each machine that has restarted.
///
/// ```
/// WAITING ◀─▶ OWED ──▶ ENDED
///    │         │ └───▶ FAILED ──▶ ENDED
///    └───────▶ LEFT ──▶ ENDED
/// ```
///
/// Rounds move a mark into and out of `WAITING`. The server's own reports end it: a restart, or the result of its
/// script.
///
/// @param cause the number of the machine that restarted
/// @param needed that of the machine which the server needs directly and has lost
/// @param since when the interruption may have begun
/// @param at when the mark entered its state
/// @param failure the agent's words, or the check that fails; empty if nothing has failed
@NullMarked
public record Interruption(State state, int cause, int needed, long since, long at, String failure) implements Mark {

    /// A reconnection that has been owed for this long is a problem.
    public static final long OVERDUE_MINUTES = 30;

    /// An update that comes this long after the needed server's return is judged without the interruption. Most
    /// applications reconnect by themselves, and would otherwise be excused until the next baseline.
    private static final long LAPSE_MINUTES = Duration.ofDays(1).toMinutes();

    /// The names are stored.
    public enum State {
        /// What the server needs is not back yet, or has yet to reconnect itself.
        WAITING,
        /// The server is to run its reconnect script.
        OWED,
        /// The server has no script, so its application is left to itself.
        LEFT,
        /// The script, or a check after it, has failed.
        FAILED,
        /// The server has restarted or reconnected. The mark stays until its next update, because the signals from
        /// that time say nothing about the present one.
        ENDED
    }

    public Interruption entering(State next, long minute) {
        return new Interruption(next, cause, needed, since, minute, "");
    }

    public Interruption failing(String why) {
        return new Interruption(state, cause, needed, since, at, why);
    }

    /// Whether the script may yet be run for it.
    public boolean isPending() {
        return state == State.WAITING || state == State.OWED;
    }

    /// Whether the server has neither restarted nor run its script since.
    public boolean isOpen() {
        return state == State.WAITING || state == State.OWED || state == State.LEFT;
    }

    /// Until when the server's checks and signals may show the interruption instead of its update; or NEVER.
    public long excusesUntil() {
        return isOpen() ? Minutes.NEVER : at;
    }

    /// Whether an update in this minute ends the mark.
    boolean endsWithUpdateAt(long minute) {
        return state == State.ENDED || ((state == State.LEFT || state == State.FAILED) && minute >= at + LAPSE_MINUTES);
    }

    @Override
    public boolean replaces(Mark earlier) {
        return earlier instanceof Interruption other && other.cause == cause && other.since == since;
    }

    /// The machine's marks of this kind, the oldest first.
    public static List<Interruption> among(Marks marks) {
        if (marks.first(Interruption.class) == null) {
            return List.of();
        }
        List<Interruption> found = new ArrayList<>(2);
        for (Mark mark : marks.entries()) {
            if (mark instanceof Interruption one) {
                found.add(one);
            }
        }
        return found;
    }

    public static boolean anyIs(State state, Marks marks) {
        for (int i = 0; i < marks.entries().size(); i++) {
            if (marks.entries().get(i) instanceof Interruption one && one.state == state) {
                return true;
            }
        }
        return false;
    }

    public static boolean anyIsPending(Marks marks) {
        return anyIs(State.WAITING, marks) || anyIs(State.OWED, marks);
    }

    /// The marks with each of this kind replaced by the result of a function.
    public static Marks changing(Marks marks, UnaryOperator<Interruption> change) {
        Marks now = marks;
        for (Interruption before : among(marks)) {
            Interruption after = change.apply(before);
            now = after.equals(before) ? now : now.with(after);
        }
        return now;
    }
}
