package io.hotfleet.patch.entitlement;

/// A list of entitlements is not one that licensing-service has signed for the fleet.
final class EntitlementRefused extends RuntimeException {
    private static final long serialVersionUID = 1L;

    EntitlementRefused(String what) {
        super("The entitlement list was rejected: " + what);
    }
}
