package io.hotfleet.benchmarks.live;

import io.hotfleet.stack.Failure;
import java.sql.Array;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/// What the same PostgreSQL does without a service: durable upserts of rows as wide as a node's.
final class RawDatabase {
    private static final int SINGLE_CLIENTS = 32;
    private static final int BATCH_CLIENTS = 4;
    private static final int BATCH = 1_000;
    private static final String TABLE = """
            create table raw_node (node integer primary key, seq bigint not null, state text not null, notes text not null)""";
    private static final String FILL = """
            insert into raw_node select n, 0, 'new', repeat('x', 140) from generate_series(0, ? - 1) n""";
    private static final String SINGLE = """
            insert into raw_node as r (node, seq, state, notes) values (?, 1, 'loading', repeat('y', 140))
            on conflict (node) do update set seq = r.seq + 1, state = excluded.state, notes = excluded.notes""";
    private static final String HISTORY = """
            create table raw_history (node integer, seq bigint, state text not null, notes text not null, primary key (node, seq));
            create table raw_tally (slot integer primary key, reports bigint not null)""";
    private static final String MANY = """
            with nodes as (
              insert into raw_node as r (node, seq, state, notes)
              select node, 1, 'loading', repeat('z', 140) from unnest(?::int[]) node
              on conflict (node) do update set seq = r.seq + 1, state = excluded.state, notes = excluded.notes
              returning node, seq, state),
            history as (insert into raw_history select node, seq, state, repeat('h', 60) from nodes)
            insert into raw_tally as t select pg_backend_pid(), count(*) from nodes
            on conflict (slot) do update set reports = t.reports + excluded.reports""";

    private final Postgres postgres;
    private final int rows;

    RawDatabase(Postgres postgres, int rows) {
        this.postgres = postgres;
        this.rows = rows;
        execute(TABLE, HISTORY);
        execute(FILL.replace("?", Integer.toString(rows)));
        execute("vacuum analyze raw_node");
    }

    private interface Turn {
        void take(PreparedStatement statement) throws SQLException;
    }

    /// Rows a second, one a commit.
    double single(Duration duration) {
        return measure(SINGLE_CLIENTS, duration, SINGLE, statement -> {
            statement.setInt(1, ThreadLocalRandom.current().nextInt(rows));
            statement.executeUpdate();
        });
    }

    /// Rows a second, a thousand a commit with history and a tally, each time from all over the table.
    double batches(Duration duration) {
        return BATCH
                * measure(BATCH_CLIENTS, duration, MANY, statement -> {
                    // in order, so that two cannot wait for each other
                    Integer[] nodes = ThreadLocalRandom.current()
                            .ints(0, rows)
                            .distinct()
                            .limit(BATCH)
                            .sorted()
                            .boxed()
                            .toArray(Integer[]::new);
                    Array column = statement.getConnection().createArrayOf("integer", nodes);
                    statement.setArray(1, column);
                    statement.executeUpdate();
                });
    }

    void drop() {
        execute("drop table raw_node, raw_history, raw_tally");
    }

    private double measure(int clients, Duration duration, String sql, Turn turn) {
        CyclicBarrier connected = new CyclicBarrier(clients);
        try (ExecutorService threads = Executors.newFixedThreadPool(clients)) {
            List<Future<Double>> rates = new ArrayList<>();
            for (int i = 0; i < clients; i++) {
                rates.add(threads.submit(() -> client(sql, turn, connected, duration)));
            }
            double all = 0;
            for (Future<Double> rate : rates) {
                all += rate.get();
            }
            return all;
        } catch (ExecutionException e) {
            throw Failure.of("the database is unavailable: " + e.getCause().getMessage(), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Failure.of("interrupted", e);
        }
    }

    /// Turns a second of one client, from when all of them are connected.
    private double client(String sql, Turn turn, CyclicBarrier connected, Duration duration) throws Exception {
        try (Connection connection = postgres.connect();
                PreparedStatement statement = connection.prepareStatement(sql)) {
            turn.take(statement);
            // A client that cannot connect never arrives.
            connected.await(1, TimeUnit.MINUTES);
            long start = System.nanoTime();
            long done = 0;
            while (System.nanoTime() - start < duration.toNanos()) {
                turn.take(statement);
                done++;
            }
            return done * 1e9 / (System.nanoTime() - start);
        }
    }

    private void execute(String... statements) {
        try (Connection connection = postgres.connect()) {
            for (String statement : Arrays.asList(statements)) {
                connection.createStatement().execute(statement);
            }
        } catch (SQLException e) {
            throw Failure.of("the database is unavailable: " + e.getMessage(), e);
        }
    }
}
