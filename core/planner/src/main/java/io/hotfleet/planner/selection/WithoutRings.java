package io.hotfleet.planner.selection;

import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.ring.RingGate;
import io.hotfleet.planner.ring.RolloutGates;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Opens for every ring and batch what is open for the first.
///
/// @param resumed whether paused and stopped rollouts count as running; only for a look ahead
@NullMarked
public record WithoutRings(RingGate gates, boolean resumed) implements RingGate {
    public static UpdateSelector selector(UpdateSelector usual, boolean resumed) {
        return new UpdateSelector(usual.plan(), usual.entitlements(), new WithoutRings(usual.ringGate(), resumed));
    }

    @Override
    public long opens(Offer offer, int ring) {
        return resumed
                        && of(offer)
                                .filter(rollout -> rollout.status() == RolloutGates.Status.HALTED)
                                .isPresent()
                ? offer.appears()
                : gates.opens(offer, 0);
    }

    @Override
    public int clusterSoak(Policy policy, int unit, boolean restart, long minute) {
        return gates.clusterSoak(policy, unit, restart, minute);
    }

    @Override
    public boolean followsUndo(Offer offer) {
        return gates.followsUndo(offer);
    }

    @Override
    public Optional<Offer> apart(Offer month) {
        return gates.apart(month);
    }

    @Override
    public boolean isPast(Offer offer) {
        return gates.isPast(offer);
    }

    @Override
    public Optional<RolloutGates.Entry> of(Offer offer) {
        return gates.of(offer);
    }
}
