package io.hotfleet.planner.progress;

import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.policy.FleetPlan;
import io.hotfleet.planner.rollout.RingState;
import io.hotfleet.planner.rollout.RolloutProgress.Ring;
import io.hotfleet.planner.unit.UnitState;
import io.hotfleet.planner.wait.WaitCode;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The counts of one rollout by batch.
///
/// A large ring always has a machine that is down or held. Such a unit does not delay the next batch, as long as
/// another machine of its batch has tried the update.
@NullMarked
public final class BatchCount {

    private final List<List<Batch>> byRing = new ArrayList<>();
    private final BitSet awaited = new BitSet();
    private final BitSet inOrder = new BitSet();

    private static final class Batch {
        Ring sum = Ring.empty(0);
        int awaitedUnits;

        /// The stuck units that have been woken, and may no longer be stuck once they are decided.
        final BitSet undecided = new BitSet();
        /// The units that lack a hotpatch, if those have hours of their own.
        final BitSet hotpatching = new BitSet();
    }

    /// @param before the unit's previous tally; null if it has none
    @SuppressWarnings("ReferenceEquality") // equal tallies are one instance
    void put(UnitProgress progress, @Nullable Ring before, Ring now) {
        UnitState state = progress.facts().snapshot().state();
        int unit = state.unit();
        WaitCode held =
                now.heldUnits() == 0 ? null : progress.held().orElseThrow().code();
        boolean stuck = held != null && held.letsBatchesPass() && state.open() == null;
        boolean counts = now.pending() > 0 && !lags(progress);
        boolean delays = counts && !stuck;
        Batch batch = batch(now.ring(), progress.reader().in().topology().batch(unit));
        batch.undecided.set(
                unit, counts && stuck && state.due() <= progress.reader().minute());
        inOrder.set(unit, held != null && held.has(WaitCode.Trait.FOLLOWS_OTHERS));
        if (now == before && delays == awaited.get(unit)) {
            return;
        }
        batch.sum = (before == null ? batch.sum : batch.sum.plus(before, -1)).plus(now, 1);
        batch.awaitedUnits += (delays ? 1 : 0) - (awaited.get(unit) ? 1 : 0);
        awaited.set(unit, delays);
    }

    void putHotpatches(UnitProgress progress, Ring tally) {
        if (haveOwnHours(progress.reader().plan())) {
            int unit = progress.facts().snapshot().state().unit();
            batch(tally.ring(), progress.reader().in().topology().batch(unit))
                    .hotpatching
                    .set(
                            unit,
                            tally.pending() > 0
                                    && progress.members().stream()
                                            .anyMatch(member -> progress.stage(member) == UnitProgress.Stage.PENDING
                                                    && !progress.needsRestart(member)));
        }
    }

    /// Whether hotpatches can be installed while the maintenance windows are closed.
    public static boolean haveOwnHours(FleetPlan plan) {
        Policy policy = plan.definition().policy();
        return (plan.hotpatchWindow() != null || policy.hotpatchesAtAnyTime())
                && policy.installer() != Policy.Installer.EXTERNAL;
    }

    /// For a unit with a pending machine. The stage is derived last, because that costs most.
    private static boolean lags(UnitProgress unit) {
        return (unit.facts().snapshot().hasMarks() || unit.rollout().rings().expedite() != null)
                && unit.members().stream().anyMatch(member -> new Blame(unit, member).lags())
                && unit.members().stream()
                        .allMatch(member ->
                                unit.stage(member) != UnitProgress.Stage.PENDING || new Blame(unit, member).lags());
    }

    void remove(int unit, int number, Ring tally) {
        Batch batch = batch(tally.ring(), number);
        batch.sum = batch.sum.plus(tally, -1);
        batch.awaitedUnits -= awaited.get(unit) ? 1 : 0;
        awaited.clear(unit);
        batch.undecided.clear(unit);
        batch.hotpatching.clear(unit);
    }

    /// Whether the ring has a unit that lacks the update, and that nothing of its own keeps from it.
    public boolean awaitsUnits(int ring) {
        return batches(ring).stream().anyMatch(batch -> batch.awaitedUnits > 0 || !batch.undecided.isEmpty());
    }

    /// Whether the open batches have a stuck unit whose obstacle may just have ended. The next batch waits for its
    /// decision, but the soak goes on, because every change of the fleet wakes all units.
    public boolean awaitsDecision(RingState rings) {
        return batches(rings.open() - 1).stream().limit(rings.batches()).anyMatch(batch -> !batch.undecided.isEmpty());
    }

    /// Whether the unit only waits for those before it in the order.
    boolean waitsInOrder(int unit) {
        return inOrder.get(unit);
    }

    /// The sum of the batches of the last open ring that are still closed.
    public Ring closed(RingState rings) {
        List<Batch> batches = batches(rings.open() - 1);
        Ring sum = Ring.empty(0);
        for (int i = rings.batches(); i < batches.size(); i++) {
            sum = sum.plus(batches.get(i).sum, 1);
        }
        return sum;
    }

    /// Begins or cancels the soak of the open batches as the counts demand.
    public RingState following(RingState rings, long minute) {
        List<Batch> batches = batches(rings.open() - 1);
        boolean complete = rings.batches() < batches.size();
        for (int i = 0; complete && i < rings.batches(); i++) {
            complete = batches.get(i).awaitedUnits == 0;
        }
        if (complete) {
            Ring last = rings.batches() > 0 ? batches.get(rings.batches() - 1).sum : Ring.empty(0);
            complete = closed(rings).openUnits() > 0 && (last.done() > 0 || last.pending() == last.onHold());
        }
        return rings.withBatches(rings.batches(), complete ? Math.min(rings.batchSoakFrom(), minute) : Minutes.NEVER);
    }

    /// The same for [RingState#ofHotpatches], for which the units that need a restart do not count.
    public RingState followingHotpatches(RingState rings, long minute) {
        List<Batch> batches = batches(rings.open() - 1);
        int open = rings.batches();
        boolean complete = batches.stream().skip(open).anyMatch(batch -> !batch.hotpatching.isEmpty())
                && batches.stream().limit(open).noneMatch(batch -> batch.hotpatching.intersects(awaited))
                && (batches.get(open - 1).sum.done() > 0
                        || batches.get(open - 1).hotpatching.isEmpty());
        return rings.withBatches(open, complete ? Math.min(rings.batchSoakFrom(), minute) : Minutes.NEVER);
    }

    private Batch batch(int ring, int number) {
        List<Batch> batches = batches(ring);
        while (batches.size() <= number) {
            batches.add(new Batch());
        }
        return batches.get(number);
    }

    private List<Batch> batches(int ring) {
        while (byRing.size() <= ring) {
            byRing.add(new ArrayList<>());
        }
        return byRing.get(ring);
    }
}
