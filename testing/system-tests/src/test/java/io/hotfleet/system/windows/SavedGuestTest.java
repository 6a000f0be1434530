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

/// A guest that its host saves and resumes has not restarted, although its boot time moves with its clock
/// (boostorg/interprocess, issue 97).
@BesideSharedStack
class SavedGuestTest {
    @RegisterExtension
    static final PowerShell SHELL = new PowerShell();

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        Save-Guest                                 | 0
        Save-Guest; Invoke-FakeRun; Save-Guest     | 0
        Start-Fake                                 | 1
        Start-Fake; Save-Guest                     | 1
        Save-Guest; Invoke-FakeRun; Start-Fake     | 1
        Start-Fake; Invoke-FakeRun; Save-Guest     | 1
        Start-Fake; $Fake.eventLogAway = $true     | 1""")
    void onlyARealRestartIsReportedAfterAnUpdate(String events, String restarts) throws IOException {
        assertThat(onGuest("""
                Invoke-FakeRun 1 2; $Fake.service.outcome
                %s; Invoke-FakeRun; Invoke-FakeRun 61
                @($Fake.service.reports -like '*UNPROMPTED_RESTART*').Count""".formatted(events)).lines()).containsExactly("RESTARTED", restarts);
    }

    @Test
    void aGuestThatIsSavedAfterItsPreScriptGoesOn() throws IOException {
        assertThat(onGuest("""
                . $FakeFolder/FakeScripts.ps1; Set-FakeOption @{ PreScript = 'stop' }
                $Fake.after.pre = 'Save-Guest'; Invoke-FakeRun 1 2; "$($Fake.calls) $($Fake.service.outcome)\"""")).isEqualTo("pre install restart RESTARTED");
    }

    @Test
    void theAgentsOwnRestartCountsEvenIfTheLogHasDroppedItsEvents() throws IOException {
        assertThat(onGuest("""
                $logged = $Fake.events; Invoke-FakeRun; $Fake.events = $logged
                Invoke-FakeRun; "$($Fake.calls) $($Fake.service.outcome)\"""")).isEqualTo("install restart RESTARTED");
    }

    @Test
    void aRestartThatASlowClockHidesIsFoundWhenTheClockIsCorrected() throws IOException {
        assertThat(onGuest("""
                Invoke-FakeRun; $Fake.nowMs -= 1200000; Invoke-FakeRun; "$($Fake.service.outcome)"
                $Fake.nowMs += 1200000; $Fake.bootMs += 1200000; Invoke-FakeRun; $Fake.service.outcome""").lines()).containsExactly("", "RESTARTED");
    }

    /// The guest has only just started, so a save of 40 minutes moves its boot time past everything that it has done.
    private String onGuest(String script) throws IOException {
        return Server.create(SHELL, folder, "vm-1").inModule("""
                . $FakeFolder/FakeService.ps1
                function Sync-Status { }
                function Watch-Machine { }
                function global:Save-Guest { $Fake.nowMs += 2400000; $Fake.bootMs += 2400000 }
                Set-FakeVersion 2025; Start-Fake; Initialize-FakeAgent INSTALL KB5050009
                """ + script);
    }
}
