package io.hotfleet.planner.restart;

import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.message.Message;
import io.hotfleet.domain.message.RolloutReason;
import io.hotfleet.domain.message.WaitText;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.policy.FleetDefinition;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.unit.Unit;
import io.hotfleet.planner.wait.WaitCode;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;

/// What others have put in the way of a live fleet's units.
///
/// @param slots by the number of their unit
/// @param approved ids of rollouts
/// @param fences by the number of their unit
public record Restraints(
        List<FleetHold> holds,
        Map<Integer, RestartSlot> slots,
        Set<String> approved,
        Map<Integer, List<RestartFence>> fences) {

    public static final Restraints NONE = new Restraints(List.of(), Map.of(), Set.of(), Map.of());

    /// Whether there is no hold, slot or fence. An approval may be missing all the same.
    public boolean isEmpty() {
        return holds.isEmpty() && slots.isEmpty() && fences.isEmpty();
    }

    /// The reason of the first hold that covers it.
    public Optional<Message> hold(Unit unit, Member member, Policy policy) {
        for (FleetHold hold : holds) {
            if (hold.covers(unit, member, policy)) {
                return Optional.of(hold.obstacle());
            }
        }
        return Optional.empty();
    }

    /// All holds that cover the machine. The fleet's pause does not count.
    public List<FleetHold> holdsOn(Unit unit, Member member, Policy policy) {
        return holds.stream()
                .filter(hold -> !hold.pausesFleet() && hold.covers(unit, member, policy))
                .toList();
    }

    /// Whether the stored state of the unit's machines may be out of date.
    public boolean isRestored(Unit unit, Policy policy) {
        return holds.stream().anyMatch(hold -> hold.hold().equals(FleetHold.RESTORE) && hold.covers(unit, policy));
    }

    /// The code that goes with [#hold]. The fleet's pause is always the first of the holds.
    public WaitCode holdCode() {
        return !holds.isEmpty() && holds.getFirst().pausesFleet() ? WaitCode.FLEET_PAUSED : WaitCode.HOLD;
    }

    public Restraints withoutPause() {
        return new Restraints(holds.stream().filter(hold -> !hold.pausesFleet()).toList(), slots, approved, fences);
    }

    public Optional<RestartSlot> slot(Unit unit) {
        return Optional.ofNullable(slots.get(unit.number()));
    }

    public Optional<Message> missingApproval(Offer offer, Policy policy) {
        return policy.needsApproval() && !approved.contains(offer.rollout())
                ? Optional.of(RolloutReason.APPROVAL_AWAITED.of(offer.rollout()))
                : Optional.empty();
    }

    public List<RestartFence> fences(Unit unit) {
        return fences.getOrDefault(unit.number(), List.of());
    }

    /// Why a machine may not go down while another node may be carrying out a withdrawn command. Without heartbeats
    /// nothing but a report shows that that node is up, so time alone does not end the wait.
    ///
    /// @param machine 0 for a neighbour of the cluster
    public Optional<Message> fence(Unit unit, int machine, long minute, FleetDefinition fleet) {
        return fence(unit, other -> other != machine, minute, fleet);
    }

    /// The same for the withdrawn commands of some of the unit's machines.
    public Optional<Message> fence(Unit unit, IntPredicate machines, long minute, FleetDefinition fleet) {
        if (fences(unit).isEmpty()) {
            return Optional.empty();
        }
        boolean expires = fleet.heartbeatSeconds() != null;
        return fences(unit).stream()
                .filter(fence -> machines.test(fence.machine()) && (!expires || fence.until() > minute))
                .max(Comparator.comparingLong(RestartFence::until))
                .map(fence -> (expires ? WaitText.WITHDRAWN_UNTIL : WaitText.WITHDRAWN_UNTIL_REPORT)
                        .of(unit.member(fence.machine()).name(), Minutes.instant(fence.until())));
    }
}
