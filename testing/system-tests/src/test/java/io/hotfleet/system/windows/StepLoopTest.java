package io.hotfleet.system.windows;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.system.stack.BesideSharedStack;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// When the step runner sends its requests. A list stands in for Hotfleet; [SnapshotStepTest] has the real services.
@BesideSharedStack
class StepLoopTest {
    @RegisterExtension
    static final PowerShell SHELL = new PowerShell();

    @TempDir
    Path folder;

    /// The benchmark of a live night imitates these requests.
    @Test
    void answersAreSentTogetherAndEachItemRunsOnce() throws IOException {
        assertThat(requests("1..20 | ForEach-Object { \"web-$_\" }", 3600))
                .containsExactly(
                        "fetch 4",
                        "answer 4",
                        "fetch 8",
                        "answer 8",
                        "fetch 12",
                        "answer 8",
                        "fetch 12",
                        "20 runs, 2 at once");
    }

    /// The slow handler ends only when the answers of all others have arrived.
    @Test
    void noAnswerWaitsForASlowHandler() throws IOException {
        assertThat(requests("'slow', 'count', 'values', 'web-1', 'web-2', 'web-3'", 1))
                .endsWith("answer 1", "fetch 5", "6 runs, 2 at once");
    }

    private List<String> requests(String machines, int collectSeconds) throws IOException {
        Files.writeString(folder.resolve("handler.ps1"), """
                param($Item)
                while ($Item.machine -eq 'slow' -and -not (Test-Path ./released)) { Start-Sleep -Milliseconds 50 }
                @{ Result = 'done' }""");
        return SHELL.run(folder, """
                        foreach ($part in 'StepClient', 'StepJob', 'StepLoop') { . "%s/steps/lib/$part.ps1" }
                        Set-Location '%s'
                        $CollectSeconds = %d
                        $seen = @{ Due = @(%s); Requests = @(); Runs = 0; AtOnce = 0; Start = ${function:Start-StepJob} }
                        function Request-StepItem($Service, $Limit) {
                            $seen.Requests += "fetch $Limit"
                            $seen.Due | Select-Object -First $Limit | ForEach-Object { [pscustomobject] @{ machine = $_; phase = 'before' } }
                        }
                        function Send-StepAnswer($Service, $Jobs) {
                            $seen.Requests += "answer $($Jobs.Count)"
                            $answered = @($Jobs | Where-Object { $_.Answer.Result -eq 'done' } | ForEach-Object { $_['Item'].machine })
                            $seen.Due = @($seen.Due | Where-Object { $_ -notin $answered })
                            if ($seen.Due.Count -le 1) { Set-Content ./released '' }
                        }
                        function Start-StepJob {
                            $seen.Runs++
                            $seen.AtOnce = [Math]::Max($seen.AtOnce, @(Get-RunningJob $runner).Count + 1)
                            & $seen.Start @args
                        }
                        $runner = @{
                            Handler = Convert-Path handler.ps1; Arguments = @{}; Jobs = @{}
                            ThrottleLimit = 2; TimeoutSeconds = 600; PollSeconds = 3600; UntilIdle = $true
                        }
                        $null = Invoke-StepLoop $runner
                        $seen.Requests
                        "$($seen.Runs) runs, $($seen.AtOnce) at once"
                        """.formatted(PowerShell.AGENT, folder, collectSeconds, machines))
                .succeeded()
                .lines()
                .toList();
    }
}
