package io.hotfleet.planner.action;

import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.Marks;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.state.LiveState;
import io.hotfleet.planner.state.WorkingSet;
import io.hotfleet.planner.unit.UnitSnapshot;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Records whether a machine's agent carries out commands, and whether it has a reconnect script. The caller holds the
/// fleet's lock.
@NullMarked
public record AgentModes(LiveContext in) {
    public void record(int machine, boolean reportOnly) {
        record(machine, new Mark.ReportOnly(in.minute()), reportOnly);
    }

    public void recordReconnectScript(int machine, boolean hasScript) {
        record(machine, new Mark.ReconnectScript(), hasScript);
    }

    private void record(int machine, Mark mode, boolean applies) {
        Node before = in.state().lockNodes(List.of(machine)).get(machine);
        if (before == null || before.marks().entries().stream().anyMatch(mode::replaces) == applies) {
            return;
        }
        Marks marks = applies ? before.marks().with(mode) : before.marks().without(mode::replaces);
        in.state().saveNodes(List.of(new LiveState.NodeChange(before, before.with(marks))));
        WorkingSet units = new WorkingSet(in.state(), in.topology());
        UnitSnapshot unit = units.unit(in.topology().unitNumberOf(machine));
        if (unit.state().due() > in.minute()) {
            units.put(unit.due(in.minute()));
            units.save();
        }
    }
}
