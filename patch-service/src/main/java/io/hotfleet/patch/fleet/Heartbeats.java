package io.hotfleet.patch.fleet;

import io.hotfleet.postgres.Transaction;
import io.vertx.sqlclient.Row;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.function.Supplier;

/// When machines were last heard of. Who is down was heard of at `-seen_ms`: only a sign of life after that counts,
/// however late an earlier one is written.
public final class Heartbeats {
    private static final int CHANGES_MAX = 1_000;

    /// Of the machines that are there; `width_bucket` finds a machine's place in the sorted column.
    private static final String SEEN = """
            insert into heartbeat as h (fleet, machine, seen_ms)
            select $1, machine, ($3::bigint[])[width_bucket(machine, $2::int[])] from node
            where fleet = $1 and machine = any($2) order by machine
            on conflict (fleet, machine) do update
              set seen_ms = excluded.seen_ms, back = h.back or h.seen_ms < 0
            where excluded.seen_ms > abs(h.seen_ms)""";
    private static final String SIGNED_OFF = """
            insert into heartbeat as h (fleet, machine, seen_ms)
            select n.fleet, n.machine, -$3::bigint from unnest($1::int[], $2::int[]) n (fleet, machine)
            order by n.fleet, n.machine
            on conflict (fleet, machine) do update set seen_ms = excluded.seen_ms, back = false
            where -excluded.seen_ms >= abs(h.seen_ms)""";
    /// Whoever has a command to answer may be silent for longer: it restarts.
    private static final String SILENT = """
            select h.machine, n.seq, false from heartbeat h
              cross join lateral (select seq from node where fleet = $1 and machine = h.machine offset 0) n
              cross join lateral (select unit from machine where fleet = $1 and machine = h.machine offset 0) m
              cross join lateral (select * from unit where fleet = $1 and unit = m.unit offset 0) u
            where h.fleet = $1 and h.seen_ms > 0 and h.seen_ms <= $2
              and not (u.command is not null and u.command_machine = h.machine and h.seen_ms > $4)
            order by h.seen_ms, h.machine limit $3""";
    private static final String BACK = """
            select h.machine, n.seq, true from heartbeat h
              cross join lateral (select seq from node where fleet = $1 and machine = h.machine offset 0) n
            where h.fleet = $1 and h.back and h.seen_ms > $2
            order by h.machine limit $3""";
    /// Who is heard of meanwhile is back, too.
    private static final String DOWN = """
            update heartbeat set back = seen_ms > $3, seen_ms = case when seen_ms > $3 then seen_ms else -abs(seen_ms) end
            where fleet = $1 and machine = any($2)""";
    private static final String UP = "update heartbeat set back = false where fleet = $1 and machine = any($2)";

    private static final String UNHEARD =
            "select machine from heartbeat where fleet = $1 and machine = any($2) and seen_ms <= $3";

    private Heartbeats() {}

    /// A machine that went down or came up, as of its report with that number.
    public record Change(int machine, int seq, boolean up) {}

    public static void seen(Transaction transaction, int fleet, Collection<Integer> machines, Instant real) {
        if (!machines.isEmpty()) {
            Integer[] sorted = machines.stream().distinct().sorted().toArray(Integer[]::new);
            Long[] seen = new Long[sorted.length];
            Arrays.fill(seen, real.toEpochMilli());
            seen(transaction, fleet, sorted, seen);
        }
    }

    /// The same with a time for each, in order of machine. Returns for how many that was news.
    static int seen(Transaction transaction, int fleet, Integer[] machines, Long[] seenMs) {
        return transaction.rows(SEEN, fleet, machines, seenMs).rowCount();
    }

    /// They said that they go, up to a time: from now on they are down until they are heard of again.
    public static void signedOff(Transaction transaction, Integer[] fleets, Integer[] machines, Instant real) {
        transaction.write(SIGNED_OFF, fleets, machines, real.toEpochMilli());
    }

    /// Machines that were silent for too long, and those that were heard of again since they were down.
    public static List<Change> changed(Transaction transaction, LiveFleet fleet, Instant real) {
        List<Change> changed = new ArrayList<>();
        if (fleet.heartbeatSeconds() != null) {
            long before = fleet.silentBefore(real);
            transaction.rows(BACK, fleet.number(), before, CHANGES_MAX).forEach(row -> changed.add(change(row)));
            transaction
                    .rows(SILENT, fleet.number(), before, CHANGES_MAX, fleet.overdueBefore(real))
                    .forEach(row -> changed.add(change(row)));
        }
        return changed;
    }

    /// Those of some machines that are silent, whether or not a leader has noticed.
    public static Supplier<List<Integer>> silent(
            Transaction transaction, LiveFleet fleet, Integer[] machines, Instant real) {
        return fleet.heartbeatSeconds() == null
                ? List::of
                : transaction.ask(
                        UNHEARD, row -> row.getInteger(0), fleet.number(), machines, fleet.silentBefore(real));
    }

    /// The leader has made the changes known: they are not found again.
    public static void settle(Transaction transaction, LiveFleet fleet, List<Change> changes, Instant real) {
        Integer[] up = machines(changes, true);
        Integer[] down = machines(changes, false);
        if (up.length > 0) {
            transaction.write(UP, fleet.number(), up);
        }
        if (down.length > 0) {
            transaction.write(DOWN, fleet.number(), down, fleet.silentBefore(real));
        }
    }

    private static Integer[] machines(List<Change> changes, boolean up) {
        return changes.stream()
                .filter(change -> change.up() == up)
                .map(Change::machine)
                .sorted()
                .toArray(Integer[]::new);
    }

    private static Change change(Row row) {
        return new Change(row.getInteger(0), row.getInteger(1), row.getBoolean(2));
    }
}
