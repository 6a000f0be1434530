package io.hotfleet.patch.rollout;

import io.hotfleet.patch.policy.FleetPlan;
import io.hotfleet.patch.policy.Offer;
import java.time.YearMonth;
import java.util.Arrays;
import java.util.List;

/// One month of one product in one fleet.
///
/// @param appeared minute in which its release appeared, `started` and `changed` minutes of the fleet's time
/// @param version count of its changes
/// @param accepted failures of each ring that somebody resumed in spite of
record Rollout(Key key, long appeared, RolloutState state, long started, long changed, int version, int[] accepted) {
    private static final int[] NONE = {};

    record Key(RolloutId id, String product, YearMonth month) {
        static Key of(String product, YearMonth month) {
            return new Key(RolloutId.of(product, month), product, month);
        }
    }

    static Rollout begun(Key key, long appeared, RolloutState state, long minute) {
        return new Rollout(key, appeared, state, minute, minute, 1, NONE);
    }

    /// Itself where nothing changes.
    Rollout with(RolloutState now, long minute) {
        return now.equals(state) ? this : new Rollout(key, appeared, now, started, minute, version + 1, accepted);
    }

    /// The state that the progress of its machines asks for.
    RolloutState next(RolloutProgress progress, FleetPlan plan, long minute) {
        return state.next(progress, plan.definition().policy().failureGate(), accepted, offersOutOfBand(plan, minute));
    }

    /// Whether an out-of-band release of its month has appeared, and no later month that would take its place.
    boolean offersOutOfBand(FleetPlan plan, long minute) {
        List<Offer> offers = plan.offers(key.product()).stream()
                .filter(offer -> offer.appears() <= minute)
                .toList();
        return offers.stream()
                        .anyMatch(offer -> offer instanceof Offer.OutOfBand
                                && offer.month().equals(key.month()))
                && offers.stream()
                        .noneMatch(offer ->
                                offer instanceof Offer.Regular && offer.month().isAfter(key.month()));
    }

    Rollout accepting(int[] failures) {
        return Arrays.equals(failures, accepted)
                ? this
                : new Rollout(key, appeared, state, started, changed, version, failures.clone());
    }
}
