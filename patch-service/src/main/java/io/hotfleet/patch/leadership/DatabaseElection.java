package io.hotfleet.patch.leadership;

import io.hotfleet.rest.ServiceThread;
import io.quarkus.logging.Log;
import io.vertx.core.Future;
import io.vertx.pgclient.PgConnection;
import io.vertx.sqlclient.Tuple;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/// Picks who holds an advisory lock, on a session that serves nothing else: the lock ends with the session.
///
/// A process that hangs, or is cut off, keeps its session; so the server ends one that is silent for a lease's length.
final class DatabaseElection implements Election {
    private static final String TRY = "select pg_try_advisory_lock(hashtextextended($1, 0))";
    private static final String END_IF_SILENT = "select set_config('idle_session_timeout', $1, false)";
    private static final String CONFIRM = "select true";

    private final Supplier<Future<PgConnection>> server;
    private final String office;
    private final Duration lease;
    private final Duration retry;
    private Session session;

    DatabaseElection(Supplier<Future<PgConnection>> server, String office, Duration lease, Duration retry) {
        this.server = server;
        this.office = office;
        this.lease = lease;
        this.retry = retry;
    }

    @Override
    public String by() {
        return "database";
    }

    @Override
    public synchronized void join(Candidate candidate) {
        session = new Session(candidate);
        ServiceThread.start("election", session);
    }

    @Override
    public synchronized void leave() {
        if (session != null) {
            session.left.countDown();
            session.close();
        }
    }

    private final class Session implements Runnable {
        private final Candidate candidate;
        private final CountDownLatch left = new CountDownLatch(1);
        private volatile PgConnection connection;
        private boolean holds;
        private boolean failing;

        Session(Candidate candidate) {
            this.candidate = candidate;
        }

        @Override
        public void run() {
            try {
                do {
                    round();
                } while (!left.await(retry.toMillis(), TimeUnit.MILLISECONDS));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } finally {
                close();
            }
        }

        private void round() throws InterruptedException {
            try {
                if (connection == null) {
                    // A standby grants advisory locks too, so this is a session on the primary.
                    connection = await(server.get());
                    await(connection.preparedQuery(END_IF_SILENT).execute(Tuple.of(Long.toString(lease.toMillis()))));
                }
                boolean held = await(connection
                                .preparedQuery(holds ? CONFIRM : TRY)
                                .execute(holds ? Tuple.tuple() : Tuple.of(office)))
                        .iterator()
                        .next()
                        .getBoolean(0);
                failing = false;
                if (held && !holds && left.getCount() > 0) {
                    holds = true;
                    candidate.elected();
                }
            } catch (ExecutionException | TimeoutException | RuntimeException e) {
                lost(e);
            }
        }

        private void lost(Exception why) {
            if (holds) {
                Log.warn("Giving up leadership because the database session that holds the lock failed", why);
                candidate.deposed();
            } else if (!failing && left.getCount() > 0) {
                Log.warn("This instance cannot take part in the leader election, and keeps trying", why);
            }
            failing = true;
            holds = false;
            close();
        }

        private void close() {
            PgConnection open = connection;
            connection = null;
            if (open != null) {
                open.close();
            }
        }

        private <T> T await(Future<T> answer) throws InterruptedException, ExecutionException, TimeoutException {
            return answer.toCompletionStage().toCompletableFuture().get(lease.toMillis(), TimeUnit.MILLISECONDS);
        }
    }
}
