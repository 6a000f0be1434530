package io.hotfleet.postgres;

import io.quarkus.logging.Log;
import io.quarkus.reactive.pg.client.PgPoolCreator;
import io.quarkus.runtime.ShutdownEvent;
import io.vertx.pgclient.PgBuilder;
import io.vertx.pgclient.PgConnectOptions;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.SqlConnectOptions;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/// Connections that a [ServerWatch] closes when their server is cut off.
///
/// And sessions that the server ends soon where the client is cut off in the middle of a transaction: it would keep its
/// locks for two hours, in which no other leader could begin.
@Singleton
final class DatabasePool implements PgPoolCreator {
    /// A longer statement is planned anew each time; joined writes have more than the driver's 2,048.
    private static final int PREPARED_CHARACTERS_MAX = 16_384;

    private static final long CLOSE_SECONDS_MAX = 2;

    /// The server asks after 5 s of silence and gives up 6 s later; one that answers but stands still has a minute.
    private static final Map<String, String> SESSION = Map.of(
            "tcp_keepalives_idle", "5",
            "tcp_keepalives_interval", "2",
            "tcp_keepalives_count", "3",
            "tcp_user_timeout", "11s",
            "idle_in_transaction_session_timeout", "60s");

    private final PrimaryServer primary;
    private final List<ServerWatch> watches = new CopyOnWriteArrayList<>();
    private final List<Pool> pools = new CopyOnWriteArrayList<>();

    DatabasePool(PrimaryServer primary) {
        this.primary = primary;
    }

    @Override
    public Pool create(Input input) {
        PgConnectOptions server = input.pgConnectOptionsList().getFirst();
        server.setTcpKeepAlive(true).setPreparedStatementCacheSqlLimit(PREPARED_CHARACTERS_MAX);
        SESSION.forEach(server::addProperty);
        ServerWatch watch =
                new ServerWatch(() -> primary.open(input.vertx(), server, ServerWatch.APPLICATION), primary::verify);
        watches.add(watch);
        watch.start();
        Pool pool = PgBuilder.pool()
                .withConnectHandler(watch::add)
                .with(input.poolOptions())
                .connectingTo(() -> primary.findForPool(input.vertx(), server).map(SqlConnectOptions.class::cast))
                .using(input.vertx())
                .build();
        pools.add(pool);
        return pool;
    }

    void stop(@Observes ShutdownEvent event) {
        watches.forEach(ServerWatch::stop);
    }

    /// Quarkus closes the pool without waiting, and then stops the event loops. Netty logs an error if a connection
    /// closes after that.
    @PreDestroy
    void awaitClosedConnections() {
        for (Pool pool : pools) {
            try {
                Transaction.await(pool.close().timeout(CLOSE_SECONDS_MAX, TimeUnit.SECONDS));
            } catch (RuntimeException e) {
                Log.debug("The database connections did not close in time", e);
            }
        }
    }
}
