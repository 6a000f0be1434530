package io.hotfleet.system.integration;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.stack.Home;
import io.hotfleet.stack.Service;
import io.hotfleet.stack.postgres.PostgresServer;
import io.hotfleet.stack.postgres.ServiceDatabases;
import io.hotfleet.stack.postgres.ServiceDatabases.Account;
import io.hotfleet.stack.process.Child;
import io.hotfleet.system.access.Api;
import io.hotfleet.system.stack.BesideSharedStack;
import io.hotfleet.system.stack.ExtraService;
import io.hotfleet.system.stack.OwnStack;
import io.hotfleet.system.stack.Renumbered;
import io.hotfleet.system.stack.TestPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Packaged services with two release numbers, as during an upgrade.
@BesideSharedStack
class TwoReleasesTest {
    private static final String PORT = "QUARKUS_HTTP_PORT";
    private static final String FLEET = """
            {"from": "2025-07-09T00:00:00Z", "clock": {"mode": "manual"}, "nodes": [{"names": "web-1", "kb": "KB5062553"}]}""";

    private final int patchPort = TestPorts.next();

    @Test
    void simulatorWaitsForItsOwnReleaseAndTheOlderServiceShutsDown(@TempDir Path folder)
            throws IOException, InterruptedException {
        Home home = new Home(folder.resolve("home"), folder).prepare();
        PostgresServer server = PostgresServer.prepare(home, home.records(), TestPorts.next(), _ -> {});
        Child postgres = server.start(_ -> {});
        try {
            Map<Service, Account> accounts = ServiceDatabases.prepare(server.admin(), Service::database);
            upgrade(folder, settings(accounts.get(Service.PATCH)), settings(accounts.get(Service.SIMULATOR)));
        } finally {
            postgres.signal();
            postgres.awaitEnd();
        }
    }

    private void upgrade(Path folder, Map<String, String> ofPatch, Map<String, String> ofSimulator) throws IOException {
        String patch = "patch-service";
        Path laterPatch = Renumbered.copy(patch, folder);
        Path laterSimulator = Renumbered.copy("node-simulator", folder);
        try (ExtraService older = ExtraService.start(patch, ExtraService.packaged(patch), patchPort, PORT, ofPatch);
                ExtraService simulator =
                        ExtraService.start("node-simulator", laterSimulator, TestPorts.next(), PORT, ofSimulator)) {
            older.awaitReady();
            simulator.awaitReady();
            Api api = new Api(simulator.url(), null, null);

            Api.Answer refused = api.ask("PUT", "fleets/lab", FLEET);

            assertThat(refused.status()).as(refused.body()).isEqualTo(503);
            assertThat(refused.body()).contains("Upgrade them together");

            try (ExtraService newer = ExtraService.start(patch, laterPatch, TestPorts.next(), PORT, ofPatch)) {
                newer.awaitReady();
                OwnStack.await(() -> !older.process().isAlive());
            }

            assertThat(Files.readString(older.log()))
                    .contains("Shutting down", "Run %s again".formatted(Renumbered.NUMBER));

            try (ExtraService newer = ExtraService.start(patch, laterPatch, patchPort, PORT, ofPatch)) {
                newer.awaitReady();

                assertThat(api.ask("PUT", "fleets/lab", FLEET).status()).isEqualTo(201);
            }
        }
    }

    private Map<String, String> settings(Account account) {
        return Map.of(
                "HOTFLEET_DB_PORT", String.valueOf(account.address().port()),
                "HOTFLEET_DB_NAME", account.database(),
                "HOTFLEET_DB_USER", account.address().user(),
                "HOTFLEET_DB_PASSWORD", account.address().password(),
                "HOTFLEET_ACCESS_OPEN", "true",
                "HOTFLEET_CALL_PATIENCE", "5s",
                "HOTFLEET_PATCH_URL", "http://127.0.0.1:" + patchPort,
                "HOTFLEET_LICENSING_URL", "http://127.0.0.1:%d/absent".formatted(patchPort));
    }
}
