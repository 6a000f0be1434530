package io.hotfleet.planner.restart;

import io.hotfleet.planner.cluster.Dependencies;
import io.hotfleet.planner.unit.UnitSnapshot;
import org.jspecify.annotations.NullMarked;

/// Which of two units goes first if they have to take turns. In any one minute, all units are in one order, so no two
/// wait for each other.
///
/// 1. One whose update lacks only its restart.
/// 2. One that has missed its last window, so that nobody is last for ever.
/// 3. A default pilot. Its partners compete with it only if no soak fits, but the rest of the fleet still waits for it.
/// 4. The one with the longer chain of machines that wait for it.
/// 5. See [RelatedMachines#BY_TURN]. Without an order in the policy, that already puts the second kind first.
@NullMarked
public record TurnOrder(Dependencies dependencies, Lateness lateness, boolean hasDefaultRings) {
    @FunctionalInterface
    public interface Lateness {
        /// Whether the unit lacks an update that it could have had in an earlier window.
        boolean hasMissedWindow(UnitSnapshot unit, long minute);
    }

    /// A unit that is at work, or has given a command back for trouble of its own, comes before nobody.
    boolean comesFirst(UnitSnapshot unit, UnitSnapshot rival, long minute) {
        return unit.state().open() == null
                && (unit.state().deferrals() == 0 || owesRestart(unit))
                && compare(unit, rival, minute) < 0;
    }

    private int compare(UnitSnapshot one, UnitSnapshot other, long minute) {
        int order = Boolean.compare(owesRestart(other), owesRestart(one));
        if (order == 0 && dependencies.hasOrder()) {
            order = Boolean.compare(lateness.hasMissedWindow(other, minute), lateness.hasMissedWindow(one, minute));
        }
        if (order == 0 && hasDefaultRings) {
            order = Integer.compare(one.unit().ring(), other.unit().ring());
        }
        if (order == 0) {
            order = Integer.compare(
                    dependencies.chainAfter(other.unit().number()),
                    dependencies.chainAfter(one.unit().number()));
        }
        return order == 0 ? RelatedMachines.BY_TURN.compare(one, other) : order;
    }

    private static boolean owesRestart(UnitSnapshot unit) {
        return unit.nodes().getFirst().marks().owesRestart();
    }
}
