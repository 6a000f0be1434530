package io.hotfleet.benchmarks.command;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Setting;
import io.hotfleet.stack.postgres.Folders;
import io.hotfleet.stack.process.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// A checkout of Hotfleet whose commands are measured. They run through its launcher, on a home folder of their own, so
/// that neither a running stack nor imported releases affect them.
@NullMarked
final class Checkout implements AutoCloseable {
    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final Set<String> SUMMARY_FIELDS =
            Set.of("servers", "eligibility", "strategies", "digest", "totals");

    private final Path launcher;
    private final Path scratch;

    /// @param summary the fields of the command's JSON output that a benchmark verifies
    record Run(ProcessUsage usage, JsonNode summary) {}

    /// @param scratch a folder that does not exist yet; [#close()] deletes it
    /// @throws Failure if the folder is not a checkout
    Checkout(Path root, Path scratch) {
        this.launcher = root.toAbsolutePath().normalize().resolve("hotfleet");
        this.scratch = scratch;
        if (!Files.isRegularFile(launcher) || !Files.isExecutable(launcher)) {
            throw Failure.badInput(
                    "%s is not a checkout of Hotfleet: it has no launcher named hotfleet".formatted(root));
        }
    }

    /// Runs a command with `--json -`.
    ///
    /// @param javaOptions added to `HOTFLEET_JAVA_OPTIONS`
    /// @throws Failure if the command fails
    Run run(List<String> arguments, String... javaOptions) {
        ProcessUsage usage = measure(
                Stream.concat(arguments.stream(), Stream.of("--json", "-")).toList(), javaOptions);
        try {
            return new Run(usage, summary(output()));
        } catch (IOException e) {
            throw Failure.of("cannot read the output of " + launcher, e);
        }
    }

    /// What the last command has printed.
    Path output() {
        return scratch.resolve("output");
    }

    ProcessUsage measure(List<String> arguments, String... javaOptions) {
        Path log = scratch.resolve("errors.log");
        ProcessBuilder command = new ProcessBuilder(launcher.toString())
                .redirectOutput(output().toFile())
                .redirectError(log.toFile());
        command.command().addAll(arguments);

        Map<String, String> environment = command.environment();
        environment.put(Setting.HOTFLEET_HOME.name(), scratch.resolve("home").toString());
        environment.remove(Setting.HOTFLEET_DATABASE_URL.name());
        for (String option : javaOptions) {
            environment.merge(Setting.HOTFLEET_JAVA_OPTIONS.name(), option, (before, more) -> before + " " + more);
        }
        try {
            Files.createDirectories(scratch);
            ProcessUsage usage = ProcessUsage.measure(command);
            if (usage.exitCode() != 0) {
                throw Failure.of("%s exited with code %d: %s"
                        .formatted(String.join(" ", command.command()), usage.exitCode(), Program.lastLine(log)));
            }
            return usage;
        } catch (IOException e) {
            throw Failure.of("cannot measure " + launcher, e);
        }
    }

    /// Skips the lists of clusters and machines, which do not fit a small heap.
    static JsonNode summary(Path json) throws IOException {
        ObjectNode summary = JSON.createObjectNode();
        try (JsonParser parser = JSON.createParser(json.toFile())) {
            parser.nextToken();
            while (parser.nextToken() == JsonToken.FIELD_NAME) {
                String field = parser.currentName();
                parser.nextToken();
                if (SUMMARY_FIELDS.contains(field)) {
                    summary.set(field, parser.readValueAsTree());
                } else {
                    parser.skipChildren();
                }
            }
        }
        return summary;
    }

    @Override
    public void close() {
        try {
            Folders.delete(scratch);
        } catch (IOException e) {
            throw Failure.of("cannot delete " + scratch, e);
        }
    }
}
