package io.hotfleet.stack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("service")
class SourceBuildTest {

    @TempDir
    Path checkout;

    @Test
    void theLauncherIsCalledWithThePart() throws IOException {
        SourceBuild.POSTGRES.update(launcher("echo \"$@\" >\"$0.arguments\""));

        assertThat(checkout.resolve("hotfleet.arguments")).hasContent("build postgres");
    }

    @Test
    void aFailedBuildFailsTheCommand() throws IOException {
        String launcher = launcher("exit 1");

        assertThatThrownBy(() -> SourceBuild.SERVICES.update(launcher))
                .isInstanceOf(Failure.class)
                .hasMessage("./hotfleet build services ended with exit code 1");
    }

    private String launcher(String commands) throws IOException {
        Path script = Files.writeString(checkout.resolve("hotfleet"), "#!/bin/sh\n" + commands + "\n");
        return Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"))
                .toString();
    }
}
