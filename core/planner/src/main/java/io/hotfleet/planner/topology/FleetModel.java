package io.hotfleet.planner.topology;

import io.hotfleet.planner.entitlement.Entitlements;
import io.hotfleet.planner.policy.FleetPlan;
import org.jspecify.annotations.NullMarked;

/// The inputs of a fleet's decisions that no report changes.
@NullMarked
public record FleetModel(FleetPlan plan, Topology topology, Entitlements entitlements) {}
