package io.hotfleet.system.access;

import io.hotfleet.cli.Service;
import io.hotfleet.cli.process.Ports;
import io.hotfleet.system.stack.Cli;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.awaitility.Awaitility;

/// One more console for the stack, at which people sign in with Keycloak. By its name it is another site than that.
record ProviderConsole(String url, Process process) implements AutoCloseable {
    static ProviderConsole start(Keycloak keycloak) throws IOException {
        int port = Ports.free();
        ProcessBuilder builder = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin/java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-Xmx128m",
                "-jar",
                Service.CONSOLE.jar(Cli.ROOT).toString());
        Map<String, String> settings = builder.environment();
        Service.keepingData()
                .forEach(service -> settings.put(
                        "HOTFLEET_" + service.name() + "_URL",
                        AccessStack.STACK.status().url(service)));
        settings.put("QUARKUS_HTTP_PORT", String.valueOf(port));
        settings.put("HOTFLEET_OIDC_ENABLED", "true");
        settings.put("QUARKUS_OIDC_AUTH_SERVER_URL", Keycloak.ISSUER);
        settings.put("QUARKUS_OIDC_CLIENT_ID", "console");
        settings.put("QUARKUS_OIDC_CREDENTIALS_SECRET", keycloak.password());
        return new ProviderConsole(
                "http://localhost:" + port,
                builder.redirectErrorStream(true)
                        .redirectOutput(Path.of("target/provider-console.log").toFile())
                        .start());
    }

    void awaitReady() {
        Awaitility.await()
                .atMost(Duration.ofMinutes(5))
                .failFast("The console has ended: see target/provider-console.log", () -> !process.isAlive())
                .ignoreExceptionsInstanceOf(UncheckedIOException.class)
                .until(() -> new Api(url, null, null)
                                .ask("GET", "/q/health/ready", null)
                                .status()
                        == 200);
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
