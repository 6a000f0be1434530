package io.hotfleet.licensing.fleet;

import io.hotfleet.domain.time.FleetClock;
import io.hotfleet.postgres.Sql;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.PageRequest;
import io.smallrye.mutiny.Uni;
import io.vertx.mutiny.sqlclient.Pool;
import io.vertx.mutiny.sqlclient.Row;
import io.vertx.mutiny.sqlclient.SqlClient;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// A fleet and its time, read by SQL in the transaction of what is written or read with it: machines by the thousand.
@ApplicationScoped
public class FleetStore {
    private static final String SELECT = "select id, real_ms, fleet_ms, factor, simulated from fleet";
    private static final String FIND = SELECT + " where id = $1";
    private static final String LIVE = SELECT + " where id > $1 order by id limit $2";
    private static final String CREATE_LIVE =
            "insert into fleet (id, real_ms, fleet_ms, factor) values ($1, 0, 0, 1) on conflict do nothing";

    private static final String CREATE_SIMULATED = """
            insert into fleet (id, clock_at, real_ms, fleet_ms, factor, simulated) values ($1, $2, $3, $4, 1, true)
            on conflict do nothing""";

    private static final String FOLLOW =
            "update fleet set real_ms = $2, fleet_ms = $3, factor = $4, version = version + 1 where id = $1 and simulated";

    private final Pool pool;

    FleetStore(Pool pool) {
        this.pool = pool;
    }

    public Uni<Fleet> require(FleetId id) {
        return require(pool, id);
    }

    public Uni<Fleet> require(SqlClient client, FleetId id) {
        return Sql.list(client, FleetStore::fleet, FIND, id.value())
                .map(found -> found.stream().findFirst().orElseThrow(() -> new FleetNotFound(id)));
    }

    /// Creates a live fleet on the wall clock, unless a fleet has that name.
    public Uni<Void> createLive(SqlClient client, FleetId id) {
        return Sql.run(client, CREATE_LIVE, id.value()).replaceWithVoid();
    }

    /// Creates a simulated fleet whose clock shows `at` now, unless a fleet has that name.
    public Uni<Void> createSimulated(SqlClient client, FleetId id, Instant at, Instant real) {
        return Sql.run(client, CREATE_SIMULATED, id.value(), Sql.time(at), real.toEpochMilli(), at.toEpochMilli())
                .replaceWithVoid();
    }

    /// Sets the clock of a simulated fleet, and returns false for any other fleet.
    Uni<Boolean> follow(FleetId id, FleetClock clock) {
        return Sql.run(pool, FOLLOW, id.value(), clock.realMs(), clock.fleetMs(), clock.factor())
                .map(rows -> rows.rowCount() > 0);
    }

    public Uni<Void> removeIfSimulated(SqlClient client, FleetId id) {
        return Sql.run(client, "delete from fleet where id = $1 and simulated", id.value())
                .replaceWithVoid();
    }

    public Uni<Optional<Fleet>> find(SqlClient client, FleetId id) {
        return Sql.list(client, FleetStore::fleet, FIND, id.value())
                .map(found -> found.stream().findFirst());
    }

    /// A page of the fleets, and one more if there is another page.
    public Uni<List<Fleet>> live(SqlClient client, PageRequest paging) {
        return Sql.list(client, FleetStore::fleet, LIVE, paging.after(), paging.fetch());
    }

    /// Until the transaction ends, nobody else locks, edits or removes the fleet. Its machines can still be written.
    public Uni<Fleet> lock(SqlClient client, FleetId id) {
        return Sql.list(client, FleetStore::fleet, FIND + " for no key update", id.value())
                .map(found -> found.stream().findFirst().orElseThrow(() -> new FleetNotFound(id)));
    }

    private static Fleet fleet(Row row) {
        FleetClock clock = new FleetClock(row.getLong(1), row.getLong(2), row.getDouble(3));
        return new Fleet(new FleetId(row.getString(0)), clock, row.getBoolean(4));
    }
}
