package io.hotfleet.postgres;

import static io.hotfleet.postgres.Transaction.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Vertx;
import io.vertx.pgclient.PgConnectOptions;
import io.vertx.pgclient.PgConnection;
import io.vertx.pgclient.SslMode;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("service")
class DatabaseReleaseTest {
    private final Vertx vertx = Vertx.vertx();
    private final List<String> shutDown = new CopyOnWriteArrayList<>();
    private EmbeddedPostgres postgres;

    @BeforeEach
    void start() throws IOException {
        postgres = EmbeddedPostgres.builder()
                .setLocaleConfig("locale", "C")
                .setPGStartupWait(Duration.ofMinutes(1))
                .start();
    }

    @AfterEach
    void stop() throws IOException {
        await(vertx.close());
        postgres.close();
    }

    @Test
    void newerReleaseEndsTheOlderOneAndNothingElse() throws SQLException {
        DatabaseRelease older = release("0.9.0");
        DatabaseRelease newer = release("0.10.0");
        claim(older);
        PgConnection ofOlder = open(older);
        PgConnection ofNewer = open(newer);
        PgConnection ofAPerson = await(PgConnection.connect(vertx, options().addProperty("application_name", "psql")));

        claim(older);
        await(ofOlder.query("select").execute());
        assertThat(shutDown).as("a second replica changes nothing").isEmpty();
        claim(newer);

        assertThatThrownBy(() -> await(ofOlder.query("select").execute())).matches(DatabaseFault::isUnreachable);
        for (int attempt = 0; attempt < 2; attempt++) {
            assertThatThrownBy(() -> open(older)).matches(DatabaseFault::isUnreachable);
        }
        assertThat(shutDown).containsExactly("0.9.0");
        await(ofNewer.query("select").execute());
        await(ofAPerson.query("select").execute());
    }

    @Test
    void olderReleaseDoesNotStartAndNamesTheWayBack() throws SQLException {
        DatabaseRelease newer = release("0.9.1");
        claim(newer);
        PgConnection serving = open(newer);

        assertThatThrownBy(() -> claim(release("0.9.0")))
                .hasMessageContainingAll("Run 0.9.1 again", "restore a backup");

        await(serving.query("select").execute());
        await(open(newer).query("select").execute());
        assertThat(shutDown).isEmpty();
    }

    private DatabaseRelease release(String number) {
        return new DatabaseRelease(number, () -> shutDown.add(number));
    }

    private void claim(DatabaseRelease release) throws SQLException {
        try (Connection connection = postgres.getPostgresDatabase().getConnection()) {
            release.claim(connection);
        }
    }

    private PgConnection open(DatabaseRelease release) {
        DatabaseTls plain = new DatabaseTls(SslMode.PREFER, Optional.empty());
        return await(new PrimaryServer(Optional.empty(), plain, release).open(vertx, options(), "hotfleet-test"));
    }

    private PgConnectOptions options() {
        return PgConnectOptions.fromUri("postgresql://postgres@127.0.0.1:%d/postgres".formatted(postgres.getPort()));
    }
}
