package io.hotfleet.planner.round;

import io.hotfleet.planner.progress.RolloutCount;
import io.hotfleet.planner.progress.RolloutCounts;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.planner.unit.Unit;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/// Wakes the units that a change of one rollout can affect: those of its product, and those of any product that are
/// held or have a command. Related units follow, because they are decided together.
@NullMarked
record ProductUnits(LiveContext in, RolloutCounts counts, Rollout rollout) {
    void wakeAll() {
        wake(unit -> true, unit -> true);
    }

    /// Of the untroubled units, it wakes only some of those that have a machine without the rollout's update.
    void wakeLacking(Predicate<Unit> concerned) {
        RolloutCount count = counts.of(rollout);
        wake(unit -> true, number -> {
            Unit unit = in.topology().unit(number);
            return count.done(number) < unit.members().size() && concerned.test(unit);
        });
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
                                || (topology.unit(unit).hasProduct(product)
                                        && (counts.isTroubled(unit) || untroubled.test(unit)))))
                .toArray();
        in.state().restraints().wakeUnits(units, in.minute());
    }
}
