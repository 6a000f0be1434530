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
import org.junit.jupiter.params.provider.ValueSource;

/// What the agent does on each server version, and when Windows misbehaves. The services are `FakeService.ps1`.
@BesideSharedStack
@Tag("essential")
class AgentTroubleTest {
    private static final String NODE = "Set-FakeVersion 2025; Initialize-FakeAgent INSTALL KB5050009 -InCluster\n";
    private static final String UPDATED = "drain install restart resume: RESTARTED";

    @RegisterExtension
    static final PowerShell SHELL = new PowerShell();

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({
        "2016, 'install ', drain storage-out %s restart storage-in resume, 14393.7606",
        "2019, '', drain storage-out %s restart storage-in resume, 17763.6659",
        "2022, '', drain %s restart resume, 20348.2966",
        "2025, '', drain %s restart resume, 26100.2605"
    })
    void eachVersionInstallsAndRemovesACumulativeUpdateOnStorageSpacesDirect(
            int year, String servicingStack, String procedure, String build) throws IOException {
        assertThat(shown("""
                Set-FakeVersion %d; $Fake.s2d = $true
                foreach ($verb in 'INSTALL', 'UNINSTALL') {
                    $Fake.calls, $Fake.restarts = @(), 0
                    Initialize-FakeAgent $verb $FakeVersions[$Fake.year].January -InCluster; Invoke-FakeRun -Times 2; Show
                }""".formatted(year)))
                .containsExactly(
                        servicingStack + procedure.formatted("install") + ": RESTARTED",
                        procedure.formatted("uninstall") + ": RESTARTED UNINSTALLED uninstalled; build " + build);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        Add-FakeHotpatch KB5052105    | : FAILED NOT_REMOVABLE the later update KB5052105 builds on it
        $Fake.permanent = 'KB5050009' | : FAILED NOT_REMOVABLE Windows marks its package as permanent
        $Fake.hotfixes = @()          | : FAILED NOT_REMOVABLE Windows includes the update, but has no servicing package
        $Fake.resetBase = $true       | drain resume: FAILED NOT_REMOVABLE 0x800F0825 Windows refuses""")
    void anUpdateThatCannotBeRemovedCausesNoRestart(String when, String expected) throws IOException {
        assertThat(shown(when + "; Initialize-FakeAgent UNINSTALL KB5050009 -InCluster; Invoke-FakeRun; Show"))
                .singleElement()
                .asString()
                .startsWith(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        $Fake.freeBytes = 1GB                                          | : DEFERRED DISK_FULL C: has 1024 MB free
        $Fake.services = @('MSExchangeRepl')                           | : DEFERRED SCRIPT_REQUIRED this server is a member of an Exchange
        $Fake.after.drain = '$Fake.role = 2; $Fake.roleStays = $true'  | drain resume (slot): PROGRESS
        $Fake.offers.KB5050009 = 'rolls-back'; $Fake.rollbackCode = 0x800F0922; Invoke-FakeRun | drain install restart resume: FAILED NOT_IN_EFFECT 0x800F0922
        $Fake.shutdownScheduled = $true; Invoke-FakeRun; $Fake.nowMs += $HourMs                | drain install resume: DEFERRED PREPARATION_FAILED 0x800704A6""")
    void troubleIsReportedWithItsCause(String when, String expected) throws IOException {
        assertThat(shown(NODE + when + "; Invoke-FakeRun; Show"))
                .singleElement()
                .asString()
                .startsWith(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        $Fake.hresult = 0x80240016                              | drain install resume: DEFERRED INSTALLER_BUSY 0x80240016
        $Fake.hresult = 0x8024001E; $Fake.failsAsAWhole = $true | drain install resume: DEFERRED PREPARATION_FAILED 0x8024001E
        $Fake.hresult = 0x80240009                              | drain install resume: DEFERRED INSTALLER_BUSY 0x80240009
        $Fake.hresult = 0x8024000B                              | drain install resume: DEFERRED PREPARATION_FAILED 0x8024000B
        $Fake.hresult = 0x80246008                              | drain install resume: DEFERRED PREPARATION_FAILED 0x80246008
        $Fake.hresult = 0x8007045B                              | drain install resume: DEFERRED PREPARATION_FAILED 0x8007045B
        $Fake.hresult = 0x800706BE; Invoke-FakeRun -Times 2     | drain install install install resume: FAILED 0x800706BE
        $Fake.hresult = 0x80244022                              | drain install resume: DEFERRED SOURCE_UNREACHABLE 0x80244022
        $Fake.hresult = 0x80244004                              | drain install resume: DEFERRED SOURCE_UNREACHABLE 0x80244004
        $Fake.hresult = 0x800F0982; Invoke-FakeRun -Times 2     | drain install install install resume: FAILED 0x800F0982""")
    void theCauseOfAnInstallersErrorDecidesWhetherItCountsAgainstTheUpdate(String when, String expected)
            throws IOException {
        assertThat(shown(NODE + "$Fake.offers.KB5050009 = 'fails'; " + when + "; Invoke-FakeRun; Show"))
                .singleElement()
                .asString()
                .startsWith(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        $Fake.installerBusy = $true   | $Fake.service.command.action = 'FIX'
        $Fake.servicing = 'servicing' | $Fake.service.command.action = 'FIX'
        $Fake.installerBusy = $true   | Install-Fake KB5050009
        $Fake.servicing = 'servicing' | $Fake.restartFirst = $true
        $Fake.servicing = 'servicing' | $Fake.hotfixes += 'KB5050009'; $Fake.service.command.action = 'UNINSTALL'""")
    void aRunningInstallationDefersEveryKindOfRestartUnlessOverridden(String busy, String work) throws IOException {
        assertThat(shown(NODE + busy + ";" + work
                        + "; Invoke-FakeRun; Show; Invoke-HotfleetRun -IgnoreFailedCheck; $Fake.calls[-1]"))
                .containsExactly(
                        ": DEFERRED INSTALLER_BUSY Windows Update is busy with another installation", "restart");
    }

    @Test
    void noRestartIsRiskedWhileWindowsCannotSayWhetherItInstalls() throws IOException {
        assertThat(shown("""
                Initialize-FakeAgent FIX; Initialize-KnownUpdate (Read-State); $Fake.blockedClass = 'Microsoft.Update.Session'
                Invoke-FakeRun -Times 3; Show"""))
                .singleElement()
                .asString()
                .startsWith(": DEFERRED PREPARATION_FAILED")
                .contains("unknown whether Windows is installing");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        drain   | $Fake.servicing = $null | drain install restart resume
        install | $Fake.servicing = $null | drain install restart resume
        install | Set-HealthOverride      | drain install restart resume
        install | Start-Fake              | drain install resume""")
    void afterTheDrainARunningInstallationIsAwaited(String begins, String end, String calls) throws IOException {
        assertThat(shown(NODE + """
                $Fake.after.%s = '$Fake.servicing = "servicing"'; Invoke-FakeRun 14 3; $Fake.calls[-1]
                %s; Invoke-FakeRun -Times 2; Show""".formatted(begins, end))).containsExactly(begins, calls + ": RESTARTED");
    }

    @ParameterizedTest
    @CsvSource({"Start-Fake, RESTARTED", "$Fake.servicing = $null; $Fake.nowMs += $DayMs, DEFERRED"})
    void aRequestedRestartThatHasWaitedIsNeitherRepeatedNorMadeUpADayLater(String meanwhile, String outcome)
            throws IOException {
        assertThat(shown("""
                Initialize-FakeAgent FIX -InCluster; $Fake.after.drain = '$Fake.servicing = "servicing"'
                Invoke-FakeRun; %s; Invoke-FakeRun; Show""".formatted(meanwhile))).singleElement().asString().startsWith("drain resume: " + outcome);
    }

    @Test
    void afterAnHourOfWaitingInAllTheCommandIsDeferredAndTheNodeIsResumedWhenWindowsIsDone() throws IOException {
        assertThat(shown(NODE + """
                $Fake.after.drain = $Fake.after.install = '$Fake.servicing = "servicing"'
                Invoke-FakeRun 15 2; $Fake.servicing = $null; Invoke-FakeRun 15 2; Show
                Invoke-FakeRun 15; $Fake.service.reports[0]
                $Fake.servicing = $Fake.service.command = $null; Invoke-FakeRun; (Show) -replace ':.*'"""))
                .containsExactly(
                        "drain install (slot):",
                        "DEFERRED INSTALLER_BUSY Windows is still installing updates after 60 minutes, so it was not restarted",
                        "drain install resume");
    }

    @ParameterizedTest
    @CsvSource({"0x80070652, fails, 4, DEFERRED", "0x80070643, fails, 4, FAILED", "0x80070652, restart, 3, INSTALLED"})
    void anotherUpdateIsTriedThreeTimes(String code, String later, int installations, String outcome)
            throws IOException {
        assertThat(shown(NODE + """
                $Fake.service.command.others = @('KB5050525'); $Fake.offers.KB5050525 = 'fails'; $Fake.hresult = %s
                function Start-Sleep { $Fake.offers.KB5050525 = '%s' }
                Invoke-FakeRun -Times 2; Show; $Fake.service.others""".formatted(code, later)))
                .containsExactly("drain " + "install ".repeat(installations) + "restart resume: RESTARTED", outcome);
    }

    @Test
    void anotherToolsAttemptThatMetABusyInstallerIsNoFailure() throws IOException {
        assertThat(shown("""
                Add-FakeHistory KB5051987 4
                foreach ($code in 0x80070652, 0x800F0922) { $Fake.rollbackCode = $code; "[$(Get-FailedUpdate 0)]" }""")).containsExactly("[]", "[KB5051987]");
    }

    @Test
    void anUpdateThatNeedsAnotherDownloadIsInstalledByTheNextCommand() throws IOException {
        assertThat(shown(NODE + "$Fake.downloadsNeeded = 2; Invoke-FakeRun -Times 3; Show; $Fake.service.reports[0]"))
                .satisfiesExactly(
                        last -> assertThat(last).isEqualTo("drain install resume " + UPDATED),
                        first -> assertThat(first).startsWith("DEFERRED PREPARATION_FAILED 0x8024200D"));
    }

    @Test
    void lastingTroubleInTheInstallerDrainsANodeTwiceInSixHours() throws IOException {
        assertThat(shown(NODE + """
                $Fake.offers.KB5050009 = 'fails'; $Fake.hresult = 0x80240016; Invoke-FakeRun 10 4; Show
                $Fake.offers.KB5050009 = 'restart'; $Fake.calls = @(); Invoke-FakeRun 360; Invoke-FakeRun; Show"""))
                .satisfiesExactly(
                        waiting -> assertThat(waiting)
                                .startsWith("drain install resume drain install resume: DEFERRED INSTALLER_BUSY")
                                .contains("no further drain before 2025-01-15T18:10:00Z"),
                        later -> assertThat(later).isEqualTo(UPDATED));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        $Fake.role = 'Failed'                                              | false
        $Fake.resources.engine = 'Offline'                                 | false
        $Fake.resources.IP1 = 'Offline'; $Fake.resources.IP2 = 'Online'    | true
        $Fake.role = 'Online'                                              | true""")
    void aPartlyOnlineRoleMustBeNoWorseAfterTheRestart(String afterwards, boolean passes) throws IOException {
        assertThat(shown(NODE + """
                $Fake.role = 'PartialOnline'
                $Fake.resources = @{ engine = 'Online'; name = 'Online'; telemetry = 'Offline'; IP1 = 'Online'; IP2 = 'Offline' }
                Invoke-FakeRun; %s; Invoke-FakeRun -Times 2; Show""".formatted(afterwards)))
                .containsExactly(
                        passes
                                ? UPDATED
                                : "drain install restart resume (slot): PROGRESS HEALTH_CHECK_FAILED health check failed: the role"
                                        + " SQL Server (A) was partly online before the drain, and less of it is online now");
    }

    /// The errors are those that Microsoft documents for `EvaluateExtendedDynamicProperty`.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        $Fake.predictionError = 0x80070057                                     | install: INSTALLED
        $Fake.predictionError = 0x80240037                                     | install: INSTALLED
        $Fake.predictionError = 0x80246007; $Fake.offers.KB5052105 = 'restart' | install: FAILED NEEDS_RESTART
        $Fake.brokenClass = 'Win32_LogicalDisk'                                | install: INSTALLED""")
    void aFailedOptionalQueryDoesNotBlockAHotpatch(String when, String expected) throws IOException {
        assertThat(shown(when + "; Initialize-FakeAgent INSTALL KB5052105; Invoke-FakeRun; Show"))
                .singleElement()
                .asString()
                .startsWith(expected);
    }

    /// Microsoft's KB5019263 describes a list of features that fails permanently.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        function Get-WindowsFeature { throw 'Error: 0x800f0805' } | roles
        $Fake.brokenClass = 'Win32_Processor'                     | cores
        $Fake.brokenClass = 'Win32_SystemEnclosure'               | platform
        $Fake.brokenClass = 'Win32_DeviceGuard'                   | vbs
        function azcmagent { throw 'The program is blocked.' }    | arc subscription""")
    void aFailedQueryLeavesOnlyItsOwnFactsUnknown(String when, String unknown) throws IOException {
        assertThat(shown("""
                function Known { (ConvertFrom-Json (Read-MachineReport)).facts.PSObject.Properties.Where({ "$($_.Value)" -ne 'unknown' }).Name }
                $before = Known; %s; $after = Known
                "$($before | Where-Object { $_ -notin $after } | Sort-Object)"
                """.formatted(when))).containsExactly(unknown);
    }

