package io.hotfleet.planner.decision;

import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Command.Action;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.policy.FleetPlan;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.ring.Expedite;
import io.hotfleet.planner.selection.UpdateSelector;
import io.hotfleet.planner.unit.SelectedUpdate;
import io.hotfleet.planner.unit.UnitSnapshot;
import io.hotfleet.planner.unit.Work;
import org.jspecify.annotations.NullMarked;

/// Which freezes a piece of work may pass, because an operator has said so for its request, its expedite or its undo.
@NullMarked
record FreezeExceptions(UpdateSelector selector, WindowExemptions exemptions) {

    /// The work passes the freezes that begin before this minute; 0 if it passes none.
    long before(UnitSnapshot unit, Work work, long minute) {
        Node node = unit.node(work.member().number());
        if (node.marks().passesFreezes(work.step(), minute)) {
            return Minutes.NEVER;
        }
        Command open = unit.state().open();
        if (!work.others().isEmpty()
                || (open != null
                        && open.machine() == node.machine()
                        && !open.others().isEmpty())) {
            // The freeze stays in force for the other updates.
            return 0;
        }
        Expedite expedite = exemptions.expedite(work);
        return Math.max(
                expedite == null ? 0 : expedite.freezesPassed(work.restart(), minute),
                selector.plan().blocks().undone().isEmpty() ? 0 : ofUndo(node, work));
    }

    /// An undo consists of the removal or a replacement that saves it, and the hotpatches that the removal took along.
    private long ofUndo(Node node, Work work) {
        FleetPlan plan = selector.plan();
        String product = work.member().product();
        SelectedUpdate update = work.selected();
        if (plan.removes(product, node.kb())) {
            boolean replaces = update != null && (!update.restart() || plan.isCumulative(product, node.kb()));
            return work.action() == Action.UNINSTALL || replaces ? plan.blocks().freezesPassed(node.kb()) : 0;
        }
        if (update == null || update.restart()) {
            return 0;
        }
        long before = 0;
        for (String kb : plan.blocks().undone().values()) {
            Offer.Dated undone = plan.row(product, kb);
            if (undone != null
                    && (node.marks().has(Mark.Kind.UNINSTALLED, kb)
                            || node.marks().has(Mark.Kind.UNDONE, kb))
                    && undone.appears() >= update.row().appears()) {
                before = Math.max(before, plan.blocks().freezesPassed(kb));
            }
        }
        return before;
    }

    /// Whether the work is a restart that waits while its rollout's hotpatch goes ahead. Its ring has then opened
    /// without the restarts of the earlier rings.
    boolean isSpared(UnitSnapshot unit, Work work, long minute) {
        return work.restart()
                && unit.unit().ring() >= Expedite.firstSparedRing(exemptions.expedite(work))
                && !work.isRequested(unit.node(work.member().number()), minute);
    }
}
