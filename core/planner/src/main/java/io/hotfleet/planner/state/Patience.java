package io.hotfleet.planner.state;

import io.hotfleet.domain.Assumptions;
import io.hotfleet.domain.time.FleetClock;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.cluster.Dependencies;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.HostOutage;
import io.hotfleet.planner.unit.UnitSnapshot;
import java.time.Duration;

/// How long the nodes of a live fleet are waited for, in its own minutes, however fast its clock is.
///
/// @param pause until a node that gave its command back may be told again, the first time
/// @param silence that is allowed to a node with a command
/// @param pickUp the least time that a node has to fetch a command, even if its window ends sooner
public record Patience(long pause, long silence, long pickUp, Assumptions assumed) {
    private static final Duration PAUSE = Duration.ofSeconds(5);
    private static final Duration PICK_UP = Duration.ofSeconds(30);

    public static Patience of(LiveFleet live, Assumptions assumed) {
        FleetClock clock = live.clock();
        return new Patience(
                Math.max(1, clock.minutesIn(PAUSE)),
                clock.minutesIn(Duration.ofSeconds(live.rebootTimeoutSeconds())),
                clock.minutesIn(PICK_UP),
                assumed);
    }

    /// The minute by which a command should have been answered.
    public long deadline(Command command) {
        return command.expectedEnd(assumed) + silence;
    }

    /// How long after its expected end a host's or a guest's work is overdue. Unlike the silence, it is no shorter on a
    /// clock that stands still, so that all simulations agree.
    public long grace() {
        return Math.max(silence, HostOutage.RETURN_MINUTES);
    }

    /// Until when the other nodes and related machines wait if the unit's command is withdrawn at this minute; null if
    /// they need not.
    public Integer fencedUntil(UnitSnapshot unit, Dependencies dependencies, long minute) {
        Command open = unit.state().open();
        if (!open.mayHaveRestarted() || (unit.cluster() == null && !dependencies.hasMachine(open.machine()))) {
            return null;
        }
        return (int) Math.min(minute + deadline(open) - open.at(), Minutes.NEVER - 1);
    }
}
