package io.hotfleet.patch.fleet;

import io.hotfleet.postgres.Transaction;
import io.hotfleet.rest.Periodic;
import io.quarkus.logging.Log;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.RowSet;
import io.vertx.sqlclient.Tuple;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/// Records once a second that this instance can receive heartbeats and reach the database. The gaps in that record are
/// the times in which nothing was observed ([Observation]).
///
/// - A *stall* is a short gap, or a moment in which heartbeats were refused. Requests were delayed, so every machine
///   gets its whole allowance of silence again.
/// - An *outage* is a start, a failure of the database, or a long gap. OFFLINE reports may have been lost, so in
///   addition every machine has to be seen again before its unit gets a command.
///
/// The database measures the gap, because the statement itself may be what was delayed. For the same reason a statement
/// that finds a gap does not say when it ended: the following one does.
@Singleton
@NullMarked
public final class Listening {
    private static final Duration EVERY = Duration.ofSeconds(1);

    private static final String PUBLISH = """
            insert into listener as l (instance, alive_at, stall_after, since_ms, resumed_ms, lag_ms)
            values ($1, clock_timestamp(), $2::bigint * interval '1 ms', $4, $4, $5)
            on conflict (instance) do update set alive_at = excluded.alive_at, lag_ms = excluded.lag_ms,
              since_ms = case when excluded.alive_at > l.alive_at + $3::bigint * interval '1 ms' then $8
                              when $6 or l.since_ms = $8 then $4 else l.since_ms end,
              resumed_ms = case when excluded.alive_at > l.alive_at + l.stall_after then $8
                                when $6 or $7 or l.resumed_ms = $8 then $4 else l.resumed_ms end
            returning resumed_ms""";

    private static final String FORGET = "delete from listener where alive_at < now() - interval '1 hour'";

    private final UUID instance = UUID.randomUUID();
    private final Periodic ticks = new Periodic("listening", EVERY);
    private final Pool pool;
    private final HeartbeatWriter writer;
    private final Clock clock;
    private final Duration stallAfter;
    private final Duration outageAfter;
    private boolean failed;

    Listening(Pool pool, HeartbeatWriter writer, Clock clock, HeartbeatConfig config) {
        this.pool = pool;
        this.writer = writer;
        this.clock = clock;
        this.stallAfter = config.stallAfter();
        this.outageAfter = config.outageAfter().compareTo(stallAfter) > 0 ? config.outageAfter() : stallAfter;
    }

    /// The first record is made before the first request is accepted.
    void start(@Observes StartupEvent event) {
        try {
            run(FORGET, Tuple.tuple());
            publish();
        } catch (RuntimeException e) {
            Log.debug("Recording that this instance listens failed and will be retried", e);
        }
        ticks.start(() -> {
            publish();
            return false;
        });
    }

    void stop(@Observes ShutdownEvent event) {
        ticks.stop();
    }

    public synchronized void publish() {
        if (write() == Observation.NOT_YET) {
            write();
        }
    }

    private long write() {
        boolean afterFailure = failed;
        failed = true;
        Duration lag = writer.lag();
        RowSet<Row> rows = run(
                PUBLISH,
                Tuple.of(
                        instance,
                        stallAfter.toMillis(),
                        outageAfter.toMillis(),
                        clock.millis(),
                        lag.compareTo(stallAfter) > 0 ? lag.toMillis() : 0L,
                        afterFailure,
                        writer.hasRefused(),
                        Observation.NOT_YET));
        failed = false;
        return rows.iterator().next().getLong(0);
    }

    /// Outside the limit on transactions: waiting behind long ones would look like a stall.
    private RowSet<Row> run(String sql, Tuple parameters) {
        return Transaction.await(
                pool.withConnection(connection -> connection.preparedQuery(sql).execute(parameters)));
    }
}
