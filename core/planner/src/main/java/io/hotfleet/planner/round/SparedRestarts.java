package io.hotfleet.planner.round;

import io.hotfleet.domain.fleet.FreezeCalendar;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.policy.Offer;
import io.hotfleet.planner.progress.RolloutCount;
import io.hotfleet.planner.progress.UnitProgress;
import io.hotfleet.planner.progress.UnitReader;
import io.hotfleet.planner.ring.Expedite;
import io.hotfleet.planner.rollout.Rollout;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/// Lets an expedited hotpatch pass a freeze although the restarts of its rollout may not.
///
/// 1. From the first frozen ring on, the machines that need a restart are *spared*: they begin nothing, and no ring,
///    batch or role waits for them. That requires a pilot of the hotpatch itself, if any pilot is spared.
/// 2. When the freezes are over, or the expedite changes, the rollout returns to that ring. The restarts therefore
///    keep their pilots, rings and batches.
@NullMarked
record SparedRestarts(UnitReader reader, RolloutCount count) {

    static boolean exist(Rollout rollout) {
        return Expedite.firstSparedRing(rollout.rings().expedite()) != Expedite.NO_RING;
    }

    /// Itself where nothing changes.
    Rollout following(Rollout rollout) {
        Expedite expedite = rollout.rings().expedite();
        if (expedite == null || !expedite.passesFreezesWithoutRestarts(reader.minute())) {
            return rollout;
        }
        int frozen = firstFrozenRing(expedite);
        boolean begins = frozen != Expedite.NO_RING && !exist(rollout) && mayGoAhead(rollout, frozen);
        return begins || frozen == Expedite.NO_RING
                ? rollout.with(rollout.rings()
                        .with(Objects.requireNonNull(rollout.rings().expedites())
                                .sparing(frozen)))
                : rollout;
    }

    private int firstFrozenRing(Expedite expedite) {
        FreezeCalendar freezes = reader.plan().freezes();
        return IntStream.range(0, Math.max(1, reader.in().policy().rings().size()))
                .filter(ring -> freezes.during(ring, reader.minute(), reader.minute() + 1)
                        .filter(freeze -> freeze.start() < expedite.freezesBefore())
                        .isPresent())
                .findFirst()
                .orElse(Expedite.NO_RING);
    }

    private boolean mayGoAhead(Rollout rollout, int frozen) {
        Offer.Dated hotpatch = rollout.offer(reader.plan()).map(Offer::hotpatch).orElse(null);
        if (hotpatch == null) {
            return false;
        }
        int pilots = reader.in().policy().lastPilotRing();
        boolean sparesPilot = false;
        for (UnitProgress unit : reader.progress(count.units(tally -> tally.ring() <= pilots), rollout)) {
            for (Member member : unit.members()) {
                boolean restarts = unit.needsRestart(member);
                String has = unit.facts().snapshot().node(member.number()).kb();
                if (hotpatch.release().kb().equals(has)
                        || (!restarts && unit.stage(member) == UnitProgress.Stage.PENDING)) {
                    return true;
                }
                sparesPilot |= restarts && unit.facts().snapshot().unit().ring() >= frozen;
            }
        }
        return !sparesPilot;
    }
}
