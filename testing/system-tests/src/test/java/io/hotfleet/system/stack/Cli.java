package io.hotfleet.system.stack;

import io.hotfleet.stack.Home;
import io.hotfleet.stack.process.WaitLimits;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// The script `hotfleet` as a user runs it, on a home folder of its own.
///
/// @param home data, logs and state
/// @param databaseUrl a PostgreSQL to use in place of the embedded one; null for that
/// @param checkout where the script lies, and what it starts
public record Cli(Path home, String databaseUrl, Path checkout) {

    public static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();

    /// The tests' stacks are over before the optimising compiler has paid for itself. With the default sizes, loading
    /// and compiling classes causes full collections.
    public static final String JAVA_OPTIONS =
            "-XX:TieredStopAtLevel=1 -XX:MetaspaceSize=512m -XX:ReservedCodeCacheSize=128m -XX:SweeperThreshold=80"
                    + " -Dhotfleet.releases.mirror=" + ReleaseMirror.ADDRESS;

    static final Duration LONGEST = WaitLimits.current().total();

    public Cli(Path home, String databaseUrl) {
        this(home, databaseUrl, ROOT);
    }

    /// How a command ended.
    ///
    /// @param err lines of standard error
    public record Result(int exitCode, String out, List<String> err) {}

    /// A command under way.
    public record Running(Process process, CompletableFuture<String> out, CompletableFuture<String> err) {

        public Result await() {
            return await(LONGEST);
        }

        /// @throws AssertionError if it takes longer
        public Result await(Duration longest) {
            try {
                if (!process.waitFor(longest.toMillis(), TimeUnit.MILLISECONDS)) {
                    process.destroy();
                    throw new AssertionError("the command did not end within " + longest + ": " + err.join());
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new AssertionError(e);
            }
            return new Result(
                    process.exitValue(), out.join(), err.join().lines().toList());
        }
    }

    public static Cli inTarget(String name) {
        return new Cli(Path.of("target", name).toAbsolutePath(), null);
    }

    public static void copyLauncher(Path checkout) throws IOException {
        Files.createDirectories(checkout.resolve("packaging/launcher"));
        for (String file : List.of("hotfleet", "packaging/launcher/java.sh")) {
            Files.copy(ROOT.resolve(file), checkout.resolve(file));
        }
    }

    /// Ends what an earlier run left and forgets its data.
    public void beginAnew() {
        if (Files.exists(home)) {
            run("down");
        }
        UnpackedPostgres.linkInto(new Home(home, checkout));
        for (String name : List.of("database", "vendor", "tls", "secrets.json", "server.json", "settings.properties")) {
            delete(home.resolve(name));
        }
    }

    private static void delete(Path path) {
        if (Files.exists(path)) {
            try (Stream<Path> all = Files.walk(path)) {
                for (Path each : all.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(each);
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /// May reuse a [ResidentCommand]. Use `start` to test the launcher or the process.
    public Result run(String... arguments) {
        return run(Map.of(), arguments);
    }

    /// @param environment more than every command gets
    public Result run(Map<String, String> environment, String... arguments) {
        return ResidentCommand.run(this, environment, arguments)
                .orElseGet(() -> start(environment, arguments).await());
    }

    public Running start(String... arguments) {
        return start(Map.of(), arguments);
    }

    /// @param environment more than every command gets
    public Running start(Map<String, String> environment, String... arguments) {
        // whoever runs the tests in the background may have them ignore Ctrl-C
        List<String> command = new ArrayList<>(List.of(
                "env", "--default-signal=INT", checkout.resolve("hotfleet").toString()));
        command.addAll(List.of(arguments));
        ProcessBuilder builder = withEnvironment(new ProcessBuilder(command));
        builder.environment().putAll(environment);
        try {
            Process process = builder.start();
            process.getOutputStream().close();
            return new Running(process, text(process.getInputStream()), text(process.getErrorStream()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    ProcessBuilder withEnvironment(ProcessBuilder builder) {
        builder.environment().put("HOTFLEET_HOME", home.toString());
        builder.environment().put("TZ", "UTC");
        builder.environment().put("HOTFLEET_NO_BUILD", "1");
        builder.environment().put("HOTFLEET_CATALOGUE_WARNING", "off");
        builder.environment().put("HOTFLEET_JAVA_OPTIONS", JAVA_OPTIONS);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().put("HOTFLEET_DATABASE_URL", databaseUrl == null ? "" : databaseUrl);
        return builder;
    }

    /// In a thread of its own: whoever reads a pipe holds what carries virtual threads, as few as there are processors.
    private static CompletableFuture<String> text(InputStream stream) {
        CompletableFuture<String> text = new CompletableFuture<>();
        Thread.ofPlatform().daemon().start(() -> {
            try (stream) {
                text.complete(new String(stream.readAllBytes(), StandardCharsets.UTF_8));
            } catch (IOException e) {
                text.completeExceptionally(e);
            }
        });
        return text;
    }
}
