package io.hotfleet.system.windows;

import static io.hotfleet.system.windows.WindowsFleet.BASELINE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.system.stack.BesideSharedStack;
import io.hotfleet.system.stack.OwnStack;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

/// A rollout stops on the real services while an agent is at work.
@ExtendWith(AgentStack.class)
@BesideSharedStack
class StoppedRolloutTest {
    private static final String JANUARY = "/rollouts/2025-01-windows-server-2025";

    @RegisterExtension
    static final PowerShell SHELL = new PowerShell();

    @RegisterExtension
    final WindowsFleet fleet = new WindowsFleet(SHELL);

    @Test
    void aGateThatStopsDuringTheDownloadPreventsTheInstallationUntilTheResume() throws Exception {
        String bothArePilots = """
                {"rings": [{"name": "pilot", "machines": ["web-*"], "soakMinutes": 60}, {"name": "broad", "sharePercent": 100}],
                 "failureGate": {"number": 0}}""";
        Server server = fleet.enterApart(BASELINE, bothArePilots, "web-1", "web-2");
        server.install("").succeeded();
        fleet.awaitCommand("web-1");
        fleet.awaitCommand("web-2");
        server.given("$Fake.duringDownload = '%s'".formatted(waitingScript(server)));

        runWhile(server, () -> {
            failOn("web-2");
            OwnStack.await(() -> rollout().path("state").asText().equals("STOPPED"));
            assertThat(rollout().has("finishing")).isFalse();
        });
        server.run().succeeded();

        assertThat(server.calls()).isEmpty();
        assertWithdrawn("web-1");

        server.given("$Fake.duringDownload = $null");
        resume("web-1");
        server.run().succeeded();
        finish(server);

        assertThat(server.calls()).isEqualTo("install restart");
        assertThat(fleet.standing("web-1")).isEqualTo(List.of(BASELINE, 1, 0));
    }

    @Test
    void aNodeThatIsPausedTwiceAfterItsDrainIsUpdatedOnceThatNight() throws Exception {
        Server server = fleet.enter(BASELINE, "{\"clusterSoakMinutes\": 600}", "sql-1", "sql-2");
        Path log = server.folder().resolve("scripts.log");
        Path pre = Files.writeString(server.folder().resolve("pre.ps1"), "Add-Content '%s' pre".formatted(log));
        Path post = Files.writeString(server.folder().resolve("post.ps1"), "Add-Content '%s' post".formatted(log));
        server.install("-PreScript '%s' -PostScript '%s'".formatted(pre, post)).succeeded();
        fleet.awaitCommand("sql-1");

        for (int pause = 0; pause < 2; pause++) {
            server.given("$Fake.after.drain = '%s'".formatted(waitingScript(server)));
            runWhile(server, () -> fleet.patch("POST", JANUARY + "/pause", null));
            assertWithdrawn("sql-1");
            resume("sql-1");
        }
        server.given("$Fake.after.install = '%s'".formatted(waitingScript(server)));
        runWhile(server, () -> {
            assertThat(fleet.patch("POST", JANUARY + "/pause", null)
                            .at("/finishing/names")
                            .toString())
                    .isEqualTo("[\"sql-1\"]");
        });
        finish(server);

        assertThat(server.calls()).isEqualTo("drain resume drain resume drain install restart resume");
        assertThat(Files.readAllLines(log)).containsExactly("pre", "post", "pre", "post", "pre", "post");
        assertThat(fleet.standing("sql-1")).isEqualTo(List.of(BASELINE, 1, 0));
        assertThat(rollout().has("finishing")).isFalse();
    }

    /// A script that blocks the agent until [#runWhile] lets it go on.
    private static String waitingScript(Server server) {
        return "Set-Content \"%1$s\" 1; while (Test-Path \"%1$s\") { Start-Sleep -Milliseconds 50 }"
                .formatted(signal(server));
    }

    private static void runWhile(Server server, Runnable meanwhile) throws Exception {
        FutureTask<PowerShell.Result> run = new FutureTask<>(server::run);
        Thread.startVirtualThread(run);
        OwnStack.await(() -> Files.exists(signal(server)));
        try {
            meanwhile.run();
        } finally {
            Files.delete(signal(server));
        }
        run.get().succeeded();
    }

    private static Path signal(Server server) {
        return server.folder().resolve("waiting");
    }

    private void failOn(String machine) {
        long command = fleet.patch("GET", "/changes?machine=" + machine, null)
                .at("/items/0/id")
                .asLong();
        fleet.patch("POST", "/reports", """
                [{"machine": "%s", "seq": 1, "command": %d, "kb": "%s", "outcome": "FAILED"}]""".formatted(machine, command, BASELINE));
    }

    private void assertWithdrawn(String machine) {
        assertThat(fleet.slots()).isEmpty();
        assertThat(fleet.patch("GET", "/changes?machine=" + machine, null).path("items"))
                .isEmpty();
        assertThat(fleet.details(machine).getFirst()).startsWith("the command was withdrawn");
        assertThat(fleet.patch("GET", "/problems", null).findValuesAsText("kind"))
                .doesNotContain("DEFERRED");
    }

    private void resume(String machine) {
        fleet.patch("POST", JANUARY + "/resume", null);
        fleet.awaitCommand(machine);
    }

    private static void finish(Server server) throws IOException {
        server.boot();
        server.run().succeeded();
    }

    private JsonNode rollout() {
        return fleet.patch("GET", JANUARY, null);
    }
}
