package io.hotfleet.system.windows;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.hotfleet.system.stack.BesideSharedStack;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// How the administrator's scripts are checked and judged, each in a real process.
@BesideSharedStack
class LocalScriptTest {
    @RegisterExtension
    static final PowerShell SHELL = new PowerShell();

    @TempDir
    Path folder;

    private Server server;
    private Path state;

    @BeforeEach
    void createServer() throws IOException {
        server = Server.create(SHELL, folder, "a");
        state = Files.createDirectories(server.installed().resolve("state"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        $env:HOTFLEET_PHASE; exit 3                                     | exited with code 3: BeforeDrain
        throw 'IIS is down'                                             | exited with code 1: .*IIS is down.*
        'x' * 5000000; exit 1                                           | exited with code 1: x{4096}
        Write-Error first; sh -c 'seq 9000 >&2'; exit 0                 | wrote an error: first
        Start-Nothing; 'went on'                                        | wrote an error: .*Start-Nothing.* went on
        Write-Error first; [Environment]::Exit(0)                       | wrote an error: first
        foreach ($i in 1..60) { Write-Warning ('w' * 80) }; return $false | returned False: WARNING.*
        $false; Write-Host done; break                                  | returned False: False done
        sh -c 'echo 100% >&2'; sh -c 'echo denied >&2; exit 5'; 'done'  | ended with a program that failed with code 5: denied done
        sh -c 'echo denied >&2; exit 5' 2>&1                            | ended with a program that failed with code 5: denied""")
    void aScriptFails(String script, String problem) throws IOException {
        assertThat(run(script, 600)).matches("the health script " + problem);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        try { throw 'not yet' } catch { $_ }; Get-Item /no/file -ErrorAction SilentlyContinue; $false; $true
        $ErrorActionPreference = 'Stop'; sh -c 'echo 100% >&2'
        sh -c 'echo already stopped >&2; exit 2'; exit 0""")
    void aScriptPasses(String script) throws IOException {
        assertThat(run(script, 600)).isEmpty();
    }

    @Test
    void anExitCodeAloneIsOnlyLoggedDespiteAnEarlierProgramsMessages() throws IOException {
        assertThat(run("sh -c 'echo 100% >&2'; sh -c 'echo copied; exit 1'", 600))
                .isEmpty();

        assertThat(server.log()).contains("its last program exited with code 1", "exit $LASTEXITCODE");
    }

    /// The program inherits both pipes, so this would also hang if PowerShell redirected one of them.
    @Test
    void aProgramInTheBackgroundIsNotAwaited() throws IOException {
        assertThat(run("sh -c 'while [ -e health.ps1 ]; do echo False; echo log >&2; sleep 0.2; done &'", 120))
                .isEmpty();
    }

    @Test
    void aScriptThatHangsIsEnded() throws IOException {
        assertThat(run("[Threading.Thread]::Sleep(-1)", 1))
                .isEqualTo("the health script did not finish within 1 seconds");

        await().until(() -> ProcessHandle.current()
                .descendants()
                .noneMatch(process -> process.info().commandLine().orElse("").contains(folder.toString())));
    }

    /// Under App Control, a signed file has the full language and a command line does not. PowerShell gives a file the
    /// mode in which it was first read, which stands in for the signature here.
    @Test
    void theCommandLineMayBeConstrained() throws IOException {
        Files.writeString(state.resolve("health.ps1"), "sh -c 'echo denied >&2; exit 5'");

        assertThat(server.inModule("""
                $format = ${function:Format-PowerShellArgument}
                function Format-PowerShellArgument($Script, $Option) {
                    $constrain = "`$signed = Get-Command '$Script'; `$null = `$signed.ScriptBlock;" +
                        " `$ExecutionContext.SessionState.LanguageMode = 'ConstrainedLanguage'"
                    (& $format $Script $Option).Replace("& '$Script'", "$constrain; [string] `$ExecutionContext.SessionState.LanguageMode; & `$signed")
                }
                Write-Document settings @{ healthScriptSeconds = 600 }; Get-HealthScriptProblem""")).endsWith("failed with code 5: denied ConstrainedLanguage");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        "#Requires -Modules NoSuchModule"       | RemoteSigned | NoSuchModule
        param([Parameter(Mandatory)] $Site)     | RemoteSigned | it has a mandatory parameter, but the agent passes none: -Site
        Start-Service App                       | AllSigned    | it has no valid signature
        Start-Service –Name App                 | RemoteSigned | misreads line 1. Save it as 'UTF-8 with BOM'.""")
    void theInstallerRefusesAScriptThatCannotStartAndKeepsTheLastOne(String script, String policy, String problem)
            throws IOException {
        Path file = Files.writeString(folder.resolve("start.ps1"), script);

        assertThat(server.inModule("""
                . $FakeFolder/FakeService.ps1; Initialize-FakeAgent; Set-FakeOption @{ PostScript = 'last' }
                $Fake.machinePolicy = '%s'
                try { Install-HotfleetAgent @{ PostScript = '%s' } } catch { "$_" }""".formatted(policy, file)))
                .startsWith("The post-script " + file)
                .contains(problem);
        assertThat(state.resolve("post.ps1")).hasContent("last");
    }

    @ParameterizedTest
    @CsvSource({"UTF-8, true", "UTF-16LE, true", "windows-1252, false"})
    void theEncodingsOfWindowsPowerShellAreAccepted(Charset charset, boolean marked) throws IOException {
        Path file = Files.writeString(folder.resolve("start.ps1"), (marked ? "\uFEFF" : "") + "'Änderung'", charset);

        assertThat(server.inModule("Get-EncodingProblem '%s'".formatted(file))).isEmpty();
    }

    @Test
    void theSelfTestTriesEachScriptWithoutRunningIt() throws IOException {
        Files.writeString(state.resolve("health.ps1"), "'Änderung'");
        Files.writeString(state.resolve("pre.ps1"), "param($Optional) begin { 1 > ran }");
        Files.writeString(state.resolve("post.ps1"), "if (");

        assertThat(server.inModule("""
                Write-Document settings @{ healthScriptSeconds = 1; preScriptSeconds = 1; postScriptSeconds = 1 }
                function Test-Network { }
                function Test-InstalledAgent { }
                Invoke-HotfleetSelfTest | ForEach-Object { "$($_.Status) $($_.Check)" }""").lines())
                .endsWith("WARN Your health script", "PASS Your pre-script", "FAIL Your post-script");
        assertThat(state.resolve("ran")).doesNotExist();
    }

    private String run(String script, int seconds) throws IOException {
        Files.writeString(state.resolve("health.ps1"), script);
        return server.inModule(
                "Write-Document settings @{ healthScriptSeconds = %d }; Get-HealthScriptProblem".formatted(seconds));
    }
}
