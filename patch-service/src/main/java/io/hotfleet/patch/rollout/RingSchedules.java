package io.hotfleet.patch.rollout;

import io.hotfleet.api.RingSchedule;
import io.hotfleet.api.RingSchedule.ScheduledRing;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.policy.FleetPlan;
import io.hotfleet.planner.rollout.RingState;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutProgress;
import io.hotfleet.planner.rollout.RolloutState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Works out when the rings of a rollout open.
@NullMarked
final class RingSchedules {

    private RingSchedules() {}

    static RingSchedule of(Rollout rollout, RolloutProgress progress, FleetPlan plan, long minute) {
        Policy policy = plan.definition().policy();

        List<ScheduledRing> rings = new ArrayList<>();
        for (RolloutProgress.Ring ring : progress.rings()) {
            // The counts may be older than the policy.
            if (ring.ring() < policy.rings().size()) {
                Optional<Long> opens =
                        Optional.of(opens(rollout, policy, ring.ring(), minute)).filter(at -> at < Minutes.NEVER);
                rings.add(new ScheduledRing(
                        ring.ring(),
                        policy.rings().get(ring.ring()).name(),
                        opens.map(Minutes::instant).orElse(null),
                        opens.map(at -> Math.max(0, at - minute)).orElse(null),
                        policy.failureLimit()
                                .map(limit -> ring.failuresMax(limit, rollout.accepted()))
                                .orElse(null),
                        true));
            }
        }
        return new RingSchedule(Minutes.instant(minute), rings);
    }

    static long opens(Rollout rollout, Policy policy, int ring, long minute) {
        RingState state = rollout.rings();
        if (ring < state.opened().size()) {
            return state.opened().get(ring);
        }
        if (ring == 0 || rollout.state() instanceof RolloutState.Finished) {
            // The rings that a rollout never reached are open only since its end.
            return ring > 0 && rollout.changed() > rollout.started() ? rollout.changed() : rollout.appeared();
        }
        long soakEnds = state.soakEnds(policy);
        return ring == state.open() && soakEnds > minute ? soakEnds : Minutes.NEVER;
    }
}
