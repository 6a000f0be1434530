package io.hotfleet.system.stack;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.awaitility.Awaitility;

/// A packaged program beside a stack, with settings of a test's own.
public record ExtraService(int port, Process process, Path log) implements AutoCloseable {
    /// @param portSetting the environment variable that tells it its port
    public static ExtraService start(String module, String portSetting, Map<String, String> settings)
            throws IOException {
        return start(module, packaged(module), TestPorts.next(), portSetting, settings);
    }

    public static Path packaged(String module) {
        return Cli.ROOT.resolve(module + "/target/quarkus-app/quarkus-run.jar");
    }

    public static ExtraService start(
            String module, Path jar, int port, String portSetting, Map<String, String> settings) throws IOException {
        Path log = Path.of("target", "extra-%s-%d.log".formatted(Path.of(module).getFileName(), port));
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin/java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Xmx256m"));
        startCache(jar).ifPresent(command::add);
        command.addAll(List.of("-jar", jar.toString()));
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().putAll(settings);
        builder.environment().put(portSetting, String.valueOf(port));
        return new ExtraService(
                port,
                builder.redirectErrorStream(true).redirectOutput(log.toFile()).start(),
                log);
    }

    /// Java's option for the start cache of a packaged service, if it has a current one.
    public static Optional<String> startCache(Path jar) {
        Path cache = jar.getParent().resolveSibling("start.aot");
        return cache.toFile().lastModified() >= jar.toFile().lastModified()
                ? Optional.of("-XX:AOTCache=" + cache)
                : Optional.empty();
    }

    /// By its name it is another site than the stack.
    public String url() {
        return "http://localhost:" + port;
    }

    public void awaitReady() {
        HttpRequest probe =
                HttpRequest.newBuilder(URI.create(url() + "/q/health/ready")).build();
        try (HttpClient http =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            Awaitility.await()
                    .atMost(Duration.ofMinutes(5))
                    .failFast("It has ended: see " + log, () -> !process.isAlive())
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .until(() -> http.send(probe, BodyHandlers.discarding()).statusCode() == 200);
        }
    }

    public void kill() {
        process.destroyForcibly().onExit().join();
    }

    @Override
    public void close() {
        kill();
    }
}
