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

/// What the agent finds out about a server's roles and its other installers. The services are `FakeService.ps1`.
@BesideSharedStack
@Tag("slow")
class AgentSurveyTest {
    @RegisterExtension
    static final PowerShell SHELL = new PowerShell();

    @TempDir
    Path folder;

    @Test
    void itReportsIisSqlServerAndExchangeButNotSqlServerExpress() throws IOException {
        assertThat(shown("""
                function Show { "roles: $((ConvertFrom-Json (Read-MachineReport)).facts.roles)".Trim() }
                function global:Get-WindowsFeature([string] $Name) { @{ Installed = $Name -in $Fake.features } }
                Show
                $Fake.features = @('Web-Server'); Show
                $Fake.groups = @{ ag = @{ replicas = @{ a = @{} } } }; Show
                $Fake.registry['HKLM:\\SYSTEM\\CurrentControlSet\\Services\\MSExchangeTransport'] = @{ ImagePath = 'x.exe' }; Show
                Remove-Item function:Get-WindowsFeature"""))
                .containsExactly(
                        "roles:",
                        "roles: web-server",
                        "roles: web-server sql-server",
                        "roles: web-server sql-server exchange");
    }

    @Test
    void onlyAControllerReportsItsDomain() throws IOException {
        assertThat(shown("""
                function Show { "domain: $((ConvertFrom-Json (Read-MachineReport)).facts.PSObject.Properties['domain']?.Value)".Trim() }
                $Fake.domain = 'Corp.Example'; Show
                $Fake.domainRole = 5; Show
                $Fake.domain = 'WORKGROUP'; Show""")).containsExactly("domain:", "domain: corp.example", "domain:");
    }

    @Test
    void aServerIsAControllerOnlyOnceItIsPromoted() throws IOException {
        assertThat(shown("""
                function Show { "roles: $((ConvertFrom-Json (Read-MachineReport)).facts.roles)".Trim() }
                function global:Get-WindowsFeature([string] $Name) { @{ Installed = $Name -eq 'AD-Domain-Services' } }
                Show
                $Fake.domainRole = 4; Show
                $Fake.isReadOnlyController = $true; Show
                Remove-Item function:Get-WindowsFeature"""))
                .containsExactly("roles:", "roles: domain-controller", "roles: domain-controller read-only-controller");
    }

    /// DISM writes no history, so the entry of the first installation must not be blamed for the second.
    @Test
    void itNamesAnotherInstallerOnlyFromANewEntryOfTheHistory() throws IOException {
        assertThat(shown("""
                $receive = ${function:Receive-FakeReport}
                function Receive-FakeReport($Report) {
                    if ($Report.kb -eq 'KB5052105' -and $Report.outcome -ne 'ONLINE') { $Fake.seen += @("$($Report.code)/$($Report.installer)") }
                    & $receive $Report
                }
                Initialize-FakeAgent $null KB5050009; Invoke-FakeRun
                $Fake.historyClient = 'MoUpdateOrchestrator'; Install-Fake KB5052105; Invoke-FakeRun -AfterMinutes 61
                $Fake.packages.Remove('KB5052105'); $Fake.packages.KB5050009 = 'Installed'; Invoke-FakeRun -AfterMinutes 61
                Add-FakeHotpatch KB5052105; Invoke-FakeRun -AfterMinutes 61
                $Fake.seen""")).containsExactly("/MoUpdateOrchestrator", "UNINSTALLED/", "/");
    }

    @Test
    void scheduledAutomaticInstallationFailsTheDailyCheckUntilItIsTurnedOff() throws IOException {
        assertThat(shown("""
                function Show { "failed: $((Read-Document 'daily-checks').failed.check)".Trim() }
                $policy = @{ AUOptions = 4 }
                $Fake.registry['HKLM:\\SOFTWARE\\Policies\\Microsoft\\Windows\\WindowsUpdate\\AU'] = $policy
                Initialize-FakeAgent $null KB5050009; Update-DailyCheck; Show
                $policy.NoAutoUpdate = 1; Clear-SolvedCheck; Show""")).containsExactly("failed: AUTOMATIC_UPDATES", "failed:");
    }

    private List<String> shown(String script) throws IOException {
        return Server.create(SHELL, folder, "a").inModule("""
                . $FakeFolder/FakeService.ps1
                function Sync-Status { }
                function Watch-Machine { }
                """ + script).lines().toList();
    }
}
