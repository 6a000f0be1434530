package io.hotfleet.patch.agent.changes;

import io.hotfleet.patch.planner.store.OpenCommands;
import io.hotfleet.postgres.PrimaryServer;
import io.quarkus.logging.Log;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.pgclient.PgConnectOptions;
import io.vertx.pgclient.PgConnection;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/// Hears of commits of every instance, on a session of its own that is made again when it breaks.
@Singleton
final class ChangeListener {
    private static final long PAUSE_MS = 200;

    /// A session may be cut off without a word: this is the longest that a command stays unknown then.
    private static final long LOOK_EVERY_MS = 10_000;

    private final ChangeFeeds feeds;
    private final Vertx vertx;
    private final PrimaryServer primary;
    private final PgConnectOptions options;
    private final AtomicReference<PgConnection> session = new AtomicReference<>();
    private volatile boolean stopped;
    private volatile boolean failing;

    ChangeListener(ChangeFeeds feeds, Vertx vertx, PrimaryServer primary, ChangeConfig config) {
        this.primary = primary;
        this.feeds = feeds;
        this.vertx = vertx;
        this.options = PgConnectOptions.fromUri(config.databaseUrl())
                .setUser(config.databaseUser())
                .setPassword(config.databasePassword());
    }

    void start(@Observes StartupEvent event) {
        vertx.setPeriodic(LOOK_EVERY_MS, _ -> look());
        connect();
    }

    /// A server that has lost its power closes nothing: a session that does not answer is given up.
    private void look() {
        feeds.look();
        PgConnection open = session.get();
        if (open != null) {
            listen(open).onFailure(_ -> lost(open));
        }
    }

    private void connect() {
        primary.open(vertx, options, "hotfleet-changes")
                .onSuccess(this::connected)
                .onFailure(this::failed);
    }

    private void connected(PgConnection open) {
        failing = false;
        session.set(open);
        open.notificationHandler(news -> feeds.changed(Integer.parseInt(news.getPayload())));
        open.closeHandler(_ -> lost(open));
        listen(open).onSuccess(_ -> feeds.connected()).onFailure(_ -> lost(open));
    }

    private static Future<?> listen(PgConnection open) {
        return open.query("listen " + OpenCommands.CHANNEL).execute().timeout(LOOK_EVERY_MS, TimeUnit.MILLISECONDS);
    }

    private void lost(PgConnection open) {
        if (session.compareAndSet(open, null)) {
            feeds.disconnected();
            open.close();
            connectSoon();
        }
    }

    private void failed(Throwable why) {
        if (!failing) {
            Log.warn("Listening for new commands in the database failed and will be retried", why);
        }
        failing = true;
        connectSoon();
    }

    private void connectSoon() {
        if (!stopped) {
            vertx.setTimer(PAUSE_MS, _ -> connect());
        }
    }

    void stop(@Observes ShutdownEvent event) {
        stopped = true;
        Optional.ofNullable(session.get()).ifPresent(this::lost);
    }
}