    @ParameterizedTest
    @CsvSource({"KB5048667, uninstall restart: RESTARTED UNINSTALLED", "KB5050009, : DEFERRED PREPARATION_FAILED"})
    void onlyTheManifestOfASupersededPackageMayBeMissingForAnUndo(String lost, String expected) throws IOException {
        assertThat(shown("""
                $Fake.hotfixes += 'KB5048667'; Initialize-FakeAgent UNINSTALL KB5050009; $Fake.lostManifest = '%s'
                Invoke-FakeRun -Times 3; Show""".formatted(lost))).singleElement().asString().startsWith(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"upgrade", "misfiled"})
    void aFeatureUpgradeWithTheCommandedKbIsNeverInstalled(String upgrade) throws IOException {
        assertThat(shown("""
                Set-FakeVersion 2022; $Fake.offers = [ordered] @{ %s = 'restart' }
                Initialize-FakeAgent INSTALL KB5049983; Invoke-FakeRun; Show; (Read-Offer).updates.classification
                $Fake.offers.KB5049983 = 'restart'; Invoke-FakeRun -Times 2; Show; $Fake.history.kb""".formatted(upgrade)))
                .containsExactly(
                        ": DEFERRED NOT_OFFERED not offered by the update source (a feature upgrade has this KB, but the"
                                + " agent never installs one); it offers nothing",
                        "FEATURE",
                        "install restart: RESTARTED",
                        "KB5049983");
    }

