package io.hotfleet.patch.fleet.renewal;

import io.hotfleet.domain.time.Minutes;
import io.hotfleet.patch.fleet.LiveTransaction;
import io.hotfleet.patch.fleet.renewal.RenewalTables.Renewal;
import io.vertx.sqlclient.Row;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Whether a live fleet's entitlements are being renewed, and which machines have none that can be used.
///
/// @param detail the cause and the remedy, where something is wrong
/// @param renewedAt real time of the latest complete fetch
/// @param validUntil fleet time at which the entitlements of that fetch begin to expire
/// @param missing machines without an entitlement for the present
/// @param expired machines whose entitlement has expired
/// @param unknownFacts machines that fail no gate, but for which facts are unknown
/// @param examples the first 20 names of the machines in these three counts
public record RenewalStatus(
        RenewalState state,
        @Nullable String detail,
        @Nullable Instant renewedAt,
        @Nullable Instant validUntil,
        long missing,
        long expired,
        long unknownFacts,
        List<String> examples) {
    private static final String WITHOUT = """
            select count(*) filter (where e.valid_until is null), count(*) filter (where e.valid_until <= $2),
              count(*) filter (where e.valid_until > $2), coalesce((array_agg(m.name order by m.name))[:20], '{}')
            from machine m left join (
              select distinct on (machine) machine, valid_until, unknown from entitlement
              where fleet = $1 and valid_from <= $2 order by machine, valid_from desc) e using (machine)
            where m.fleet = $1 and (e.valid_until is null or e.valid_until <= $2 or e.unknown)""";

    /// Reads all machines.
    public static RenewalStatus of(LiveTransaction in) {
        if (!in.fleets().plan(in.sql(), in.row()).definition().strategy().hotpatches()) {
            return new RenewalStatus(RenewalState.NOT_NEEDED, null, null, null, 0, 0, 0, List.of());
        }
        Renewal renewal = RenewalTables.find(in.sql(), in.fleet()).orElseThrow();
        Row row =
                in.sql().rows(WITHOUT, in.fleet(), (int) in.minute()).iterator().next();
        List<String> examples = List.of(row.getArrayOfStrings(3));
        Fetched fetched = renewal.fetched();
        RenewalState state = renewal.state();
        if (state == RenewalState.CURRENT && fetched != null && !examples.isEmpty()) {
            state = fetched.topology() == renewal.topology() ? RenewalState.INCOMPLETE : RenewalState.PENDING;
        }
        return new RenewalStatus(
                state,
                state == RenewalState.INCOMPLETE ? remedy(row.getLong(0) + row.getLong(1) > 0) : renewal.detail(),
                fetched == null ? null : fetched.ended(),
                fetched == null ? null : Minutes.instant(fetched.validUntil()),
                row.getLong(0),
                row.getLong(1),
                row.getLong(2),
                examples);
    }

    public long machinesWithoutEntitlement() {
        return missing + expired + unknownFacts;
    }

    private static String remedy(boolean lacking) {
        return lacking
                ? "licensing-service has no current entitlement for some machines. Register them there under the same"
                        + " names, and check that the fleet has the same clock in both services."
                : "Facts of some machines are unknown. Add them in licensing-service.";
    }
}
