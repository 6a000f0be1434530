package io.hotfleet.system.windows;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.system.stack.BesideSharedStack;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The steps that the agent states with its slot, and what it does with the responses. [StoppedRolloutTest] has the
/// real services.
@BesideSharedStack
class AgentStepsTest {
    private static final String UPDATED = "pre drain install restart resume post-SUCCEEDED: RESTARTED";

    @RegisterExtension
    static final PowerShell SHELL = new PowerShell();

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        $Fake.downloadMs = 0                             | DOWNLOAD PREPARE PREPARE PREPARE APPLY FINISH
        $Fake.downloadMs = 3600000                       | DOWNLOAD CHECK_WINDOW PREPARE PREPARE PREPARE APPLY FINISH
        $Fake.restartFirst = $true                       | DOWNLOAD PREPARE PREPARE PREPARE PREPARE APPLY
        $Fake.service.command.action = 'FIX'             | DOWNLOAD PREPARE PREPARE PREPARE PREPARE APPLY
        $Fake.offers.KB5050009 = 'fails'; Invoke-FakeRun | DOWNLOAD PREPARE PREPARE PREPARE APPLY FINISH
        Install-Fake KB5050009; Start-Fake; $Fake.service.command.action = 'UNINSTALL' | DOWNLOAD PREPARE PREPARE PREPARE APPLY FINISH""")
    void eachRequestStatesItsStep(String given, String steps) throws IOException {
        assertThat(onNode("$Fake.service.steps = @(); %s; Invoke-FakeRun; \"$($Fake.service.steps)\"".formatted(given)))
                .isEqualTo(steps);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        Invoke-Expression $stop                                 | : DEFERRED WITHDRAWN
        $Fake.duringDownload = $stop                            | : DEFERRED WITHDRAWN
        $Fake.duringDownload = $stop; $Fake.downloadMs = 3600000 | : DEFERRED WITHDRAWN
        $Fake.after.pre = $stop                                 | pre post-DEFERRED: DEFERRED WITHDRAWN
        $Fake.after.drain = $stop                               | pre drain resume post-DEFERRED: DEFERRED WITHDRAWN
        $Fake.after.drain = $stop; $Fake.service.command.action = 'FIX' | pre drain resume post-DEFERRED: DEFERRED WITHDRAWN
        function Search-DownloadedUpdate { Invoke-Expression $stop; Search-MissingUpdate } | pre drain resume post-DEFERRED: DEFERRED WITHDRAWN
        $Fake.after.install = $stop; Invoke-FakeRun             | pre drain install restart resume post-SUCCEEDED: RESTARTED""")
    void aStopBeforeTheInstallerLeavesTheNodeAsItWas(String when, String expected) throws IOException {
        assertThat(onNode("$stop = '$Fake.service.withdraws = $true'; %s; Invoke-FakeRun; Show".formatted(when)))
                .startsWith(expected)
                .doesNotContain("(slot)");
    }

    @Test
    void aRequestedRestartOnlyPreparesWhileUsersAreBeingWarned() throws IOException {
        String shown = onNode("""
                function Test-UserSignedIn { $true }
                function Send-UserMessage { }
                $Fake.service.steps = @(); $Fake.service.command.action = 'FIX'; Invoke-FakeRun
                $Fake.service.withdraws = $true; Invoke-FakeRun
                'APPLY' -in $Fake.service.steps; Show""");

        assertThat(shown).startsWith("False").contains("pre drain resume post-DEFERRED: DEFERRED WITHDRAWN");
    }

    @Test
    void withdrawalsUseUpNoRunOfThePreScriptButEarlierFailuresStillCount() throws IOException {
        String shown = onNode("""
                $Fake.exitCodes.pre = 1; Invoke-FakeRun; $Fake.exitCodes.pre = 0
                foreach ($pause in 1..3) {
                    $Fake.after.drain = '$Fake.service.withdraws = $true'; Invoke-FakeRun; $Fake.service.withdraws = $false
                }
                @(Get-RecentPreScriptStart).Count
                $Fake.calls = @(); Invoke-FakeRun 1 2; Show""");

        assertThat(shown.lines()).containsExactly("1", UPDATED);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        Invoke-FakeRun                         | pre drain install restart resume post-SUCCEEDED: RESTARTED
        $Fake.service.refuses = 'CHECK_WINDOW' | : DEFERRED the download was slow, and the slot was denied: not now
        $Fake.service.ignoresSteps = $true     | : DEFERRED the download was slow, and the maintenance window may have ended""")
    void afterASlowDownloadTheWorkGoesOnOnlyIfPatchServiceConfirmsTheWindow(String given, String expected)
            throws IOException {
        assertThat(onNode("$Fake.downloadMs = 3600000; %s; Invoke-FakeRun; Show".formatted(given)))
                .isEqualTo(expected);
    }

    @Test
    void aPatchServiceThatIgnoresStepsStillGetsItsCommandCarriedOut() throws IOException {
        assertThat(onNode("$Fake.service.ignoresSteps = $true; Invoke-FakeRun 1 2; Show"))
                .isEqualTo(UPDATED);
    }

    @Test
    void aRestartThatMissesItsWindowIsAllThatRemainsForTheNextOne() throws IOException {
        String shown = run(2025, "KB5050009", """
                $Fake.after.install = '$Fake.service.windowEnded = $true'; Invoke-FakeRun; Show
                $Fake.calls = @(); $Fake.service.windowEnded = $false; Invoke-FakeRun 1 2; Show""");

        assertThat(shown.lines())
                .satisfiesExactly(
                        first -> assertThat(first).startsWith("pre install post-DEFERRED: DEFERRED WINDOW_ENDED"),
                        second -> assertThat(second).endsWith("restart post-SUCCEEDED: RESTARTED"));
    }

    @Test
    void aStopDuringItsDownloadKeepsTheServicingStackUpdateOut() throws IOException {
        String shown = run(2016, "KB5049993", """
                $Fake.duringDownload = '$Fake.service.withdraws = $true'; Invoke-FakeRun; Show
                'KB5050109' -in $Fake.offers.Keys""");

        assertThat(shown).startsWith(": DEFERRED WITHDRAWN").endsWith("True");
    }

    @Test
    void aRefusalForLackOfExtendedSecurityUpdatesIsReportedWithItsCode() throws IOException {
        String shown = run(2016, "KB5049993", """
                $Fake.offers = @{ KB5049993 = 'fails' }; $Fake.hresult = 0x80070661; Invoke-FakeRun; Show""");

        assertThat(shown)
                .startsWith("pre install post-FAILED: FAILED 0x80070661 Windows refused")
                .containsPattern("refused.*0x80070661");
    }

    private String onNode(String script) throws IOException {
        return run(2025, "KB5050009 -InCluster", script);
    }

    /// `Show` prints what was done to the node, whether it still has its slot, and its last report.
    private String run(int year, String command, String script) throws IOException {
        return Server.create(SHELL, folder, "sql-1").inModule("""
                . $FakeFolder/FakeService.ps1
                . $FakeFolder/FakeScripts.ps1
                function Sync-Status { }
                function Watch-Machine { }
                function Show { "$($Fake.calls)$(if ($Fake.service.slotUntilMs) { ' (slot)' }): $($Fake.service.reports[-1])" }
                Set-FakeVersion %d; Initialize-FakeAgent INSTALL %s
                Set-FakeOption @{ PreScript = 'stop'; PostScript = 'start' }
                """.formatted(year, command) + script);
    }
}
