package io.hotfleet.planner.round;

import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.progress.BatchCount;
import io.hotfleet.planner.progress.HealthGate;
import io.hotfleet.planner.progress.RolloutCounts;
import io.hotfleet.planner.progress.UnitReader;
import io.hotfleet.planner.rollout.HarmLimits;
import io.hotfleet.planner.rollout.RingState;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutProgress;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.topology.Topology;
import java.util.function.BiFunction;
import org.jspecify.annotations.NullMarked;

/// Opens the next rings and batches of a rollout, and wakes their units.
///
/// The soak of the last open ring or batch begins when it is complete, and is cancelled if it gains work. The next one
/// opens only when all of the following hold:
///
/// - The soak has ended, and the rollout is not halted.
/// - Failures and harm are within their limits.
/// - A health verdict has covered the soak ([HealthGate]).
/// - No host that tries the update awaits the verdict on its virtual machines.
/// - The units have learned of all reports, and every machine of the open rings that counts as up has a heartbeat.
///
/// [LateRings] can replace the first condition. The ring that is passed then goes on opening its batches.
///
/// @param upToDate whether the units have learned everything that was reported
@NullMarked
record RingOpening(LiveContext in, UnitReader reader, RolloutCounts counts, boolean upToDate) {
    Rollout open(Rollout rollout, RolloutProgress progress) {
        if (rollout.offer(in.plan()).isEmpty()) {
            return rollout;
        }

        BatchCount batches = counts.of(rollout).batches();
        Rollout now = rollout.with(rollout.rings().following(progress, in.policy(), in.minute()));
        while (true) {
            boolean hasSoaked = mayOpenMore(now, reader.ringSoakEnds(now));
            if (!hasSoaked && !mayPass(now)) {
                break;
            }
            wake(now, now.rings().open(), 0, 1);
            RolloutProgress.Ring closed = batches.closed(now.rings());
            if (hasSoaked && (closed.done() < closed.machines() || closed.openUnits() > 0)) {
                // Its remaining batches open too. Their machines were excused, superseded, or owed other updates.
                wake(now, now.rings().open() - 1, now.rings().batches(), Integer.MAX_VALUE);
            }
            if (now.rings().open() == in.provingRing(now.key().product()) + 1) {
                // Machines of later rings may wait for this update because their own was superseded.
                for (int ring = now.rings().open() + 1;
                        ring < in.policy().rings().size();
                        ring++) {
                    wake(now, ring, 0, 0);
                }
            }
            RingState next =
                    hasSoaked ? now.rings().opening(in.minute()) : now.rings().passing(in.minute());
            now = now.with(next.following(progress, in.policy(), in.minute()));
        }

        now = now.with(openBatches(now, now.rings()));
        for (RingState late : now.rings().ofPassed()) {
            now = now.with(now.rings().withPassed(openBatches(now, late)));
        }
        return new ScopedTurns(this, now).following();
    }

    private boolean mayPass(Rollout rollout) {
        LateRings late = new LateRings(reader, counts);
        return mayOpenMore(rollout, late.passesAt(rollout)) && !late.mustWait(rollout);
    }

    private RingState openBatches(Rollout rollout, RingState before) {
        BatchCount batches = counts.of(rollout).batches();
        RingState now = openBatches(rollout, before, batches::following);
        if (!BatchCount.haveOwnHours(in.plan())) {
            return now;
        }
        RingState ahead = openBatches(rollout, now.ofHotpatches(), batches::followingHotpatches);
        return now.withHotpatchBatches(ahead.batches(), ahead.batchSoakFrom());
    }

    private RingState openBatches(Rollout rollout, RingState before, BiFunction<RingState, Long, RingState> following) {
        RingState now = following.apply(before, in.minute());
        while (mayOpenMore(rollout, now.batchSoakEnds(in.policy()))
                && !counts.of(rollout).batches().awaitsDecision(now)
                && counts.of(rollout)
                        .awaitedRetries(in.policy(), rollout, now.open() - 1)
                        .isEmpty()
                && reader.firstSoakAwaited(rollout).isEmpty()) {
            wake(rollout, now.open() - 1, now.batches(), now.batches() + 1);
            now = following.apply(now.withBatches(now.batches() + 1, Minutes.NEVER), in.minute());
        }
        return now;
    }

    /// Wakes some batches of a ring, and its troubled units, because a superseded machine does not wait for its batch.
    private void wake(Rollout rollout, int ring, int fromBatch, int toBatch) {
        Topology topology = in.topology();
        new ProductUnits(in, counts, rollout)
                .wake(
                        unit -> topology.ring(unit) == ring,
                        unit -> topology.batch(unit) >= fromBatch && topology.batch(unit) < toBatch);
    }

    boolean mayOpenMore(Rollout rollout, long soakEnds) {
        return upToDate
                && soakEnds <= in.minute()
                && !rollout.state().halted()
                && counts.of(rollout).breach(in.policy(), rollout).isEmpty()
                && counts.of(rollout).awaitedRetries(in.policy(), rollout).isEmpty()
                && new HarmLimits(in.policy(), rollout, in.minute())
                        .exceeded(counts.of(rollout).progress())
                        .isEmpty()
                && !counts.of(rollout).awaitsGuests()
                && new HealthGate(in).admitsMore(rollout, soakEnds)
                && reader.hasSeenAll(rollout);
    }
}
