package io.hotfleet.system.stack;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.system.access.Api;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;

/// One stack for all test classes that do not break it: `./hotfleet up` before the first of them, `down` after the
/// last.
public final class SharedStack implements BeforeAllCallback, AfterAllCallback {

    public static final Cli CLI = Cli.inTarget("shared home");

    /// The order of a class that leaves the stack of its lane unfit for others, and therefore stops it. If a class
    /// follows after all, it only pays for another start.
    public static final int SPOILS_ITS_STACK = Order.DEFAULT + 1;

    private static final Map<String, String> URLS = new ConcurrentHashMap<>();
    private static final Map<Cli, String> TOKENS = new ConcurrentHashMap<>();

    @Override
    public void beforeAll(ExtensionContext context) {
        upUntilTheEnd(CLI, context);
    }

    @Override
    public void afterAll(ExtensionContext context) {
        removeFleets(SharedStack::api);
    }

    /// The leader would otherwise keep running rounds for each fleet of a class that has ended.
    ///
    /// @param apis by the name of the service
    public static void removeFleets(Function<String, Api> apis) {
        for (JsonNode fleet : apis.apply("patch-service").get("fleets").path("items")) {
            // A service that does not have the fleet responds with 404.
            Stream.of("node-simulator", "patch-service", "licensing-service").forEach(service -> apis.apply(service)
                    .ask("DELETE", "fleets/" + fleet.path("fleet").asText(), null));
        }
    }

    private static Api api(String service) {
        return new Api(url(service), token(CLI), null);
    }

    /// Starts a stack unless an earlier class has, and stops it after the last class.
    public static void upUntilTheEnd(Cli cli, ExtensionContext context) {
        context.getRoot().getStore(Namespace.create(SharedStack.class)).computeIfAbsent(cli, Up::new, Up.class);
    }

    /// Stops a stack of [#upUntilTheEnd] early. The next class that needs it gets a new one.
    public static void discard(Cli cli, ExtensionContext context) {
        Optional.ofNullable(context.getRoot()
                        .getStore(Namespace.create(SharedStack.class))
                        .remove(cli, Up.class))
                .ifPresent(Up::close);
    }

    /// Address of a service.
    public static String url(String service) {
        return URLS.computeIfAbsent(
                service, _ -> member(CLI, service).path("address").asText());
    }

    /// A token for whoever asks a service without the command line.
    public static String token(Cli cli) {
        return cli.equals(CLI) ? TOKENS.computeIfAbsent(cli, SharedStack::newToken) : newToken(cli);
    }

    private static String newToken(Cli cli) {
        return cli.run("token", "--role=admin").out().strip();
    }

    /// Rehearses through the services of a stack that is up. Without `--server`, the command would not use them.
    public static Cli.Result rehearseOnServices(Cli cli, String... arguments) {
        String server = new OwnStack(cli).member("node-simulator").address();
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
        Cli.Result up = cli.start(environment, TestPorts.up()).await();

        assertThat(up.exitCode()).as("up says %s", up.err()).isZero();
    }

    private record Up(Cli cli) implements AutoCloseable {
        private Up {
            // Tests need not wait a minute for a message.
            up(cli, Map.of("HOTFLEET_MESSAGES_GATHER", "1s"));
        }

        @Override
        public void close() {
            assertThat(cli.run("down").exitCode()).isZero();
        }
    }
}
