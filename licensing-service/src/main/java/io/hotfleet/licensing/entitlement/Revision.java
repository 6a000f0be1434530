package io.hotfleet.licensing.entitlement;

import io.hotfleet.licensing.entitlement.EntitlementResource.Validity;
import io.hotfleet.licensing.fleet.Fleet;
import io.hotfleet.postgres.Sql;
import io.smallrye.mutiny.Uni;
import io.vertx.mutiny.sqlclient.SqlClient;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/// Lets a caller find out whether to fetch a fleet's entitlements again, without reading any machine.
///
/// @param revision opaque; changes whenever the entitlement of any machine may have changed
/// @param issuedAt of a list that is signed now, as is `validUntil`
@NullMarked
record Revision(String revision, Instant issuedAt, Instant validUntil) {
    /// Facts change by a write (the stamps) or when a span begins, such as that of a licence that was on its way.
    private static final String DIGESTS = """
            select (
              select encode(sha256(convert_to(coalesce(string_agg(
                  y.stamp::text || (select count(*) from unnest(t.since) since where since <= f.at), ',' order by y.stamp),
                ''), 'UTF8')), 'hex')
              from machine_tally y join timeline t on t.fleet = y.fleet and t.id = y.timeline where y.fleet = f.id)
            from unnest($1::text[], $2::timestamptz[]) with ordinality f (id, at, place) order by place""";

    /// The revision of each fleet, in the same order, with one statement.
    static Uni<List<Revision>> of(SqlClient client, List<Fleet> fleets, Validity validity) {
        List<Instant> issued =
                fleets.stream().map(fleet -> fleet.start(validity.clock())).toList();
        List<Instant> until = fleets.stream().map(validity::until).toList();
        return Sql.list(
                        client,
                        row -> row.getString(0),
                        DIGESTS,
                        fleets.stream().map(fleet -> fleet.id().value()).toArray(String[]::new),
                        issued.stream().map(Sql::time).toArray(OffsetDateTime[]::new))
                .map(digests -> IntStream.range(0, fleets.size())
                        .mapToObj(i -> new Revision(digests.get(i), issued.get(i), until.get(i)))
                        .toList());
    }
}
