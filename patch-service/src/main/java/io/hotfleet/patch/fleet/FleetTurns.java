package io.hotfleet.patch.fleet;

import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.Turns;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/// Limits the transactions that may wait for one fleet's lock. The other callers wait in memory, where they occupy none
/// of the few transactions that all fleets share.
@NullMarked
final class FleetTurns {
    /// An `apply` of a large fleet can hold the lock for minutes.
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private static final String BUSY = "The fleet is locked by a long change; try again.";

    private final int atOnce;
    private final Map<FleetId, Line> lines = new ConcurrentHashMap<>();

    private record Line(Turns turns, int callers) {}

    FleetTurns(int atOnce) {
        this.atOnce = atOnce;
    }

    <T> T take(FleetId fleet, Supplier<T> work) {
        Line own = lines.merge(
                fleet, new Line(new Turns(atOnce, BUSY), 1), (line, _) -> new Line(line.turns(), line.callers() + 1));
        try {
            return own.turns().take(PATIENCE, work);
        } finally {
            lines.computeIfPresent(
                    fleet, (_, line) -> line.callers() == 1 ? null : new Line(line.turns(), line.callers() - 1));
        }
    }
}
