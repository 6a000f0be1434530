package io.hotfleet.system.access;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.access.Caller;
import io.hotfleet.access.Role;
import io.hotfleet.stack.Home;
import io.hotfleet.stack.Service;
import io.hotfleet.stack.access.StackKey;
import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.Json;
import io.hotfleet.system.stack.OwnStack;
import io.hotfleet.system.stack.PublicStack;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;

/// A stack whose keys may be replaced and whose trails may be forged, for the tests of this package. They call it
/// through its gateway.
public final class AccessStack implements BeforeAllCallback {
    public static final Cli CLI = Cli.inTarget("access home");
    static final OwnStack STACK = new OwnStack(CLI);

    private static volatile PublicStack published;

    @Override
    public void beforeAll(ExtensionContext context) {
        running(context);
    }

    /// Starts the stack unless an earlier class has.
    public static PublicStack running(ExtensionContext context) {
        store(context).computeIfAbsent("stack", _ -> new Up(), Up.class);
        return published;
    }

    /// Stops the stack early. The next class that needs it gets a new one.
    public static void discard(ExtensionContext context) {
        Optional.ofNullable(store(context).remove("stack", Up.class)).ifPresent(Up::close);
    }

    private static ExtensionContext.Store store(ExtensionContext context) {
        return context.getRoot().getStore(Namespace.create(AccessStack.class));
    }

    static HttpClient http() {
        return published.http();
    }

    /// As anna, an admin.
    static Api api(Service service) {
        Caller anna = new Caller("anna", Set.of(Role.ADMIN), Set.of(Caller.ALL_FLEETS));
        String token = new StackKey(new Home(CLI.home(), Cli.ROOT)).token(anna, Duration.ofHours(1));
        return new Api(published.url(service), token, null);
    }

    /// As the owner of its tables.
    static Connection database(Service service) throws IOException, SQLException {
        return database(CLI, service);
    }

    static Connection database(Cli stack, Service service) throws IOException, SQLException {
        String name = service.database();
        return DriverManager.getConnection(
                "jdbc:postgresql://127.0.0.1:" + databasePort(stack) + "/" + name,
                name,
                databasePassword(stack, service));
    }

    static String databasePort(Cli stack) throws IOException {
        return Files.readAllLines(stack.home().resolve("database/postmaster.pid"))
                .get(3)
                .strip();
    }

    static String databasePassword(Cli stack, Service service) throws IOException {
        return Json.parse(Files.readString(stack.home().resolve("secrets.json")))
                .path(service.database())
                .asText();
    }

    static JsonNode file(String name) throws IOException {
        return Json.parse(Files.readString(CLI.home().resolve(name)));
    }

    private static final class Up implements AutoCloseable {
        private Up() {
            // A 503 for too many generated rehearsals would be right, and would depend on the machine's speed.
            String options = Cli.JAVA_OPTIONS + " -Dhotfleet.rehearsal.running-max=100 " + Keycloak.SETTINGS;
            published = PublicStack.start(CLI, Map.of("HOTFLEET_JAVA_OPTIONS", options));
        }

        @Override
        public void close() {
            assertThat(CLI.run("down").exitCode()).isZero();
        }
    }
}
