package io.hotfleet.system.windows;

import static io.hotfleet.system.windows.WindowsFleet.BASELINE;
import static io.hotfleet.system.windows.WindowsFleet.FEBRUARY;
import static io.hotfleet.system.windows.WindowsFleet.HOTPATCH;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hotfleet.system.stack.BesideSharedStack;
import io.hotfleet.system.stack.OwnStack;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

/// The agent removes a hotpatch for the real patch-service, and reports one that somebody else has removed.
@ExtendWith(AgentStack.class)
@BesideSharedStack
class AgentRemovalTest {
    private static final String BY_HAND = """
            Get-WindowsPackage -Online | Where-Object { $_.PackageName -like '*HotpatchFix*' } |
                ForEach-Object { Remove-WindowsPackage -Online -PackageName $_.PackageName -NoRestart }""";

    @RegisterExtension
    static final PowerShell SHELL = new PowerShell();

    @RegisterExtension
    final WindowsFleet fleet = new WindowsFleet(SHELL);

    @Test
    void killedAfterEachChangeItRemovesTheHotpatchWithOneRestart() throws IOException {
        Server server = hotpatched("sql-1", "sql-2");
        undo();

        for (String call : new String[] {"drain", "uninstall", "restart", "resume"}) {
            server.set("after", call, call.equals("restart") ? "Start-Fake; Stop-Abruptly" : "Stop-Abruptly");
            assertThat(server.run().error()).isEqualTo(PowerShell.KILLED);
        }
        server.run().succeeded();

        assertThat(server.calls()).isEqualTo("install drain uninstall restart resume");
        assertThat(fleet.standing("sql-1")).containsExactly(BASELINE, 1, 1);
        assertThat(fleet.slots()).isEmpty();

        server.boot();
        survey(server);
        assertThat(fleet.standing("sql-1"))
                .as("the history does not bring it back")
                .startsWith(BASELINE);
    }

    @Test
    void aRemovalThatWindowsRollsBackHasFailed() throws IOException {
        Server server = hotpatched("sql-1");
        server.change(windows -> windows.put("removalRollsBack", true));
        undo();

        server.run().succeeded();
        server.boot();
        server.run().succeeded();

        assertThat(server.log()).contains("still installed after its removal");
        assertThat(fleet.standing("sql-1")).startsWith(HOTPATCH);
        fleet.awaitRollout("UNDOING RETRY");
    }

    @Test
    void anUndoWaitsForTheHealthScriptUnlessTheAdministratorOverridesIt() throws IOException {
        Server server = hotpatched("sql-1", "sql-2");
        server.install(server.healthScript("'broken by the hotpatch'; exit 1")).succeeded();
        undo();

        server.run().succeeded();
        assertThat(fleet.details("sql-1").getFirst()).contains("broken by the hotpatch");
        server.call("Invoke-HotfleetAgent.ps1", "-IgnoreFailedCheck").succeeded();
        await().pollInSameThread().atMost(Duration.ofMinutes(2)).until(() -> {
            server.run().succeeded();
            return server.calls().endsWith("restart");
        });
        server.boot();
        server.pass(Duration.ofHours(1));
        server.run().succeeded();
        assertThat(fleet.slots()).containsExactly("sql-1");
        server.install(server.healthScript("'fine'")).succeeded();
        server.run().succeeded();

        assertThat(server.calls()).isEqualTo("install drain uninstall restart resume");
        assertThat(fleet.standing("sql-1")).startsWith(BASELINE);
        assertThat(fleet.slots()).isEmpty();
    }

    @Test
    void aHotpatchWithoutAPackageIsNotClaimedToBeRemoved() throws IOException {
        Server server = hotpatched("sql-1");
        undo();
        server.change(windows -> windows.putObject("packages"));

        server.run().succeeded();

        assertThat(server.log()).contains("has no servicing package");
        assertThat(server.calls()).isEqualTo("install");
        assertThat(fleet.standing("sql-1")).startsWith(HOTPATCH);
    }

    @Test
    void aRemovalByHandIsReportedOnceAndSoIsAnotherInstallation() throws IOException {
        Server server = hotpatched("sql-1");

        server.script(BY_HAND).succeeded();
        server.boot();
        survey(server);
        survey(server);
        assertThat(fleet.standing("sql-1")).containsExactly(BASELINE, 1, 1);

        server.set("packages", HOTPATCH, "Installed");
        survey(server);
        assertThat(fleet.standing("sql-1")).containsExactly(HOTPATCH, 1, 2);
    }

    @Test
    void aHotpatchThatANewerUpdateReplacesIsNotReportedAsRemoved() throws IOException {
        Server server = hotpatched("sql-1");

        server.change(windows -> {
            windows.putObject("packages");
            windows.withArrayProperty("hotfixes").add("KB5053598");
        });
        server.boot();
        survey(server);

        assertThat(server.log()).doesNotContain("uninstalled");
        assertThat(fleet.standing("sql-1")).startsWith("KB5053598");
    }

    @Test
    void theCleanUpOfASupersededPackageIsNoRemoval() throws IOException {
        Server server = hotpatched("sql-1");
        server.given("$Fake.offers.KB5053636 = 'hotpatch'; Install-Fake KB5053636");
        survey(server);

        server.change(windows -> windows.withObjectProperty("packages").remove(HOTPATCH));
        survey(server);

        assertThat(server.log()).contains("Reported INSTALLED KB5053636").doesNotContain("uninstalled");
    }

    @Test
    void anUpgradedAgentStatesThatItCanUninstall() throws IOException {
        Server server = hotpatched("sql-1");
        // What an earlier agent leaves behind: a last report without the header, and a state without `stated`.
        fleet.patch("POST", "/reports", "[{\"machine\": \"sql-1\", \"seq\": 500, \"outcome\": \"PROGRESS\"}]");
        server.script("""
                Import-Module '%s/module/Hotfleet.psm1'
                & (Get-Module Hotfleet) { $s = Read-State; $s.PSObject.Properties.Remove('stated'); Save-State $s }""".formatted(server.installed())).succeeded();
        fleet.patch("POST", FEBRUARY + "/undo", null);
        fleet.awaitRollout("UNDOING AGENT_OUTDATED");

        server.run().succeeded();

        fleet.awaitRollout("UNDOING NODE_REPORT");
    }

    /// The first machine has an agent, and has installed February's hotpatch.
    private Server hotpatched(String... machines) throws IOException {
        Server server = fleet.enter(HOTPATCH, "{\"ifRestartNeeded\": \"hold\"}", machines);
        fleet.entitle();
        server.install("").succeeded();
        fleet.awaitCommand("sql-1");
        server.run().succeeded();
        return server;
    }

    private void undo() {
        // Until the scheduler has closed the installation, the rollout waits for that command's report.
        OwnStack.await(() -> !fleet.patch("GET", FEBRUARY + "/units", null)
                .findValuesAsText("installing")
                .contains("sql-1"));
        fleet.patch("POST", FEBRUARY + "/undo", null);
        fleet.awaitRollout("UNDOING NODE_REPORT");
    }

    private static void survey(Server server) throws IOException {
        server.pass(Duration.ofHours(2));
        server.run().succeeded();
    }
}
