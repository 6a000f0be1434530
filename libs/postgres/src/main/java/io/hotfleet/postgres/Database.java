package io.hotfleet.postgres;

import io.hotfleet.rest.Turns;
import io.quarkus.logging.Log;
import io.quarkus.runtime.ShutdownEvent;
import io.smallrye.mutiny.Uni;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.SqlConnection;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.event.Reception;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Function;
import java.util.function.Supplier;
import org.hibernate.reactive.mutiny.Mutiny;

/// Runs work in a transaction. Only for virtual threads: it blocks.
@ApplicationScoped
public class Database {
    private static final String BY_KEYS = """
        ; set local enable_seqscan = off; set local enable_hashjoin = off; set local enable_mergejoin = off;
        set local plan_cache_mode = force_generic_plan\
        """;

    /// How long work that others are waiting behind waits for a lock: enough for the short transactions of requests.
    public static final Duration LOCK_PATIENCE = Duration.ofMillis(250);

    private static final String AT_ONCE = BY_KEYS + "; set local lock_timeout = " + LOCK_PATIENCE.toMillis();

    private static final String BY_SCANS = "; set local enable_nestloop = off; set local enable_mergejoin = off";

    private static final String SNAPSHOT = " isolation level repeatable read, read only";

    /// Two connections of the pool's eight stay free for statements outside: a transaction may need the catalogue.
    private static final int TRANSACTIONS_MAX = 6;
    private static final Duration WAIT_MAX = Duration.ofSeconds(20);
    /// A sum over 100,000 machines takes a minute on a machine that has much else to do.
    private static final long SCAN_SECONDS_MAX = 600;

    /// Transactions that wait for no other: two of reports, one of signs of life.
    private static final int AT_ONCE_MAX = 3;

    private static final String BUSY =
            "The limit of %d concurrent database transactions has been reached; try again.".formatted(TRANSACTIONS_MAX);

    private static final long SHUTDOWN_SECONDS_MAX = 2;

    /// Each transaction holds the read lock.
    private final ReentrantReadWriteLock running = new ReentrantReadWriteLock();

    private final Pool pool;
    private final DiskSpace space;
    private final Turns atOnce = new Turns(AT_ONCE_MAX, BUSY);
    private final Turns free = new Turns(TRANSACTIONS_MAX, BUSY);

    Database(Pool pool, DiskSpace space) {
        this.space = space;
        this.pool = pool;
    }

    /// Background tasks have been told to stop by now. Their last transactions end before the pool is closed.
    void finish(@Observes(notifyObserver = Reception.IF_EXISTS) @Priority(Integer.MAX_VALUE) ShutdownEvent event)
            throws InterruptedException {
        if (running.writeLock().tryLock(SHUTDOWN_SECONDS_MAX, TimeUnit.SECONDS)) {
            running.writeLock().unlock();
        }
    }

    /// Returns after the commit; any exception rolls back. What a deadlock ends is done again: the work has to change
    /// nothing but its transaction.
    public <T> T inTransaction(Function<Transaction, T> work) {
        return run(work, "", Transaction.STATEMENT_SECONDS_MAX);
    }

    /// The same for work that finds every row by its key, a thousand at a time.
    ///
    /// Left to itself the planner takes the statistics of an hour ago, which know nothing of a new fleet,
    /// and joins a thousand keys by reading whole tables. It may still take a part of a key for enough, and
    /// compare each row with each of the fleet: statements that run all the time say
    /// `cross join lateral (… offset 0)`, which has every row looked up by its whole key.
    public <T> T byKeys(Function<Transaction, T> work) {
        return run(work, BY_KEYS, Transaction.STATEMENT_SECONDS_MAX);
    }

    /// [#byKeys] for what must not wait until long transactions of others end: the writers of what comes in all the
    /// time, one transaction after the other. It fails if a row stays locked ([DatabaseFault#isLocked]).
    public <T> T atOnce(Function<Transaction, T> work) {
        return atOnce.take(WAIT_MAX, () -> repeated(() -> connected(work, AT_ONCE, Transaction.STATEMENT_SECONDS_MAX)));
    }

    /// The same for sums over a whole fleet, and for its removal: everything is read once, nothing looked up row by
    /// row.
    public <T> T byScans(Function<Transaction, T> work) {
        return run(work, BY_SCANS, SCAN_SECONDS_MAX);
    }

    /// Reads as of one moment, however many statements it takes: what is removed meanwhile is still there.
    public <T> T snapshot(Function<Transaction, T> work) {
        return run(work, SNAPSHOT, Transaction.STATEMENT_SECONDS_MAX);
    }

    /// [#snapshot] and [#byKeys].
    public <T> T snapshotByKeys(Function<Transaction, T> work) {
        return run(work, SNAPSHOT + BY_KEYS, Transaction.STATEMENT_SECONDS_MAX);
    }

    /// [#snapshot] and [#byScans].
    public <T> T snapshotByScans(Function<Transaction, T> work) {
        return run(work, SNAPSHOT + BY_SCANS, SCAN_SECONDS_MAX);
    }

    /// [#inTransaction] for entities. It shares the limit, so edits that wait for a lock cannot use up the pool. The
    /// work runs on an event loop.
    public <T> T onEntities(Function<Mutiny.Session, Uni<T>> work) {
        return free.take(WAIT_MAX, () -> repeated(() -> EntityTransaction.inSession(work)));
    }

    private <T> T run(Function<Transaction, T> work, String settings, long secondsMax) {
        return free.take(WAIT_MAX, () -> repeated(() -> connected(work, settings, secondsMax)));
    }

    private <T> T repeated(Supplier<T> transaction) {
        for (int attempt = 1; ; attempt++) {
            running.readLock().lock();
            try {
                return transaction.get();
            } catch (RuntimeException e) {
                space.note(e);
                if (attempt == DatabaseFault.DEADLOCK_ATTEMPTS_MAX || !DatabaseFault.isDeadlock(e)) {
                    throw e;
                }
                Log.debug("The transaction was aborted by a deadlock and will be retried", e);
            } finally {
                running.readLock().unlock();
            }
        }
    }

    private <T> T connected(Function<Transaction, T> work, String settings, long secondsMax) {
        SqlConnection connection = Transaction.await(pool.getConnection());
        try {
            Transaction transaction = new Transaction(connection, secondsMax);
            transaction.begin(settings);
            try {
                T result = work.apply(transaction);
                transaction.commit();
                return result;
            } catch (RuntimeException e) {
                rollback(transaction, e);
                throw e;
            }
        } finally {
            connection.close();
        }
    }

    private static void rollback(Transaction transaction, RuntimeException cause) {
        try {
            transaction.rollback();
        } catch (RuntimeException e) {
            Log.debug("The rollback also failed", e);
            cause.addSuppressed(e);
        }
    }
}
