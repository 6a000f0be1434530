package io.hotfleet.planner.state;

import io.hotfleet.planner.machine.Marks;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.unit.UnitSnapshot;
import io.hotfleet.planner.unit.UnitSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;

/// The units of a [WorkingSet], and beside them those that are only read. These are neither decided nor counted again.
@NullMarked
public final class NearbyUnits implements UnitSource {
    private final LiveContext in;
    private final WorkingSet inHand;
    private final WorkingSet others;

    public NearbyUnits(LiveContext in, WorkingSet inHand) {
        this.in = in;
        this.inHand = inHand;
        this.others = new WorkingSet(in.state(), in.topology());
    }

    @Override
    public UnitSnapshot unit(int number) {
        return (inHand.has(number) ? inHand : others).unit(number);
    }

    @Override
    public void prefetch(Collection<Integer> numbers) {
        List<Integer> missing = new ArrayList<>();
        for (Integer number : numbers) {
            if (!inHand.has(number) && !others.has(number)) {
                missing.add(number);
            }
        }
        if (!missing.isEmpty()) {
            others.prefetch(missing);
        }
    }

    /// Changes the marks of some machines at once, and takes their units in hand. Each change is applied to the locked
    /// row, so that a report which has arrived meanwhile is kept.
    public void changeMarks(SortedMap<Integer, UnaryOperator<Marks>> changes) {
        if (changes.isEmpty()) {
            return;
        }
        inHand.prefetch(
                changes.keySet().stream().map(in.topology()::unitNumberOf).toList());
        List<LiveState.NodeChange> written = new ArrayList<>();
        in.state().lockNodes(List.copyOf(changes.keySet())).forEach((machine, locked) -> {
            UnaryOperator<Marks> change = Objects.requireNonNull(changes.get(machine));
            written.add(new LiveState.NodeChange(locked, locked.with(change.apply(locked.marks()))));
            UnitSnapshot unit = inHand.ofMachine(machine);
            Node now = unit.node(machine).with(change.apply(unit.node(machine).marks()));
            // An open command may have to be withdrawn.
            long due = unit.state().open() == null ? now.marks().nextChange(in.minute()) : in.minute();
            inHand.put(unit.with(now).due(Math.min(unit.state().due(), due)));
        });
        in.state().saveNodes(written);
    }
}
