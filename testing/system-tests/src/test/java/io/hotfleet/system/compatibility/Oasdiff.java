package io.hotfleet.system.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import io.hotfleet.system.stack.Json;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;

/// Finds incompatible changes between two OpenAPI documents: changed types, new required fields, tighter limits.
record Oasdiff(Path program) {
    private static final String VARIABLE = "HOTFLEET_TEST_OASDIFF";
    /// Enums may grow.
    private static final String ALLOWED = "response-property-enum-value-added";

    /// Skips the test if the program is not installed, unless the variable names it.
    static Oasdiff findOrSkip() {
        String named = System.getenv(VARIABLE);
        if (named != null && !named.isEmpty()) {
            return new Oasdiff(Path.of(named));
        }
        return Arrays.stream(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1))
                .map(folder -> Path.of(folder, "oasdiff"))
                .filter(Files::isExecutable)
                .map(Oasdiff::new)
                .findFirst()
                .orElseGet(() -> abort("oasdiff is not on the PATH and " + VARIABLE
                        + " is not set; install it with: go install github.com/oasdiff/oasdiff@v1.39.0"));
    }

    List<String> breaks(String service, Path released, Path today) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(
                        program.toString(), "breaking", released.toString(), today.toString(), "--format", "json")
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as("oasdiff printed: %s", output).isZero();
        return Json.parse(output)
                .valueStream()
                .filter(change -> !change.path("id").asText().equals(ALLOWED))
                .map(change -> "oasdiff: %s %s %s %s: %s"
                        .formatted(
                                service,
                                change.path("operation").asText(),
                                change.path("path").asText(),
                                change.path("id").asText(),
                                change.path("text").asText()))
                .toList();
    }
}
