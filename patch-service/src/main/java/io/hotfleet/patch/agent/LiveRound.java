package io.hotfleet.patch.agent;

import io.hotfleet.patch.fleet.LiveFleet;
import io.hotfleet.patch.planner.NodeReport;
import io.hotfleet.patch.planner.store.PendingReports;
import io.hotfleet.patch.policy.HaltedMonths;
import io.hotfleet.postgres.Transaction;
import io.micrometer.core.instrument.Counter;
import java.time.Instant;
import java.util.List;
import java.util.Set;

/// A live fleet's turn, under the lock of its row: its units learn of what nodes have reported, then what is due is
/// decided. It looks at what has changed or is due, never at all machines.
public final class LiveRound {
    private static final int REPORTS_MAX = 5_000;

    private final Transaction transaction;
    private final LiveFleet fleet;
    private final LivenessCheck liveness;
    private final Sync sync;
    private final Counter commands;
    private int learned;

    LiveRound(Transaction transaction, LiveFleet fleet, Instant real, Sync sync, Counter commands) {
        this.transaction = transaction;
        this.fleet = fleet;
        this.liveness = new LivenessCheck(transaction, fleet, real);
        this.sync = sync;
        this.commands = commands;
    }

    /// @param notBefore decisions that came due earlier are taken for this minute
    public record Moment(Instant real, long until, long notBefore, HaltedMonths halts) {}

    /// @param commands how many
    /// @param changed whether anything of the fleet is other than before
    /// @param more whether something had to stay for the next round
    public record Decided(int commands, boolean changed, boolean more) {}

    /// Numbers of the units that the turn has looked at so far.
    public Set<Integer> units() {
        return sync.units();
    }

    /// Units learn of what their nodes have reported since the last round.
    public void learn() {
        List<NodeReport> pending = PendingReports.take(transaction, fleet.number(), REPORTS_MAX);
        learned = pending.size();
        if (learned > 0) {
            sync.learn(pending, liveness);
        }
    }

    /// Machines that went or came without a word, then everything that is due.
    public Decided decide() {
        Sync.Result result = sync.decide(liveness);
        liveness.settle(sync.reached());
        commands.increment(result.commands().size());
        boolean changed = learned > 0 || !sync.reached().isEmpty() || sync.decided() > 0;
        return new Decided(
                result.commands().size(), changed, result.more() || liveness.more() || learned == REPORTS_MAX);
    }
}
