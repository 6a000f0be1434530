package io.hotfleet.system.windows;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.system.stack.BesideSharedStack;
import io.hotfleet.system.stack.Json;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// What a Hyper-V host reports about its virtual machines, and when.
@BesideSharedStack
class GuestReportTest {
    @RegisterExtension
    static final PowerShell SHELL = new PowerShell();

    @TempDir
    Path folder;

    @ParameterizedTest(name = "Get-VM {0}")
    @ValueSource(strings = {"works", "missing", "fails"})
    void theListOmitsReplicasAndInvalidGuestNames(String getVm) throws IOException {
        String report = onHost("$Fake.getVm = '%s'; $Fake.nodes = @{ $Fake.name = 'Up' }\n".formatted(getVm) + """
                $Fake.vms = @(
                    @{ name = 'DC 1'; guest = 'dc-1.corp.example'; biosGuid = 'A1' }
                    @{ name = 'failed over'; replicationMode = 'Replica'; guest = 'x' * 300; biosGuid = 'A2'; startAction = 'Nothing' }
                    @{ name = 'saved'; state = 'Saved'; clustered = $true; replicationMode = 'Primary'; guest = 'sql'; biosGuid = 'A3' }
                    @{ name = 'replica'; state = 'Off'; replicationMode = 'Replica' }
                    @{ name = 'replica - Test'; replicationMode = 'TestReplica' }
                )
                Sync-Guest; $Fake.service.guests""");

        assertThat(Json.parse(report)).isEqualTo(Json.parse("""
                {"vms": [
                  {"name": "DC 1", "running": true, "clustered": false, "computerName": "dc-1.corp.example", "hardwareId": "A1", "autoStart": true},
                  {"name": "failed over", "running": true, "clustered": false, "hardwareId": "A2", "autoStart": false},
                  {"name": "saved", "running": false, "clustered": true, "hardwareId": "A3"}]}"""));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        Look 0 59 1                                                   | [a] [a]
        Look 0; Sync-Guest restored                                   | [a] [a]
        Look 0; $Fake.vmsLoadMs = 300000; Start-Fake; Look 1 1 5 1    | [a] [] [a]
        Look 0; $Fake.vms = $null; Look 60 60                         | [a] []
        $Fake.stopped = 'vmms'; Look 0; $Fake.stopped = @(); Look 10  | [a]
        $Fake.vms = $null; Look 0; Invoke-FakeRun                     | install restart
        $Fake.after.install = '$Fake.vms += @{ name = "b" }'; Invoke-FakeRun | [a] [a] [a] [a b] install restart
        Request-CauSlot (Read-State)                                  | [a]
        $Fake.service.guestStatus = 404; Invoke-FakeRun               | [a] DEFERRED
        $Fake.service.guestStatus = 500; Invoke-FakeRun               | [a] DEFERRED
        Look 0; $Fake.stopped = 'vmms'; Invoke-FakeRun                | [a] install restart
        Look 0; $Fake.stopped = 'vmms'; Invoke-FakeRun 1440           | [a] DEFERRED
        $Fake.stopped = 'vmms'; Invoke-HotfleetRun -IgnoreFailedCheck | install restart""")
    void theListIsSentRegularlyAndBeforeEachStepToARestart(String steps, String expected) throws IOException {
        assertThat(onHost(steps + """

                $lists = foreach ($json in $Fake.service.guests) { "[$((ConvertFrom-Json $json).vms.name)]" }
                "$lists $($Fake.calls)$($Fake.service.outcome)".Trim()""").strip()).isEqualTo(expected);
    }

    @Test
    void withoutTheModuleOnlyAStoppedSavedOrPausedVmIsNotRunning() throws IOException {
        assertThat(onHost("""
                $Fake.getVm = 'missing'
                $Fake.vms = @(0, 2, 3, 4, 6, 9, 10, 32768, 32769 | ForEach-Object { @{ name = '{0:D5}' -f $_; enabledState = $_ } })
                "$([int[]] (ConvertFrom-Json (Read-GuestReport)).vms.Where({ $_.running }).name)\"""")).isEqualTo("0 2 4 10");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        $Fake.getVm = 'missing'; $Fake.vms = @()                           | install restart:
        $Fake.brokenClass = 'Msvm_KvpExchangeComponent'                    | install restart:
        $Fake.getVm = 'missing'; $Fake.brokenClass = 'Msvm_ComputerSystem' | : DEFERRED GUESTS_UNKNOWN the virtual machines cannot be listed
        $Fake.stopped = 'vmms'                                             | : DEFERRED GUESTS_UNKNOWN the virtual machines cannot be listed""")
    void aHostDefersItsRestartOnlyIfItHasNoListAtAll(String given, String expected) throws IOException {
        assertThat(onHost(given + "; Invoke-FakeRun; \"$($Fake.calls): $($Fake.service.reports)\""))
                .startsWith(expected);
    }

    @Test
    void guestsKeepTheirLastNamesWhileTheseCannotBeRead() throws IOException {
        String report = onHost("""
                $Fake.vms[0].guest = 'dc-1'; Look 0
                $Fake.brokenClass = 'Msvm_KvpExchangeComponent'; $Fake.vms += @{ name = 'b'; guest = 'dc-2' }; Look 60
                $Fake.service.guests[-1]""");

        assertThat(Json.parse(report).findValuesAsText("name")).containsExactly("a", "b");
        assertThat(Json.parse(report).findValuesAsText("computerName")).containsExactly("dc-1");
    }

    @ParameterizedTest
    @CsvSource({"Start-Fake", "$Fake.nowMs += 600000"})
    void aReturningNodeReportsItsStoppedClusterServiceBeforeItsHeartbeat(String outage) throws IOException {
        assertThat(onHost("""
                Initialize-FakeAgent -InCluster; $Fake.nodes[$Fake.name] = 'Down'; %s
                function Send-Heartbeat { $Fake.beforeHeartbeat ??= "$($Fake.service.reports)" }
                Invoke-FakeRun 0; $Fake.beforeHeartbeat
                $Fake.nodes[$Fake.name] = 'Up'; Invoke-FakeRun; (Read-State).isOutside""".formatted(outage)).lines())
                .containsExactly("PROGRESS reporting; outside its cluster", "False");
    }

    @Test
    void aNodeReportsEachChangeOfItsWitnessOnce() throws IOException {
        assertThat(onHost("""
                Initialize-FakeAgent -InCluster
                foreach ($state in 2, 4, 4, 2, 2) { $Fake.witness = $state; Invoke-FakeRun 11 }
                $Fake.service.reports -like '*witness*'""").lines())
                .containsExactly("PROGRESS WITNESS_OFFLINE witness offline", "PROGRESS WITNESS_ONLINE witness online");
    }

    @Test
    void aNodeReportsAPauseAndItsEndOnce() throws IOException {
        assertThat(onHost("""
                Initialize-FakeAgent -InCluster; Invoke-FakeRun; $before = (Read-State).seq
                foreach ($state in 'Paused', 'Paused', 'Up', 'Up') { $Fake.nodes[$Fake.name] = $state; Invoke-FakeRun }
                $Fake.service.reports -join ", "; (Read-State).seq - $before""").lines()).containsExactly("PROGRESS reporting; paused", "2");
    }

    /// `Look` lets each of its numbers of minutes pass, and does a run's regular look after each.
    private String onHost(String script) throws IOException {
        return Server.create(SHELL, folder, "hv-1").inModule("""
                . $FakeFolder/FakeService.ps1
                function Sync-Status { }
                function Watch-Machine { }
                function Look { foreach ($minutes in $args) { $Fake.nowMs += $minutes * $MinuteMs; Invoke-Optional 'Looking' { Sync-Guest } } }
                Set-FakeVersion 2025; Initialize-FakeAgent INSTALL KB5050009; $Fake.vms = @(@{ name = 'a' })
                """ + script);
    }
}
