package io.hotfleet.planner.round;

import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.Mark.Kind;
import io.hotfleet.planner.machine.Marks;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.restart.FleetHold;
import io.hotfleet.planner.restart.RestartRules;
import io.hotfleet.planner.ring.RolloutGates;
import io.hotfleet.planner.selection.LiveSelector;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.state.WorkingSet;
import io.hotfleet.planner.unit.UnitSnapshot;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// Marks the machines in hand whose holds let rings continue. A hold that has cost a machine a window keeps that effect
/// until the machine is updated, or the next ring would wait for a skipped window after all.
///
/// The holds on running guests and on interrupted servers count as a machine's own, unless its next update needs no
/// restart.
@NullMarked
record HoldReview(LiveContext in, RolloutGates gates, RestartRules rules, WorkingSet units) {

    void run() {
        boolean anyLets = rules.restraints().holds().stream().anyMatch(FleetHold::letRingsContinue);
        MarkChanges changes = new MarkChanges(in, units);
        for (UnitSnapshot unit : units.snapshots()) {
            for (Node node : unit.nodes()) {
                if (anyLets || node.marks().has(Kind.ON_HOLD) || node.marks().has(Kind.WINDOW_HELD)) {
                    changes.put(node, reviewed(unit, node));
                }
            }
        }
        changes.save();
    }

    private Marks reviewed(UnitSnapshot unit, Node node) {
        List<FleetHold> holds = delaying(unit, node);
        Marks marks = node.marks();
        Mark.Event held = marks.first(Kind.ON_HOLD);
        if (!holds.isEmpty() && holds.stream().allMatch(FleetHold::letRingsContinue)) {
            boolean begins = held == null
                    && !MachineReview.isInstalling(in, unit, node)
                    && MachineReview.openOffer(in, gates, unit, node) != null;
            return begins ? marks.with(new Mark.Event(Kind.ON_HOLD, null, in.minute(), false)) : marks;
        }
        Marks free = marks.without(Kind.ON_HOLD);
        if (!holds.isEmpty()) {
            return free.without(Kind.WINDOW_HELD);
        }
        MaintenanceWindow window = unit.unit().window();
        return held != null && window != null && window.at(held.at()).start() < in.minute()
                ? free.with(new Mark.Event(Kind.WINDOW_HELD, null, in.minute(), false))
                : free;
    }

    private List<FleetHold> delaying(UnitSnapshot unit, Node node) {
        Member member = unit.unit().member(node.machine());
        List<FleetHold> own = rules.restraints().holdsOn(unit.unit(), member, in.policy());
        List<FleetHold> ofAffected = rules.affectedHolds().all(member);
        return ofAffected.isEmpty() || isHotpatchNext(unit, node, member)
                ? own
                : Stream.concat(own.stream(), ofAffected.stream()).toList();
    }

    /// Another installer's slot always permits a restart, so the guests' holds refuse that too.
    private boolean isHotpatchNext(UnitSnapshot unit, Node node, Member member) {
        return in.policy().installer() != Policy.Installer.EXTERNAL
                && new LiveSelector(in.selector(gates))
                        .select(node, member, unit.unit().ring(), in.minute())
                        .filter(next -> !next.update().restart())
                        .isPresent();
    }
}
