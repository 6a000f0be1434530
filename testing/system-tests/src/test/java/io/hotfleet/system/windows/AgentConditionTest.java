package io.hotfleet.system.windows;

import static io.hotfleet.system.windows.WindowsFleet.BASELINE;
import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.system.stack.BesideSharedStack;
import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.OwnStack;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

/// The agent's trouble reaches the real services, and the operator's remedy reaches the agent.
@ExtendWith(AgentStack.class)
@BesideSharedStack
@Tag("slow")
class AgentConditionTest {
    @RegisterExtension
    static final PowerShell SHELL = new PowerShell();

    @RegisterExtension
    final WindowsFleet fleet = new WindowsFleet(SHELL);

    @Test
    void anAgentWhoseRunsAllFailIsAProblem() throws IOException {
        Server server = fleet.enter(BASELINE, "{}", "sql-1");
        server.given("$Fake.updateService = 'Disabled'");
        server.install("").succeeded();

        assertThat(server.run().error()).isNotEmpty();
        server.pass(Duration.ofMinutes(20));
        assertThat(server.run().error()).isNotEmpty();

        awaitProblem("AGENT_STUCK");
        awaitProblem("NOT_READY");
        assertThat(machine("show")).contains("0x80070422", "Diagnosis");
    }

    @Test
    void aFailedRoleBlocksTheNextNodeUntilAnOperatorAcceptsIt() throws IOException {
        Server server = commanded("sql-1", "sql-2");
        server.set("after", "resume", "$Fake.role = 'Failed'");
        cycle(server);
        awaitProblem("ROLE_OFFLINE");
        assertThat(fleet.slots()).containsExactly("sql-1");

        machine("accept --yes");
        server.run().succeeded();

        assertThat(fleet.standing("sql-1")).containsExactly(BASELINE, 1, 0);
        assertThat(fleet.slots()).isEmpty();
    }

    @Test
    void aCloneTakesNoCommandUntilItReplacesItsOriginal() throws IOException {
        Server server = commanded("sql-1");
        Path key = server.installed().resolve("state/key.json");
        String originalKey = Files.readString(key);
        server.given("$Fake.clone = 2");
        fleet.network().forgetRequests();

        assertThat(server.run().error()).contains("takes no commands");
        assertThat(fleet.network().requests("HTTP")).singleElement().asString().contains("/condition");
        awaitProblem("CLONE");
        assertThat(server.install("").error()).contains("hotfleet machine reset");

        machine("reset --yes");
        assertThat(server.install("").error())
                .as("with the earlier token")
                .contains("Use a new token")
                .doesNotContain("hotfleet machine reset");
        assertThat(server.calls()).isEmpty();
        fleet.renewOnboardingScript(server);
        server.install("").succeeded();
        cycle(server);

        assertThat(Files.readString(key)).isNotEqualTo(originalKey);
        assertThat(fleet.patch("GET", "/problems", null).findValuesAsText("kind"))
                .doesNotContain("CLONE");
        assertThat(fleet.standing("sql-1")).containsExactly(BASELINE, 1, 0);
    }

    @Test
    void aWrongClockIsCorrectedAndReported() throws IOException {
        Server server = fleet.enter(BASELINE, "{}", "sql-1");
        server.install("-ReportOnly").succeeded();

        server.inModule("""
                function Get-SystemMs { [DateTimeOffset]::UtcNow.AddMinutes(4).ToUnixTimeMilliseconds() }
                Invoke-HotfleetRun""");

        assertThat(fleet.patch("GET", "/inventory", null).findValuesAsText("check"))
                .containsExactly("CLOCK");
    }

    @Test
    void anOperatorUndoesABaseline() throws IOException {
        String rollout = "/rollouts/2025-01-windows-server-2025";
        Server server = commanded("sql-1");
        cycle(server);
        OwnStack.await(() -> !fleet.patch("GET", rollout + "/units", null)
                .findValuesAsText("installing")
                .contains("sql-1"));

        fleet.patch("POST", rollout + "/updates/" + BASELINE + "/undo", null);
        // The feed shows this command only to a caller that states the capability.
        OwnStack.await(() -> fleet.patch("GET", rollout, null).toString().contains("NODE_REPORT"));
        cycle(server);

        assertThat(server.calls()).isEqualTo("install restart uninstall restart");
        assertThat(fleet.standing("sql-1")).containsExactly(WindowsFleet.DECEMBER, 2, 0);
    }

    private Server commanded(String... machines) throws IOException {
        Server server = fleet.enter(BASELINE, "{}", machines);
        server.install("").succeeded();
        fleet.awaitCommand("sql-1");
        return server;
    }

    private static void cycle(Server server) throws IOException {
        server.run().succeeded();
        server.boot();
        server.run().succeeded();
    }

    private String machine(String command) {
        Cli.Result result = AgentStack.CLI.run(
                "machine %s %s sql-1".formatted(command, fleet.name()).split(" "));
        assertThat(result.exitCode()).as("%s", result.err()).isZero();
        return result.out();
    }

    private void awaitProblem(String kind) {
        OwnStack.await(() ->
                fleet.patch("GET", "/problems", null).findValuesAsText("kind").contains(kind));
    }
}
