package io.hotfleet.postgres;

import io.quarkus.reactive.pg.client.PgPoolCreator;
import io.vertx.pgclient.PgBuilder;
import io.vertx.pgclient.PgConnectOptions;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.SqlConnectOptions;
import jakarta.inject.Singleton;
import java.util.Map;

/// Connections that give up soon where nobody answers: a server that comes back may have another address, which only
/// the next attempt finds out. The driver's own minute would keep every place of the pool busy with the former one.
///
/// And sessions that the server ends soon where the client is cut off in the middle of a transaction: it would keep its
/// locks for two hours, in which no other leader could begin.
@Singleton
final class DatabasePool implements PgPoolCreator {
    private static final int CONNECT_MS_MAX = 3_000;

    /// A longer statement is planned anew each time; joined writes have more than the driver's 2,048.
    private static final int PREPARED_CHARACTERS_MAX = 16_384;

    /// The server asks after 5 s of silence and gives up 6 s later; one that answers but stands still has a minute.
    private static final Map<String, String> SESSION = Map.of(
            "tcp_keepalives_idle", "5",
            "tcp_keepalives_interval", "2",
            "tcp_keepalives_count", "3",
            "tcp_user_timeout", "11s",
            "idle_in_transaction_session_timeout", "60s");

    private final PrimaryServer primary;

    DatabasePool(PrimaryServer primary) {
        this.primary = primary;
    }

    @Override
    public Pool create(Input input) {
        PgConnectOptions server = input.pgConnectOptionsList().getFirst();
        server.setConnectTimeout(CONNECT_MS_MAX)
                .setTcpKeepAlive(true)
                .setPreparedStatementCacheSqlLimit(PREPARED_CHARACTERS_MAX);
        SESSION.forEach(server::addProperty);
        return PgBuilder.pool()
                .with(input.poolOptions())
                .connectingTo(() -> primary.find(input.vertx(), server).map(SqlConnectOptions.class::cast))
                .using(input.vertx())
                .build();
    }
}
