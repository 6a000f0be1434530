package io.hotfleet.planner.action;

import io.hotfleet.planner.entitlement.Entitlement;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.selection.SourceEvidence;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.state.LiveState;
import io.hotfleet.planner.state.WorkingSet;
import io.hotfleet.planner.unit.UnitSnapshot;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Tells the engine which Windows updates a machine is offered; see [SourceEvidence]. The caller holds the fleet's
/// lock.
@NullMarked
public record WindowsOffers(LiveContext in) {
    /// @param offered all KBs that a complete search has found
    public void record(Member member, Collection<String> offered) {
        Node before = in.state().lockNodes(List.of(member.number())).get(member.number());
        if (before == null) {
            return;
        }
        // A machine that has the hotpatch may still be offered the cumulative update of the same month.
        Offer.Dated installed = in.plan().row(member.product(), before.kb());
        List<String> lacking = offered.stream()
                .filter(kb -> isNewer(in.plan().row(member.product(), kb), installed))
                .toList();
        Entitlement entitlement = in.model().entitlements().latest(member.number(), in.minute());
        boolean isInDoubt = entitlement == null || entitlement.unknown();
        Node now = before.with(
                SourceEvidence.noted(before.marks(), lacking, in.minute(), in.plan(), member.product(), isInDoubt));
        if (now.marks().equals(before.marks())) {
            return;
        }
        in.state().saveNodes(List.of(new LiveState.NodeChange(before, now)));
        WorkingSet units = new WorkingSet(in.state(), in.topology());
        UnitSnapshot unit = units.unit(in.topology().unitNumberOf(member.number()));
        if (unit.state().due() > in.minute()) {
            units.put(unit.due(in.minute()));
            units.save();
        }
    }

    private static boolean isNewer(Offer.@Nullable Dated row, Offer.@Nullable Dated installed) {
        return row != null
                && (installed == null
                        || row.release().month().isAfter(installed.release().month())
                        || (row.release().patchesInMemory() && row.appears() > installed.appears()));
    }
}
