package io.hotfleet.planner.progress;

import io.hotfleet.domain.fleet.Action;
import io.hotfleet.domain.fleet.ActionKind;
import io.hotfleet.domain.fleet.Exposure.ExposureCause;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.planner.machine.Mark;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.policy.FleetPlan;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.ring.RolloutGates;
import io.hotfleet.planner.selection.CumulativeChoice;
import io.hotfleet.planner.selection.Selection;
import io.hotfleet.planner.wait.WaitCode;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The newest month's cumulative update, for a machine that would otherwise stay without that month's fixes.
///
/// @param cause UNDONE, HOTPATCH_MISSING or HOTPATCH_UNCONFIRMED
@NullMarked
public record CumulativeOffer(Offer.Regular month, ExposureCause cause) {

    /// Empty unless choosing it would change what the machine gets.
    public static Optional<CumulativeOffer> to(UnitReader reader, Node node, Member member) {
        if (reader.in().policy().installer() == Policy.Installer.EXTERNAL
                || !(reader.plan().monthAt(member.product(), reader.minute()) instanceof Offer.Regular month)
                || month.cumulative() == null) {
            return Optional.empty();
        }
        return Optional.ofNullable(cause(reader, month, node, member))
                .map(cause -> new CumulativeOffer(month, cause))
                .filter(offer -> offer.canBeInstalled(reader, node, member));
    }

    public String kb() {
        return CumulativeChoice.kb(month);
    }

    public Action action() {
        return ActionKind.INSTALL_CUMULATIVE.with("rollout", month.rollout()).with("kb", kb());
    }

    private static @Nullable ExposureCause cause(UnitReader reader, Offer.Regular month, Node node, Member member) {
        FleetPlan plan = reader.plan();
        String hotpatch =
                month.hotpatch() == null ? null : month.hotpatch().release().kb();
        boolean isUndone = hotpatch != null && plan.removes(member.product(), hotpatch);
        boolean isDoubtful = node.doubtsHotpatch(plan, member.product());
        if (hotpatch != null && !isUndone && !isDoubtful) {
            return null;
        }
        Selection next = reader.towards(
                        month, CumulativeChoice.alone(plan, node, member.product(), reader.minute()), member)
                .orElse(null);
        if (isUndone
                && Objects.equals(
                        hotpatch, next == null ? node.kb() : next.update().kb())) {
            return awaitsFix(reader, month, node, member) ? null : ExposureCause.UNDONE;
        }
        if (next == null) {
            return isDoubtful ? ExposureCause.HOTPATCH_UNCONFIRMED : null;
        }
        return next.doubt() != null && next.doubt().code() == WaitCode.HOTPATCH_MISSING
                ? ExposureCause.HOTPATCH_MISSING
                : null;
    }

    /// Whether a later out-of-band release is on its way, which contains the month's fixes.
    private static boolean awaitsFix(UnitReader reader, Offer month, Node node, Member member) {
        return reader.plan().offers(member.product()).stream()
                .filter(later -> later.index() > month.index() && later.appears() <= reader.minute())
                .anyMatch(later -> reader.canInstall(later, node, member));
    }

    private boolean canBeInstalled(UnitReader reader, Node node, Member member) {
        RolloutGates gates = reader.gates();
        Offer part = gates.part(month, kb());
        boolean getsOwnRollout = cause == ExposureCause.UNDONE && !part.isApart();
        if (gates.of(month).isEmpty()
                || gates.follows(month)
                || (gates.isAborted(part) && !getsOwnRollout)
                || reader.plan().blocks().has(kb())
                || node.hasGivenUp(kb())) {
            return false;
        }
        return reader.towards(
                        month, CumulativeChoice.made(node, Mark.Kind.CUMULATIVE_CHOSEN, month, reader.minute()), member)
                .filter(step -> step.doubt() == null && step.update().kb().equals(kb()))
                .isPresent();
    }
}
