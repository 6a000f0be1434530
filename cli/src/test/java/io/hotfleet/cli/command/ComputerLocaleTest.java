package io.hotfleet.cli.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The command starts in a new JVM, which takes its locale from the computer.
@Tag("service")
class ComputerLocaleTest {
    @TempDir
    private Path folder;

    /// With this locale, even `%d` gives other digits, here in the line numbers.
    @Test
    void outputIsTheSameOnAnEgyptianComputer() throws IOException, InterruptedException {
        assertThat(lint("ar", "EG")).isEqualTo(lint("en", "US"));
    }

    private String lint(String language, String country) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-Duser.language=" + language,
                        "-Duser.country=" + country,
                        Main.class.getName(),
                        "lint",
                        InProcess.example("template.json"),
                        "--fail-on=never")
                .redirectErrorStream(true);
        builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        builder.environment().put("HOTFLEET_HOME", folder.toString());
        builder.environment().remove("HOTFLEET_DATABASE_URL");

        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);

        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }
}
