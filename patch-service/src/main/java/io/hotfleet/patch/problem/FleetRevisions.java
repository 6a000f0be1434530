package io.hotfleet.patch.problem;

import io.hotfleet.patch.fleet.LiveFleetTables;
import io.hotfleet.patch.rollout.ChangedUnits;
import io.hotfleet.postgres.Database;
import io.hotfleet.postgres.Sql;
import io.hotfleet.rest.FleetId;
import io.vertx.sqlclient.Row;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/// Shows the leader's jobs which fleets they need not read again, with one statement for any number of fleets.
///
/// A fleet's machine states and problems stay the same while its revision does. The revision changes with each round
/// in which something happens, with each report and change under the fleet's lock, and in each minute of the fleet's
/// clock. Any other input of a problem, and any deadline in real time, has to be added here; otherwise the stored list
/// and the messages show it only in the fleet's next minute.
@Singleton
public final class FleetRevisions {
    /// The conditions on `agent_status` are those of its partial indexes.
    private static final String READ = """
            select f.id, l.real_ms, l.fleet_ms, l.factor,
              concat_ws(' ', f.fleet, f.changes, f.version,
                (select version from catalogue_version),
                (select clock from unscheduled_fleet where fleet = f.fleet and clock = f.clock),
                (select sum(reports) from report_tally where fleet = f.fleet),
                (select count(*) from unknown_release where fleet = f.fleet and not looked_up and noticed >= $2),
                (select string_agg(t.xmin::text || exists (
                    select from delivery where fleet = t.fleet and webhook = t.webhook and state = 'DEAD' offset 0), ' ')
                  from message_target t where t.fleet = f.fleet)),
              f.machines > $4
                or exists (select from agent_status where fleet = f.fleet and (troubled or cloned_at > $3) offset 0)
                or exists (select from agent_status where fleet = f.fleet and status ~ '"failed":[1-9]' offset 0),
              f.clock
            from unnest($1::text[]) wanted (id)
            cross join lateral (select * from fleet where id = wanted.id offset 0) f
            cross join lateral (select * from live_fleet where fleet = f.fleet offset 0) l""";

    private static final Duration ROUND_AWAITED = Duration.ofSeconds(30);

    private final Database database;
    private final ChangedUnits changes;
    private final ServerProblems server;
    private final ServiceProblems service;
    private final Clock clock;
    private final AtomicLong calls = new AtomicLong();

    FleetRevisions(
            Database database, ChangedUnits changes, ServerProblems server, ServiceProblems service, Clock clock) {
        this.database = database;
        this.changes = changes;
        this.server = server;
        this.service = service;
        this.clock = clock;
    }

    /// Only equality has a meaning.
    public record Revision(List<Object> parts) {}

    /// Call it before the fleets are read, so that a change in between causes another reading. A fleet that no longer
    /// exists is omitted.
    ///
    /// Two kinds of fleet get a new revision from every call: one that is too large to be read at once, and one
    /// with a troubled agent, whose problems depend on real time.
    public Map<FleetId, Revision> of(Collection<FleetId> fleets) {
        if (fleets.isEmpty()) {
            return Map.of();
        }
        Instant real = clock.instant();
        long call = calls.incrementAndGet();
        return database.snapshotByKeys(sql -> {
            // The list of a fleet whose clock stands still has to be confirmed too.
            List<Object> shared = List.of(
                    server.current(sql),
                    service.ofDisk(),
                    real.getEpochSecond() / ProblemLists.CONFIRMED_EVERY.toSeconds());
            Map<FleetId, Revision> revisions = new HashMap<>();
            for (Row row : sql.rows(
                    READ,
                    fleets.stream().map(FleetId::value).toArray(String[]::new),
                    Sql.time(real.minus(UnknownReleaseProblems.IMPORT_AWAITED)),
                    Sql.time(real.minus(AgentProblems.CLONE_GONE)),
                    ProblemLists.DERIVED_MACHINES_MAX)) {
                FleetId id = new FleetId(row.getString(0));
                // A minute counts from its first round, so that the fleet is read once, with that round's results.
                // Time passes here even if the rounds fail.
                long minute = Math.max(
                        row.getInteger(6), LiveFleetTables.clock(row, 1).minute(real.minus(ROUND_AWAITED)) + 1);
                revisions.put(
                        id,
                        new Revision(List.of(
                                shared, row.getString(4), minute, changes.rounds(id), row.getBoolean(5) ? call : 0L)));
            }
            return revisions;
        });
    }
}
