package io.hotfleet.system.windows;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.system.stack.BesideSharedStack;
import io.hotfleet.system.stack.Cli;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// Runs the scripts of the workflow "Agent on Windows" on the fake Windows, so that they stay in step with the agent.
@BesideSharedStack
class WindowsJobTest {
    private static final Path SCRIPTS = Cli.ROOT.resolve("testing/windows");
    private static final String WITH_SERVER = "\"$PSHOME/pwsh\"";
    /// The commands of the module Hyper-V that only the workflow calls. A new VM is off.
    private static final String HYPER_V = """
            function New-VM($Name, [switch] $NoVHD, $MemoryStartupBytes) { $Fake.vms = @(@{ name = $Name; state = 'Off' }); Save-Fake }
            function Start-VM($Name) { $Fake.vms[0].state = 'Running'; Save-Fake }
            function Stop-VM($Name, [switch] $TurnOff) { $Fake.vms[0].state = 'Off' }
            function Remove-VM($Name, [switch] $Force) { $Fake.vms = @(); Save-Fake }
            """;

    @RegisterExtension
    static final PowerShell SHELL = new PowerShell();

    @TempDir
    private Path network;

    private Server runner;

    @BeforeEach
    void createRunner() throws IOException {
        runner = Server.create(SHELL, network.resolve("localhost"), "runner");
    }

    @Test
    void passesFromTheSelfTestToTheUninstaller() throws IOException {
        assertThat(run("", "Agent", WITH_SERVER))
                .endsWith("Passed: the uninstaller leaves nothing")
                .doesNotContain("WARN");
    }

    @Test
    void scriptsAreJudged() throws IOException {
        assertThat(run("", "ScriptHost", "").lines()).hasSize(12).allMatch(line -> line.startsWith("Passed: "));
    }

    @Test
    void theAgentIsDeployedThroughRemoting() throws IOException {
        String workstation = ". '%s/FakeWorkstation.ps1' '%s';".formatted(PowerShell.RESOURCES, network);

        assertThat(run(workstation, "Deployment", WITH_SERVER))
                .contains("Passed: a second deployment")
                .doesNotContain("Skipped");
        assertThat(runner.installed()).doesNotExist();
    }

    @Test
    void aVmIsListedAndACommandInstallsAnUpdate() throws IOException {
        runner.given("$Fake.offers.KB890830 = 'no-restart'");

        assertThat(run(HYPER_V, "Command", WITH_SERVER + " -CommandMinutes 1"))
                .contains(
                        "Passed: it has its state",
                        "Passed: CIM lists it too (Running)",
                        "Passed: KB890830 is installed",
                        "Passed: the task runs the scripts")
                .doesNotContain("Skipped", "WARN");
        assertThat(runner.calls()).isEqualTo("install");
        assertThat(runner.windows().path("vms")).isEmpty();
        assertThat(runner.installed()).doesNotExist();
    }

    @Test
    void whatTheRunnerLacksIsSkipped() throws IOException {
        runner.given("$Fake.offers = @{}");

        assertThat(run("", "Command", WITH_SERVER + " -CommandMinutes 1"))
                .contains("Skipped: a VM", "deferred (NOT_OFFERED)", "Skipped: the installation");
        assertThat(run("", "Deployment", WITH_SERVER)).startsWith("Skipped: the deployment");
        assertThat(run("", "Installation", "")).startsWith("Skipped: the proof");
        assertThat(runner.calls()).isEmpty();
    }

    @Test
    void anUpdateThatDoesNotInstallFailsTheJob() throws IOException {
        runner.given("$Fake.offers.KB890830 = 'fails'; $Fake.predictionError = 0x80004001; $Fake.hresult = 0x8024001E");

        assertThat(runner.script(script("", "Command", WITH_SERVER + " -CommandMinutes 1"))
                        .error())
                .isEqualTo("Failed: KB890830 is installed and verified");
        assertThat(runner.installed()).doesNotExist();
    }

    private String run(String before, String name, String options) throws IOException {
        return runner.script(script(before, name, options)).succeeded();
    }

    private static String script(String before, String name, String options) {
        return "%s & '%s/Test-Windows%s.ps1' '%s' %s".formatted(before, SCRIPTS, name, PowerShell.AGENT, options);
    }
}
