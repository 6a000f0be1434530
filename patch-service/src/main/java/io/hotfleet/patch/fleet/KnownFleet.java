package io.hotfleet.patch.fleet;

import io.hotfleet.patch.packaging.PackageDigests;
import io.hotfleet.planner.entitlement.Entitlements;
import io.hotfleet.planner.policy.FleetPlan;
import io.hotfleet.planner.topology.FleetModel;
import io.hotfleet.planner.topology.Topology;

/// What no report changes, of one fleet.
///
/// @param edits how often people have changed what it was told
/// @param digests what the offers of its hotpatches carry
public record KnownFleet(
        FleetPlan plan, int edits, Topology topology, Entitlements entitlements, PackageDigests digests) {

    public FleetModel model() {
        return new FleetModel(plan, topology, entitlements);
    }
}
