package io.hotfleet.patch.fleet;

import io.hotfleet.postgres.Database;
import io.hotfleet.postgres.Transaction;
import io.hotfleet.rest.FleetId;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/// Runs work in a live fleet; refuses one that is not there, or is a rehearsal's.
@Singleton
public record LiveFleets(Database database, Fleets fleets, Clock clock) {

    /// Under the fleet's lock: a round of the leader sees it done or not begun.
    public <T> T change(FleetId id, Function<LiveTransaction, T> work) {
        return fleets.inTurn(id, () -> database.byKeys(transaction -> in(transaction, id, work)));
    }

    /// The same in a transaction that has begun.
    public <T> T in(Transaction transaction, FleetId id, Function<LiveTransaction, T> work) {
        return Refusals.translating(() -> work.apply(open(transaction, Fleets.LOCK, id)));
    }

    /// The same for the leader, whose fence comes before the lock.
    public <T> T fenced(FleetId id, Consumer<Transaction> fence, Function<LiveTransaction, T> work) {
        return fleets.inTurn(
                id,
                () -> database.byKeys(transaction -> {
                    fence.accept(transaction);
                    return work.apply(open(transaction, Fleets.LOCK, id));
                }));
    }

    /// The same for a round, which does not count as a change of the fleet.
    ///
    /// @param patience how long to wait for the lock before the transaction fails; zero for no limit
    public <T> T round(FleetId id, Consumer<Transaction> fence, Duration patience, Function<LiveTransaction, T> work) {
        return database.byKeys(transaction -> {
            fence.accept(transaction);
            transaction.write("select set_config('lock_timeout', $1, true)", Long.toString(patience.toMillis()));
            LiveTransaction in = open(transaction, Fleets.LOCK_FOR_ROUND, id);
            transaction.write("set local lock_timeout to default");
            // Not cut to milliseconds, because the end of a hold may be more precise.
            return work.apply(new LiveTransaction(transaction, in.row(), in.versioned(), clock.instant(), fleets));
        });
    }

    /// [#change] without a result.
    public void run(FleetId id, Consumer<LiveTransaction> work) {
        change(id, in -> {
            work.accept(in);
            return null;
        });
    }

    /// Writes beside the leader's rounds, without waiting for them. Only the fleet's removal is kept out.
    public <T> T beside(FleetId id, Function<LiveTransaction, T> work) {
        return fleets.inTurnToKeep(
                id, () -> database.byKeys(transaction -> work.apply(open(transaction, Fleets.KEEP, id))));
    }

    /// The same for frequent work that changes only rows which it has locked, and needs only the fleet's time.
    /// Its first statement shares the round trip that reads the time.
    public <T> T onRows(FleetId id, BiFunction<Transaction, Supplier<LiveFleetTables.Moment>, T> work) {
        return fleets.inTurnToKeep(
                id,
                () -> database.byKeys(transaction -> work.apply(
                        transaction,
                        LiveFleetTables.moment(transaction, id, clock.instant().truncatedTo(ChronoUnit.MILLIS)))));
    }

    /// As of one moment.
    public <T> T read(FleetId id, Function<LiveTransaction, T> work) {
        return database.snapshotByKeys(transaction -> work.apply(open(transaction, Fleets.READ, id)));
    }

    /// The same for sums over all machines.
    public <T> T scan(FleetId id, Function<LiveTransaction, T> work) {
        return database.snapshotByScans(transaction -> work.apply(open(transaction, Fleets.READ, id)));
    }

    /// One round trip, but two statements: only one that begins after the lock sees what its last owner has written.
    private LiveTransaction open(Transaction transaction, String sql, FleetId id) {
        Supplier<List<FleetRow>> rows = transaction.ask(sql, FleetRow::of, id.value());
        List<LiveFleetTables.Versioned> found =
                LiveFleetTables.current(transaction, id).get();
        FleetRow row = rows.get().stream().findFirst().orElseThrow(() -> new FleetNotFound(id));
        LiveFleetTables.Versioned live = found.stream().findFirst().orElseThrow(() -> new FleetNotFound(id));
        return new LiveTransaction(transaction, row, live, clock.instant().truncatedTo(ChronoUnit.MILLIS), fleets);
    }
}
