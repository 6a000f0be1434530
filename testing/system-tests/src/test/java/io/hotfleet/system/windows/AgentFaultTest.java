package io.hotfleet.system.windows;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.system.stack.BesideSharedStack;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A fault at every step of a command; see `Invoke-EveryFault.ps1`. Only the long tier runs all cases.
@Tag("seeds")
@BesideSharedStack
class AgentFaultTest {
    private static final int EVERY = Boolean.getBoolean("hotfleet.all-seeds") ? 1 : 127;

    @RegisterExtension
    static final PowerShell SHELL = new PowerShell();

    @ParameterizedTest
    @ValueSource(strings = {"hotpatch", "cumulative", "undo", "scripts"})
    @Timeout(value = 1, unit = TimeUnit.HOURS)
    void workFinishesAfterAPassingFaultAndALastingOneIsVisible(String scenario, @TempDir Path folder)
            throws IOException {
        String result = Server.create(SHELL, folder, "a")
                .inModule(". $FakeFolder/Invoke-EveryFault.ps1 %s %d".formatted(scenario, EVERY));

        assertThat(result).matches("\\d+ of \\d{3,} cases");
    }

    @Test
    void thePostScriptRunsAtWhicheverStepTheAgentIsKilled(@TempDir Path folder) throws IOException {
        String afterEachStepOrChange = "^end: (.* in Set-Step|Start-Local|Suspend|Invoke-FakeInstaller|Restart|Resume)";

        String result = Server.create(SHELL, folder, "a")
                .inModule(". $FakeFolder/Invoke-EveryFault.ps1 scripts -Only '%s'".formatted(afterEachStepOrChange));

        assertThat(result).matches("(\\d\\d) of \\1 cases");
    }
}
