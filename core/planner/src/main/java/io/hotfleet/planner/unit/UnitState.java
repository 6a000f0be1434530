package io.hotfleet.planner.unit;

import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.machine.Command;

/// Where a unit stands in its own time.
///
/// @param at minute up to which it has lived
/// @param due minute of its next decision, NEVER if only a report or a release brings one
/// @param restedFrom end of its last command: the soak between nodes counts from here
/// @param deferrals how often in a row it has given its command back
/// @param open the command that it has not answered; a unit never has two
public record UnitState(int unit, long at, long due, long restedFrom, int deferrals, Command open) {
    private static final int DOUBLED_MAX = 4;

    public static UnitState fresh(int unit, long due) {
        return new UnitState(unit, 0, due, 0, 0, null);
    }

    /// The minute for which the next decision is taken.
    public long next() {
        return Math.max(at, due);
    }

    UnitState commanded(Command command) {
        return new UnitState(unit, command.at(), Minutes.NEVER, restedFrom, deferrals, command);
    }

    UnitState idle(long until) {
        return new UnitState(unit, at, until, restedFrom, deferrals, open);
    }

    /// It has lived on to a minute without answering a command.
    public UnitState moved(long minute) {
        long now = Math.max(at, minute);
        return new UnitState(unit, now, open == null ? now : due, restedFrom, deferrals, open);
    }

    /// A machine of the unit has left for good: what it was told is called off, and what waited for it need not.
    public UnitState left(int machine, long minute) {
        return open != null && open.machine() == machine
                ? answered(minute)
                : moved(minute).idle(Math.max(at, minute));
    }

    /// It could not begin what it was told, and waits longer each time before it is told again.
    public UnitState deferred(long minute, long pause) {
        long now = Math.max(at, minute);
        return new UnitState(unit, now, now + doubled(pause, deferrals), restedFrom, deferrals + 1, null);
    }

    /// The end of the pause that [#deferred] began, for as long as the unit has not lived on.
    public long pauseEnd(long pause) {
        return at + doubled(pause, deferrals - 1);
    }

    private static long doubled(long pause, int times) {
        return pause << Math.min(times, DOUBLED_MAX);
    }

    public UnitState withdrawn(long minute) {
        return new UnitState(unit, at, minute, restedFrom, deferrals, null);
    }

    public UnitState soakingFrom(long minute) {
        return new UnitState(unit, at, due, Math.max(restedFrom, minute), deferrals, open);
    }

    public UnitState answered(long minute) {
        long now = Math.max(at, minute);
        return new UnitState(unit, now, now, now, 0, null);
    }
}
