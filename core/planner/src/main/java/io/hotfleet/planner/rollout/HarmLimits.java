package io.hotfleet.planner.rollout;

import io.hotfleet.domain.fleet.FailureGate;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.planner.rollout.RolloutProgress.Ring;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// How many unhealthy machines a rollout bears. Holding is cheap, so weak evidence may do it. Everyday crashes must not
/// hold or undo the rollout of a large fleet, so the last ring has a threshold.
@NullMarked
public record HarmLimits(Policy policy, Rollout rollout, long minute) {
    private static final int THRESHOLD_MACHINES = 3;
    private static final int THRESHOLD_PERCENT = 2;

    public enum Effect {
        NONE,
        HOLD,
        STOP
    }

    /// The first ring with the strongest effect; empty if the rollout may continue.
    public Optional<Ring> exceeded(RolloutProgress progress) {
        Ring worst = null;
        for (Ring ring : progress.rings()) {
            worst = effect(ring).compareTo(worst == null ? Effect.NONE : effect(worst)) > 0 ? ring : worst;
        }
        return Optional.ofNullable(worst);
    }

    public Effect effect(Ring ring) {
        Effect automatic = byRules(ring);
        Effect limited = byLimit(ring);
        return limited.compareTo(automatic) > 0 ? limited : automatic;
    }

    private Effect byRules(Ring ring) {
        boolean isHarmed = ring.unhealthy() > ring.accepted();
        if (isHarmed && ring.decisive() > 0) {
            return Effect.STOP;
        }
        boolean isSuspected = (ring.suspected() > 0 && !isLast(ring)) || reachesThreshold(ring.suspected(), ring);
        return (isHarmed && isSuspected) || ring.holding() > 0 ? Effect.HOLD : Effect.NONE;
    }

    /// The effect of the policy's number or share alone.
    public Effect byLimit(Ring ring) {
        FailureGate gate = policy.failureLimit().orElse(null);
        if (gate == null || ring.unhealthy() == ring.accepted()) {
            return Effect.NONE;
        }
        int strong = strong(ring);
        int limit = gate.bears(ring.machines());
        if (strong + ring.suspected() <= limit) {
            return Effect.NONE;
        }
        boolean hasLasted = strong + ring.suspected() - ring.malfunctions() > limit
                && rollout.rings().fullSoakEnds(policy) <= minute;
        return strong > limit || hasLasted ? Effect.STOP : Effect.HOLD;
    }

    /// The failures and the strong evidence. A machine that removed the update also counts as failed, until it has a
    /// later one.
    private int strong(Ring ring) {
        return Math.max(ring.failed() - ring.among(rollout.accepted()), ring.removals()) + ring.stopErrors();
    }

    /// A ring of named machines after the one with 100 percent does not make pilots of the whole fleet.
    public boolean isLast(Ring ring) {
        return ring.ring() >= policy.productionRing();
    }

    public static boolean reachesThreshold(long machines, Ring ring) {
        return reachesThreshold(machines, ring.done() + ring.rolledBack());
    }

    public static boolean reachesThreshold(long machines, long updated) {
        return machines >= THRESHOLD_MACHINES && machines * 100 >= THRESHOLD_PERCENT * updated;
    }
}
