package io.hotfleet.system.windows;

import static io.hotfleet.system.windows.WindowsFleet.BASELINE;
import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.system.stack.BesideSharedStack;
import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.OwnStack;
import io.hotfleet.system.windows.PowerShell.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Follows the two guides with the PowerShell commands that they print.
@ExtendWith(AgentStack.class)
@BesideSharedStack
class AgentGuideTest {
    private static final String JANUARY = "/rollouts/2025-01-windows-server-2025";
    /// "about_Execution_Policies": clients run no script by default, and RemoteSigned refuses a downloaded one.
    static final String DOWNLOADED = """
            $global:blocks = [Collections.ArrayList] ('policy', 'download')
            function Set-ExecutionPolicy($Scope) { if ($args -eq 'RemoteSigned') { $blocks.Remove('policy') } }
            function Unblock-File { if (@($input).Name -contains 'Hotfleet.psm1') { $blocks.Remove('download') } }
            function Import-Module { if ($blocks) { throw "Blocked: $blocks" }; Microsoft.PowerShell.Core\\Import-Module @args -Global }
            """;
    /// The parameters are those of the reference page "Set-CauClusterRole".
    private static final String CAU = """
            function Set-CauClusterRole {
                [CmdletBinding()]
                param($ClusterName, [switch] $RequireAllNodesOnline, [int] $MaxFailedNodes, $PreUpdateScript, $PostUpdateScript)
                $PreUpdateScript, $PostUpdateScript | ForEach-Object { $_.Replace('C:\\Program Files', $env:ProgramFiles) }
            }
            """;

    @RegisterExtension
    static final PowerShell SHELL = new PowerShell();

    @RegisterExtension
    final WindowsFleet fleet = new WindowsFleet(SHELL);

    @Test
    void theAgentIsInstalledPatchesAndIsRemoved() throws IOException {
        Server server = fleet.enter(BASELINE, "{}", "sql-1", "sql-2");
        String guide = agentGuide();
        List<String> commands = commands(guide);
        assertThat(commands).hasSize(6);
        String check = "function Get-Service { @{ Status = 'Running' } }\n"
                + guide.replaceFirst("(?s).*?```powershell\n(.*?)```.*", "$1");

        install(server, server.healthScript(check));
        fleet.awaitCommand("sql-1");
        assertThat(guide).contains("   " + server.script(commands.get(4)).succeeded() + "\n");
        server.run().succeeded();
        server.boot();
        server.run().succeeded();
        assertThat(machineShow()).containsPattern("restarted +" + BASELINE);
        server.script(commands.get(5)).succeeded();

        assertThat(server.installed()).doesNotExist();
    }

    @Test
    void clusterAwareUpdatingIsDeniedAndThenApproved() throws IOException {
        Server server = fleet.enter(BASELINE, "{\"installer\": \"external\"}", "sql-1", "sql-2");
        install(server, "-ReportOnly");
        List<String> scripts = server.script(
                        CAU + commands(guide("cluster-aware-updating.md")).getFirst())
                .succeeded()
                .lines()
                .toList();
        server.given("$Fake.remote = $true; $Fake.sleepFactor = 10");
        OwnStack.await(
                () -> !fleet.patch("GET", "/rollouts", null).path("items").isEmpty());

        fleet.patch("POST", JANUARY + "/pause", null);
        Result denied = server.script("& '%s'".formatted(scripts.getFirst()));
        assertThat(denied.error()).contains("is paused");
        fleet.patch("POST", JANUARY + "/resume", null);
        server.script("& '%s'; Install-Fake KB5050009; Start-Fake; & '%s'"
                        .formatted(scripts.getFirst(), scripts.getLast()))
                .succeeded();

        assertThat(machineShow()).containsPattern("restarted +" + BASELINE);
        assertThat(fleet.slots()).isEmpty();
    }

    /// `AgentFleetTest` runs the third command.
    private void install(Server server, String options) throws IOException {
        List<String> steps = commands(agentGuide());
        Path folder = server.folder().resolve("package");
        fleet.unpack(folder);
        server.script("Set-Location '%s'; %s%s; %s; %s %s"
                        .formatted(folder, DOWNLOADED, steps.get(0), steps.get(1), steps.get(3), options))
                .succeeded();
    }

    private String machineShow() {
        return AgentStack.CLI.run("machine", "show", fleet.name(), "sql-1").out();
    }

    /// The walk-through installs the agent, and the agent's own page has the rest.
    static String agentGuide() throws IOException {
        return Files.readString(Cli.ROOT.resolve("docs/walkthrough.md")) + guide("windows-agent.md");
    }

    static String guide(String page) throws IOException {
        return Files.readString(Cli.ROOT.resolve("docs/integrations/" + page));
    }

    static List<String> commands(String guide) {
        return Pattern.compile("PS> ((?:.*`\n)*.*)")
                .matcher(guide)
                .results()
                .map(match -> match.group(1))
                .toList();
    }
}
