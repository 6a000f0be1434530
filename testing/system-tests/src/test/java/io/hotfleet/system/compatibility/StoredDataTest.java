package io.hotfleet.system.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.stack.process.Ports;
import io.hotfleet.system.stack.BesideSharedStack;
import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.windows.RecordedAgent;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.SQLException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Today's code opens the home folder and the databases that a release left in the middle of its work, and finishes
/// that work. Each release has its own keys and databases, so each needs one start of the stack.
@BesideSharedStack
class StoredDataTest {
    private static final Cli STACK = Cli.inTarget("upgraded home");
    private static final String SIGNING_KEY = "home/signing-key.json";

    private Receiver receiver;

    @BeforeEach
    void listen() throws IOException {
        receiver = new Receiver();
    }

    @AfterEach
    void stopListening() throws IOException {
        receiver.close();
    }

    /// Restoring a release stops the stack of the one before it.
    @AfterAll
    static void stop() {
        STACK.run("down");
    }

    static List<Release> earlierReleases() throws IOException {
        List<Release> releases = new ArrayList<>(Release.all());
        releases.remove(Release.newest());
        return releases;
    }

    @Test
    @Tag("essential")
    @Execution(ExecutionMode.SAME_THREAD)
    void newestReleaseOpensWholeAndFinishesItsRollouts() throws IOException, SQLException, InterruptedException {
        opensWholeAndFinishesItsRollouts(Release.newest());
    }

    @ParameterizedTest
    @Execution(ExecutionMode.SAME_THREAD)
    @MethodSource("earlierReleases")
    void opensWholeAndFinishesItsRollouts(Release release) throws IOException, SQLException, InterruptedException {
        StoredBackup backup = new StoredBackup(release);
        if (Files.exists(backup.file())) {
            backup.restore(STACK);
        } else {
            StoredHome.restore(release, STACK);
        }

        Client client = start();

        assertThat(release.unlisted(differences(release, client))).isEmpty();
        // the stored token expires one day; its key has to stay for good
        if (Files.exists(release.file(SIGNING_KEY))) {
            assertThat(STACK.home().resolve("signing-key.json")).hasSameTextualContentAs(release.file(SIGNING_KEY));
        }
        if (release.format() >= 4) {
            new MarkedFleets(client, receiver).finish();
        }
        if (release.format() >= 5) {
            new ScheduledFleets(client).finish();
        }
        if (release.format() >= 6) {
            new EmergencyFleets(client).finish();
        }
        if (release.format() >= 7) {
            new DerivedFleets(client).finish();
        }
        if (release.format() >= 8) {
            new HostedFleets(client).finish();
        }
        if (release.format() >= 9) {
            new LimitedFleets(client).finish();
        }
        if (release.format() <= 9) {
            assertPeriodBecameAPause(new StoredFleet(client, "planned"));
        }
        finishRollouts(client);
        assertThat(STACK.run("audit", "verify").exitCode()).isZero();
        if (release.format() >= 3) {
            StoredFleet blocked = new StoredFleet(client, "blocked");
            blocked.startClock();
            finishUndo(new StoredFleet(client, "undoing"));
            unblock(blocked);
            resumeSimulation(new StoredFleet(client, "simulated"));
            // Last, because the test is skipped from here on if there is no PowerShell.
            upgradeAgent(release, new StoredFleet(client, "agent"));
        }
    }

    private Client start() {
        Cli.Result up = STACK.start(
                        receiver.environment(""),
                        "up",
                        "--licensing-port=" + Ports.free(),
                        "--patch-port=" + Ports.free(),
                        "--simulator-port=" + Ports.free(),
                        "--console-port=" + Ports.free())
                .await();
        assertThat(up.exitCode()).as("up printed %s", up.err()).isZero();
        return new Client(STACK);
    }

    private static List<String> differences(Release release, Client client) throws IOException {
        JsonNode recorded = release.json("stored-data.json");
        recorded.path("variables")
                .forEachEntry((name, value) -> client.variables().put(name, value.asText()));
        long age = ChronoUnit.DAYS.between(
                LocalDate.parse(release.json("release.json").path("recorded").asText()), LocalDate.now(ZoneOffset.UTC));
        List<String> differences = new ArrayList<>();
        assertThat(recorded.path("checks")).isNotEmpty();
        for (Step step : Step.listOf(recorded.path("checks"))) {
            if (age < step.json().path("validDays").asLong(Long.MAX_VALUE)) {
                Responses.changed(
                                step.json().path("response"),
                                client.run(step),
                                step.texts("ignore"),
                                step.texts("growing"))
                        .forEach(change -> differences.add(step.name() + " " + change));
            }
        }
        return differences;
    }

    /// Up to format 9, this fleet had a fixed period instead of a clock.
    private static void assertPeriodBecameAPause(StoredFleet fleet) {
        assertThat(fleet.call("GET", "/clock", "").path("factor").asInt(-1)).isZero();
        assertThat(fleet.call("GET", "", "").at("/paused/reason").asText()).contains("/steps");
        assertThat(fleet.call("GET", "", "").at("/definition/releases/0/kb").asText())
                .isEqualTo("KB9000001");
        assertThat(fleet.items("/changes")).isEmpty();
    }

    /// In both, one machine has installed the update, and another has a command from the release.
    private static void finishRollouts(Client client) {
        StoredFleet restarting = new StoredFleet(client, "restarting");
        assertThat(restarting.carryOutCommandsUntil("FINISHED")).containsExactly("INSTALL", "INSTALL");
        assertThat(restarting.machines()).containsOnly("KB5051987, restarts: 1");

        StoredFleet hotpatching = new StoredFleet(client, "hotpatching");
        assertThat(hotpatching.carryOutCommandsUntil("FINISHED")).containsExactly("INSTALL");
        assertThat(hotpatching.machines()).containsOnly("KB5052105, restarts: 0");
    }

    private static void finishUndo(StoredFleet fleet) {
        assertThat(fleet.carryOutCommandsUntil("UNDONE")).containsExactly("UNINSTALL", "UNINSTALL");
        assertThat(fleet.machines()).containsOnly("KB5050009, restarts: 1");
    }

    /// The stored block has held this rollout while the others finished, and the stored approval lets it run.
    private static void unblock(StoredFleet fleet) {
        fleet.assertRolloutIs("HELD");
        assertThat(fleet.items("/changes")).isEmpty();

        fleet.call("DELETE", "/blocks/KB5051987", "");

        assertThat(fleet.carryOutCommandsUntil("FINISHED")).containsExactly("INSTALL");
    }

    private static void resumeSimulation(StoredFleet fleet) {
        fleet.startClock();
        fleet.call("POST", "/resume", "");

        fleet.eventually(() -> fleet.assertRolloutIs("FINISHED"));
        // The simulation would go on through all later releases.
        fleet.call("POST", "/pause", "{}");
        assertThat(fleet.items("/machines/web-1/updates").findValuesAsText("kb"))
                .contains("KB5052105");
    }

    private static void upgradeAgent(Release release, StoredFleet fleet) throws IOException {
        try (RecordedAgent agent = fleet.agent()) {
            assertThat(agent.upgradeAndContinue(release.file("agent"))).isEqualTo("drain install restart resume");
        }
        assertThat(fleet.machines()).containsExactly("KB5050009, restarts: 1", "KB5048667, restarts: 0");
        assertThat(fleet.items("/slots")).isEmpty();
        fleet.startClock();
        fleet.eventually(() ->
                assertThat(fleet.items("/changes").findValuesAsText("machine")).containsExactly("sql-2"));
    }
}
