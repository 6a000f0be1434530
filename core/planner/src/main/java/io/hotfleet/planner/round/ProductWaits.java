package io.hotfleet.planner.round;

import io.hotfleet.domain.fleet.FreezeCalendar;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.message.RolloutReason;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.progress.RolloutCount;
import io.hotfleet.planner.progress.RolloutCounts;
import io.hotfleet.planner.progress.UnitReader;
import io.hotfleet.planner.ring.Clearance;
import io.hotfleet.planner.ring.Expedite;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutState;
import io.hotfleet.planner.wait.WaitCode;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Makes the order of the rings hold across the products of one month, each of which has its own rollout.
///
/// The assigned machines of a rollout's last open ring wait while another product updates or soaks an earlier ring.
/// A product without pilots waits in the same way for the others' rings before production, with all its
/// machines.
///
/// - Only machines that are on their way delay others. The wait is derived in every round, so it returns when a
///   machine that was down is back.
/// - The wait ends in time for the ring, and for those after it, to get the month's release.
@NullMarked
final class ProductWaits {
    private final UnitReader reader;
    private final RolloutCounts counts;
    private final Policy policy;
    private long review = Minutes.NEVER;

    ProductWaits(UnitReader reader, RolloutCounts counts) {
        this.reader = reader;
        this.counts = counts;
        this.policy = reader.in().policy();
    }

    /// The next minute in which time alone may end the wait that was found; or NEVER.
    long review() {
        return review;
    }

    /// @param month the rollouts of its month whose machines may install
    Clearance.@Nullable RingWait of(Rollout own, List<Rollout> month) {
        Offer offer = own.offer(reader.plan()).orElse(null);
        int ring = own.rings().open() - 1;
        if (offer == null
                || ring == 0
                || ring >= policy.rings().size()
                || own.state().halted()
                || own.state().ended()
                || own.hasFinishedBefore()
                || own.rings().expedite() != null) {
            return null;
        }
        for (int earlier = 0; earlier < ring; earlier++) {
            int tried = Math.max(earlier, policy.lastPilotRing()) + 1;
            boolean allWait = earlier < policy.productionRing()
                    && counts.of(own).progress().first(tried).machines() == 0;
            if (!allWait && !policy.rings().get(ring).namesMembers()) {
                continue;
            }
            for (Rollout other : month) {
                long until = other.key().equals(own.key()) || other.state().halted() ? 0 : busyUntil(other, earlier);
                if (until > reader.minute()) {
                    until = Math.min(until, new LateRings(reader, counts).passesAt(other, earlier, offer, ring));
                }
                if (until > reader.minute()) {
                    long lastChance = reader.gates()
                            .lastChances()
                            .ofRing(offer, ring, own.rings().opened().get(ring));
                    if (lastChance <= reader.minute()) {
                        return null;
                    }
                    review = Math.min(until, lastChance);
                    return new Clearance.RingWait(
                            ring,
                            allWait,
                            RolloutReason.EARLIER_RING_AWAITED.of(
                                    policy.ringName(ring),
                                    policy.ringName(earlier),
                                    other.key().id().value()));
                }
            }
        }
        return null;
    }

    /// When the ring has soaked; while it has machines to update, when a freeze will stop them, or NEVER.
    private long busyUntil(Rollout rollout, int ring) {
        RolloutCount count = counts.of(rollout);
        long soaked = count.lastInstalled(ring)
                + Expedite.shortened(
                        policy.rings().get(ring).soak(), rollout.rings().expedite());
        int current = rollout.rings().open() - 1;
        boolean getsThere = current >= ring
                || rollout.rings().soakEnds(policy) < Minutes.NEVER
                || worksUntil(rollout, current) > reader.minute();
        return getsThere ? Math.max(soaked, worksUntil(rollout, ring)) : soaked;
    }

    private long worksUntil(Rollout rollout, int ring) {
        WaitCode code = rollout.waiting() == null ? null : rollout.waiting().code();
        boolean held = rollout.state() instanceof RolloutState.Held
                && code != WaitCode.SUSPECTED_UPDATE
                && (code == null || !code.has(WaitCode.Trait.PASSING));
        // Whether a suspicion is shown can depend on the commands of the product that waits.
        boolean stuck = held || (rollout.clearance().suspicion() != null && !policy.isPilotRing(ring));
        if (stuck || rollout.state().ended() || !counts.of(rollout).batches().awaitsUnits(ring)) {
            return 0;
        }
        return reader.plan()
                .freezes()
                .during(ring, reader.minute(), Minutes.NEVER)
                .map(FreezeCalendar.Period::start)
                .orElse(Minutes.NEVER);
    }
}
