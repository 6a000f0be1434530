package io.hotfleet.planner.ring;

import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.unit.Unit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// When an offer opens for a ring.
@FunctionalInterface
public interface RingGate {
    /// With one ring, everything opens when it appears.
    RingGate ALL = (offer, ring) -> offer.appears();

    /// The minute, or NEVER while the ring before has not settled.
    long opens(Offer offer, int ring);

    /// The same for one machine of the ring, whose batch may still be closed.
    default long opens(Offer offer, int ring, Member member) {
        return opens(offer, ring);
    }

    /// Whether the machine may get the offer without a restart, although its batch is closed to restarts.
    default boolean isOpenToHotpatch(Offer offer, int ring, Member member) {
        return false;
    }

    /// Whether its answers never change, so that they may be cached.
    default boolean isFixed() {
        return false;
    }

    /// Whether offers are installed by rollouts, which need approvals and can be held for harm or for their order.
    default boolean hasRollouts() {
        return false;
    }

    default boolean isAborted(Offer offer) {
        return of(offer)
                .filter(rollout -> rollout.status() == RolloutGates.Status.ABORTED)
                .isPresent();
    }

    /// Whether the offer is closed only because it has no rollout of its own and follows one that was undone.
    default boolean followsUndo(Offer offer) {
        return false;
    }

    /// Whether the offer's rollout has finished, or the offer [#followsUndo].
    default boolean isPast(Offer offer) {
        return false;
    }

    /// The rollout that decides about the offer; empty outside a live fleet.
    default Optional<RolloutGates.Entry> of(Offer offer) {
        return Optional.empty();
    }

    /// The month's cumulative update, if that has its own rollout.
    default Optional<Offer> apart(Offer month) {
        return Optional.empty();
    }

    /// The part of an offer whose rollout decides about one of its updates.
    default Offer part(Offer offer, String kb) {
        return apart(offer).filter(cumulative -> cumulative.has(kb)).orElse(offer);
    }

    /// The id of the rollout whose skips apply to the offer.
    default String skippedAs(Offer offer) {
        return follows(offer) ? of(offer).orElseThrow().id() : offer.skippedAs();
    }

    /// Whether the offer has no rollout of its own, and follows a later one.
    default boolean follows(Offer offer) {
        return of(offer)
                .filter(rollout -> !rollout.id().equals(offer.rollout()))
                .isPresent();
    }

    /// From when a machine whose update the offer has superseded need not wait for its ring: once the pilots
    /// have soaked, and a longer wait would cost the machine this release too.
    default long overtakesFrom(Offer offer, int machine) {
        return Minutes.NEVER;
    }

    /// Whether the machine no longer waits for its pilots, because that would cost it the month. See [MonthFit].
    default boolean leavesPilots(Offer offer, Member member, String kb, boolean restart, long minute) {
        return false;
    }

    /// The first minute after this one in which that may become true for the unit; or NEVER.
    default long nextImpatience(Unit unit, long minute) {
        return Minutes.NEVER;
    }

    /// The minutes between two nodes of the unit, or after the first machine of its group, before any expedite.
    default int clusterSoak(Policy policy, int unit, boolean restart, long minute) {
        return policy.clusterSoak();
    }

    /// Whether the unit's restarts can include other updates without costing a machine its month.
    default boolean hasRoomForOthers(int unit, long minute) {
        return true;
    }

    /// Whether the unit's restart can wait until a minute for the trial of another update, and still keep the month.
    default boolean canAwaitOthers(int unit, long minute, long until) {
        return true;
    }

    /// The last minute of the month in which the unit's restart can begin without costing it, or those that wait for
    /// it, their update.
    ///
    /// @param offer null unless the restart is for a Windows update
    default long latestStart(Unit unit, @Nullable Offer offer, long minute) {
        return minute;
    }

    /// Whether the unit is in its ring by its name, role or column, and not by a share.
    default boolean isAssigned(Unit unit) {
        return false;
    }

    /// The rollouts whose update has harmed a machine that has, or had, partners.
    default List<RolloutGates.Entry> withHarmedMachines() {
        return List.of();
    }

    /// The active rollouts that are expedited for any machine, by id.
    default Map<String, Expedite> expedited() {
        return Map.of();
    }

    /// Null unless the rollout is active and expedited for this machine.
    default @Nullable Expedite expedite(String rollout, int machine) {
        Expedite all = expedited().get(rollout);
        return all == null ? null : all.ofMachine(machine);
    }

    /// See [Expedite#releases].
    default boolean releases(String rollout, int machine) {
        Expedite all = expedited().get(rollout);
        return all != null && all.releases(machine);
    }
}
