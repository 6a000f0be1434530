package io.hotfleet.patch.fleet;

import io.hotfleet.planner.state.LiveFleet;
import io.hotfleet.planner.state.Liveness;
import io.hotfleet.postgres.Transaction;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/// The [Heartbeats] of one fleet, as the rollout engine reads them.
@NullMarked
public record PostgresLiveness(Transaction sql, LiveFleet fleet) implements Liveness {
    private static final String NEVER_SEEN =
            "select machine from heartbeat where fleet = $1 and machine = any($2) and seen_ms = 0";

    private static final String REGISTERED_AFTER =
            "select machine from machine where fleet = $1 and machine = any($2) and registered > $3";
    private static final String LAST_SEEN = """
            select machine, seen_ms from heartbeat
            where fleet = $1 and machine = any($2) and seen_ms <> 0 and not (select simulated from live_fleet where fleet = $1)""";

    @Override
    public List<Integer> awaitingEntitlement(Collection<Integer> machines, long minute) {
        return sql.ask(
                        REGISTERED_AFTER,
                        row -> row.getInteger(0),
                        fleet.number(),
                        machines.toArray(Integer[]::new),
                        (int) minute)
                .get();
    }

    @Override
    public boolean hasReports() {
        return sql.rows("select from node where fleet = $1 and seq > 0 limit 1", fleet.number())
                        .size()
                > 0;
    }

    @Override
    public Map<Integer, Long> lastSeen(List<Integer> machines) {
        Map<Integer, Long> found = new HashMap<>();
        if (fleet.heartbeatSeconds() != null) {
            sql.rows(LAST_SEEN, fleet.number(), machines.toArray(Integer[]::new))
                    .forEach(row -> found.put(row.getInteger(0), row.getLong(1)));
        }
        return found;
    }

    @Override
    public Supplier<List<Integer>> neverSeen(List<Integer> machines) {
        return fleet.heartbeatSeconds() == null || machines.isEmpty()
                ? List::of
                : sql.ask(NEVER_SEEN, row -> row.getInteger(0), fleet.number(), machines.toArray(Integer[]::new));
    }

    @Override
    public Liveness.Found changed(Instant real, long minute) {
        Liveness.Found found = Heartbeats.changed(sql, fleet, real);
        Heartbeats.wakeAwaiting(sql, fleet, found.changes(), minute);
        return found;
    }

    @Override
    public Supplier<List<Integer>> silent(List<Integer> machines, Instant real) {
        return Heartbeats.silent(sql, fleet, machines.toArray(Integer[]::new), real);
    }

    @Override
    public List<Integer> unconfirmed(List<Integer> machines, List<Liveness.Change> changes, Instant real) {
        return Heartbeats.unconfirmed(sql, fleet, machines.toArray(Integer[]::new), changes, real);
    }

    @Override
    public void settle(List<Liveness.Change> applied, Collection<Integer> awaited, Instant real) {
        Heartbeats.settle(sql, fleet, applied, real);
        Heartbeats.await(sql, fleet, awaited, real);
    }
}
