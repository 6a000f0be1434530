package io.hotfleet.system.windows;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.system.stack.BesideSharedStack;
import io.hotfleet.system.stack.Cli;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// How the step runner checks and judges a handler, without any service.
@BesideSharedStack
@Tag("essential")
class StepHandlerTest {
    private static final String NO_ANSWER =
            "failed: The handler's last value must be a hashtable whose Result is done, failed or not-yet.";

    @RegisterExtension
    static final PowerShell SHELL = new PowerShell();

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', nullValues = "-", textBlock = """
        'noise'; @{ Result = 'Done'; Note = "$($Item.machine)`r`n is ready" } | done: erp-db is ready
        [pscustomobject] @{ Result = 'not-yet' }                              | not-yet:
        @{ Result = 'failed'; Note = 'no space' }                             | failed: no space
        @{ Result = 'done'; Note = Test-Path ./handler.ps1 }                  | done: True
        throw 'no space'                                                      | failed: no space
        Write-Error 'no space'; @{ Result = 'done' }                          | failed: no space
        Write-Error 'no space' -ErrorAction Continue; @{ Result = 'done' }    | failed: no space
        exit 0                                                                | -
        'done'                                                                | -
        @{ Result = $true }                                                   | -
        @{ Result = 'done' }; 'more'                                          | -""")
    void onlyAnExplicitAnswerCounts(String body, String expected) throws IOException {
        assertThat(answer("param($Item) " + body, 600).strip()).isEqualTo(expected == null ? NO_ANSWER : expected);
    }

    @Test
    void aHandlerThatHangsHasFailed() throws IOException {
        assertThat(answer("param($Item) Start-Sleep 3600", 1))
                .isEqualTo("failed: The handler did not finish within 1 seconds.");
    }

    @Test
    void aLongNoteIsCutBetweenCharacters() throws IOException {
        assertThat(answer("param($Item) throw 'x' * 499 + [char]::ConvertFromUtf32(0x1F600)", 600))
                .isEqualTo("failed: " + "x".repeat(499));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        param($Item) if (                           | -Token $token                           | has a syntax error in line 1
        param($Machine)                             | -Token $token                           | has no parameter -Item
        param($Item)                                | -Token $token -Arguments @{ Sever = 1 } | has no parameter -Sever
        param($Item, [Parameter(Mandatory)] $Server) | -Token $token                           | needs -Server. Add it to -Arguments
        param($Item)                                | -Token $twoLines                        | -Token is not a token""")
    void aMistakeIsReportedAtTheStart(String handler, String options, String expected) throws IOException {
        Files.writeString(folder.resolve("handler.ps1"), handler);

        String error = SHELL.run(folder, """
                        $token, $twoLines = 'secret', "secret`nsecret" | ConvertTo-SecureString -AsPlainText
                        & '%s/steps/Invoke-HotfleetStep.ps1' -Url http://127.0.0.1:1 -Fleet f -Step s -Handler '%s/handler.ps1' -UntilIdle %s
                        """.formatted(PowerShell.AGENT, folder, options))
                .error();

        assertThat(error).contains(expected).doesNotContain("secret");
    }

    /// Creating a client opens no connection.
    @Test
    void aSecretLeavesTheComputerOnlyOverHttps() throws IOException {
        assertThat(SHELL.run(
                                folder,
                                ". '%s/steps/lib/Http.ps1'; New-HttpClient http://vcenter.invalid"
                                        .formatted(PowerShell.AGENT))
                        .error())
                .isEqualTo("http://vcenter.invalid/ is not an https address.");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
        before     | crm, ERP-DB | not-yet: The backup of ERP-DB is running.
        before     | erp-vm      | not-yet: The backup of erp-vm is running.
        before     | erp-db2     | done:
        afterwards | erp-db      | done:""")
    void theManualsHandlerWaitsForABackup(String phase, String running, String expected) throws IOException {
        String page = Files.readString(Cli.ROOT.resolve("docs/integrations/step-runner.md"));
        String handler = page.split("`Wait-Backup.ps1`", -1)[1].split("```(powershell)?", -1)[1];
        Path list = Files.writeString(folder.resolve("running.txt"), running.replace(", ", "\r\n"));

        assertThat(answer(handler, 600, phase, "@{ RunningList = '%s' }".formatted(list))
                        .strip())
                .isEqualTo(expected);
    }

    private String answer(String handler, int timeoutSeconds) throws IOException {
        return answer(handler, timeoutSeconds, "before", "@{}");
    }

    private String answer(String handler, int timeoutSeconds, String phase, String arguments) throws IOException {
        Files.writeString(folder.resolve("handler.ps1"), handler);
        return SHELL.run(folder, """
                        . '%1$s/steps/lib/StepClient.ps1'; . '%1$s/steps/lib/StepJob.ps1'
                        Set-Location '%2$s'
                        $item = [pscustomobject] @{ machine = 'erp-db'; guests = @('erp-vm'); phase = '%4$s' }
                        $job = Start-StepJob (Resolve-Handler handler.ps1 %5$s) %5$s $item
                        do { $null = $job.Run.AsyncWaitHandle.WaitOne(100); $answer = Receive-StepJob $job %3$d } until ($answer)
                        "$($answer.Result): $($answer.Note)"
                        """.formatted(PowerShell.AGENT, folder, timeoutSeconds, phase, arguments))
                .succeeded();
    }
}
