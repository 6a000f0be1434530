package io.hotfleet.patch.fleet.renewal;

import io.hotfleet.domain.time.Minutes;
import io.hotfleet.patch.entitlement.LicensingApi.Revision;
import java.time.Instant;

/// The latest complete fetch of a fleet's entitlements.
///
/// @param revision licensing-service's, when the fetch began
/// @param topology the fleet's count of changes to its machines, when the fetch began
/// @param validUntil the fleet minute in which the first of the fetched entitlements expires
/// @param ended real time
record Fetched(String revision, int topology, long validUntil, Instant ended) {
    /// Lists are extended after a quarter of their validity, so that they outlast an outage of three quarters of it.
    private static final double LEFT_WHEN_EXTENDED = 0.75;

    boolean isOutdated(Revision offered, int topologyNow) {
        return !revision.equals(offered.revision()) || topology != topologyNow;
    }

    /// Whether every entitlement needs the expiry that is offered now. That is also so if the offer is shorter, as
    /// after a fast clock was slowed down.
    boolean needsNewExpiry(Revision offered, long minute) {
        long until = Minutes.of(offered.validUntil());
        long validity = until - Minutes.of(offered.issuedAt());
        return until < validUntil || (until > validUntil && validUntil - minute <= validity * LEFT_WHEN_EXTENDED);
    }
}
