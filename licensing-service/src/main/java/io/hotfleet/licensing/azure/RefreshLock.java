package io.hotfleet.licensing.azure;

import io.vertx.mutiny.sqlclient.Pool;
import io.vertx.mutiny.sqlclient.SqlConnection;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// Elects one replica with a PostgreSQL advisory lock. The winner keeps one connection of its pool, and the lock ends
/// with that connection. Two replicas may overlap for one refresh after a connection is lost; refreshes are idempotent.
final class RefreshLock {
    /// "azure" in ASCII.
    private static final long KEY = 0x617A757265L;

    private static final Duration WAIT_MAX = Duration.ofSeconds(60);

    private final Pool pool;
    private @Nullable SqlConnection holder;

    RefreshLock(Pool pool) {
        this.pool = pool;
    }

    /// Takes the lock, or confirms that this replica still has it.
    synchronized boolean tryHold() {
        SqlConnection connection =
                holder != null ? holder : pool.getConnection().await().atMost(WAIT_MAX);
        holder = connection;
        boolean held = false;
        try {
            held = connection
                    .query("select pg_try_advisory_lock(" + KEY + ")")
                    .execute()
                    .await()
                    .atMost(WAIT_MAX)
                    .iterator()
                    .next()
                    .getBoolean(0);
            return held;
        } finally {
            if (!held) {
                release();
            }
        }
    }

    /// A connection that returns to the pool keeps its session, so it has to give up the lock first.
    synchronized void release() {
        SqlConnection connection = holder;
        holder = null;
        if (connection != null) {
            connection
                    .query("select pg_advisory_unlock_all()")
                    .execute()
                    .eventually(connection::close)
                    .onFailure()
                    .recoverWithNull()
                    .await()
                    .atMost(WAIT_MAX);
        }
    }
}
