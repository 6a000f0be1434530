package io.hotfleet.patch.fleet;

import io.hotfleet.planner.state.LiveFleet;
import io.hotfleet.planner.state.Liveness.Change;
import io.hotfleet.planner.state.Liveness.Found;
import io.hotfleet.postgres.Transaction;
import io.vertx.sqlclient.Row;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// When machines were last heard of. Who is down was heard of at `-seen_ms`: only a sign of life after that counts,
/// however late an earlier one is written.
///
/// After an OFFLINE report the time of receipt proves nothing, because a heartbeat may have been overtaken by it. A
/// sign then counts only if its sequence number shows that it was sent after the report. One without a number counts if
/// it arrives more than `heartbeatSeconds` after the report.
public final class Heartbeats {
    /// The sequence number of a sign that has none.
    static final int NO_SEQ = -1;

    private static final int CHANGES_MAX = 1_000;

    /// Of the machines that are there; `width_bucket` finds a machine's place in the sorted column.
    private static final String SEEN = """
            insert into heartbeat as h (fleet, machine, seen_ms)
            select $1, machine, ($3::bigint[])[width_bucket(machine, $2::int[])] from node
            where fleet = $1 and machine = any($2) order by machine
            on conflict (fleet, machine) do update
              set seen_ms = excluded.seen_ms, back = h.back or h.awaited or h.seen_ms < 0, offline_seq = null,
                restarting = false,
                contact_since_ms = case
                  when excluded.seen_ms - h.seen_ms
                    < (select heartbeat_seconds * 1000::bigint from live_fleet where fleet = $1) then h.contact_since_ms
                  else excluded.seen_ms end
            where case
              when h.seen_ms > 0 or h.offline_seq is null then excluded.seen_ms > abs(h.seen_ms)
              when ($4::int[])[width_bucket(h.machine, $2::int[])] >= 0
                then ($4::int[])[width_bucket(h.machine, $2::int[])] >= h.offline_seq
              else excluded.seen_ms > -h.seen_ms + (select heartbeat_seconds * 1000::bigint from live_fleet where fleet = $1)
            end""";

    private static final String REGISTERED = """
            insert into heartbeat (fleet, machine, seen_ms, registered_ms)
            select $1, machine, 0, 0 from unnest($2::int[]) machine order by machine on conflict do nothing""";

    /// Unconditional: reports of one machine are applied in order, and a heartbeat that arrived later may be older.
    private static final String SIGNED_OFF = """
            insert into heartbeat as h (fleet, machine, seen_ms, offline_seq)
            select n.fleet, n.machine, -$4::bigint, n.seq
            from unnest($1::int[], $2::int[], $3::int[]) n (fleet, machine, seq) order by n.fleet, n.machine
            on conflict (fleet, machine) do update
              set seen_ms = excluded.seen_ms, offline_seq = excluded.offline_seq, back = false""";

    /// Whether the machine of heartbeat `h` has a command to answer or holds a slot.
    private static final String MAY_RESTART = """
            exists (
              select from machine m where m.fleet = $1 and m.machine = h.machine and (
                exists (select from unit u where u.fleet = $1 and u.unit = m.unit and u.command is not null
                          and u.command_machine = m.machine offset 0)
                or exists (select from slot s where s.fleet = $1 and s.machine = m.name offset 0)) offset 0)""";

    /// A machine that restarts may be silent for longer. The silence of a simulated machine is that of its simulator,
    /// which reports OFFLINE for a node that fails.
    private static final String SILENT = """
            select h.machine, n.seq, false from heartbeat h
              cross join lateral (select seq from node where fleet = $1 and machine = h.machine offset 0) n
            where h.fleet = $1 and h.seen_ms > 0 and h.seen_ms <= $2
              and (h.seen_ms <= $4 or not (h.restarting or %s))
              and not (select simulated from live_fleet where fleet = $1)
            order by h.seen_ms, h.machine limit $3""".formatted(MAY_RESTART);

    /// The answer to a command, or the return of a slot, may be processed before the machine's next heartbeat is. So
    /// the allowance of a machine that was silent with either lasts until that heartbeat.
    private static final String RESTARTING = """
            update heartbeat set restarting = true where ctid = any (array(
              select h.ctid from heartbeat h where h.ctid = any (array(
                select ctid from heartbeat where fleet = $1 and seen_ms > 0 and not restarting
                  and seen_ms <= (select case when $2 < resumed_ms then 0 else $2 end from observation)
                order by seen_ms limit $3)) and %s
              for update skip locked))""".formatted(MAY_RESTART);

    private static final String BACK = """
            select h.machine, n.seq, true from heartbeat h
              cross join lateral (select seq from node where fleet = $1 and machine = h.machine offset 0) n
            where h.fleet = $1 and h.back and h.seen_ms > $2
            order by h.machine limit $3""";

    /// Who is heard of meanwhile is back, too.
    private static final String DOWN = """
            update heartbeat set back = seen_ms > $3, seen_ms = case when seen_ms > $3 then seen_ms else -abs(seen_ms) end,
              awaited = false
            where fleet = $1 and machine = any($2)""";

