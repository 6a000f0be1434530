package io.hotfleet.patch.rollout;

import io.hotfleet.patch.policy.HaltedMonths;
import io.hotfleet.postgres.Transaction;
import java.util.List;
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
