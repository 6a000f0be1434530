package io.hotfleet.licensing.onboarding;

import io.hotfleet.access.Onboarding.UnverifiedMachine;
import io.hotfleet.domain.eligibility.Fact;
import io.hotfleet.postgres.Sql;
import io.hotfleet.rest.FleetId;
import io.hotfleet.windows.HostName;
import io.smallrye.mutiny.Uni;
import io.vertx.mutiny.sqlclient.Pool;
import io.vertx.mutiny.sqlclient.Row;
import io.vertx.mutiny.sqlclient.SqlClient;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The machines that a package's token has refused because the fleet lacks them.
@NullMarked
@Singleton
record UnverifiedMachines(Pool pool, Clock clock) {
    static final int KEPT_MAX = 200;
    static final Duration KEPT_FOR = Duration.ofDays(14);

    private static final String NOTE = """
            insert into unverified_machine (fleet, name, hardware_id, product, cluster, token, first_seen, last_seen)
            values ($1, $2, $3, $4, $5, $6, $7, $7)
            on conflict (fleet, name) do update
            set hardware_id = $3, product = $4, cluster = $5, token = $6, last_seen = $7""";
    private static final String TRIM = """
            delete from unverified_machine where fleet = $1 and name in (
                select name from unverified_machine where fleet = $1 order by last_seen desc, name offset $2)""";
    private static final String FORGET = """
            delete from unverified_machine where fleet = $1 and name = $2 returning token = $3 and hardware_id = $4""";

    /// Each machine comes with the fleet's names that may be its own.
    private static final String LIST = """
            select u.name, u.hardware_id, u.product, u.cluster, u.first_seen, u.last_seen,
                array_remove(array_agg(m.name), null)
            from unverified_machine u left join machine m on m.fleet = u.fleet
                and left(lower(split_part(m.name, '.', 1)), $3) = left(lower(split_part(u.name, '.', 1)), $3)
            where u.fleet = $1 and u.last_seen > $2 group by u.fleet, u.name order by u.name""";

    Uni<Void> note(SqlClient client, FleetId fleet, UUID token, Connection claim) {
        return Sql.run(
                        client,
                        NOTE,
                        fleet.value(),
                        claim.machine().value(),
                        claim.hardware().stored(),
                        claim.facts().get(Fact.PRODUCT),
                        claim.cluster(),
                        token,
                        Sql.time(clock.instant()))
                .call(() -> Sql.run(client, TRIM, fleet.value(), KEPT_MAX))
                .replaceWithVoid();
    }

    /// @return whether this token had refused this machine
    Uni<Boolean> forget(SqlClient client, FleetId fleet, UUID token, Connection claim) {
        return Sql.list(
                        client,
                        row -> row.getBoolean(0),
                        FORGET,
                        fleet.value(),
                        claim.machine().value(),
                        token,
                        claim.hardware().stored())
                .map(matches -> matches.contains(true));
    }

    /// Ordered by name.
    Uni<List<UnverifiedMachine>> list(FleetId fleet) {
        return Sql.list(
                        pool,
                        UnverifiedMachines::unlessAdded,
                        LIST,
                        fleet.value(),
                        Sql.time(clock.instant().minus(KEPT_FOR)),
                        HostName.NETBIOS_CHARS)
                .map(rows -> rows.stream().flatMap(Optional::stream).toList());
    }

    private static Optional<UnverifiedMachine> unlessAdded(Row row) {
        String name = row.getString(0);
        if (Stream.of(row.getArrayOfStrings(6)).anyMatch(member -> HostName.mayBeOne(member, name))) {
            return Optional.empty();
        }
        return Optional.of(new UnverifiedMachine(
                name,
                row.getString(1),
                row.getString(2),
                row.getString(3),
                row.getOffsetDateTime(4).toInstant(),
                row.getOffsetDateTime(5).toInstant()));
    }
}