    private static final String UP =
            "update heartbeat set back = false, awaited = false where fleet = $1 and machine = any($2)";

    /// Whether heartbeat `h` is recent, and was received after the latest outage.
    private static final String FRESH = "(h.seen_ms > $3 and h.seen_ms >= (select since_ms from observation))";

    private static final String UNHEARD =
            "select machine from heartbeat h where fleet = $1 and machine = any($2) and not " + FRESH;

    /// A heartbeat that was waited for counts from the round that wakes the unit for it.
    private static final String UNCONFIRMED = "select machine from heartbeat h where fleet = $1 and machine = any($2)"
            + " and (not " + FRESH + " or h.awaited and machine <> all($4::int[]))";

    private static final String AWAIT = "update heartbeat h set awaited = true, back = back or " + FRESH
            + " where fleet = $1 and machine = any($2) and (seen_ms <> 0 or not awaited)";
    private static final String WAKE = """
            update unit set due = least(due, $3) where fleet = $1 and command is null and unit = any (array(
              select (select unit from machine where fleet = $1 and machine = h.machine) from heartbeat h
              where h.fleet = $1 and h.machine = any($2) and h.awaited))""";

    private Heartbeats() {}

    /// A machine that has never been seen has the time 0, so it is neither up nor down.
    public static void registered(Transaction transaction, int fleet, Collection<Integer> machines) {
        if (!machines.isEmpty()) {
            transaction.write(REGISTERED, fleet, machines.toArray(Integer[]::new));
        }
    }

    /// Notes a time and a sequence number for each machine, in order of machine. Returns how many were new.
    static int seen(Transaction transaction, int fleet, Integer[] machines, Long[] seenMs, Integer[] seqs) {
        return transaction.rows(SEEN, fleet, machines, seenMs, seqs).rowCount();
    }

    /// They said that they go, in the reports with these numbers: they are down until they are heard of again.
    public static void signedOff(
            Transaction transaction, Integer[] fleets, Integer[] machines, Integer[] seqs, Instant real) {
        transaction.write(SIGNED_OFF, fleets, machines, seqs, real.toEpochMilli());
    }

    /// Machines that were observed to be silent for too long, and those that were heard of again since they were down
    /// or awaited.
    public static Found changed(Transaction transaction, LiveFleet fleet, Instant real) {
        if (fleet.heartbeatSeconds() == null) {
            return Found.NOTHING;
        }
        Supplier<Observation> observed = Observation.read(transaction);
        List<Change> back =
                transaction.list(BACK, Heartbeats::change, fleet.number(), fleet.silentBefore(real), CHANGES_MAX);
        Observation observation = observed.get();
        List<Change> silent = transaction.list(
                SILENT,
                Heartbeats::change,
                fleet.number(),
                observation.downBefore(fleet, real),
                CHANGES_MAX,
                observation.overdueBefore(fleet, real));
        return new Found(
                Stream.concat(back.stream(), silent.stream()).toList(),
                back.size() == CHANGES_MAX || silent.size() == CHANGES_MAX,
                observation.isListening());
    }

    /// Those of some machines that are silent or have not been seen since an outage, whether or not a leader has
    /// noticed.
    public static Supplier<List<Integer>> silent(
            Transaction transaction, LiveFleet fleet, Integer[] machines, Instant real) {
        return fleet.heartbeatSeconds() == null
                ? List::of
                : transaction.ask(
                        UNHEARD, row -> row.getInteger(0), fleet.number(), machines, fleet.silentBefore(real));
    }

    /// The same for a round that has found these changes.
    public static List<Integer> unconfirmed(
            Transaction transaction, LiveFleet fleet, Integer[] machines, List<Change> changes, Instant real) {
        return fleet.heartbeatSeconds() == null
                ? List.of()
                : transaction.list(
                        UNCONFIRMED,
                        row -> row.getInteger(0),
                        fleet.number(),
                        machines,
                        fleet.silentBefore(real),
                        machines(changes, true));
    }

    /// The next heartbeat of each of these machines is found as a change.
    public static void await(Transaction transaction, LiveFleet fleet, Collection<Integer> machines, Instant real) {
        if (!machines.isEmpty()) {
            transaction.write(
                    AWAIT,
                    fleet.number(),
                    machines.stream().sorted().toArray(Integer[]::new),
                    fleet.silentBefore(real));
        }
    }

    /// Makes the units due that have waited for one of the machines that were heard of.
    public static void wakeAwaiting(Transaction transaction, LiveFleet fleet, List<Change> changes, long minute) {
        Integer[] up = machines(changes, true);
        if (up.length > 0) {
            transaction.write(WAKE, fleet.number(), up, (int) minute);
        }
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
        if (fleet.heartbeatSeconds() != null) {
            transaction.write(RESTARTING, fleet.number(), fleet.lateBefore(real), CHANGES_MAX);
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
