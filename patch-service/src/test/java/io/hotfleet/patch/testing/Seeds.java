package io.hotfleet.patch.testing;

import io.hotfleet.patch.entitlement.Claims;
import io.hotfleet.patch.entitlement.EntitlementVerifier;
import io.hotfleet.patch.fleet.LiveFleets;
import io.hotfleet.patch.fleet.edit.EntitlementService;
import io.hotfleet.rest.FleetId;
import io.quarkus.arc.Arc;
import io.quarkus.arc.Unremovable;
import jakarta.inject.Singleton;
import java.util.List;

/// Stores what a fleet does not receive through the API.
@Singleton
@Unremovable
public record Seeds(LiveFleets live, EntitlementVerifier verifier, EntitlementService entitlements) {
    private static final String FIX = """
            update node n set fix = 1 from machine m
            where n.fleet = $1 and (m.fleet, m.machine) = (n.fleet, n.machine) and m.name = any($2) and n.fix = 0""";

    /// Signs the claims, and stores them as a renewal does.
    public static void entitle(String fleet, String claims) {
        Seeds seeds = Arc.container().instance(Seeds.class).get();
        Claims verified = seeds.verifier.verified(fleet, Signer.sign(claims));
        seeds.live.run(
                new FleetId(fleet), in -> seeds.entitlements.renew(in.sql(), in.row(), verified, Long.MAX_VALUE));
    }

    /// The machines need a restart for changed settings, as those of a rehearsal do. It wakes no unit.
    public static void requireFix(String fleet, List<String> machines) {
        Seeds seeds = Arc.container().instance(Seeds.class).get();
        seeds.live.run(new FleetId(fleet), in -> in.sql().write(FIX, in.fleet(), machines.toArray(String[]::new)));
    }
}
