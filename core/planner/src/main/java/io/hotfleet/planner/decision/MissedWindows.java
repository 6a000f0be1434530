package io.hotfleet.planner.decision;

import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.policy.FleetPlan;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.restart.TurnOrder;
import io.hotfleet.planner.selection.UpdateSelector;
import io.hotfleet.planner.unit.UnitSnapshot;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Finds out whether a unit has missed a window, from the update that it lacks and from when that opened for it.
@NullMarked
record MissedWindows(UpdateSelector selector) implements TurnOrder.Lateness {
    @Override
    public boolean hasMissedWindow(UnitSnapshot unit, long minute) {
        MaintenanceWindow window = unit.unit().window();
        if (window == null) {
            return false;
        }
        for (Member member : unit.unit().members()) {
            long opened = firstOpening(unit, member, minute);
            if (opened < minute && window.at(opened).end() <= minute) {
                return true;
            }
        }
        return false;
    }

    /// When the oldest month that the machine lacks opened for it; NEVER if it lacks none.
    private long firstOpening(UnitSnapshot unit, Member member, long minute) {
        FleetPlan plan = selector.plan();
        Offer.Dated has = plan.row(member.product(), unit.node(member.number()).kb());
        List<Offer> offers = plan.offers(member.product());
        int first = has == null ? offers.size() : plan.firstRegularAfter(member.product(), has.appears());
        if (first == offers.size() || offers.get(first).appears() > minute) {
            return Minutes.NEVER;
        }
        Offer month = offers.get(first);
        boolean isOvertaken = !month.equals(plan.monthAt(member.product(), minute));
        return isOvertaken
                ? month.appears()
                : selector.ringGate().opens(month, unit.unit().ring(), member);
    }
}
