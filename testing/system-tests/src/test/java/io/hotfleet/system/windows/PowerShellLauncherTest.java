package io.hotfleet.system.windows;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.system.stack.BesideSharedStack;
import io.hotfleet.system.stack.Cli;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Base64;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// Runs `hotfleet-ps.ps1` with a shell script in place of `hotfleet.cmd`.
@BesideSharedStack
class PowerShellLauncherTest {
    @RegisterExtension
    static final PowerShell SHELL = new PowerShell();

    @TempDir
    Path folder;

    @BeforeEach
    void copyLauncher() throws IOException {
        Files.copy(Cli.ROOT.resolve("packaging/launcher/hotfleet-ps.ps1"), folder.resolve("hotfleet-ps.ps1"));
    }

    @Test
    void noSpecialCharacterReachesTheBatchFile() throws IOException {
        String passed = run("echo \"$*\"", """
                hotfleet 'R&D' 'web-*' '.\\My exports\\' '"%OS%"^|' '' $null "S$([char] 0xFC)d`n" 2d 007 1.50 -h --dry-run""").succeeded();

        assertThat(passed).matches("base64-arguments:[A-Za-z0-9+/=]+");
        assertThat(new String(Base64.getDecoder().decode(passed.replaceFirst(".*:", "")), UTF_8).replace('\0', ';'))
                .isEqualTo("R&D;web-*;.\\My exports\\;\"%OS%\"^|;;;Süd\n;2d;007;1.50;-h;--dry-run;");
    }

    @Test
    void inputAndExitCodePassThrough() throws IOException {
        assertThat(run("cat; exit 3", "'a', 'b' | hotfleet check -; $LASTEXITCODE")
                        .succeeded())
                .isEqualTo("a\nb\n3");
    }

    @Test
    void aTypedListIsOneArgument() throws IOException {
        assertThat(run(
                                "echo \"${1#*:}\" | base64 -d | tr '\\0' ';'",
                                "hotfleet sql-1,sql-2 `\n --rings=a,b 'R&D', web-* 1,2")
                        .succeeded())
                .isEqualTo("sql-1,sql-2;--rings=a,b;R&D,web-*;1,2;");
    }

    @Test
    void anAmbiguousListIsRefused() throws IOException {
        assertThat(run("echo ran", "$both = 'a', 'b'; hotfleet --rings $both").error())
                .contains("Quote a value that has commas");
    }

    private PowerShell.Result run(String batchFile, String line) throws IOException {
        Path file = Files.writeString(folder.resolve("hotfleet.cmd"), "#!/bin/sh\n" + batchFile);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
        return SHELL.run(folder, "Set-Alias hotfleet '%s/hotfleet-ps.ps1'; %s".formatted(folder, line));
    }
}
