package io.hotfleet.postgres;

import io.vertx.core.Future;
import io.vertx.sqlclient.Cursor;
import io.vertx.sqlclient.PreparedStatement;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.RowSet;
import io.vertx.sqlclient.SqlConnection;
import io.vertx.sqlclient.Tuple;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/// One open transaction. Belongs to one virtual thread.
public final class Transaction {
    static final long STATEMENT_SECONDS_MAX = 60;
    private static final int ROWS_AT_ONCE = 5_000;

    private final SqlConnection connection;
    private final long secondsMax;
    private final List<Future<RowSet<Row>>> unread = new ArrayList<>();
    private final List<Runnable> afterCommit = new ArrayList<>();
    private final AtomicReference<Throwable> failed = new AtomicReference<>();

    /// Null unless writes are being gathered.
    private JoinedWrites joined;

    /// @param secondsMax the longest that one of its statements may take
    Transaction(SqlConnection connection, long secondsMax) {
        this.connection = connection;
        this.secondsMax = secondsMax;
    }

    /// Sends a statement and waits for its rows.
    public RowSet<Row> rows(String sql, Object... parameters) {
        return await(send(sql, parameters), secondsMax);
    }

    /// Sends a statement and makes a value of each row.
    public <T> List<T> list(String sql, Function<Row, T> reader, Object... parameters) {
        return ask(sql, reader, parameters).get();
    }

    /// The same, but waits only when the values are wanted: what is asked until then shares the round trip.
    public <T> Supplier<List<T>> ask(String sql, Function<Row, T> reader, Object... parameters) {
        Future<RowSet<Row>> answer = send(sql, parameters);
        return () -> {
            List<T> values = new ArrayList<>();
            await(answer, secondsMax).forEach(row -> values.add(reader.apply(row)));
            return values;
        };
    }

    /// The value of a statement's first row, if it has any.
    public <T> Optional<T> first(String sql, Function<Row, T> reader, Object... parameters) {
        return list(sql, reader, parameters).stream().findFirst();
    }

    /// Hands each row over as it comes, some thousand at a time: for what has as many rows as a fleet has machines.
    public void read(String sql, Consumer<Row> reader, Object... parameters) {
        PreparedStatement statement = await(connection.prepare(sql), secondsMax);
        try {
            Cursor cursor = statement.cursor(Tuple.from(parameters));
            // Not Cursor.hasMore: the client can deliver the rows before it has stored what that method reads.
            RowSet<Row> rows;
            do {
                rows = await(cursor.read(ROWS_AT_ONCE), secondsMax);
                rows.forEach(reader);
            } while (rows.size() == ROWS_AT_ONCE);
            await(cursor.close(), secondsMax);
        } finally {
            statement.close();
        }
    }

    /// Sends a statement; its answer is read later, with `await`.
    public Future<RowSet<Row>> send(String sql, Object... parameters) {
        return connection.preparedQuery(sql).execute(Tuple.from(parameters)).recover(this::firstFailure);
    }

    /// Sends a write whose answer nobody needs; the commit fails if it does.
    public void write(String sql, Object... parameters) {
        if (joined == null) {
            unread.add(send(sql, parameters));
        } else {
            joined.add(sql, parameters);
        }
    }

    /// Sends what `writes` writes as one statement. None of them sees what another one does, so each is for a table of
    /// its own.
    public void together(Runnable writes) {
        JoinedWrites all = new JoinedWrites();
        joined = all;
        try {
            writes.run();
        } finally {
            joined = null;
        }
        all.send(this);
    }

    /// Runs on this thread once the transaction has been committed, and never if it is rolled back.
    public void afterCommit(Runnable action) {
        afterCommit.add(action);
    }

    public static <T> T await(Future<T> answer) {
        return await(answer, STATEMENT_SECONDS_MAX);
    }

    private static <T> T await(Future<T> answer, long secondsMax) {
        try {
            return answer.toCompletionStage().toCompletableFuture().get(secondsMax, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e.getCause());
        } catch (TimeoutException e) {
            throw new IllegalStateException("The database did not respond within " + secondsMax + " s", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted while waiting for the database", e);
        }
    }

    /// What is sent after a failed statement fails only for that reason, and would hide a deadlock or a time-out.
    private <T> Future<T> firstFailure(Throwable failure) {
        failed.compareAndSet(null, failure);
        return Future.failedFuture(failed.get());
    }

    void begin(String settings) {
        unread.add(connection.query("begin" + settings).execute());
    }

    /// After a failed statement the server answers `commit` with a rollback, so every answer is read.
    void commit() {
        unread.add(connection.query("commit").execute());
        // answers come in order: who waits for the last one is woken once
        await(unread.getLast().otherwiseEmpty(), secondsMax);
        unread.forEach(answer -> await(answer, secondsMax));
        afterCommit.forEach(Runnable::run);
    }

    void rollback() {
        await(connection.query("rollback").execute());
    }
}
