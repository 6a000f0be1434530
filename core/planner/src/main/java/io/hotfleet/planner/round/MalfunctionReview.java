package io.hotfleet.planner.round;

import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.Mark.Kind;
import io.hotfleet.planner.machine.MarkEnd;
import io.hotfleet.planner.machine.Marks;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.slot.GuestStarts;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.state.NearbyUnits;
import io.hotfleet.planner.state.WorkingSet;
import io.hotfleet.planner.unit.UnitSnapshot;
import org.jspecify.annotations.NullMarked;

/// Turns what the machines in hand have reported into evidence against their updates:
///
/// - A machine's own check that has failed for an hour. Its agent keeps its command or its slot until the check passes.
/// - A loss of the Cluster service that no restart has explained.
/// - A pilot's second return to a snapshot, after which it does not get that update again.
/// - A host's virtual machines that have stayed off: see [GuestStarts].
@NullMarked
record MalfunctionReview(LiveContext in, WorkingSet units) {

    /// Returns whether the rollouts have to count a change.
    boolean run() {
        MarkChanges changes = new MarkChanges(in, units);
        for (UnitSnapshot unit : units.snapshots()) {
            for (Node node : unit.nodes()) {
                if (node.marks().mayConcernHealth()) {
                    changes.put(node, withReverts(unit, node, withClusterLoss(withChecks(unit, node))));
                }
            }
        }
        boolean isChanged = changes.save();
        return new GuestStarts(in, new NearbyUnits(in, units)).review(units.snapshots()) || isChanged;
    }

    private Marks withChecks(UnitSnapshot unit, Node node) {
        Marks marks = node.marks();
        Mark.Event failed = marks.failedCheck();
        if (failed == null) {
            return marks;
        }
        // A machine that is down can lose its command and its slot without having passed.
        boolean isAtWork = marks.has(Kind.STARTED)
                || in.state()
                        .slots()
                        .find(unit.unit().member(node.machine()).name())
                        .isPresent();
        if (!isAtWork && node.online()) {
            return marks.ended(MarkEnd.PASSED_CHECK);
        }
        return !marks.has(Kind.STILL_FAILING) && marks.checkCountsFrom(failed) <= in.minute()
                ? marks.with(new Mark.Event(Kind.STILL_FAILING, failed.kb(), failed.at(), true))
                : marks;
    }

    private Marks withClusterLoss(Marks marks) {
        Mark.Event loss = marks.first(Kind.LEAVING_CLUSTER);
        return loss != null && loss.at() + Marks.REJOIN_MINUTES <= in.minute() ? marks.withClusterLossCounted() : marks;
    }

    private Marks withReverts(UnitSnapshot unit, Node node, Marks marks) {
        Marks now = marks;
        for (Mark mark : marks.entries()) {
            if (mark instanceof Mark.Event revert
                    && revert.kind() == Kind.REVERTED_AGAIN
                    && !marks.has(Kind.RETURNED_WITHOUT, revert.kb())) {
                now = isPilot(unit, node, revert)
                        ? now.with(new Mark.Event(Kind.RETURNED_WITHOUT, revert.kb(), revert.at(), true))
                        : now.without(revert::equals);
            }
        }
        return now;
    }

    private boolean isPilot(UnitSnapshot unit, Node node, Mark.Event revert) {
        return in.policy().isPilotRing(unit.unit().ring())
                || in.state().rollouts().all().get().stream()
                        .filter(rollout -> rollout.clearance().ahead().contains(node.machine()))
                        .flatMap(rollout -> rollout.offer(in.plan()).stream())
                        .anyMatch(offer -> offer.has(revert.kb()));
    }
}
