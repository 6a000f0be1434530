package io.hotfleet.patch.rollout;

import io.hotfleet.patch.fleet.LiveFleetTables;
import io.hotfleet.planner.state.LiveFleet;
import io.hotfleet.postgres.Sql;
import io.hotfleet.postgres.Transaction;
import io.hotfleet.rest.FleetId;
import io.vertx.sqlclient.Row;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Whether a round of a live fleet could have anything to do. One statement reads this for all fleets, from indexes.
///
/// A change under the fleet's lock is covered by `fleet.changes`. Any other input of a round, and any deadline in real
/// time, has to be added here; otherwise it takes effect only in the fleet's next minute.
///
/// @param revision differs after a change of the fleet, the catalogue or the blocks, and in each minute of a fast clock
/// @param minute of the fleet's clock
/// @param hasWork whether something is waiting for a round: a report, a step's answer, a due unit, a late heartbeat
///     or an expiry
/// @param awaitsHeartbeats whether a machine that counts as up has no fresh heartbeat, as after an outage of this
///     service. A ring may wait for that heartbeat, whose arrival leaves no work.
@NullMarked
record FleetActivity(FleetId id, String revision, long minute, int units, boolean hasWork, boolean awaitsHeartbeats) {
    /// An expired slot stays until its machine has been seen, so it belongs to the revision. A simulated machine is
    /// never down for its silence, and a scenario's work belongs to its steps, so a round would not end either.
    private static final String ALL = """
            select l.fleet, l.real_ms, l.fleet_ms, l.factor, l.heartbeat_seconds, l.reboot_timeout_seconds, f.id, f.clock,
              concat_ws(' ', f.fleet, f.changes, f.version, f.topology, f.entitlements, h.awaited,
                (select version from catalogue_version),
                (select md5(string_agg(kb, ' ' order by kb)) from release_block),
                (select sum(1 + coalesce((
                    select h.seen_ms from machine m join heartbeat h using (fleet, machine)
                    where m.fleet = s.fleet and m.name = s.machine), 0))
                  from slot s where s.fleet = l.fleet and s.until <= $1)),
              (select min(due) from unit_due where fleet = l.fleet and l.steps_until is null),
              l.steps_until is null and (
                exists (select from pending_report where fleet = l.fleet offset 0)
                or exists (select from step_run
                  where fleet = l.fleet and state = 'OFFERED' and before_result is not null offset 0)
                or exists (select from restored_machine where fleet = l.fleet and reported offset 0)
                or exists (select from hold where fleet = l.fleet
                  and until <= to_timestamp((l.fleet_ms + ($2::bigint - l.real_ms) * l.factor) / 1000) offset 0)
                or coalesce(l.alert_heartbeat_due <= $1, false)
                or l.heartbeat_seconds is not null
                  and (h.late and not l.simulated or exists (select from heartbeat where fleet = l.fleet and back offset 0))),
              f.units, h.awaited
            from live_fleet l join fleet f using (fleet)
            cross join lateral (
              select coalesce(oldest <= $2 - l.heartbeat_seconds * 1000::bigint, false) as late,
                coalesce(oldest <= greatest($2 - l.heartbeat_seconds * 1000::bigint, (select since_ms - 1 from observation)), false)
                  as awaited
              from (select min(seen_ms) as oldest from heartbeat
                where fleet = l.fleet and seen_ms > 0 and l.heartbeat_seconds is not null offset 0) o) h""";

    static List<FleetActivity> ofAll(Transaction transaction, Instant real) {
        return transaction.list(ALL, row -> of(row, real), Sql.time(real), real.toEpochMilli());
    }

    private static FleetActivity of(Row row, Instant real) {
        LiveFleet live = LiveFleetTables.fleet(row);
        long minute = live.minute(real, row.getInteger(7));
        Integer due = row.getInteger(9);
        return new FleetActivity(
                new FleetId(row.getString(6)),
                live.clock().factor() > 1 ? row.getString(8) + " " + minute : row.getString(8),
                minute,
                row.getInteger(11),
                row.getBoolean(10) || (due != null && due <= minute),
                row.getBoolean(12));
    }
}
