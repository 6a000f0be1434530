package io.hotfleet.patch.problem;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.hotfleet.patch.catalog.ImportFailures;
import io.hotfleet.patch.testing.Api;
import io.hotfleet.planner.problem.Problem;
import io.hotfleet.planner.problem.ProblemKind;
import io.hotfleet.postgres.Database;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

@QuarkusTest
class OutgoingHeartbeatTest {
    private record Config(
            Optional<String> heartbeatUrl, Duration heartbeatEvery, Optional<Path> problemsFile, boolean dailyBackup)
            implements MonitoringConfig {}

    private final AtomicInteger beats = new AtomicInteger();
    private volatile int status = 204;

    @Inject
    Database database;

    @Inject
    ImportFailures imports;

    private Path file;
    private HttpServer monitor;
    private OutgoingHeartbeat heartbeat;

    @BeforeEach
    void start() throws IOException {
        file = Files.createTempFile("problems", ".properties");
        Config config = new Config(Optional.empty(), Duration.ZERO, Optional.of(file), false);
        heartbeat = new OutgoingHeartbeat(config, new ServerProblems(config, imports), database);
        monitor = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        monitor.createContext("/hidden", exchange -> {
            beats.incrementAndGet();
            exchange.sendResponseHeaders(status, -1);
        });
        monitor.start();
    }

    @AfterEach
    void stop() throws IOException {
        monitor.stop(0);
        Files.delete(file);
    }

    @Test
    void onlyAPartThatIsDownStopsTheHeartbeat() throws IOException {
        Files.writeString(file, "BACKUP=no space\nCERTIFICATE=expires\nSETTINGS=hidden value");
        beat();
        assertThat(beats).hasValue(1);
        assertThat(heartbeat.problems().ofSupervisor().toString())
                .contains("no space", "expires")
                .doesNotContain("hidden");
        assertThat(heartbeat.problems().ofSupervisor())
                .extracting(Problem::kind)
                .containsExactlyInAnyOrder(
                        ProblemKind.BACKUP_FAILED, ProblemKind.CERTIFICATE, ProblemKind.SETTINGS_REJECTED);

        Files.writeString(file, "RECOVERY=the gateway does not start");
        beat();
        assertThat(beats).hasValue(1);
    }

    @Test
    void fleetThatIsNotScheduledStopsTheHeartbeat() {
        String fleet = "fleets/unscheduled-" + UUID.randomUUID().toString().substring(0, 8);
        Api.put(fleet, "{}").ok();
        try {
            database.inTransaction(sql -> sql.rows(
                    "insert into unscheduled_fleet select fleet, clock from fleet where 'fleets/' || id = $1", fleet));
            beat();
            assertThat(beats).hasValue(0);
        } finally {
            Api.call("DELETE", fleet, null);
        }
        beat();
        assertThat(beats).hasValue(1);
    }

    @Test
    void errorsDoNotQuoteTheAddress() {
        status = 404;
        assertThatThrownBy(this::beat).hasMessage("127.0.0.1 responded with status 404");
        for (String bad : new String[] {"ftp://localhost/hidden", "hidden", "http://a:hidden@localhost/", "h idden"}) {
            assertThatThrownBy(() -> OutgoingHeartbeat.request(bad))
                    .hasMessageContaining("hotfleet.monitoring.heartbeat-url")
                    .hasMessageNotContaining("idden")
                    .hasNoCause();
        }
    }

    private void beat() {
        HttpRequest request = OutgoingHeartbeat.request(
                "http://127.0.0.1:%d/hidden".formatted(monitor.getAddress().getPort()));
        try (HttpClient client = HttpClient.newHttpClient()) {
            heartbeat.send(client, request);
        }
    }
}
