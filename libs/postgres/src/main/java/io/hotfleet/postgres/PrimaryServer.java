package io.hotfleet.postgres;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.HostAndPort;
import io.vertx.pgclient.PgConnectOptions;
import io.vertx.pgclient.PgConnection;
import io.vertx.sqlclient.SqlConnection;
import jakarta.inject.Singleton;
import java.net.ConnectException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/// Finds the server that takes writes, where a database has standbys that may take over: what JDBC calls
/// `targetServerType=primary`, which the reactive client lacks. Asked for each new connection.

@Singleton
public final class PrimaryServer {
    private static final int ANSWER_MS_MAX = 3_000;
    private static final int VERIFY_SECONDS_MAX = 10;
    private static final int USUAL_PORT = 5432;

    /// Quarkus reads this as the prefix and the `clientName` of the driver's metrics.
    private static final String METRICS_NAME = "postgresql|session";

    private static final String APPLICATION_NAME = "application_name";
    private static final String POOL = "hotfleet";

    private final List<HostAndPort> standbys;
    private final DatabaseTls tls;
    private final DatabaseRelease release;

    /// @param standbys each as `host` or `host:port`
    PrimaryServer(
            @ConfigProperty(name = "hotfleet.db.standbys") Optional<List<String>> standbys,
            DatabaseTls tls,
            DatabaseRelease release) {
        this.tls = tls;
        this.release = release;
        this.standbys =
                standbys.orElse(List.of()).stream().map(PrimaryServer::address).toList();
    }

    private static HostAndPort address(String text) {
        HostAndPort address = HostAndPort.parseAuthority(text.strip(), USUAL_PORT);
        if (address == null) {
            throw new IllegalArgumentException("hotfleet.db.standbys: '%s' is not host or host:port".formatted(text));
        }
        return address;
    }

    /// Opens a session on the primary, outside the pool.
    ///
    /// @param purpose one word that begins with `hotfleet`, by which the session is known in `pg_stat_activity`
    public Future<PgConnection> open(Vertx vertx, PgConnectOptions options, String purpose) {
        return find(vertx, options, purpose).compose(server -> connect(vertx, server));
    }

    Future<PgConnectOptions> findForPool(Vertx vertx, PgConnectOptions options) {
        return find(vertx, options, POOL);
    }

    /// The same options with the primary's address. All servers are asked at once, so that none waits for a dead one.
    ///
    /// The options stop connecting after seconds, not the driver's minute, because the primary may have moved.
    private Future<PgConnectOptions> find(Vertx vertx, PgConnectOptions options, String purpose) {
        PgConnectOptions named = new PgConnectOptions(options)
                .setConnectTimeout(ANSWER_MS_MAX)
                .addProperty(APPLICATION_NAME, release.sessionName(purpose));
        tls.applyTo(named);
        if (standbys.isEmpty()) {
            return Future.succeededFuture(named);
        }
        List<Future<PgConnectOptions>> asked = Stream.concat(
                        Stream.of(named), standbys.stream().map(standby -> at(standby, named)))
                .map(server -> ifPrimary(vertx, server))
                .toList();
        return Future.any(asked)
                .transform(_ ->
                        asked.stream().filter(Future::succeeded).findFirst().orElseGet(() -> none(asked)));
    }

    private static PgConnectOptions at(HostAndPort address, PgConnectOptions options) {
        return new PgConnectOptions(options).setHost(address.host()).setPort(address.port());
    }

    private Future<PgConnectOptions> ifPrimary(Vertx vertx, PgConnectOptions server) {
        return connect(vertx, server)
                .onSuccess(PgConnection::close)
                .timeout(ANSWER_MS_MAX, TimeUnit.MILLISECONDS)
                .map(server);
    }

    /// Opens a session, and fails unless it has reached a primary.
    private Future<PgConnection> connect(Vertx vertx, PgConnectOptions server) {
        return PgConnection.connect(vertx, new PgConnectOptions(server).setMetricsName(METRICS_NAME))
                .compose(session ->
                        verify(session).onFailure(_ -> session.close()).map(session));
    }

    /// After a failover, the primary's name can still lead to the former primary for a moment. A session there would
    /// stay read-only for good. One check is enough, because a primary ends its sessions before it becomes a
    /// standby. A newer release ends them too.
    Future<Void> verify(SqlConnection session) {
        return session.query("select pg_is_in_recovery(), " + DatabaseRelease.EXISTS)
                .execute()
                .map(rows -> rows.iterator().next())
                .compose(server -> {
                    if (server.getBoolean(0)) {
                        return Future.<Void>failedFuture(new ConnectException("The database server is a standby"));
                    }
                    return server.getBoolean(1) ? release.verify(session) : Future.<Void>succeededFuture();
                })
                .timeout(VERIFY_SECONDS_MAX, TimeUnit.SECONDS);
    }

    private static Future<PgConnectOptions> none(List<Future<PgConnectOptions>> asked) {
        List<String> why = asked.stream().map(one -> one.cause().getMessage()).toList();
        return Future.failedFuture(new ConnectException("None of the database servers is the primary: " + why));
    }
}
