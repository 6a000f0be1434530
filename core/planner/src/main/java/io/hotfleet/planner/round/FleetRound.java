package io.hotfleet.planner.round;

import io.hotfleet.planner.progress.RolloutCounts;
import io.hotfleet.planner.progress.UnitReader;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.rollout.RolloutEvent;
import io.hotfleet.planner.rollout.RolloutState;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.state.WorkingSet;
import io.hotfleet.planner.unit.Unit;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/// One round of a fleet. The leader of a live fleet, plans and rehearsals all run this.
///
/// 1. Holds and slots expire, and units wake if the catalogue has changed.
/// 2. [UpdatePilots] gives each update a pilot. If that moves a unit, the round ends, because its topology is outdated.
/// 3. Units learn of their machines' reports and heartbeats ([LiveRound]).
/// 4. [RolloutLifecycle] counts the changed units and moves each rollout on. [RingOpening] opens rings and batches.
/// 5. The units that have learned something or are due get commands or lose them ([LiveDecisions]).
///
/// Guarantees:
///
/// - Harm is applied before work is issued: step 5 sees the rollouts as step 4 has left them.
/// - No ring opens while reports or heartbeats are waiting to be learned, or during one of the [Outages].
/// - A round reads the units that have changed or are due. It reads all units only for a new rollout, after a change
///   of the members, policy or catalogue, and after an operator has steered a rollout.
/// - A round is one transaction. [FleetMemory] is only a cache, so a new leader continues from the stored state.
/// - A round that reports more work has made progress. Units that do not fit into one round therefore get their turn,
///   and a fleet to which nothing happens comes to rest.
///
/// @param unitsMax how many due units it decides. A low limit gives a small fleet the rounds of a large one
@NullMarked
public record FleetRound(LiveContext in, FleetMemory memory, int unitsMax) {
    /// A decision that came due up to this many rounds ago is taken for its own minute, and an older one for now.
    private static final int ROUNDS_LATE_MAX = 4;

    /// Enough for a million units that are all due.
    private static final int ROUNDS_TO_SETTLE_MAX = 10_000;

    /// @param events to be published after the commit
    /// @param isQuiet whether the round has neither changed a rollout nor looked at a unit, and so has left nothing
    ///     for the next one to count
    /// @param isRoutine whether it knew all reports, has left no work, and has moved no rollout and
    ///     withdrawn no command
    public record Turn(
            List<RolloutEvent> events, RoundResult result, FleetMemory memory, boolean isQuiet, boolean isRoutine) {}

    public FleetRound(LiveContext in, FleetMemory memory) {
        this(in, memory, WorkingSet.UNITS_MAX);
    }

    /// Repeats a round until nothing more happens in its minute.
    ///
    /// @param round returns nothing if no further round is wanted
    public static void settle(Supplier<Optional<Turn>> round) {
        for (int number = 1; number <= ROUNDS_TO_SETTLE_MAX; number++) {
            Turn turn = round.get().orElse(null);
            // The second round counts what the first has decided.
            if (turn == null
                    || (number > 1 && turn.events().isEmpty() && turn.result().equals(RoundResult.NOTHING))) {
                return;
            }
        }
        throw new IllegalStateException(
                "The fleet is still changing after " + ROUNDS_TO_SETTLE_MAX + " rounds in one minute");
    }

    /// @param tick the real time between two rounds
    public Turn run(Duration tick) {
        return run(tick, () -> memory.sweep(in.topology(), in.real()));
    }

    /// The same without the sweep, so that it reads no unit unless one has changed or is due.
    public Turn runWithoutSweep(Duration tick) {
        return run(tick, List::of);
    }

    private Turn run(Duration tick, Supplier<List<Unit>> swept) {
        long late = Math.max(1, in.live().clock().minutesIn(Duration.ofNanos(tick.toNanos() * ROUNDS_LATE_MAX)));
        Supplier<List<Rollout>> stored = in.state().rollouts().all();
        in.state()
                .restraints()
                .expire(in.real(), in.live().clock().at(in.real()), in.live().heartbeatSeconds() != null, in.minute());
        memory.followReports(in);
        memory.wakeIfCatalogueChanged(in);
        if (memory.promotePilots(in, stored)) {
            return new Turn(List.of(), new RoundResult(List.of(), List.of(), List.of(), true), memory, false, false);
        }
        LiveRound round = new LiveRound(in, in.minute() - late, memory, unitsMax);
        boolean upToDate = round.learn();
        RoundRollouts rollouts = new RoundRollouts(in, memory, stored.get());
        round.noteChanges();
        new RolloutLifecycle(in, memory, rollouts, upToDate).advance();
        RoundResult decided = round.decide(rollouts.gates(), swept.get());
        round.noteChanges();
        boolean isQuiet = !rollouts.hasWritten() && !round.hasReadUnits();
        boolean isRoutine = upToDate
                && !rollouts.hasMoved()
                && rollouts.events().isEmpty()
                && decided.withdrawn().isEmpty()
                && !decided.more();
        return new Turn(rollouts.events(), decided, memory, isQuiet, isRoutine);
    }

    /// Counts what a round has decided, and returns whether a further round in its minute could change a decision. If
    /// not, it would only renew the wait that a running rollout shows.
    public boolean isNeededAfter(Turn last) {
        if (!last.isRoutine()
                || in.state().firstDue() <= in.minute()
                || memory.trials().hasUncounted()) {
            return true;
        }
        List<Rollout> rollouts = in.state().rollouts().all().get();
        RolloutCounts counts = memory.counts();
        if (counts.countFindsNews(new UnitReader(in, memory.gates(in, rollouts)))) {
            return true;
        }
        for (Rollout rollout : rollouts) {
            boolean isRunning = rollout.state() instanceof RolloutState.Running;
            if (!rollout.state().ended()
                    && (!isRunning || !counts.has(rollout) || counts.of(rollout).mayBeHeldByUnits(rollout))) {
                return true;
            }
        }
        return false;
    }
}
