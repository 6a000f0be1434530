package io.hotfleet.patch.fleet.renewal;

import io.hotfleet.domain.time.FleetClock;
import io.hotfleet.patch.fleet.LiveFleetTables;
import io.hotfleet.postgres.Sql;
import io.hotfleet.postgres.Transaction;
import io.hotfleet.rest.FleetId;
import io.vertx.sqlclient.Row;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The stored state of each live fleet's renewal. Only changes are written: a check that finds none writes nothing.
final class RenewalTables {
    private static final String SELECT = """
            select f.id, f.fleet, f.version, f.topology - f.reports, l.real_ms, l.fleet_ms, l.factor,
              r.state, r.detail, r.revision, r.topology, r.valid_until, r.renewed
            from fleet f join live_fleet l using (fleet)
              left join lateral (select * from entitlement_renewal where fleet = f.fleet offset 0) r on true""";
    private static final String PAGE =
            SELECT + " where f.fleet > $1 and l.steps_until is null order by f.fleet limit $2";
    private static final String ONE = SELECT + " where f.fleet = $1";

    private static final String STATE = """
            insert into entitlement_renewal (fleet, state, detail) values ($1, $2, $3)
            on conflict (fleet) do update set state = excluded.state, detail = excluded.detail""";
    private static final String FETCHED = """
            update entitlement_renewal set revision = $2, topology = $3, valid_until = $4, renewed = $5
            where fleet = $1""";

    private RenewalTables() {}

    /// @param edits how often the fleet's definition was edited
    /// @param fetched null before the first complete fetch
    record Renewal(
            FleetId id,
            int fleet,
            int edits,
            int topology,
            FleetClock clock,
            RenewalState state,
            @Nullable String detail,
            @Nullable Fetched fetched) {

        /// Whether machines are known to be waiting for a fetch: they are new, or their lists have expired.
        boolean isUrgent(Instant real) {
            return state == RenewalState.CURRENT
                    && fetched != null
                    && (fetched.topology() != topology || fetched.validUntil() <= clock.minute(real));
        }
    }

    /// In order of the fleets' numbers, and without scenarios, whose steps renew their entitlements.
    static List<Renewal> page(Transaction transaction, int after, int limit) {
        return transaction.list(PAGE, RenewalTables::renewal, after, limit);
    }

    static Optional<Renewal> find(Transaction transaction, int fleet) {
        return transaction.list(ONE, RenewalTables::renewal, fleet).stream().findFirst();
    }

    static void write(Transaction transaction, int fleet, RenewalState state, @Nullable String detail) {
        transaction.write(STATE, fleet, state.name(), detail);
    }

    static void write(Transaction transaction, int fleet, Fetched fetched) {
        write(transaction, fleet, RenewalState.CURRENT, null);
        transaction.write(
                FETCHED,
                fleet,
                fetched.revision(),
                fetched.topology(),
                (int) fetched.validUntil(),
                Sql.time(fetched.ended()));
    }

    private static Renewal renewal(Row row) {
        return new Renewal(
                new FleetId(row.getString(0)),
                row.getInteger(1),
                row.getInteger(2),
                row.getInteger(3),
                LiveFleetTables.clock(row, 4),
                row.getString(7) == null ? RenewalState.PENDING : RenewalState.valueOf(row.getString(7)),
                row.getString(8),
                row.getString(9) == null
                        ? null
                        : new Fetched(row.getString(9), row.getInteger(10), row.getInteger(11), Sql.instant(row, 12)));
    }
}
