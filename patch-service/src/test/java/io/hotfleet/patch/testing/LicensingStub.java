package io.hotfleet.patch.testing;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.quarkus.test.common.QuarkusTestResourceLifecycleManager;
import io.restassured.RestAssured;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.eclipse.microprofile.config.ConfigProvider;
import org.jose4j.jwk.EcJwkGenerator;
import org.jose4j.jwk.EllipticCurveJsonWebKey;
import org.jose4j.jwk.JsonWebKey.OutputControlLevel;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.keys.EllipticCurves;
import org.jose4j.lang.JoseException;

/// Publishes one key as licensing-service would, not at the first call, which it refuses. Tests sign with the key's
/// private half, which they find in the configuration.
public final class LicensingStub implements QuarkusTestResourceLifecycleManager {
    static final String KEY = "test.licensing.key";

    private HttpServer server;

    @Override
    public Map<String, String> start() {
        try {
            EllipticCurveJsonWebKey key = EcJwkGenerator.generateJwk(EllipticCurves.P256);
            key.setKeyId("test-key");
            byte[] published = new JsonWebKeySet(key).toJson().getBytes(StandardCharsets.UTF_8);
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
            AtomicInteger asked = new AtomicInteger();
            server.createContext("/.well-known/jwks.json", exchange -> {
                if (asked.incrementAndGet() == 1) {
                    exchange.sendResponseHeaders(503, -1);
                } else {
                    exchange.sendResponseHeaders(200, published.length);
                    exchange.getResponseBody().write(published);
                }
                exchange.close();
            });
            Map<String, String> responses = new ConcurrentHashMap<>();
            server.createContext("/api/v1/fleets/", exchange -> respond(exchange, responses));
            server.start();
            return Map.of(
                    "hotfleet.licensing.url",
                    "http://127.0.0.1:" + server.getAddress().getPort(),
                    // the first answer is a 503, and on a slow machine the second attempt begins late
                    "hotfleet.call.patience",
                    "60s",
                    KEY,
                    key.toJson(OutputControlLevel.INCLUDE_PRIVATE));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (JoseException e) {
            throw new IllegalStateException(e);
        }
    }

    /// From now on a request for this path and query, below `/api/v1/`, gets this response. Any other GET gets 404,
    /// and any other DELETE succeeds.
    public static void answer(String path, int status, Object body) {
        String url = ConfigProvider.getConfig().getValue("hotfleet.licensing.url", String.class);
        // Over HTTP, because the stub runs in another class loader.
        RestAssured.given()
                .urlEncodingEnabled(false)
                .body(status + " " + Api.text(body))
                .put(url + "/api/v1/" + path)
                .then()
                .statusCode(204);
    }

    private static void respond(HttpExchange exchange, Map<String, String> responses) throws IOException {
        String path = exchange.getRequestURI().toString();
        if (exchange.getRequestMethod().equals("PUT")) {
            responses.put(path, new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            exchange.sendResponseHeaders(204, -1);
        } else if (exchange.getRequestMethod().equals("DELETE") && !responses.containsKey(path)) {
            exchange.sendResponseHeaders(204, -1);
        } else {
            String[] response = responses.getOrDefault(path, "404 {}").split(" ", 2);
            byte[] body = response[1].getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Content-Type", "application/json");
            exchange.sendResponseHeaders(Integer.parseInt(response[0]), body.length);
            exchange.getResponseBody().write(body);
        }
        exchange.close();
    }

    @Override
    public void stop() {
        if (server != null) {
            server.stop(0);
        }
    }
}
