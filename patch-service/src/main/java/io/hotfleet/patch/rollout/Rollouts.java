package io.hotfleet.patch.rollout;

import io.hotfleet.patch.fleet.LiveTransaction;
import io.hotfleet.patch.planner.store.PendingReports;
import io.hotfleet.patch.policy.FleetPlan;
import io.hotfleet.patch.policy.HaltedMonths;
import io.hotfleet.postgres.Transaction;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// What other features need to know of rollouts.
public final class Rollouts {

    private Rollouts() {}

    /// Machines of all rings together.
    public record Totals(int machines, int done, int failed) {}

    /// Asks for the months that are paused, stopped or aborted.
    public static Supplier<HaltedMonths> halted(Transaction transaction, int fleet) {
        Supplier<List<Rollout>> rollouts =
                new RolloutTables(transaction, fleet).askFor(RolloutState.names(RolloutState::halted));
        return () -> months(rollouts.get());
    }

    /// The same between two rounds of the leader, with the months that its next one is going to stop: whoever has
    /// reported a failure may ask for the next machine's slot at once.
    public static Supplier<HaltedMonths> halted(LiveTransaction in, FleetPlan plan) {
        Supplier<HaltedMonths> stored = halted(in.sql(), in.fleet());
        if (plan.definition().policy().failureGate() == null) {
            return stored;
        }
        BooleanSupplier unjudged = PendingReports.hasFailure(in.sql(), in.fleet());
        return () -> {
            HaltedMonths halts = stored.get();
            if (unjudged.getAsBoolean()) {
                halts.addAll(months(stopping(new RolloutTables(in.sql(), in.fleet()), plan, in.minute())));
            }
            return halts;
        };
    }

    /// Those that the progress of their machines may move to another state.
    static List<Rollout> movable(RolloutTables tables, FleetPlan plan, long minute) {
        boolean gated = plan.definition().policy().failureGate() != null;
        return tables.in(RolloutState.names(state -> !state.ended() || gated && !state.halted())).stream()
                .filter(rollout -> !rollout.state().ended() || rollout.offersOutOfBand(plan, minute))
                .toList();
    }

    /// Counts all machines.
    private static List<Rollout> stopping(RolloutTables tables, FleetPlan plan, long minute) {
        return movable(tables, plan, minute).stream()
                .map(rollout -> rollout.with(
                        rollout.next(tables.progress(plan, rollout.key(), rollout.appeared()), plan, minute), minute))
                .filter(rollout -> rollout.state().halted())
                .toList();
    }

    private static HaltedMonths months(List<Rollout> halted) {
        HaltedMonths halts = new HaltedMonths();
        for (Rollout rollout : halted) {
            if (rollout.state().ended()) {
                halts.abort(rollout.key().product(), rollout.key().month());
            } else {
                halts.pause(rollout.key().product(), rollout.key().month());
            }
        }
        return halts;
    }

    /// @param figures the column `rings` of a rollout
    public static Totals totals(Integer[] figures) {
        RolloutProgress progress = RolloutProgress.of(figures);
        return new Totals(progress.machines(), progress.done(), progress.failed());
    }
}
