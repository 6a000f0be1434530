package io.hotfleet.postgres;

import static io.hotfleet.postgres.Transaction.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quarkus.reactive.pg.client.PgPoolCreator;
import io.quarkus.runtime.ShutdownEvent;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.pgclient.PgConnectOptions;
import io.vertx.pgclient.SslMode;
import io.vertx.sqlclient.ClosedConnectionException;
import io.vertx.sqlclient.Pool;
import io.vertx.sqlclient.PoolOptions;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The pool has one connection. It leads through a relay that can drop all data without closing anything.
@Tag("service")
@Tag("thorough")
class DatabasePoolTest {
    private static final String AWAIT_CHECK = """
            do $$ begin
              while not exists (select from pg_stat_activity where application_name = '%s 0.9.0' and query = 'select') loop
                perform pg_sleep(0.1), pg_stat_clear_snapshot();
              end loop;
            end $$""".formatted(ServerWatch.APPLICATION);

    private final Vertx vertx = Vertx.vertx();
    private final PrimaryServer primary = new PrimaryServer(
            Optional.empty(), new DatabaseTls(SslMode.DISABLE, Optional.empty()), new DatabaseRelease("0.9.0"));
    private final DatabasePool creator = new DatabasePool(primary);
    private final List<Socket> relayed = new CopyOnWriteArrayList<>();
    private final List<Socket> silent = new CopyOnWriteArrayList<>();
    private ServerSocket relay;
    private EmbeddedPostgres postgres;
    private Pool pool;
    private volatile int target;

    private record Input(Vertx vertx, PoolOptions poolOptions, List<PgConnectOptions> pgConnectOptionsList)
            implements PgPoolCreator.Input {}

    @BeforeEach
    void start() throws IOException {
        postgres = server().start();
        target = postgres.getPort();
        relay = new ServerSocket(0, 0, InetAddress.ofLiteral("127.0.0.1"));
        Thread.startVirtualThread(this::accept);
        int port = relay.getLocalPort();
        PgConnectOptions options = PgConnectOptions.fromUri("postgresql://postgres@127.0.0.1:" + port + "/postgres");
        pool = creator.create(new Input(vertx, new PoolOptions().setMaxSize(1), List.of(options)));
    }

    @AfterEach
    void stop() throws IOException {
        creator.stop(new ShutdownEvent());
        relay.close();
        for (Socket socket : relayed) {
            socket.close();
        }
        await(vertx.close());
        postgres.close();
    }

    @Test
    void connectionToSilentServerIsReplacedButNotOneThatWaitsForAStatement() {
        int first = backend();
        await(pool.query(AWAIT_CHECK).execute());
        assertThat(backend()).isEqualTo(first);

        silent.addAll(relayed);
        Future<?> unanswered = pool.withConnection(open -> open.query("select").execute());

        assertThatThrownBy(() -> await(unanswered))
                .matches(DatabaseFault::isUnreachable)
                .isInstanceOf(ClosedConnectionException.class);
        // The driver fails the statement before it removes the connection from the pool.
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .ignoreExceptionsMatching(DatabaseFault::isUnreachable)
                .until(() -> backend() != first);
    }

    @Test
    void shutdownWaitsForARunningTransaction() throws Exception {
        Database database = new Database(pool, null);
        Thread stopping = Thread.currentThread();
        CountDownLatch begun = new CountDownLatch(1);
        AtomicBoolean ended = new AtomicBoolean();
        Thread.startVirtualThread(() -> database.inTransaction(_ -> {
            begun.countDown();
            Awaitility.await()
                    .atMost(Duration.ofMinutes(1))
                    .pollInSameThread()
                    .until(() -> stopping.getState() == Thread.State.TIMED_WAITING);
            return ended.getAndSet(true);
        }));
        begun.await();

        database.finish(new ShutdownEvent());

        assertThat(ended).isTrue();
    }

    @Test
    void shutdownClosesThePoolEvenIfTheServerIsSilent() {
        backend();
        silent.addAll(relayed);

        creator.awaitClosedConnections();

        assertThatThrownBy(this::backend).hasMessageContaining("Pool closed");
    }

    @Test
    void nameThatLeadsToAStandbyLeavesNoConnectionThere(@TempDir Path folder) throws IOException {
        EmbeddedPostgres.Builder demoted = server().setDataDirectory(folder).setCleanDataDirectory(false);
        demoted.start().close();
        Files.createFile(folder.resolve("standby.signal"));
        try (EmbeddedPostgres standby = demoted.start()) {
            target = standby.getPort();
            PgConnectOptions direct = PgConnectOptions.fromUri("postgresql://postgres@127.0.0.1:" + target);

            assertThatThrownBy(this::backend).matches(DatabaseFault::isUnreachable);
            assertThatThrownBy(() -> await(primary.open(vertx, direct.setDatabase("postgres"), "hotfleet")))
                    .hasMessageContaining("is a standby");

            target = postgres.getPort();
            await(pool.query("create table written ()").execute());
        }
    }

    private static EmbeddedPostgres.Builder server() {
        return EmbeddedPostgres.builder().setLocaleConfig("locale", "C").setPGStartupWait(Duration.ofMinutes(1));
    }

    private int backend() {
        return await(pool.query("select pg_backend_pid()").execute())
                .iterator()
                .next()
                .getInteger(0);
    }

    private void accept() {
        try {
            while (true) {
                Socket near = relay.accept();
                Socket far = new Socket(relay.getInetAddress(), target);
                relayed.addAll(List.of(near, far));
                Thread.startVirtualThread(() -> copy(near, far));
                Thread.startVirtualThread(() -> copy(far, near));
            }
        } catch (IOException e) {
            // the test has ended
        }
    }

    /// Does not respond to the end of a stream either, because a server that is cut off would not.
    private void copy(Socket from, Socket to) {
        byte[] buffer = new byte[8_192];
        try {
            for (int read; (read = from.getInputStream().read(buffer)) > 0; ) {
                if (!silent.contains(from)) {
                    to.getOutputStream().write(buffer, 0, read);
                }
            }
        } catch (IOException e) {
            // one side has closed its socket
        }
    }
}
