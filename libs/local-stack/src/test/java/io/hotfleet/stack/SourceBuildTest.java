package io.hotfleet.stack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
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
                .hasMessage("./hotfleet build services failed with exit code 1");
    }

    @Test
    void anInterruptedCommandEndsTheBuildAndItsChildren() throws Exception {
        Path pid = checkout.resolve("hotfleet.pid");
        String launcher = launcher("tail -f /dev/null & echo $! >\"$0.new\"; mv \"$0.new\" \"$0.pid\"; wait");
        Thread command = Thread.startVirtualThread(() ->
                assertThatThrownBy(() -> SourceBuild.SERVICES.update(launcher)).hasMessage("interrupted"));
        await().atMost(Duration.ofMinutes(1)).until(() -> Files.exists(pid));
        ProcessHandle child =
                ProcessHandle.of(Long.parseLong(Files.readString(pid).strip())).orElseThrow();

        command.interrupt();
        command.join();

        // An orphan that has exited has no command line, even before it is reaped.
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(child.info().commandLine()).isEmpty());
    }

    private String launcher(String commands) throws IOException {
        Path script = Files.writeString(checkout.resolve("hotfleet"), "#!/bin/sh\n" + commands + "\n");
        return Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"))
                .toString();
    }
}
