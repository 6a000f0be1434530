package io.hotfleet.system.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hotfleet.fixtures.ServerKeys;
import io.hotfleet.stack.Home;
import io.hotfleet.stack.postgres.DatabaseAddress;
import io.hotfleet.stack.postgres.PostgresServer;
import io.hotfleet.stack.process.Child;
import io.hotfleet.system.access.Api;
import io.hotfleet.system.stack.BesideSharedStack;
import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.ExtraService;
import io.hotfleet.system.stack.OwnStack;
import io.hotfleet.system.stack.SharedStack;
import io.hotfleet.system.stack.TestPorts;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The stack on a PostgreSQL of the user's own that accepts only TLS.
@BesideSharedStack
class EncryptedDatabaseTest {
    @TempDir
    private static Path folder;

    private static Child postgres;
    private static DatabaseAddress admin;
    private static ServerKeys own;
    private static ServerKeys other;

    @BeforeAll
    static void startPostgres() throws IOException, GeneralSecurityException, SQLException {
        own = ServerKeys.create(folder, "own");
        other = ServerKeys.create(folder, "other");
        Home theirs = new Home(folder.resolve("theirs"), folder).prepare();
        PostgresServer server = PostgresServer.prepare(theirs, theirs.records(), TestPorts.next(), _ -> {});
        postgres = server.start(_ -> {});
        admin = server.admin();
        try (Connection connection = connectWithoutTls();
                Statement statement = connection.createStatement()) {
            Files.writeString(theirs.database().resolve("pg_hba.conf"), "hostssl all all all scram-sha-256\n");
            statement.execute("alter system set ssl_cert_file = '%s'".formatted(own.certificate()));
            statement.execute("alter system set ssl_key_file = '%s'".formatted(own.key()));
            statement.execute("alter system set ssl = on");
            statement.execute("select pg_reload_conf()");
        }
        Awaitility.await().atMost(Duration.ofMinutes(1)).untilAsserted(() -> assertThatThrownBy(
                        () -> connectWithoutTls().close())
                .hasMessageContaining("no encryption"));
    }

    @AfterAll
    static void stopPostgres() throws InterruptedException {
        postgres.signal();
        postgres.awaitEnd();
    }

    @Test
    void stackRehearsesAndASecondInstanceTakesTheLeadOver() throws IOException {
        Cli cli = new Cli(folder.resolve("ours"), url(own));
        try {
            SharedStack.up(cli, Map.of());
            Api first = new Api(new OwnStack(cli).member("patch-service").address(), SharedStack.token(cli), null);
            OwnStack.await(() -> first.get("leader").required("leads").asBoolean());

            assertThat(first.get("leader").required("by").asText()).isEqualTo("database");
            assertThat(SharedStack.rehearseOnServices(cli, new OwnStack(cli).shortFleet(), "--from=2025-01", "--quiet")
                            .exitCode())
                    .isZero();
            assertThat(cli.run("status").out()).contains("back up your own PostgreSQL");

            try (ExtraService second = patchService(own)) {
                second.awaitReady();
                Api standby = new Api(second.url(), null, null);
                assertThat(standby.get("leader").required("leads").asBoolean()).isFalse();

                cli.run("down");

                OwnStack.await(() -> standby.get("leader").required("leads").asBoolean());
            }
        } finally {
            cli.run("down");
        }
    }

    @Test
    void upRefusesAnotherAuthority() {
        Cli cli = new Cli(folder.resolve("refused"), url(other));
        try {
            Cli.Result up = cli.start(TestPorts.up()).await();

            assertThat(up.exitCode()).isNotZero();
            assertThat(String.join("\n", up.err()))
                    .contains(admin.shown(), "cannot be verified with the authority in " + other.certificate())
                    .doesNotContain(admin.password());
        } finally {
            cli.run("down");
        }
    }

    @Test
    void serviceRefusesAnotherAuthority() throws IOException {
        try (ExtraService service = patchService(other)) {
            OwnStack.await(() -> !service.process().isAlive());

            assertThat(Files.readString(service.log())).contains("PKIX path");
        }
    }

    private static ExtraService patchService(ServerKeys trusted) throws IOException {
        return ExtraService.start(
                "patch-service",
                "QUARKUS_HTTP_PORT",
                Map.of(
                        "HOTFLEET_DB_PORT",
                        String.valueOf(admin.port()),
                        "HOTFLEET_DB_USER",
                        admin.user(),
                        "HOTFLEET_DB_PASSWORD",
                        admin.password(),
                        "HOTFLEET_DB_SSL_MODE",
                        "verify-full",
                        "HOTFLEET_DB_SSL_ROOT_CERT",
                        trusted.certificate().toString(),
                        "HOTFLEET_ACCESS_OPEN",
                        "true",
                        "HOTFLEET_LICENSING_URL",
                        "http://127.0.0.1:${quarkus.http.port}/absent",
                        "HOTFLEET_LEADER_IDENTITY",
                        "second"));
    }

    private static String url(ServerKeys trusted) {
        return "postgresql://%s:%s@%s/?sslmode=verify-full&sslrootcert=%s"
                .formatted(
                        admin.user(),
                        encode(admin.password()),
                        admin.shown(),
                        encode(trusted.certificate().toString()));
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, UTF_8).replace("+", "%20");
    }

    private static Connection connectWithoutTls() throws SQLException {
        return DriverManager.getConnection(
                "jdbc:postgresql://%s/postgres?sslmode=disable".formatted(admin.shown()),
                admin.user(),
                admin.password());
    }
}
