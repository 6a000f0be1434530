package io.hotfleet.licensing.fleet;

import io.hotfleet.postgres.Sql;
import io.smallrye.health.api.AsyncHealthCheck;
import io.smallrye.mutiny.Uni;
import io.vertx.mutiny.sqlclient.Pool;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Duration;
import java.util.concurrent.TimeoutException;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.Readiness;

/// Ready is who reaches our schema over the connections that calls are answered with.
@Readiness
@ApplicationScoped
class ReadyCheck implements AsyncHealthCheck {
    private static final String NAME = "PostgreSQL holds our schema";
    private static final String ASK = "select from fleet limit 1";

    /// Shorter than any probe waits, so that it gets an answer and not its own timeout.
    private static final Duration ANSWER_WITHIN = Duration.ofSeconds(2);

    private static final String TOO_SLOW = "no response within " + ANSWER_WITHIN.toSeconds()
            + " s; the database is slow or unreachable, or all connections are busy";

    private final Pool pool;

    ReadyCheck(Pool pool) {
        this.pool = pool;
    }

    @Override
    public Uni<HealthCheckResponse> call() {
        return Sql.run(pool, ASK)
                .ifNoItem()
                .after(ANSWER_WITHIN)
                .failWith(() -> new TimeoutException(TOO_SLOW))
                .map(_ -> HealthCheckResponse.up(NAME))
                .onFailure()
                .recoverWithItem(ReadyCheck::down);
    }

    private static HealthCheckResponse down(Throwable why) {
        return HealthCheckResponse.named(NAME)
                .down()
                .withData("reason", String.valueOf(why.getMessage()))
                .build();
    }
}
