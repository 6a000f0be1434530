package io.hotfleet.planner.registry;

import io.hotfleet.planner.state.FleetTransaction;
import io.hotfleet.planner.topology.RegisteredCluster;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;

/// Changes one registered cluster.
@NullMarked
public record ClusterEdit(FleetTransaction in) {
    /// Does nothing if the fleet has no such cluster, or the edit changes nothing.
    public void apply(String cluster, UnaryOperator<RegisteredCluster> edit) {
        for (RegisteredCluster before : in.members().clusters(List.of(cluster))) {
            RegisteredCluster after = edit.apply(before);
            if (!after.equals(before)) {
                Membership membership =
                        new Membership(in.model().plan(), in.members().extent(), List.of(before));
                membership.change(after);
                membership.save(in.members(), in.holds());
            }
        }
    }
}
