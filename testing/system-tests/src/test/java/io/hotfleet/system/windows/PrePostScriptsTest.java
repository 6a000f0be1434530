package io.hotfleet.system.windows;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.system.stack.BesideSharedStack;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// When the administrator's scripts run around a command. [AgentFaultTest] kills the agent between them.
@BesideSharedStack
class PrePostScriptsTest {
    private static final String SCRIPTS = """
            . $FakeFolder/FakeScripts.ps1; Set-FakeOption @{ PreScript = 'stop'; PostScript = 'start' }
            """;
    private static final String NODE =
            "Set-FakeVersion 2025; Initialize-FakeAgent INSTALL KB5050009 -InCluster\n" + SCRIPTS;
    private static final String UPDATED = "pre drain install restart resume post-SUCCEEDED";
    private static final String REMOVED = "pre drain uninstall restart resume post-SUCCEEDED";
    private static final String ADVICE = "; to undo anyway, run Invoke-HotfleetAgent.ps1 -IgnoreFailedPreScript";

    @RegisterExtension
    static final PowerShell SHELL = new PowerShell();

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        Run 1 2                                                            | health pre drain install restart resume post-SUCCEEDED health: RESTARTED
        $Fake.after.pre = '$Fake.nowMs += 1800000'; Run 1 2                | health pre drain install restart resume post-SUCCEEDED health: RESTARTED
        $Fake.offers.KB5050009 = 'no-download'; Run 1 3                    | : DEFERRED
        $Fake.service.rejects = 'holder'; Run                              | : DEFERRED
        $Fake.exitCodes.health = 1; Run                                    | health: DEFERRED
        $Fake.exitCodes.pre = 1; Run                                       | health pre post-DEFERRED health: DEFERRED
        $Fake.exitCodes.pre = $Fake.exitCodes.post = 1; Run 1 2            | health pre post-DEFERRED (slot): DEFERRED
        $Fake.after.pre = '$Fake.nodes.peer = "Down"'; Run                 | health pre post-DEFERRED (slot): DEFERRED
        $Fake.after.pre = '$Fake.service.command = $null'; Run             | health pre post-DEFERRED health:
        $Fake.after.pre = '$Fake.sourceAway = $true'; Run 1 2              | health pre drain install restart resume post-SUCCEEDED health: RESTARTED
        $Fake.after.pre = '$Fake.cacheLost = $true'; Run 1 2               | health pre drain install restart resume post-SUCCEEDED health: RESTARTED
        $Fake.exitCodes.pre = 1; Invoke-HotfleetRun -IgnoreFailedPreScript | health pre post-DEFERRED health: DEFERRED
        $Fake.offers.KB5050009 = 'fails'; Run 1 3                          | health pre drain install install install resume post-FAILED health: FAILED
        $Fake.offers.KB5050009 = 'fails'; Run; Start-Fake power-loss; Run  | health pre drain install resume post-DEFERRED health: DEFERRED
        $Fake.offers.KB5050009 = 'rolls-back'; Run 1 2                     | health pre drain install restart resume post-FAILED health: FAILED
        $Fake.offers.KB5050009 = 'rolls-back'; Run; $Fake.sourceAway = $true; Run | health pre drain install restart resume post-UNKNOWN (slot):
        $Fake.after.install = '$Fake.installerBusy = $true'; Run 15 5      | health pre drain install post-DEFERRED (slot): DEFERRED
        $Fake.secondRestart = 'servicing'; Run 1 2; Run 61                 | health pre drain install restart post-UNKNOWN (slot):
        Run; function Invoke-Service { @{ Status = 0 } }; Run              | health pre drain install restart resume post-SUCCEEDED health (slot):
        Run; Remove-Item $StateFolder/state.*; Run                         | health pre drain install restart resume post-UNKNOWN health health: INSTALLED
        Set-FakeOption @{ PreScript = '' }; Run 1 2                        | health drain install restart resume post-SUCCEEDED health: RESTARTED
        Set-FakeOption @{ PostScript = '' }; Run 1 2                       | health pre drain install restart resume health: RESTARTED""")
    void theScriptsEncloseTheWorkHoweverItEnds(String steps, String expected) throws IOException {
        assertThat(shown(NODE + "Set-FakeOption @{ HealthScript = 'check' }; " + steps + "; Show"))
                .containsExactly(expected);
    }

    @ParameterizedTest
    @CsvSource({"false, install: INSTALLED", "true, pre install post-SUCCEEDED: INSTALLED"})
    void aHotpatchGetsTheScriptsOnlyOnRequest(boolean chosen, String expected) throws IOException {
        assertThat(shown("Initialize-FakeAgent INSTALL KB5052105\n" + SCRIPTS
                        + "Set-FakeOption @{ ScriptsForHotpatches = $%b }; Run; Show".formatted(chosen)))
                .containsExactly(expected);
    }

    @ParameterizedTest
    @CsvSource({"Run 1", "Set-FakeOption @{ PreScript = 'corrected' }; Run 0"})
    void thePreScriptRunsTwiceInSixHoursUnlessItIsCorrected(String remedy) throws IOException {
        assertThat(shown(NODE + """
                $Fake.exitCodes.pre = 3; Run 1 2; Set-FakeOption @{ PreScript = 'stop' }; Run 358; Show; $Fake.service.reports[-1]
                $Fake.exitCodes.pre = 0; %s; Run; Show""".formatted(remedy)))
                .containsExactly(
                        "pre post-DEFERRED pre post-DEFERRED: DEFERRED",
                        "DEFERRED PREPARATION_FAILED the pre-script has run 2 times, and does not run again before"
                                + " 2025-01-15T18:01:00Z; the pre-script exited with code 3",
                        UPDATED + ": RESTARTED");
    }

    @ParameterizedTest
    @CsvSource({"Set-HealthOverride", "$Fake.exitCodes.post = 0; Set-FakeOption @{ PostScript = 'corrected' }"})
    void aFailedPostScriptIsShownAndKeepsTheSlotDespiteAnEarlierOverride(String remedy) throws IOException {
        assertThat(shown(NODE + """
                Set-HealthOverride; $Fake.exitCodes.post = 2; Run 1 3; Show
                (ConvertFrom-Json $Fake.service.condition).checks.ForEach({ "$($_.check): $($_.detail)" })
                Run 10 3; Show
                %s; Run; Show; $Fake.service.condition""".formatted(remedy)))
                .containsExactly(
                        UPDATED + " (slot):",
                        "POST_SCRIPT: the post-script exited with code 2",
                        "post-SUCCEEDED post-SUCCEEDED (slot):",
                        "post-SUCCEEDED: RESTARTED",
                        "{}");
    }

    @Test
    void runsThatLedToARestartDoNotDelayAnUndo() throws IOException {
        assertThat(
                        shown(
                                NODE
                                        + "$Fake.restartFirst = $true; Run 1 4; Order FIX; Run 1 2; Show; Order UNINSTALL; Run 1 2; Show"))
                .containsExactly(
                        "pre drain restart resume post-DEFERRED " + UPDATED
                                + " pre drain restart resume post-SUCCEEDED: RESTARTED",
                        REMOVED + ": RESTARTED");
    }

    @Test
    void anOperatorForcesOneRemovalPastTheLimitAndTheFailure() throws IOException {
        assertThat(shown(NODE + """
                Run 1 2; $null = Show; $Fake.exitCodes.pre = 1; function Read-ProcessOutput { ('x' * 300), '' }
                Order UNINSTALL; Run 1 2; Invoke-HotfleetRun -IgnoreFailedCheck; Show; $Fake.service.reports[-1] -replace ', and.*xx'
                $Fake.restartFirst = $true; Invoke-HotfleetRun -IgnoreFailedPreScript; Run 1 3; Show
                $Fake.hotfixes += 'KB5050009'; Order UNINSTALL; Run; Show"""))
                .containsExactly(
                        "pre post-DEFERRED pre post-DEFERRED: DEFERRED",
                        "DEFERRED PREPARATION_FAILED the pre-script has run 2 times" + ADVICE,
                        "pre drain restart resume post-DEFERRED " + REMOVED + ": RESTARTED",
                        "pre post-DEFERRED: DEFERRED");
    }

    @ParameterizedTest
    @CsvSource({"1439, pre uninstall restart (slot):", "1440, pre post-DEFERRED: DEFERRED"})
    void aRemovalStaysForcedForADay(int minutes, String expected) throws IOException {
        assertThat(shown("Initialize-FakeAgent UNINSTALL KB5050009\n" + SCRIPTS
                        + "$Fake.exitCodes.pre = 1; Set-RemovalForced; Run %d; Show".formatted(minutes)))
                .containsExactly(expected);
    }

    @Test
    void thePreScriptDoesNotRunIfThePostScriptCannotStart() throws IOException {
        assertThat(shown("""
                Initialize-FakeAgent UNINSTALL KB5050009
                Set-FakeOption @{ PreScript = '1 > ran'; PostScript = '#Requires -Version 7.99' }
                Run; Test-Path $StateFolder/ran; Show; $Fake.service.reports -replace ':.*'"""))
                .containsExactly(
                        "False", ": DEFERRED", "DEFERRED PREPARATION_FAILED the post-script cannot be started");
    }

    @Test
    void overridingAFailedPostScriptAllowsNoRestartDuringAnotherInstallation() throws IOException {
        assertThat(shown(NODE + """
                $Fake.exitCodes.post = 2; Run 1 3; Set-HealthOverride; Run; $Fake.installerBusy = $true
                $work = [pscustomobject] @{ restart = $true; step = 'download'; outcome = $null; reason = $null }
                $null = Resolve-BusyInstaller $work; $work.code""")).containsExactly("INSTALLER_BUSY");
    }

    @Test
    void aRecordThatCannotBeDeletedDoesNotRepeatThePostScript() throws IOException {
        assertThat(shown(NODE + """
                function Remove-File($Path) { if ($isLocked -and $Path -like '*post-script*') { throw 'Locked.' }; [IO.File]::Delete($Path) }
                $isLocked = $true; Run 1 3; $isLocked = $false; Run; Show""")).containsExactly(UPDATED + ": RESTARTED");
    }

    @Test
    void aPostScriptThatIsOwedCannotBeRemoved() throws IOException {
        assertThat(shown(NODE + """
                Run; try { Install-HotfleetAgent @{ PostScript = '' } } catch { "$_" }
                Run; Show"""))
                .containsExactly(
                        "The post-script has yet to run for the current command. Remove it afterwards.",
                        UPDATED + ": RESTARTED");
    }

    @Test
    void aDeploymentCarriesTheScriptsToTheServer() throws IOException {
        assertThat(shown(NODE + """
                $given = @{ PreScript = "$StateFolder/pre.ps1"; PostScript = "$StateFolder/post.ps1"; HealthScript = '' }
                function Invoke-OnEachServer($Run) {
                    Remove-Item $StateFolder/*.ps1
                    $files, $options = $Run.connection.ArgumentList
                    $installer = 'param($PreScript, $PostScript, $HealthScript) "$(Get-Content $PreScript, $PostScript) [$HealthScript]"'
                    foreach ($file in @($files.Keys) -like '*/*') { $files.Remove($file) }
                    $files['Install-HotfleetAgent.ps1'] = [Text.Encoding]::UTF8.GetBytes($installer)
                    & $Run.script $files $options
                }
                (Invoke-HotfleetDeployment a $given @{} 1 1)[0]""")).containsExactly("stop start []");
    }

    @Test
    void realScriptsGetTheWorkFromTheirEnvironmentAndTheirSecretsAreMasked() throws IOException {
        assertThat(shown("""
                Initialize-FakeAgent UNINSTALL KB5050009
                $note = '"$env:HOTFLEET_PHASE $env:HOTFLEET_ACTION $env:HOTFLEET_KB $env:HOTFLEET_RESTART [$env:HOTFLEET_OUTCOME]" >> notes'
                Set-FakeOption @{ PreScript = "$note; 'no snapshot with token=abc'; exit 4"; PostScript = $note }
                Run; Get-Content $StateFolder/notes; $Fake.service.reports"""))
                .containsExactly(
                        "PreScript UNINSTALL KB5050009 true []",
                        "PostScript UNINSTALL KB5050009 true [DEFERRED]",
                        "DEFERRED PREPARATION_FAILED the pre-script exited with code 4: no snapshot with token=***"
                                + ADVICE);
    }

    @Test
    void aPreScriptThatOutlivesTheAgentIsEnded() throws IOException {
        assertThat(shown(NODE + """
                $orphan = Start-Process /bin/sleep 600 -PassThru
                try {
                    function Start-LocalScript { Get-Process -Id $orphan.Id }
                    function Read-ProcessOutput { break process }
                    Run; . $FakeFolder/FakeScripts.ps1; Run
                    $orphan.WaitForExit(300000); Show; $Fake.service.reports
                } finally { $orphan.Kill() }"""))
                .containsExactly(
                        "True",
                        "post-DEFERRED: DEFERRED",
                        "DEFERRED PREPARATION_FAILED the pre-script was interrupted");
    }

    /// `Show` prints what was done since it was last called, whether the machine holds its slot, and the last outcome.
    private List<String> shown(String script) throws IOException {
        return Server.create(SHELL, folder, "a").inModule("""
                . $FakeFolder/FakeService.ps1
                function Sync-Status { }
                function Watch-Machine { }
                function Run { Invoke-FakeRun @args }
                function Order($Action) { $Fake.service.command, $Fake.service.issuedMs = @{ id = 100 * $Fake.service.seq; action = $Action; kb = 'KB5050009'; restart = $true }, $null }
                function Show {
                    "$($Fake.calls)$(if ($Fake.service.slotUntilMs) { ' (slot)' }): $($Fake.service.outcome)".Trim()
                    $Fake.calls, $Fake.restarts = @(), 0
                }
                """ + script).lines().toList();
    }
}
