package io.hotfleet.system.stack;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.stack.process.Ports;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;

/// One stack for all test classes that do not break it: `./hotfleet up` before the first of them, `down` after the
/// last.
public final class SharedStack implements BeforeAllCallback {

    public static final Cli CLI = Cli.inTarget("shared home");

    private static final String KEY = "stack";
    private static final Map<String, String> URLS = new ConcurrentHashMap<>();

    @Override
    public void beforeAll(ExtensionContext context) {
        context.getRoot().getStore(Namespace.create(SharedStack.class)).computeIfAbsent(KEY, _ -> new Up(), Up.class);
    }

    /// Address of a service.
    public static String url(String service) {
        return URLS.computeIfAbsent(
                service, _ -> member(CLI, service).path("address").asText());
    }

    /// A token for whoever asks a service without the command line.
    public static String token(Cli cli) {
        return cli.run("token", "--role=admin").out().strip();
    }

    /// Rehearses through the services of a stack that is up. Without `--server`, the command would not use them.
    public static Cli.Result rehearseOnServices(Cli cli, String... arguments) {
        String server = member(cli, "node-simulator").path("address").asText();
        String[] command = Stream.concat(Stream.of("rehearse", "--server=" + server), Stream.of(arguments))
                .toArray(String[]::new);
        String token = cli.run("token", "--role=admin", "--name=hotfleet").out().strip();
        return cli.start(Map.of("HOTFLEET_TOKEN", token), command).await();
    }

    /// A member as `status` shows it.
    public static JsonNode member(Cli cli, String name) {
        JsonNode status = Json.parse(cli.run("status", "--json").out());
        return status.path("members")
                .valueStream()
                .filter(member -> member.path("name").asText().equals(name))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no " + name + " in " + status));
    }

    /// Starts a stack without data.
    public static void up(Cli cli, Map<String, String> environment) {
        cli.beginAnew();
        // not the services' own ports: somebody may work beside these tests
        Cli.Result up = cli.start(
                        environment,
                        "up",
                        "--licensing-port=" + Ports.free(),
                        "--patch-port=" + Ports.free(),
                        "--simulator-port=" + Ports.free(),
                        "--console-port=" + Ports.free())
                .await();

        assertThat(up.exitCode()).as("up says %s", up.err()).isZero();
    }

    private static final class Up implements AutoCloseable {

        private Up() {
            up(CLI, Map.of());
        }

        @Override
        public void close() {
            assertThat(CLI.run("down").exitCode()).isZero();
        }
    }
}
