package io.hotfleet.system.nativeimage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The verdicts of `testing/native-libraries`, for files as `dependency:collect` 3.9 writes them. The stage `lint` runs
/// the script with the real Maven.
class NativeLibrariesTest {
    private static final String SCRIPT = "testing/native-libraries";
    private static final List<String> PROGRAMS =
            List.of("console", "licensing-service", "node-simulator", "patch-service");

    @TempDir
    private Path checkout;

    @BeforeEach
    void compileAllPrograms() throws IOException {
        write(SCRIPT, Files.readString(Service.ROOT.resolve(SCRIPT)));
        write(SCRIPT + ".txt", "");
        write("bin/mvn", "#!/bin/sh\n");
        writeSupportPage("none");
        for (String program : PROGRAMS) {
            resolve(program, "codec:jar:1 native-linux-x86_64:jar:1");
        }
        run(0, "compiled " + String.join(" ", PROGRAMS));
    }

    @ParameterizedTest
    @ValueSource(strings = {"codec:jar:2", "codec:jar:1 added:jar:1", ""})
    void differenceFailsUntilBothTheListAndThePageMarkIt(String libraries) throws IOException {
        resolve("patch-service", "native-linux-x86_64:jar:1 " + libraries);
        assertThat(run(1, "")).contains("the libraries differ", "org.example:");

        run(0, "mark");
        assertThat(run(1, "")).contains("support-status.md must contain", "1 in patch-service.");

        writeSupportPage("1 in patch-service");
        run(0, "");

        resolve("patch-service", "native-linux-x86_64:jar:1 codec:jar:3");
        assertThat(run(1, "")).contains("+ org.example:codec:3 patch-service");
    }

    @Test
    void compilationClearsOnlyTheMarksOfItsProgram() throws IOException {
        resolve("console", "codec:jar:2 native-linux-x86_64:jar:1");
        resolve("patch-service", "codec:jar:2 native-linux-x86_64:jar:1");

        assertThat(run(0, "compiled patch-service")).contains("not yet compiled: 1 in console.");
    }

    @Test
    void anotherPlatformIsNoDifference() throws IOException {
        resolve("console", "codec:jar:1 native-linux-aarch64:jar:1");

        assertThat(run(0, "")).isEmpty();
    }

    @Test
    void failureOfMavenAndAnUnknownProgramAreErrors() throws IOException {
        write("bin/mvn", "#!/bin/sh\necho unresolved; exit 1\n");

        assertThat(run(1, "")).contains("Maven failed: unresolved");
        assertThat(run(2, "compiled gateway")).contains("'gateway' is not a program");
    }

    private void resolve(String program, String libraries) throws IOException {
        write(
                program + "/target/native-libraries.txt",
                "The following files have been resolved:\n"
                        + libraries.replaceAll("(\\S+) *", "   org.example:$1:compile\n"));
    }

    private void writeSupportPage(String changes) throws IOException {
        write("docs/support-status.md", "Library changes that are not yet compiled: " + changes + ".\n");
    }

    private void write(String path, String text) throws IOException {
        Path file = checkout.resolve(path);
        Files.createDirectories(file.getParent());
        Files.setPosixFilePermissions(Files.writeString(file, text), PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    private String run(int expectedStatus, String arguments) throws IOException {
        Process process = new ProcessBuilder("sh", "-c", "PATH=$PWD/bin:$PATH bash " + SCRIPT + " " + arguments)
                .directory(checkout.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.onExit().join().exitValue()).as(output).isEqualTo(expectedStatus);
        return output;
    }
}
