package io.hotfleet.console.session;

import static io.hotfleet.console.session.ProviderDouble.respond;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.quarkus.test.common.QuarkusTestResourceLifecycleManager;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;

/// What an upload needs of the services. An import of releases reports the size of its body as a conflict.
public final class ServicesDouble implements QuarkusTestResourceLifecycleManager {
    static final String VALID = "valid.token.x";
    static final String OF_A_NODE = "node.token.x";
    static final String DIRECTORY_SECRET = "hfs_valid";

    /// patch-service is unavailable for requests with this token, and node-simulator accepts it.
    static final String DURING_OUTAGE = "outage.token.x";

    volatile boolean open;
    private HttpServer server;

    @Override
    public Map<String, String> start() {
        try {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.createContext("/patch", call -> serve(call, token -> open || token.equals(VALID)));
        server.createContext("/simulator", call -> respond(call, token(call).equals(DURING_OUTAGE) ? 200 : 500, "{}"));
        server.createContext(
                "/licensing",
                call -> respond(
                        call,
                        token(call).equals(DIRECTORY_SECRET) ? 200 : 401,
                        "{\"accessToken\": \"%s\", \"expiresInSeconds\": 900}".formatted(VALID)));
        server.start();
        String url = "http://127.0.0.1:" + server.getAddress().getPort();
        return Map.of(
                "hotfleet.patch.url", url + "/patch",
                "hotfleet.simulator.url", url + "/simulator",
                "hotfleet.licensing.url", url + "/licensing");
    }

    @Override
    public void inject(TestInjector injector) {
        injector.injectIntoFields(this, new TestInjector.MatchesType(ServicesDouble.class));
    }

    @Override
    public void stop() {
        server.stop(0);
    }

    static void serve(HttpExchange call, Predicate<String> accepts) throws IOException {
        int bytes = call.getRequestBody().readAllBytes().length;
        String token = token(call);
        if (token.equals(DURING_OUTAGE)) {
            respond(call, 503, "{}");
        } else if (!accepts.test(token)) {
            respond(call, token.equals(OF_A_NODE) ? 403 : 401, "{\"detail\": \"The token has expired.\"}");
        } else if (call.getRequestURI().getPath().endsWith("/releases")) {
            respond(call, 409, "{\"detail\": \"Received %d bytes.\"}".formatted(bytes));
        } else {
            respond(call, call.getRequestURI().getPath().endsWith("/fleets") ? 200 : 404, "{\"items\": []}");
        }
    }

    private static String token(HttpExchange call) {
        return Objects.toString(call.getRequestHeaders().getFirst("Authorization"), "")
                .replace("Bearer ", "");
    }
}
