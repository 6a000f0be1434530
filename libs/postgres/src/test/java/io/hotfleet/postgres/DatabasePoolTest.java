package io.hotfleet.postgres;

import static io.hotfleet.postgres.Transaction.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quarkus.reactive.pg.client.PgPoolCreator;
import io.quarkus.runtime.ShutdownEvent;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetSocket;
import io.vertx.pgclient.PgConnectOptions;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.PoolOptions;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The pool has one connection. It leads through a relay that can drop all data without closing anything.
@Tag("service")
class DatabasePoolTest {
    private static final String AWAIT_CHECK = """
            do $$ begin
              while not exists (select from pg_stat_activity where application_name = '%s' and query = 'select') loop
                perform pg_sleep(0.1), pg_stat_clear_snapshot();
              end loop;
            end $$""".formatted(ServerWatch.APPLICATION);

    private final Vertx vertx = Vertx.vertx();
    private final DatabasePool creator = new DatabasePool(new PrimaryServer(Optional.empty()));
    private final List<NetSocket> relayed = new CopyOnWriteArrayList<>();
    private EmbeddedPostgres postgres;
    private Pool pool;

    private record Input(Vertx vertx, PoolOptions poolOptions, List<PgConnectOptions> pgConnectOptionsList)
            implements PgPoolCreator.Input {}

    @BeforeEach
    void start() throws IOException {
        postgres = EmbeddedPostgres.builder()
                .setPGStartupWait(Duration.ofMinutes(1))
                .start();
        NetClient client = vertx.createNetClient();
        int port = await(vertx.createNetServer()
                        .connectHandler(near -> relay(near.pause(), client))
                        .listen(0, "127.0.0.1"))
                .actualPort();
        PgConnectOptions options = PgConnectOptions.fromUri("postgresql://postgres@127.0.0.1:" + port + "/postgres");
        pool = creator.create(new Input(vertx, new PoolOptions().setMaxSize(1), List.of(options)));
    }

    @AfterEach
    void stop() throws IOException {
        creator.stop(new ShutdownEvent());
        await(vertx.close());
        postgres.close();
    }

    @Test
    void connectionToSilentServerIsReplacedButNotOneThatWaitsForAStatement() {
        int first = backend();
        await(pool.query(AWAIT_CHECK).execute());
        assertThat(backend()).isEqualTo(first);

        relayed.forEach(NetSocket::pause);
        Future<?> unanswered = pool.withConnection(open -> open.query("select").execute());

        assertThatThrownBy(() -> await(unanswered)).matches(DatabaseFault::isUnreachable);
        assertThat(backend()).isNotEqualTo(first);
    }

    private int backend() {
        return await(pool.query("select pg_backend_pid()").execute())
                .iterator()
                .next()
                .getInteger(0);
    }

    private void relay(NetSocket near, NetClient client) {
        client.connect(postgres.getPort(), "127.0.0.1").onSuccess(far -> {
            relayed.add(near);
            far.handler(near::write);
            near.handler(far::write).resume();
        });
    }
}
