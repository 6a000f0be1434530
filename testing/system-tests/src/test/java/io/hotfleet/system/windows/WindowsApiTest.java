package io.hotfleet.system.windows;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.system.stack.BesideSharedStack;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfEnvironmentVariable;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// The checks that stand in for Windows PowerShell 5.1.
@BesideSharedStack
@Tag("essential")
class WindowsApiTest {
    private static final String LISTS = "HOTFLEET_TEST_WINDOWS_API";

    @RegisterExtension
    static final PowerShell SHELL = new PowerShell();

    @TempDir
    Path folder;

    @Test
    @EnabledIfEnvironmentVariable(named = LISTS, matches = ".+")
    void onlyThePlantedCallsAreUnknownToWindows() throws IOException {
        Files.writeString(folder.resolve("x.ps1"), """
                Test-Json
                Sort-Object -Top 1
                [IO.File]::Move('a', 'b', $true)
                [Security.Cryptography.ECPoint]::new()
                $text.ReplaceLineEndings()
                """);

        String found = SHELL.run(
                        folder,
                        "& '%s/Find-UnknownApi.ps1' '%s', '%s' $env:%s"
                                .formatted(PowerShell.RESOURCES, PowerShell.AGENT, folder, LISTS))
                .succeeded();

        assertThat(found.lines())
                .containsExactly(
                        "x.ps1: Test-Json on server-2016",
                        "x.ps1: Sort-Object -Top on powershell-5.1",
                        "x.ps1: System.IO.File::Move/3",
                        "x.ps1: System.Security.Cryptography.ECPoint",
                        "x.ps1: ReplaceLineEndings/0");
    }

    @Test
    void theModuleConvertsJsonAsWindowsPowerShellDoes() throws IOException {
        String converted = Server.create(SHELL, folder, "a").inModule("""
                ConvertTo-Json @{ kb = & { } } -Compress
                ConvertTo-Json @{ list = ConvertFrom-Json '[1]' } -Compress
                (ConvertFrom-Json '[1, "2025-01-14T19:00:00Z"]').ForEach({ $_.GetType().Name }) -join ' '
                [JsonWriter51]::Distorted.Count
                [JsonWriter51]::Distorted.Clear()""");

        assertThat(converted.lines())
                .containsExactly("{\"kb\":{}}", "{\"list\":{\"value\":[1],\"Count\":1}}", "Int32 String", "2");
    }
}
