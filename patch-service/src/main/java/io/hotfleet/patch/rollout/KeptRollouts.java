package io.hotfleet.patch.rollout;

import io.hotfleet.api.RolloutView;
import io.hotfleet.patch.fleet.LiveTransaction;
import io.hotfleet.planner.policy.FleetPlan;
import io.hotfleet.planner.rollout.Rollout;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Rollouts with the counts of the leader's last round. No machine is read.
@NullMarked
public final class KeptRollouts {
    private KeptRollouts() {}

    /// Leaves out a rollout that has never been counted.
    public static List<RolloutView> views(LiveTransaction in, FleetPlan plan, List<Rollout> rollouts) {
        RolloutTables tables = new RolloutTables(in.sql(), in.fleet());
        return rollouts.stream()
                .flatMap(rollout -> tables
                        .kept(rollout.key().id())
                        .map(kept -> RolloutViews.of(
                                in.row().id(),
                                rollout,
                                kept,
                                plan,
                                DecisionTables.latest(
                                        in.sql(), in.fleet(), rollout.key().id()),
                                in.minute()))
                        .stream())
                .toList();
    }
}
