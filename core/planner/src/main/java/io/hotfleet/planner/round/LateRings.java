package io.hotfleet.planner.round;

import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.progress.RolloutCounts;
import io.hotfleet.planner.progress.UnitProgress;
import io.hotfleet.planner.progress.UnitReader;
import io.hotfleet.planner.ring.Expedite;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutProgress;
import org.jspecify.annotations.NullMarked;

/// Decides when a ring stops waiting for the late machines of a production ring, under `whenLate: continue`. All of
/// the following must hold:
///
/// - More than half of the late ring has had the update for that ring's soak.
/// - The last window has opened in which the waiting ring can begin without a loss for itself or a later ring.
/// - There is no evidence against the update, not even below the limits, and no machine fails a check after it.
/// - No late machine is under a hold that keeps rings closed.
///
/// [RingOpening] then checks what it checks for every ring, and [HeldTrials] keeps untried roles waiting.
@NullMarked
record LateRings(UnitReader reader, RolloutCounts counts) {

    /// From when time no longer keeps the rollout's next ring closed; NEVER if that has to wait for the whole ring.
    long passesAt(Rollout rollout) {
        int ring = rollout.rings().open() - 1;
        if (!reader.in().policy().mayPassLate(ring)
                || rollout.state().halted()
                || rollout.state().ended()) {
            return Minutes.NEVER;
        }
        return rollout.offer(reader.plan())
                .map(offer -> passesAt(rollout, ring, offer, ring + 1))
                .orElse(Minutes.NEVER);
    }

    /// The same for the ring of any offer that waits for a ring of this rollout.
    long passesAt(Rollout late, int lateRing, Offer waiting, int waitingRing) {
        Policy policy = reader.in().policy();
        long majority = policy.mayPassLate(lateRing) ? counts.of(late).majorityInstalled(lateRing) : Minutes.NEVER;
        if (majority == Minutes.NEVER || counts.of(late).hasFailingCheck()) {
            return Minutes.NEVER;
        }
        int soak = Expedite.shortened(
                policy.rings().get(lateRing).soak(), late.rings().expedite());
        return reader.gates().lastChances().lastWindow(waiting, waitingRing, majority + soak);
    }

    /// Whether evidence or a hold makes the next ring wait for the whole of the last open one.
    boolean mustWait(Rollout rollout) {
        RolloutProgress.Ring total = counts.of(rollout).progress().total();
        boolean hasEvidence = total.unhealthy() > total.accepted()
                || !rollout.findings().open().isEmpty()
                || rollout.harm() != null
                || rollout.clearance().suspicion() != null;
        int ring = rollout.rings().open() - 1;
        return hasEvidence
                || reader
                        .progress(
                                counts.of(rollout).units(tally -> tally.ring() == ring && tally.pending() > 0), rollout)
                        .stream()
                        .anyMatch(UnitProgress::isUnderClosingHold);
    }
}
