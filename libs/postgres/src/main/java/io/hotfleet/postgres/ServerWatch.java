package io.hotfleet.postgres;

import io.hotfleet.rest.Periodic;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.quarkus.logging.Log;
import io.vertx.core.Future;
import io.vertx.pgclient.PgException;
import io.vertx.sqlclient.SqlConnection;
import io.vertx.sqlclient.impl.SocketConnectionBase;
import io.vertx.sqlclient.impl.SqlConnectionInternal;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Closes a pool's connections when their server stops responding, so that the next ones can find the new primary.
///
/// A server that loses its network or power resets nothing. The kernel would keep retransmitting for a quarter of an
/// hour, and a connection whose statement has timed out returns to the pool. A timeout on the sockets cannot be used,
/// because a slow statement is just as silent. So a session outside the pool sends a statement that never waits.
@NullMarked
final class ServerWatch {
    static final String APPLICATION = "hotfleet-watch";
    private static final Duration EVERY = Duration.ofSeconds(2);
    private static final long SILENCE_SECONDS_MAX = 10;

    private final Supplier<Future<? extends SqlConnection>> connect;
    private final Function<SqlConnection, Future<Void>> verify;
    private final Set<ChannelHandlerContext> pooled = ConcurrentHashMap.newKeySet();
    private final Periodic checks = new Periodic("database-watch", EVERY);
    private @Nullable SqlConnection session;

    /// @param connect opens a session on the server that the pool would connect to
    /// @param verify fails for a connection that the pool must not use
    ServerWatch(Supplier<Future<? extends SqlConnection>> connect, Function<SqlConnection, Future<Void>> verify) {
        this.verify = verify;
        this.connect = connect;
    }

    void start() {
        checks.start(() -> {
            check();
            return false;
        });
    }

    void stop() {
        checks.stop();
    }

    /// Takes note of a new connection, and hands it to its pool if it has reached the primary.
    void add(SqlConnection connection) {
        ChannelHandlerContext socket = socket(connection);
        pooled.add(socket);
        var _ = socket.channel().closeFuture().addListener(_ -> pooled.remove(socket));
        verify.apply(connection).onSuccess(_ -> connection.close()).onFailure(e -> {
            Log.warnf("Closing a new database connection: %s", e.getMessage());
            abort(socket);
        });
    }

    private void check() {
        SqlConnection open = session;
        // A server that closes this session, as at a restart, closes the others too. They may have been replaced since.
        if (open == null || !socket(open).channel().isActive()) {
            reconnect();
            return;
        }
        List<ChannelHandlerContext> suspects = List.copyOf(pooled);
        try {
            Transaction.await(open.query("select").execute().timeout(SILENCE_SECONDS_MAX, TimeUnit.SECONDS));
        } catch (PgException e) {
            Log.debug("The database responded to the check with an error", e);
        } catch (RuntimeException e) {
            Log.warnf("Closing %d connections because the database is not responding: %s", suspects.size(), e);
            suspects.forEach(ServerWatch::abort);
            abort(socket(open));
            session = null;
        }
    }

    private void reconnect() {
        try {
            session = Transaction.await(connect.get());
        } catch (RuntimeException e) {
            Log.debug("Connecting to the database failed and will be retried", e);
        }
    }

    /// Discards what has not been delivered, so that no late `commit` reaches a server that comes back.
    private static void abort(ChannelHandlerContext socket) {
        socket.executor().execute(() -> {
            if (socket.channel().isOpen()) {
                socket.channel().config().setOption(ChannelOption.SO_LINGER, 0);
                // The first handler's context bypasses the driver, which would wait for the server to close too.
                var _ = socket.pipeline().firstContext().close();
            }
        });
    }

    /// The client's own `close` waits for the responses to all earlier statements.
    private static ChannelHandlerContext socket(SqlConnection connection) {
        return ((SocketConnectionBase)
                        ((SqlConnectionInternal) connection).unwrap().unwrap())
                .socket()
                .channelHandlerContext();
    }
}
