package io.hotfleet.planner.action;

import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.MarkEnd;
import io.hotfleet.planner.machine.Marks;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.machine.OpenRequest;
import io.hotfleet.planner.restart.RestartSlot;
import io.hotfleet.planner.rollout.RolloutId;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.state.LiveState;
import io.hotfleet.planner.state.Withdrawals;
import io.hotfleet.planner.state.WorkingSet;
import io.hotfleet.planner.unit.UnitSnapshot;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Gives up on the commands of dead machines that an operator has accepted or skipped, so that their clusters go on.
///
/// The machine may come back and finish, so its command is withdrawn like any other: a late result is recorded, and a
/// fence keeps its peers from restarting meanwhile.
@NullMarked
record LostCommands(LiveContext in, RolloutId rollout) {

    /// Returns whether any of these machines had a lost command.
    boolean abandon(List<Integer> machines) {
        WorkingSet units = new WorkingSet(in.state(), in.topology());
        units.prefetch(
                machines.stream().map(in.topology()::unitNumberOf).distinct().toList());
        List<Integer> commanded = machines.stream()
                .filter(machine -> {
                    Command open = units.ofMachine(machine).state().open();
                    return open != null && open.machine() == machine;
                })
                .toList();
        boolean any = false;
        for (Node node : in.state().lockNodes(commanded).values()) {
            any |= abandon(units, node);
        }
        return any;
    }

    private boolean abandon(WorkingSet units, Node node) {
        UnitSnapshot unit = units.ofMachine(node.machine());
        Command open = unit.state().open();
        String name = unit.unit().member(node.machine()).name();
        Optional<RestartSlot> slot = in.state().slots().find(name);
        if (!isLost(node, open, slot)) {
            return false;
        }
        // Without heartbeats a dead machine counts as up, so only the fence protects its peers, even after a hotpatch.
        Integer fence = node.online() && !open.restart()
                ? Integer.valueOf((int) in.minute())
                : in.patience().fencedUntil(unit, in.topology().dependencies(), in.minute());
        if (in.state()
                .withdrawals()
                .abandon(List.of(new Withdrawals.Request(unit.unit().number(), open.id(), fence)))
                .withdrawn()
                .isEmpty()) {
            return false;
        }
        units.put(unit.withdrawn(in.minute()));
        units.save();
        in.state().slots().remove(name, null, in.minute());
        in.state().saveNodes(List.of(new LiveState.NodeChange(node, node.with(marked(node, open, slot.isPresent())))));
        return true;
    }

    /// A machine that has signed off for its restart is not lost before its time is up, and neither is one that sends
    /// heartbeats or keeps its slot alive.
    private boolean isLost(Node node, Command open, Optional<RestartSlot> slot) {
        boolean overdue = in.patience().deadline(open) <= in.minute();
        if (!node.online()) {
            return overdue || !open.restart() || node.marks().has(Mark.Kind.SILENT);
        }
        return overdue
                && in.live().heartbeatSeconds() == null
                && slot.filter(held -> held.until().isAfter(in.real())).isEmpty();
    }

    private Marks marked(Node node, Command open, boolean hadSlot) {
        Marks marks = OpenRequest.after(node.marks(), NodeReport.Outcome.FAILED, open)
                .ended(MarkEnd.ANSWER)
                .with(new Mark.LostCommand(
                        open.action(), in.minute(), node.marks().isSoon(in.minute())));
        if (!node.online()
                && open.action() == Command.Action.INSTALL
                && (hadSlot || node.marks().has(Mark.Kind.STARTED, open.kb()))) {
            marks = marks.with(Mark.Kind.ABANDONED, open.kb(), in.minute());
            marks = node.marks().has(Mark.Kind.OVERDUE) ? marks.with(Mark.Kind.OVERDUE, open.kb(), in.minute()) : marks;
        }
        return marks.with(new Mark.Ruled(Mark.Ruling.ACCEPTED, rollout.value(), in.minute()));
    }
}
