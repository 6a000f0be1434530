package io.hotfleet.postgres;

import io.quarkus.logging.Log;
import io.quarkus.runtime.Quarkus;
import io.quarkus.runtime.configuration.ConfigurationException;
import io.vertx.core.Future;
import io.vertx.sqlclient.SqlConnection;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.lang.module.ModuleDescriptor.Version;
import java.net.ConnectException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.atomic.AtomicBoolean;
import org.eclipse.microprofile.config.inject.ConfigProperty;
import org.jspecify.annotations.NullMarked;

/// Lets only one release use a database, so that no code has to work beside another version of itself.
///
/// The database stores the number of the newest release that has started on it. Migration numbers would not do,
/// because a release can store new values without a migration. An instance claims the database before it migrates,
/// and ends the sessions of older releases. Their next connection finds the newer number, and they shut down. That
/// also ends their readiness and their leadership.
@NullMarked
@Singleton
final class DatabaseRelease {
    static final String EXISTS = "to_regclass('database_release') is not null";

    private static final String READ = "select release from database_release";
    private static final String LOCK = "select pg_advisory_xact_lock(hashtextextended('database_release', 0))";
    private static final String CREATE = """
            create table if not exists database_release (
              single boolean primary key default true check (single), release text not null)""";
    private static final String WRITE = """
            insert into database_release (release) values (?)
            on conflict (single) do update set release = excluded.release""";

    /// Waits for each session to end, so that none commits during the migration.
    private static final String END_SESSIONS = """
            select pg_terminate_backend(pid, 5000) from pg_stat_activity
            where datname = current_database() and usename = current_user and application_name like 'hotfleet% %'
              and string_to_array(substring(application_name from ' ([0-9.]*[0-9])'), '.')::int[]
                < (select string_to_array(substring(release from '[0-9.]*[0-9]'), '.')::int[] from database_release)""";

    private final String own;
    private final Runnable shutdown;
    private final AtomicBoolean superseded = new AtomicBoolean();

    @Inject
    DatabaseRelease(@ConfigProperty(name = "quarkus.application.version") String own) {
        this(own, () -> Quarkus.asyncExit(1));
    }

    DatabaseRelease(String own, Runnable shutdown) {
        this.own = own;
        this.shutdown = shutdown;
    }

    /// The `application_name` by which a later release recognises a session of this one.
    String sessionName(String purpose) {
        return purpose + " " + own;
    }

    /// Stores this release's number, unless the database has a newer one.
    void claim(Connection connection) throws SQLException {
        connection.setAutoCommit(false);
        try (Statement statement = connection.createStatement();
                PreparedStatement write = connection.prepareStatement(WRITE)) {
            statement.execute(LOCK);
            statement.execute(CREATE);
            try (ResultSet stored = statement.executeQuery(READ)) {
                if (stored.next() && isNewer(stored.getString(1))) {
                    throw new ConfigurationException(refusal(stored.getString(1)));
                }
            }
            write.setString(1, own);
            write.execute();
            connection.commit();
        } finally {
            connection.rollback();
            connection.setAutoCommit(true);
        }
        // Only now: a session that begins from here on finds the new number.
        try (Statement statement = connection.createStatement()) {
            statement.execute(END_SESSIONS);
        }
    }

    /// Fails if a newer release has claimed the database, and then shuts this instance down.
    Future<Void> verify(SqlConnection session) {
        return session.query(READ).execute().compose(rows -> {
            String stored = rows.size() == 0 ? own : rows.iterator().next().getString(0);
            if (!isNewer(stored)) {
                return Future.succeededFuture();
            }
            if (superseded.compareAndSet(false, true)) {
                Log.warnf("Shutting down. %s", refusal(stored));
                shutdown.run();
            }
            return Future.failedFuture(new ConnectException(refusal(stored)));
        });
    }

    private boolean isNewer(String release) {
        return Version.parse(release).compareTo(Version.parse(own)) > 0;
    }

    private String refusal(String newer) {
        return ("Hotfleet %s has taken over the database, so %s cannot use it. Run %s again, or restore a backup from"
                        + " before the upgrade (docs/upgrade.md).")
                .formatted(newer, own, newer);
    }
}
