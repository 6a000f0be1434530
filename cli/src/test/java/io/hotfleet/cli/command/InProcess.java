package io.hotfleet.cli.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;

/// Runs a command in the test's JVM and captures what it prints. The pom gives it an empty home folder.
final class InProcess {
    static final Path ROOT = Path.of("..").toAbsolutePath().normalize();

    private static final JsonMapper JSON = new JsonMapper();

    private InProcess() {}

    /// @param err the lines of standard error
    record Result(int exitCode, String out, List<String> err) {}

    static synchronized Result run(String... arguments) {
        PrintStream usualOut = System.out;
        PrintStream usualErr = System.err;
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        System.setOut(new PrintStream(out, true, UTF_8));
        System.setErr(new PrintStream(err, true, UTF_8));
        try {
            int exitCode = Main.run(arguments);
            return new Result(
                    exitCode, out.toString(UTF_8), err.toString(UTF_8).lines().toList());
        } finally {
            System.setOut(usualOut);
            System.setErr(usualErr);
        }
    }

    static String example(String name) {
        return ROOT.resolve("examples").resolve(name).toString();
    }

    static JsonNode json(String text) {
        try {
            return JSON.readTree(text);
        } catch (JsonProcessingException e) {
            throw new AssertionError("not JSON: " + text, e);
        }
    }
}
