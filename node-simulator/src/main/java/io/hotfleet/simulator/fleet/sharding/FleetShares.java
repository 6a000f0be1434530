package io.hotfleet.simulator.fleet.sharding;

import io.hotfleet.postgres.Database;
import io.hotfleet.postgres.Statements;
import io.hotfleet.postgres.Transaction;
import io.vertx.sqlclient.Row;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Records which simulator works on each share of an attached fleet, and how far the share has reported.
///
/// A share belongs to the simulator of its ordinal, which takes it as soon as it runs. Until then, and once it has
/// disappeared, another simulator stands in. So a pod that is Pending or lost leaves no node without a simulator, and
/// the fleet's clock can wait for every share. All methods block.
@NullMarked
@ApplicationScoped
public class FleetShares {

    /// Several times the pause of an idle simulator.
    private static final int ABANDONED_SECONDS = 5;

    /// The same during a turn. If the turn does go on, two simulators hold the nodes, which does them no harm.
    private static final int BUSY_SECONDS_MAX = 30;

    private static final long MINUTE_SECONDS = 60;

    private static final String LOCK = "select from live_fleet where number = $1 for no key update";

    private static final String READ = """
            select ordinal, worker, reported_seconds, next_seconds, busy,
              seen_at < now() - interval '1 s' * case when busy then %d else %d end
            from live_share where fleet = $1 order by ordinal""".formatted(BUSY_SECONDS_MAX, ABANDONED_SECONDS);

    private static final String DIVIDE = """
            insert into live_share (fleet, ordinal, worker, reported_seconds, next_seconds)
            select $1, generate_series(0, $2 - 1), $3, $4, $5""";

    private static final String TAKE = """
            update live_share set worker = $3, busy = reported_seconds < $4, seen_at = now()
            where fleet = $1 and ordinal = any($2)""";

    private static final String FINISH = """
            update live_share set reported_seconds = $5, next_seconds = $6, busy = false, seen_at = now()
            where fleet = $1 and ordinal = $2 and worker = $3 and reported_seconds <= $5
              and $4 = (select count(*)::int from live_share where fleet = $1)""";

    private final Database database;
    private final Statements sql;

    FleetShares(Database database, Statements sql) {
        this.database = database;
        this.sql = sql;
    }

    /// @param reportedSeconds up to when the nodes have reported everything; 0 before their first turn
    /// @param nextSeconds when one of them has something to do next
    public record Progress(long reportedSeconds, long nextSeconds) {

        public static final Progress NONE = new Progress(0, 0);

        /// Whether the nodes have reported in the minute of this time, and have had nothing to do since.
        public boolean covers(long seconds) {
            return seconds / MINUTE_SECONDS == reportedSeconds / MINUTE_SECONDS && seconds < nextSeconds;
        }

        Progress and(Progress other) {
            return new Progress(
                    Math.min(reportedSeconds, other.reportedSeconds), Math.min(nextSeconds, other.nextSeconds));
        }
    }

    /// A share that a simulator holds.
    public record Held(Shard share, int worker, long reportedSeconds) {}

    private record Stored(int ordinal, int worker, Progress progress, boolean busy, boolean abandoned) {

        static Stored of(Row row) {
            Progress progress = new Progress(row.getLong(2), row.getLong(3));
            return new Stored(row.getInteger(0), row.getInteger(1), progress, row.getBoolean(4), row.getBoolean(5));
        }

        boolean isBusyElsewhere(int simulator) {
            return busy && !abandoned && worker != simulator;
        }

        boolean goesTo(int simulator) {
            return !isBusyElsewhere(simulator) && (ordinal == simulator || worker == simulator || abandoned);
        }
    }

    /// That of the slowest share.
    public Progress progress(long fleet) {
        List<Stored> shares = new ArrayList<>();
        sql.query(READ, fleet).forEach(row -> shares.add(Stored.of(row)));
        return slowest(shares);
    }

    /// Returns the shares that a simulator holds now. It has to [#finish] those that have reported less than
    /// `untilSeconds`.
    public List<Held> take(long fleet, Shard simulator, long untilSeconds) {
        int self = simulator.ordinal();
        return database.inTransaction(transaction -> {
            if (self >= simulator.replicas() || transaction.rows(LOCK, fleet).size() == 0) {
                return List.of();
            }
            List<Stored> shares = divided(transaction, fleet, simulator);
            List<Stored> own =
                    shares.stream().filter(share -> share.goesTo(self)).toList();
            transaction.write(
                    TAKE, fleet, own.stream().map(Stored::ordinal).toArray(Integer[]::new), self, untilSeconds);
            return own.stream()
                    .map(share -> new Held(
                            new Shard(share.ordinal(), shares.size()),
                            self,
                            share.progress().reportedSeconds()))
                    .toList();
        });
    }

    /// Does nothing if the share has been taken over meanwhile.
    public void finish(long fleet, Held held, Progress progress) {
        sql.query(
                FINISH,
                fleet,
                held.share().ordinal(),
                held.worker(),
                held.share().replicas(),
                progress.reportedSeconds(),
                progress.nextSeconds());
    }

    /// Another number of simulators divides the nodes anew, between two turns.
    private static List<Stored> divided(Transaction transaction, long fleet, Shard simulator) {
        List<Stored> shares = transaction.list(READ, Stored::of, fleet);
        if (shares.size() == simulator.replicas()
                || shares.stream().anyMatch(share -> share.isBusyElsewhere(simulator.ordinal()))) {
            return shares;
        }
        Progress slowest = slowest(shares);
        transaction.write("delete from live_share where fleet = $1", fleet);
        transaction.write(
                DIVIDE,
                fleet,
                simulator.replicas(),
                simulator.ordinal(),
                slowest.reportedSeconds(),
                slowest.nextSeconds());
        return transaction.list(READ, Stored::of, fleet);
    }

    private static Progress slowest(List<Stored> shares) {
        return shares.stream().map(Stored::progress).reduce(Progress::and).orElse(Progress.NONE);
    }
}
