package io.hotfleet.system.stack;

import io.hotfleet.stack.process.Ports;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.awaitility.Awaitility;

/// A packaged program beside a stack, with settings of a test's own.
public record ExtraService(int port, Process process, Path log) implements AutoCloseable {
    /// @param portSetting the environment variable that tells it its port
    public static ExtraService start(String module, String portSetting, Map<String, String> settings)
            throws IOException {
        int port = Ports.free();
        Path log = Path.of("target", "extra-%s-%d.log".formatted(Path.of(module).getFileName(), port));
        ProcessBuilder builder = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin/java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Xmx128m",
                "-jar",
                Cli.ROOT.resolve(module + "/target/quarkus-app/quarkus-run.jar").toString());
        builder.environment().putAll(settings);
        builder.environment().put(portSetting, String.valueOf(port));
        return new ExtraService(
                port,
                builder.redirectErrorStream(true).redirectOutput(log.toFile()).start(),
                log);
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
