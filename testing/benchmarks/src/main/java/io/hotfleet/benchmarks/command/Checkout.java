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
    private final Map<String, String> settings;

    /// @param summary the fields of the command's JSON output that a benchmark verifies
    record Run(ProcessUsage usage, JsonNode summary) {}

    /// @param scratch a folder that does not exist yet; [#close()] deletes it
    /// @throws Failure if the folder is not a checkout
    Checkout(Path root, Path scratch) {
        this(root, scratch, Map.of());
    }

    /// @param settings further environment variables of its commands
    Checkout(Path root, Path scratch, Map<String, String> settings) {
        this.settings = settings;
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

    /// Builds the command and its start cache, which would otherwise be made during the first measurements.
    void prepare() {
        measure(List.of("build", "cli"));
    }

    /// Runs a command, and returns its standard output.
    ///
    /// @throws Failure if the command fails
    String text(List<String> arguments) {
        measure(arguments);
        return read(output());
    }

    static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw Failure.of("cannot read " + file, e);
        }
    }

    /// Writes a file for its commands.
    Path write(String name, String content) {
        try {
            return Files.writeString(Files.createDirectories(scratch).resolve(name), content);
        } catch (IOException e) {
            throw Failure.of("cannot write %s in %s".formatted(name, scratch), e);
        }
    }

    /// Unlike a measured command, it also works while this process is ending.
    void stopStack() {
        try {
            command(List.of("down")).start().onExit().join();
        } catch (IOException e) {
            throw Failure.of("cannot stop the stack of " + launcher, e);
        }
    }

    /// What the last command has printed.
    Path output() {
        return scratch.resolve("output");
    }

    private Path log() {
        return scratch.resolve("errors.log");
    }

    private ProcessBuilder command(List<String> arguments, String... javaOptions) {
        ProcessBuilder command = new ProcessBuilder(launcher.toString())
                .redirectOutput(output().toFile())
                .redirectError(log().toFile());
        command.command().addAll(arguments);

        Map<String, String> environment = command.environment();
        environment.put(Setting.HOTFLEET_HOME.name(), scratch.resolve("home").toString());
        environment.putAll(settings);
        environment.remove(Setting.HOTFLEET_DATABASE_URL.name());
        for (String option : javaOptions) {
            environment.merge(Setting.HOTFLEET_JAVA_OPTIONS.name(), option, (before, more) -> before + " " + more);
        }
        return command;
    }

    ProcessUsage measure(List<String> arguments, String... javaOptions) {
        ProcessBuilder command = command(arguments, javaOptions);
        try {
            Files.createDirectories(scratch);
            ProcessUsage usage = ProcessUsage.measure(command);
            if (usage.exitCode() != 0) {
                throw Failure.of("%s exited with code %d: %s"
                        .formatted(String.join(" ", command.command()), usage.exitCode(), Program.lastLine(log())));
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
