package io.hotfleet.planner.round;

import io.hotfleet.planner.machine.Marks;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.state.LiveState;
import io.hotfleet.planner.state.WorkingSet;
import io.hotfleet.planner.unit.UnitSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// Collects the marks that a round changes, and writes them to the store and to the units in hand.
@NullMarked
final class MarkChanges {
    private final LiveContext in;
    private final WorkingSet units;
    private final Map<Integer, Marks> changed = new TreeMap<>();

    MarkChanges(LiveContext in, WorkingSet units) {
        this.in = in;
        this.units = units;
    }

    void put(Node node, Marks now) {
        if (!now.equals(node.marks())) {
            changed.put(node.machine(), now);
        }
    }

    /// Returns whether any were written. A machine that has reported meanwhile comes back in the next round.
    boolean save() {
        if (changed.isEmpty()) {
            return false;
        }
        List<LiveState.NodeChange> changes = new ArrayList<>();
        in.state().lockNodes(List.copyOf(changed.keySet())).forEach((machine, locked) -> {
            UnitSnapshot unit = units.ofMachine(machine);
            if (locked.marks().entries().equals(unit.node(machine).marks().entries())
                    && locked.seq() == unit.node(machine).seq()) {
                Node now = locked.with(Objects.requireNonNull(changed.get(machine)));
                changes.add(new LiveState.NodeChange(locked, now));
                units.put(unit.with(now));
            }
        });
        in.state().saveNodes(changes);
        return !changes.isEmpty();
    }
}
