package io.hotfleet.console.decision;

import io.hotfleet.api.FleetMap;
import io.hotfleet.api.RolloutView;
import io.hotfleet.planner.month.DecisionOption;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A [DecisionOption] with the rollouts that it names.
///
/// @param covered the rollouts of other products that continue with it
/// @param left those that do not
public record Option(DecisionOption offered, List<RolloutView> covered, List<Left> left) {

    public record Left(RolloutView rollout, DecisionOption.Reason reason) {}

    static Option of(DecisionOption offered, FleetMap map) {
        return new Option(
                offered,
                offered.covered().stream()
                        .flatMap(id -> Decision.find(id, map).stream())
                        .toList(),
                offered.left().stream()
                        .flatMap(one ->
                                Decision.find(one.rollout(), map)
                                        .map(rollout -> new Left(rollout, one.reason()))
                                        .stream())
                        .toList());
    }

    public DecisionOption.Choice choice() {
        return offered.choice();
    }

    public @Nullable String kb() {
        return offered.kb();
    }

    /// The last segment of its address.
    public String segment() {
        return choice().word();
    }

    public boolean needsAction() {
        return !offered.steps().isEmpty();
    }
}
