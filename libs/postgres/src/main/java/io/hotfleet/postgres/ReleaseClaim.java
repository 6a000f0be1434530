package io.hotfleet.postgres;

import io.quarkus.flyway.FlywayConfigurationCustomizer;
import jakarta.inject.Singleton;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.stream.Stream;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.callback.Callback;
import org.flywaydb.core.api.callback.Context;
import org.flywaydb.core.api.callback.Event;
import org.flywaydb.core.api.configuration.FluentConfiguration;
import org.jspecify.annotations.NullMarked;

/// Claims the database for this release at every start, before Flyway migrates it.
@NullMarked
@Singleton
class ReleaseClaim implements FlywayConfigurationCustomizer {
    private final DatabaseRelease release;

    ReleaseClaim(DatabaseRelease release) {
        this.release = release;
    }

    @Override
    public void customize(FluentConfiguration flyway) {
        flyway.callbacks(Stream.concat(Arrays.stream(flyway.getCallbacks()), Stream.of(new Claim(release)))
                .toArray(Callback[]::new));
    }

    private record Claim(DatabaseRelease release) implements Callback {
        @Override
        public boolean supports(Event event, Context context) {
            return event == Event.BEFORE_MIGRATE;
        }

        /// The claim commits by itself, before it ends the older sessions.
        @Override
        public boolean canHandleInTransaction(Event event, Context context) {
            return false;
        }

        @Override
        public void handle(Event event, Context context) {
            try {
                release.claim(context.getConnection());
            } catch (SQLException e) {
                throw new FlywayException("The database cannot be claimed for this release", e);
            }
        }

        @Override
        public String getCallbackName() {
            return "release claim";
        }
    }
}
