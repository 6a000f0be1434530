package io.hotfleet.system.stack;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hotfleet.cli.command.CommandLineFactory;
import io.hotfleet.stack.process.ServiceJvm;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/// A JVM that runs the packaged command again and again for one home folder. Most of a short command's processor time
/// is the start of its JVM, and the system tier runs hundreds.
///
/// The first use of each command goes through the launcher, as does every use in a release stage.
final class ResidentCommand {
    /// These keep no state in their process, and start no process that outlives them.
    private static final Set<String> COMMANDS = Set.of(
            "actuals",
            "agent",
            "apply",
            "audit",
            "check",
            "compliance",
            "explain",
            "fleet",
            "hold",
            "init",
            "lint",
            "machine",
            "notify",
            "plan",
            "rehearse",
            "release",
            "report",
            "rollout",
            "simulate",
            "status",
            "token",
            "webhook");

    private static final Set<String> LAUNCHED = ConcurrentHashMap.newKeySet();
    private static final Map<Context, ResidentCommand> IDLE = new ConcurrentHashMap<>();

    private final Process process;

    /// What a process cannot change after its start.
    private record Context(Cli cli, Map<String, String> environment) {}

    private ResidentCommand(Context context) {
        Cli cli = context.cli();
        Path jar = cli.checkout().resolve("cli/target/cli.jar");
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Xms32m",
                "-Xlog:disable",
                "-Dslf4j.internal.verbosity=ERROR",
                "-Dhotfleet.releases.mirror=" + ReleaseMirror.ADDRESS,
                "-Dhotfleet.checkout=" + cli.checkout()));
        command.addAll(cacheOptions(jar));
        command.addAll(
                List.of("-cp", jar + ":" + Path.of("target/test-classes").toAbsolutePath(), Loop.class.getName()));
        ProcessBuilder builder = cli.withEnvironment(new ProcessBuilder(command));
        builder.environment().put("LC_ALL", "C.UTF-8");
        builder.environment().putAll(context.environment());
        try {
            process = builder.redirectError(ProcessBuilder.Redirect.DISCARD).start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The launcher's start cache, if it is current.
    private static List<String> cacheOptions(Path jar) {
        File cache = jar.resolveSibling("cli-%s.aot".formatted(System.getProperty("java.version")))
                .toFile();
        if (cache.length() == 0 || cache.lastModified() < jar.toFile().lastModified()) {
            return List.of();
        }
        return Stream.concat(
                        ServiceJvm.PORTABLE_CACHE.stream(),
                        Stream.of("-XX:+UseCompactObjectHeaders", "-XX:AOTCache=" + cache))
                .toList();
    }

    /// Empty if the command must go through the launcher.
    static Optional<Cli.Result> run(Cli cli, Map<String, String> environment, String... arguments) {
        String line = String.join(" ", arguments);
        boolean remote = line.contains("--server");
        if (arguments.length == 0
                || !COMMANDS.contains(arguments[0])
                || System.getProperty("release-stage") != null
                || !cli.checkout().equals(Cli.ROOT)
                || line.matches("(?s).*--(ca-cert|kube).*")
                // A saved sign-in can name an authority, which the process would go on trusting.
                || (remote && !environment.containsKey("HOTFLEET_TOKEN"))
                || LAUNCHED.add(arguments[0] + (remote ? " --server" : ""))) {
            if (List.of(arguments).contains("down")) {
                IDLE.keySet().stream()
                        .filter(context -> context.cli().equals(cli))
                        .forEach(context ->
                                Optional.ofNullable(IDLE.remove(context)).ifPresent(ResidentCommand::end));
            }
            return Optional.empty();
        }
        Context context = new Context(cli, Map.copyOf(environment));
        ResidentCommand resident =
                Optional.ofNullable(IDLE.remove(context)).orElseGet(() -> new ResidentCommand(context));
        Cli.Result result = resident.execute(arguments);
        if (IDLE.putIfAbsent(context, resident) != null) {
            resident.end();
        }
        return Optional.of(result);
    }

    private Cli.Result execute(String[] arguments) {
        CompletableFuture<Cli.Result> result = new CompletableFuture<>();
        Thread.ofPlatform().daemon().start(() -> {
            try {
                ObjectOutputStream request = new ObjectOutputStream(process.getOutputStream());
                request.writeObject(arguments);
                request.flush();
                ObjectInputStream response = new ObjectInputStream(process.getInputStream());
                int exitCode = (Integer) response.readObject();
                String out = (String) response.readObject();
                String err = (String) response.readObject();
                result.complete(new Cli.Result(exitCode, out, err.lines().toList()));
            } catch (IOException | ClassNotFoundException e) {
                result.completeExceptionally(e);
            }
        });
        try {
            return result.get(Cli.LONGEST.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException | ExecutionException | TimeoutException e) {
            end();
            throw new AssertionError("no result from " + List.of(arguments), e);
        }
    }

    private void end() {
        process.destroy();
    }

    /// Ends when its input does, which is when the tests' JVM ends.
    static final class Loop {
        private Loop() {}

        public static void main(String[] args) throws IOException, ClassNotFoundException, InterruptedException {
            InputStream requests = new BufferedInputStream(System.in);
            PrintStream responses = System.out;
            System.setIn(InputStream.nullInputStream());
            try {
                while (true) {
                    respond((String[]) new ObjectInputStream(requests).readObject(), new ObjectOutputStream(responses));
                }
            } catch (EOFException e) {
                System.exit(0);
            }
        }

        private static void respond(String[] arguments, ObjectOutputStream response)
                throws IOException, InterruptedException {
            ByteArrayOutputStream out = new ByteArrayOutputStream();
            ByteArrayOutputStream err = new ByteArrayOutputStream();
            System.setOut(new PrintStream(out, true, UTF_8));
            System.setErr(new PrintStream(err, true, UTF_8));
            int[] exitCode = {1};
            // The chosen language belongs to the thread.
            Thread.ofPlatform()
                    .start(() -> exitCode[0] = CommandLineFactory.execute(arguments))
                    .join();
            response.writeObject(exitCode[0]);
            response.writeObject(out.toString(UTF_8));
            response.writeObject(err.toString(UTF_8));
            response.flush();
        }
    }
}
