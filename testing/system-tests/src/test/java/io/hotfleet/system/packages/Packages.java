package io.hotfleet.system.packages;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotfleet.system.stack.Cli;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/// Finds the packages, and runs the shell scripts that use them.
final class Packages {
    /// The manual's figures for `rehearse examples/contoso.yaml --from 2025-01`.
    static final String RESTARTS = "(?m)^Restarts +616 +546 +1,608\\r?$";

    private Packages() {}

    static Path folder() {
        return Path.of(variable("HOTFLEET_TEST_PACKAGES", "the folder that ./hotfleet package has filled"));
    }

    static Path file(String glob) {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder(), glob)) {
            return files.iterator().next();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Skips the test if the variable is not set.
    static String variable(String name, String meaning) {
        String value = System.getenv(name);
        assumeTrue(value != null, "%s must name %s".formatted(name, meaning));
        return value;
    }

    static void assumeRoot() {
        assumeTrue("root".equals(System.getProperty("user.name")), "only root can hide folders and change the user");
    }

    /// Runs a script that must succeed, and returns its standard output and standard error.
    static String bash(Path folder, Map<String, ?> variables, String script) {
        ProcessBuilder builder = new ProcessBuilder("bash", "-euo", "pipefail", "-c", script)
                .directory(folder.toFile())
                .redirectErrorStream(true);
        builder.environment().keySet().removeIf(name -> name.matches("HOTFLEET_(?!MAVEN_ARGS).*|XDG_.*"));
        builder.environment().put("CHECKOUT", Cli.ROOT.toString());
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().put("LC_ALL", "C.UTF-8");
        variables.forEach((name, value) -> builder.environment().put(name, value.toString()));
        try {
            // A file, because a stack in the background could keep a pipe open.
            Path log = Files.createTempFile("packages", ".log");
            Process process = builder.redirectOutput(log.toFile()).start();
            process.getOutputStream().close();
            int exitCode = process.onExit().join().exitValue();
            String output = new String(Files.readAllBytes(log), UTF_8);
            Files.delete(log);
            assertThat(exitCode).as("%s%n%s", script, output).isZero();
            return output;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
