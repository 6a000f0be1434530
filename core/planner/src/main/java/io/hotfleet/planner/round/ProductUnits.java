package io.hotfleet.planner.round;

import io.hotfleet.planner.progress.RolloutCounts;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.topology.Topology;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/// Wakes the units that a change of one rollout can affect: those of its product, and those of any product that are
/// held or have a command. Related units follow, because they are decided together.
@NullMarked
record ProductUnits(LiveContext in, RolloutCounts counts, Rollout rollout) {
    void wakeAll() {
        wake(unit -> true, unit -> true);
    }

    /// @param scope the units that may be woken
    /// @param untroubled which of the product's units in that scope wake even without trouble
    void wake(IntPredicate scope, IntPredicate untroubled) {
        Topology topology = in.topology();
        String product = rollout.key().product();
        int[] units = IntStream.rangeClosed(1, topology.lastUnit())
                .filter(unit -> topology.hasUnit(unit)
                        && scope.test(unit)
                        && (counts.isHeldOrBusy(unit)
                                || ((untroubled.test(unit) || counts.isTroubled(unit))
                                        && topology.unit(unit).hasProduct(product))))
                .toArray();
        in.state().restraints().wakeUnits(units, in.minute());
    }
}