    @Test
    void aPeersPauseFailsTheSelfTestOnlyIfItLastsForADay() throws IOException {
        assertThat(shown("""
                Initialize-FakeAgent -InCluster; . $SourceFolder/module/Status.ps1
                function Invoke-HotfleetSelfTest { Test-ClusterHealth (Get-Setting) }
                function Check([int] $Hours) {
                    $Fake.nowMs += $Hours * $HourMs; Update-SelfTest; $result = (Read-Document 'self-test').result
                    "failed: $($result.failures.check); warnings: $($result.warnings.check)"
                }
                $Fake.nodes.peer = 'Paused'; $Fake.repairMs = 1; Check 0; Check 20; Check 4
                $Fake.nodes.peer = 'Up'; $Fake.witness = 4; Check 4"""))
                .containsExactly(
                        "failed: ; warnings: Cluster Storage",
                        "failed: ; warnings: Cluster Storage",
                        "failed: Cluster Storage; warnings: ",
                        "failed: Cluster; warnings: ");
    }

    @Test
    void theWaitForServicingCountsFromTheStartOfWindows() throws IOException {
        assertThat(shown(NODE + """
                $Fake.secondRestart = 'logon'; Invoke-FakeRun; $Fake.nowMs += 2 * $HourMs; Invoke-FakeRun -Times 2; Show
                Start-Fake; Invoke-FakeRun; Show"""))
                .containsExactly("drain install restart (slot): PROGRESS WAS_DOWN was down", UPDATED);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        Remove-Item $StateFolder/*.json                                                      | RESTARTED
        Move-Item $StateFolder/state.json $StateFolder/state.json.new; Remove-Item $StateFolder/*.copy | RESTARTED
        Set-Content $StateFolder/*.json '{'                                                  | RESTARTED
        Remove-Item $StateFolder/state.*                                                     | INSTALLED""")
    void aLostFileLeavesNoNodeDrained(String loss, String outcome) throws IOException {
        assertThat(shown(NODE + "Invoke-FakeRun; " + loss + "; Invoke-FakeRun; Show"))
                .containsExactly("drain install restart resume: " + outcome);
    }

    @Test
    void aFullDiskStillHasRoomForTheState() throws IOException {
        assertThat(shown(NODE + """
                Invoke-FakeRun; [IO.File]::Exists($ReservePath); $Fake.freeBytes = 0
                function Write-File($Path, $Content) {
                    if ([IO.File]::Exists($ReservePath)) { throw [IO.IOException]::new('Kein Speicherplatz.', 0x80070070) }
                    [IO.File]::WriteAllBytes($Path, $Content.Bytes)
                }
                Invoke-FakeRun; Show""")).containsExactly("True", UPDATED);
    }

    @Test
    void aRejectedReportNeitherBlocksTheAgentNorRepeatsItsCommand() throws IOException {
        assertThat(shown(NODE + """
                $Fake.hotfixes = @(); Save-State (New-State); Start-Fake power-loss; $Fake.service.rejects = '"RESTARTED"'
                Invoke-FakeRun -Times 3; Show
                $Fake.service.rejects = $null; Invoke-FakeRun 10; Show""")).containsExactly("drain install restart resume:", UPDATED);
    }

    @Test
    void theChecksRunDailyAndHourlyWhileOneFails() throws IOException {
        assertThat(shown("""
                function Check([int] $Hours) {
                    $Fake.nowMs += $Hours * $HourMs; Update-DailyCheck
                    "failed: $((ConvertFrom-Json $Fake.service.condition).checks | ForEach-Object { $_.check + $_.errorCode })".Trim()
                }
                Initialize-FakeAgent; Check 0
                $Fake.freeBytes = 3GB; $Fake.searchError = 0x8024402C; $Fake.staged = @('KB5051987'); $Clock.AheadMs = 90000
                Check 23; Check 1
                $Fake.freeBytes = $Fake.searchError = $null; $Fake.staged = @(); $Clock.AheadMs = 0; Check 1"""))
                .containsExactly(
                        "failed:",
                        "failed:",
                        "failed: DISK_SPACE UPDATE_SOURCE0x8024402C RESTART_PENDING CLOCK",
                        "failed:");
    }

    @Test
    void aFreedDiskAndADoneRestartAreNoticedAtOnce() throws IOException {
        assertThat(shown("""
                function Check { Clear-SolvedCheck; "$((ConvertFrom-Json $Fake.service.condition).checks.check)" }
                Initialize-FakeAgent; $Fake.freeBytes = 3GB; $Fake.searchError = 0x8024402C; $Fake.staged = @('KB5051987')
                $Fake.nowMs += $DayMs; Update-DailyCheck; Check
                $Fake.freeBytes = $null; Check
                $Fake.staged = @(); Check"""))
                .containsExactly(
                        "DISK_SPACE UPDATE_SOURCE RESTART_PENDING", "UPDATE_SOURCE RESTART_PENDING", "UPDATE_SOURCE");
    }

    @Test
    void aCheckThatWindowsCannotAnswerIsNamed() throws IOException {
        assertThat(shown("""
                Initialize-FakeAgent; $Fake.searchError = 0x8024402C; $Fake.nowMs += $DayMs; Update-DailyCheck
                (ConvertFrom-Json $Fake.service.condition).checks.detail"""))
                .containsExactly(
                        "the check of the update source returned an error: Die Suche ist fehlgeschlagen. (0x8024402C)");
    }

    @Test
    void neitherACloneNorTheAcceptanceOfAnotherRoleReleasesTheSlot() throws IOException {
        assertThat(shown(NODE + """
                Invoke-FakeRun; $Fake.clone = 2; Invoke-FakeRun; Show; $Fake.service.condition -like '{"cloned":*hw-a2*'
                $Fake.Remove('clone'); $Fake.role = 'Failed'; $Fake.service.accepted = @('other'); Invoke-FakeRun
                $Fake.service.condition
                $Fake.service.accepted = @('SQL Server (A)'); Invoke-FakeRun; Show; $Fake.service.condition"""))
                .containsExactly(
                        "drain install restart (slot):",
                        "True",
                        "{\"step\":\"check\",\"stepSeconds\":0,\"overdue\":false,\"offlineRoles\":[\"SQL Server (A)\"]}",
                        UPDATED,
                        "{}");
    }

    @Test
    void anEventThatCannotBeFormattedHidesNoCrash() throws IOException {
        assertThat(shown("""
                Add-FakeError System 'Service Control Manager' 7023; Add-FakeError Application 'Application Error' 1000 lsass.exe
                (Get-ErrorEvent (Get-NowMs)).Name""")).containsExactly("Service Control Manager/7023", "Application Error/1000");
    }

    @Test
    void theInstallerLogsThatServer2016NeedsANewerDotNet() throws IOException {
        assertThat(shown("Set-FakeVersion 2016; Install-HotfleetUnattended @{}; Get-Content $StateFolder/agent.log"))
                .startsWith("1603")
                .last()
                .asString()
                .contains("Install .NET Framework 4.8");
    }

    @Test
    void oneProcessRunsForAnHourUnlessItIsReplacedOrDisabled() throws IOException {
        assertThat(shown("""
                Initialize-FakeAgent; Register-Task agent.ps1; $Fake.schedule
                function Invoke-HotfleetRun { if (++$Fake.runs -eq 3) { & $meanwhile } }
                $second = { function Import-Module { $Fake.runs = 1000 }; & $SourceFolder/Invoke-HotfleetAgent.ps1 -Repeat }
                foreach ($meanwhile in $second, { Remove-File $RepeatPath }, { $Fake.taskDisabled = $true }) {
                    $Fake.runs = 0; Invoke-HotfleetTask; $Fake.runs
                }"""))
                .containsExactly("every 00:01:00, at startup, priority 5, limit 00:00:00", "61", "3", "3");
    }

    @Test
    void anOverdueProcessIsEndedUnlessItInstalls() throws IOException {
        assertThat(shown("""
                Initialize-FakeAgent; $hung = Start-Process /bin/sleep 600 -PassThru
                try {
                    foreach ($doing in 'installation', 'search') {
                        Write-Document "run-$(Get-ProcessMark $hung.Id)" @{ operation = $doing; sinceMs = 0 }
                        Watch-OtherRun; $doing -eq 'search' ? $hung.WaitForExit(300000) : $hung.HasExited
                    }
                } finally { $hung.Kill() }
                (Get-LastError).text""")).containsExactly("False", "True", "the search did not finish within 60 minutes");
    }

    /// `Show` prints what was done to the machine, whether it holds its slot, and its last report.
    private List<String> shown(String script) throws IOException {
        return Server.create(SHELL, folder, "a").inModule("""
                . $FakeFolder/FakeService.ps1
                function Sync-Status { }
                function Watch-Machine { }
                function Show { "$($Fake.calls)$(if ($Fake.service.slotUntilMs) { ' (slot)' }): $($Fake.service.reports[-1])".Trim() }
                """ + script).lines().toList();
    }
}
