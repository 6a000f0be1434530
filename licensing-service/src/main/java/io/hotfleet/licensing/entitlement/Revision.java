package io.hotfleet.licensing.entitlement;

import io.hotfleet.licensing.fleet.Fleet;
import io.hotfleet.postgres.Sql;
import io.smallrye.mutiny.Uni;
import io.vertx.mutiny.sqlclient.SqlClient;
import java.time.Instant;
import org.jspecify.annotations.NullMarked;

/// Lets a caller find out whether to fetch a fleet's entitlements again, without reading any machine.
///
/// @param revision opaque; changes whenever the entitlement of any machine may have changed
/// @param issuedAt of a list that is signed now, as is `validUntil`
@NullMarked
record Revision(String revision, Instant issuedAt, Instant validUntil) {
    /// Facts change by a write (the stamps) or when a span begins, such as that of a licence that was on its way.
    private static final String DIGEST = """
            select encode(sha256(convert_to(coalesce(string_agg(
                y.stamp::text || (select count(*) from unnest(t.since) since where since <= $2), ',' order by y.stamp),
              ''), 'UTF8')), 'hex')
            from machine_tally y join timeline t on t.fleet = y.fleet and t.id = y.timeline where y.fleet = $1""";

    static Uni<Revision> of(SqlClient client, Fleet fleet, Instant issuedAt, Instant validUntil) {
        return Sql.list(client, row -> row.getString(0), DIGEST, fleet.id().value(), Sql.time(issuedAt))
                .map(digest -> new Revision(digest.getFirst(), issuedAt, validUntil));
    }
}
