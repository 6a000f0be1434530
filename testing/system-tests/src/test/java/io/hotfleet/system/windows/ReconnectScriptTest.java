package io.hotfleet.system.windows;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.system.stack.BesideSharedStack;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What the agent does with the command RECONNECT. `ReconnectingApplicationTest` has the real services.
@BesideSharedStack
class ReconnectScriptTest {
    private static final String ALL_SCRIPTS = """
            . $FakeFolder/FakeScripts.ps1
            Set-FakeOption @{ ReconnectScript = 'a'; HealthScript = 'b'; PreScript = 'c'; PostScript = 'd'; ScriptsForHotpatches = $true }
            """;

    /// The agent's process ends while the script runs.
    private static final String KILLED = """
            function Crash([int] $Times) { function Read-ProcessOutput { break process }; Run 1 $Times }
            """;

    @RegisterExtension
    static final PowerShell SHELL = new PowerShell();

    @TempDir
    Path folder;

    @Tag("essential")
    @Test
    void onlyTheScriptAndTheChecksRunEvenOnAClusterNode() throws IOException {
        assertThat(shown(ALL_SCRIPTS + "Order; Get-HotfleetPlan; Run 1 2; Show; $Fake.service.signals"))
                .satisfiesExactly(
                        plan -> assertThat(plan).contains("command 1: run the reconnect script"),
                        result -> assertThat(result).isEqualTo("reconnect: RECONNECTED"),
                        signal -> assertThat(signal).contains("\"checks\":{\"shop\":true}"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        $Fake.exitCodes.reconnect = 1; Run 1 2                 | reconnect: NOT_RECONNECTED the reconnect script exited with code 1
        Set-FakeOption @{ ReconnectScript = '' }; Run          | : NOT_RECONNECTED no reconnect script is installed
        Remove-Item $StateFolder/reconnect.ps1; Run            | : NOT_RECONNECTED the reconnect script is missing; run the installer again with -ReconnectScript
        $Fake.isDead = $true; Run 1 10                         | reconnect:
        $Fake.isDead = $true; Run 1 11                         | reconnect: NOT_RECONNECTED these checks still fail after the reconnect script: shop
        $Fake.isDead = $true; Run 3 3; $Fake.isDead = $false; Run | reconnect: RECONNECTED
        $Fake.isDead = $true; Run; Order; $Fake.isDead = $false; Run | reconnect reconnect: RECONNECTED
        $Fake.service.rejects = 'RECONNECTED'; Run 1 3; $Fake.service.rejects = $null; Run 11 | reconnect: RECONNECTED
        Crash 2; Run                                            | reconnect reconnect reconnect: RECONNECTED
        Crash 3; Run                                            | reconnect reconnect reconnect: NOT_RECONNECTED the reconnect script was interrupted 3 times
        Crash 1; $Fake.service.command = $null; Run             | reconnect:
        Crash 1; Remove-Item $StateFolder/state.*; Run          | reconnect reconnect: RECONNECTED
        Run 600                                                | reconnect: RECONNECTED
        Set-FakeOption @{ ReportOnly = $true }; Run            | :""")
    void theCommandIsAnsweredOnceHoweverItEnds(String steps, String expected) throws IOException {
        assertThat(shown(ALL_SCRIPTS + KILLED + "Order; " + steps + "; Show")).containsExactly(expected);
    }

    @Test
    void aFailingCheckIsNoSignalAgainstTheMachinesUpdate() throws IOException {
        assertThat(shown(ALL_SCRIPTS
                        + "$Fake.isDead = $true; Order; Run 6 3; $Fake.service.outcome; $Fake.service.signals"))
                .containsExactly("NOT_RECONNECTED");
    }

    @Test
    void aMachineThatKeepsItsSlotReconnectsButTakesNoUpdate() throws IOException {
        assertThat(shown(ALL_SCRIPTS + """
                $Fake.exitCodes.health = 1
                $state = Read-State; $state.keepsSlot = $true; Save-State $state
                $Fake.service.command = @{ id = 1; action = 'INSTALL'; kb = 'KB5052105' }
                Run; "$($Fake.calls)"; $Fake.calls = @()
                Order; Run; "$($Fake.calls) $($Fake.service.outcome)"
                """)).containsExactly("health", "health reconnect RECONNECTED");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ReconnectScript = 'a'                      | true
        PostScript = 'a'                           | false
        ReconnectScript = 'a'; ReportOnly = $true  | false""")
    void theStatusSaysWhetherTheMachineCanReconnect(String options, boolean expected) throws IOException {
        String status = shown("Set-FakeOption @{ %s }; Send-AgentStatus; $Fake.service.status".formatted(options))
                .getFirst();

        assertThat(status.contains("\"reconnectScript\":true")).as(status).isEqualTo(expected);
    }

    @Test
    void aRealScriptIsJudgedLikeTheOthers() throws IOException {
        assertThat(shown("""
                Set-FakeOption @{ ReconnectScript = 'Write-Error "no service in $env:HOTFLEET_PHASE"' }; Order; Run; Show
                """))
                .singleElement()
                .asString()
                .startsWith(": NOT_RECONNECTED the reconnect script wrote an error: no service in ReconnectScript");
    }

    @Test
    void theScriptOfAKilledAgentIsEndedBeforeItStartsAgain() throws IOException {
        assertThat(shown(ALL_SCRIPTS + """
                $orphan = Start-Process /bin/sleep 600 -PassThru
                try {
                    function Start-LocalScript { Get-Process -Id $orphan.Id }
                    function Read-ProcessOutput { break process }
                    Order; Run; . $FakeFolder/FakeScripts.ps1; Run
                    $orphan.WaitForExit(300000); Show
                } finally { $orphan.Kill() }""")).containsExactly("True", "reconnect: RECONNECTED");
    }

    /// `Show` prints what was done, whether the machine has asked for its slot, and its reports.
    private List<String> shown(String script) throws IOException {
        return Server.create(SHELL, folder, "a").inModule("""
                . $FakeFolder/FakeService.ps1
                function Sync-Status { }
                function Watch-Machine { }
                function Test-PolicyCheck { -not $Fake.isDead }
                function Run { Invoke-FakeRun @args }
                function Order { $Fake.service.command = @{ id = ++$Fake.orders; action = 'RECONNECT'; kb = $null; restart = $false } }
                function Show { "$($Fake.calls)$(if ($Fake.service.steps.Count) { ' (slot)' }): $($Fake.service.reports)".Trim() }
                Set-FakeVersion 2025; Initialize-FakeAgent '' KB5050009 -InCluster
                $Fake.service.steps, $Fake.service.checks = @(), @(@{ name = 'shop'; tcp = 80 })
                """ + script).lines().toList();
    }
}
