package io.hotfleet.patch.fleet.renewal;

import io.hotfleet.patch.entitlement.LicensingApi.Revision;
import io.hotfleet.patch.fleet.renewal.RenewalTables.Renewal;
import io.quarkus.logging.Log;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jspecify.annotations.NullMarked;

/// Finds the fleets whose entitlements need no renewal, with one call for a thousand of them.
@NullMarked
@Singleton
final class UnchangedFleets {
    private static final int PAGES_MAX = 100;

    private final RevisionListApi licensing;
    private final Clock clock;

    UnchangedFleets(@RestClient RevisionListApi licensing, Clock clock) {
        this.licensing = licensing;
        this.clock = clock;
    }

    /// If the call fails, no fleet counts as unchanged.
    Predicate<Renewal> find() {
        Map<String, Revision> revisions = revisions();
        return fleet -> {
            Revision offered = revisions.get(fleet.id().value());
            Fetched fetched = fleet.fetched();
            return offered != null
                    && fetched != null
                    && !fetched.isOutdated(offered, fleet.topology())
                    && !fetched.needsNewExpiry(offered, fleet.clock().minute(clock.instant()));
        };
    }

    private Map<String, Revision> revisions() {
        Map<String, Revision> revisions = new HashMap<>();
        try {
            String after = null;
            for (int page = 0; page == 0 || (after != null && page < PAGES_MAX); page++) {
                RevisionListApi.Revisions found = licensing.page(after);
                found.items().forEach(item -> revisions.put(item.fleet(), item.entitlements()));
                after = found.next();
            }
        } catch (RuntimeException e) {
            Log.debug("Listing the revisions of entitlements failed, so each fleet is checked by itself", e);
        }
        return revisions;
    }
}
