package io.hotfleet.postgres;

import static io.hotfleet.postgres.Transaction.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hotfleet.fixtures.ServerKeys;
import io.vertx.core.Vertx;
import io.vertx.pgclient.PgConnectOptions;
import io.vertx.pgclient.PgConnection;
import io.vertx.pgclient.SslMode;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The server accepts only TLS, and its certificate names 127.0.0.1 but not localhost.
@Tag("service")
class DatabaseTlsTest {
    private static final Vertx VERTX = Vertx.vertx();
    private static EmbeddedPostgres postgres;
    private static ServerKeys own;
    private static ServerKeys other;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        own = ServerKeys.create(folder, "own");
        other = ServerKeys.create(folder, "other");
        postgres = EmbeddedPostgres.builder()
                .setLocaleConfig("locale", "C")
                .setServerConfig("ssl", "on")
                .setServerConfig("ssl_cert_file", own.certificate().toString())
                .setServerConfig("ssl_key_file", own.key().toString())
                .setServerConfig(
                        "hba_file",
                        Files.writeString(folder.resolve("hba"), "hostssl all all all trust")
                                .toString())
                .setPGStartupWait(Duration.ofMinutes(1))
                .start();
    }

    @AfterAll
    static void stop() throws Exception {
        await(VERTX.close());
        postgres.close();
    }

    @Test
    void everyModeButDisableEncrypts() {
        assertThat(isEncrypted("localhost", SslMode.PREFER, null)).isTrue();
        assertThat(isEncrypted("localhost", SslMode.REQUIRE, null)).isTrue();
        assertThat(isEncrypted("localhost", SslMode.VERIFY_CA, own)).isTrue();
        assertThat(isEncrypted("127.0.0.1", SslMode.VERIFY_FULL, own)).isTrue();
        assertThatThrownBy(() -> isEncrypted("127.0.0.1", SslMode.DISABLE, null))
                .hasMessageContaining("no encryption");
    }

    @Test
    void wrongAuthorityOrNameIsRefused() {
        assertThatThrownBy(() -> isEncrypted("127.0.0.1", SslMode.VERIFY_CA, other))
                .hasStackTraceContaining("SSL");
        assertThatThrownBy(() -> isEncrypted("127.0.0.1", SslMode.VERIFY_FULL, other))
                .hasStackTraceContaining("SSL");
        assertThatThrownBy(() -> isEncrypted("localhost", SslMode.VERIFY_FULL, own))
                .hasStackTraceContaining("SSL");
    }

    @Test
    void authorityIsNeitherMissingNorIgnored() {
        assertThatThrownBy(() -> new DatabaseTls(SslMode.VERIFY_FULL, Optional.empty()))
                .hasMessageContaining("sslrootcert");
        assertThatThrownBy(() -> new DatabaseTls(SslMode.REQUIRE, Optional.of("ca.pem")))
                .hasMessageContaining("is require");
    }

    private static boolean isEncrypted(String host, SslMode mode, ServerKeys trusted) {
        DatabaseTls tls = new DatabaseTls(mode, Optional.ofNullable(trusted).map(keys -> keys.certificate()
                .toString()));
        PgConnectOptions options =
                PgConnectOptions.fromUri("postgresql://postgres@%s:%d/postgres".formatted(host, postgres.getPort()));
        PrimaryServer primary = new PrimaryServer(Optional.empty(), tls, new DatabaseRelease("0.9.0"));
        PgConnection session = await(primary.open(VERTX, options, "hotfleet-test"));
        return await(session.query("select ssl from pg_stat_ssl where pid = pg_backend_pid()")
                        .execute())
                .iterator()
                .next()
                .getBoolean(0);
    }
}
