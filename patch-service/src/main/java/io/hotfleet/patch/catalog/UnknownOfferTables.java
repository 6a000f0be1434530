package io.hotfleet.patch.catalog;

import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.fleet.SourceUpdate;
import io.hotfleet.postgres.Sql;
import io.hotfleet.postgres.Transaction;
import io.vertx.sqlclient.Row;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// The offered security updates that were neither releases nor neutral updates when they were first reported.
@NullMarked
public record UnknownOfferTables(Transaction sql) {
    private static final int PER_FLEET_MAX = 100;
    private static final Duration KEPT = Duration.ofDays(60);

    private static final String FORGET = "delete from unknown_release where fleet = $1 and noticed < $2";
    private static final String ADD = """
            insert into unknown_release (fleet, kb, product, title, since, noticed)
            select $1, $2, $3, $4, $5, $6 where (select count(*) from unknown_release where fleet = $1) < $7
            on conflict do nothing""";
    private static final String READ = """
            select fleet, (select id from fleet f where f.fleet = u.fleet), kb, product, title, since, noticed, looked_up
            from unknown_release u""";
    private static final String MACHINES = """
            select m.name from offered_update o cross join lateral (
              select name, product from machine where fleet = $1 and machine = o.machine offset 0) m
            where o.fleet = $1 and o.kb = $2 and o.cumulative and o.gone is null and not o.hidden and m.product = $3
            order by m.name""";

    /// @param since the minute of the fleet's time in which it was first reported
    /// @param noticed the same in real time
    /// @param lookedUp whether a scheduled import has run since then
    public record UnknownOffer(
            int fleet,
            String fleetId,
            String kb,
            String product,
            String title,
            long since,
            Instant noticed,
            boolean lookedUp) {
        public boolean isStillUnknown(Catalogue catalogue) {
            return catalogue.find(product, kb).isEmpty()
                    && catalogue.otherUpdate(kb).isEmpty();
        }
    }

    public void note(int fleet, long minute, Instant real, String product, List<SourceUpdate> unknown) {
        for (SourceUpdate update : unknown) {
            sql.write(FORGET, fleet, Sql.time(real.minus(KEPT)));
            sql.write(ADD, fleet, update.kb(), product, update.title(), (int) minute, Sql.time(real), (long)
                    PER_FLEET_MAX);
        }
    }

    /// The earliest first.
    public List<UnknownOffer> ofAllFleets() {
        return sql.list(READ + " order by since, fleet, product", UnknownOfferTables::offer);
    }

    public List<UnknownOffer> of(int fleet) {
        return sql.list(READ + " where fleet = $1 order by since, product", UnknownOfferTables::offer, fleet);
    }

    /// The names of the machines whose last search has found it.
    public List<String> machines(UnknownOffer offer) {
        return sql.list(MACHINES, row -> row.getString(0), offer.fleet(), offer.kb(), offer.product());
    }

    /// @param began when the import began
    public void markLookedUp(Instant began) {
        sql.write("update unknown_release set looked_up = true where not looked_up and noticed <= $1", Sql.time(began));
    }

    private static UnknownOffer offer(Row row) {
        return new UnknownOffer(
                row.getInteger(0),
                row.getString(1),
                row.getString(2),
                row.getString(3),
                row.getString(4),
                row.getInteger(5),
                Sql.instant(row, 6),
                row.getBoolean(7));
    }
}
