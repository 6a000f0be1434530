package io.hotfleet.postgres;

import io.quarkus.flyway.FlywayConfigurationCustomizer;
import io.quarkus.logging.Log;
import io.quarkus.runtime.configuration.ConfigurationException;
import jakarta.inject.Singleton;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.flywaydb.core.api.callback.Callback;
import org.flywaydb.core.api.callback.Context;
import org.flywaydb.core.api.callback.Event;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.jspecify.annotations.NullMarked;

/// Refuses a database that a newer version has migrated, with one message instead of Flyway's advice to repair it.
///
/// It runs only after Flyway's validation has failed at startup, so it refuses nothing that would otherwise start.
/// [DatabaseRelease] refuses a newer release that has brought no migration.
@NullMarked
@Singleton
class NewerDatabase implements FlywayConfigurationCustomizer {
    private static final String APPLIED = """
            select version, script from flyway_schema_history
            where type = 'SQL' and version is not null and success order by installed_rank""";

    @Override
    public void customize(FluentConfiguration flyway) {
        flyway.callbacks(Stream.concat(Arrays.stream(flyway.getCallbacks()), Stream.of(new Refusal()))
                .toArray(Callback[]::new));
    }

    private static final class Refusal implements Callback {
        @Override
        public boolean supports(Event event, Context context) {
            return event == Event.AFTER_VALIDATE_ERROR;
        }

        @Override
        public boolean canHandleInTransaction(Event event, Context context) {
            return true;
        }

        /// Quarkus prints a ConfigurationException without a stack trace.
        @Override
        public void handle(Event event, Context context) {
            try {
                List<String> unknown = unknownVersions(
                        context.getConnection(), context.getConfiguration().getClassLoader());
                if (!unknown.isEmpty()) {
                    throw new ConfigurationException(("The database '%s' was written by a newer version of Hotfleet: it"
                                    + " has migration %s, which this version does not know. Nothing was changed. Run the"
                                    + " newer version, or restore a backup from before the upgrade (docs/upgrade.md).")
                            .formatted(context.getConnection().getCatalog(), unknown.getLast()));
                }
            } catch (SQLException e) {
                Log.debug("The applied migrations cannot be read; Flyway reports its own error", e);
            }
        }

        @Override
        public String getCallbackName() {
            return "newer database";
        }

        private static List<String> unknownVersions(Connection connection, ClassLoader own) throws SQLException {
            List<String> unknown = new ArrayList<>();
            try (Statement statement = connection.createStatement();
                    ResultSet applied = statement.executeQuery(APPLIED)) {
                while (applied.next()) {
                    String script = applied.getString(2);
                    if (own.getResource("db/migration/" + script.substring(script.lastIndexOf('/') + 1)) == null) {
                        unknown.add(applied.getString(1));
                    }
                }
            }
            return unknown;
        }
    }
}
