package io.hotfleet.console.session;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.quarkus.test.common.QuarkusTestResourceLifecycleManager;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.jwk.RsaJsonWebKey;
import org.jose4j.jwk.RsaJwkGenerator;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.jwt.JwtClaims;
import org.jose4j.lang.JoseException;

/// The discovery, keys and token endpoint of OpenID Connect Core 1.0, section 3.1. Like Entra ID at its limit, it lists
/// 200 groups in both tokens. The authorisation code is the nonce, or [#SECRET_EXPIRED].
///
/// It also stands in for the services, which accept only its tokens. They are valid for an hour, or five seconds if the
/// code begins with [#SHORT_LIVED]; none can be renewed.
public class ProviderDouble implements QuarkusTestResourceLifecycleManager {
    static final String SECRET_EXPIRED = "secret-expired";
    static final String SHORT_LIVED = "short-lived.";
    private static final int GROUPS = 200;

    private final Set<String> issued = ConcurrentHashMap.newKeySet();
    private HttpServer server;
    private RsaJsonWebKey key;
    private String issuer;

    @Override
    public Map<String, String> start() {
        try {
            key = RsaJwkGenerator.generateJwk(2048);
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException | JoseException e) {
            throw new IllegalStateException(e);
        }
        key.setKeyId("k1");
        issuer = "http://127.0.0.1:" + server.getAddress().getPort();
        server.createContext("/.well-known", this::discovery);
        server.createContext("/keys", call -> respond(call, 200, new JsonWebKeySet(key).toJson()));
        server.createContext("/token", this::tokens);
        server.createContext("/api", call -> ServicesDouble.serve(call, issued::contains));
        server.start();
        return Map.of(
                "hotfleet.oidc.enabled",
                "true",
                "quarkus.oidc.auth-server-url",
                issuer,
                "quarkus.oidc.client-id",
                "console",
                "quarkus.oidc.credentials.secret",
                UUID.randomUUID().toString(),
                "hotfleet.access.providers.staff.issuer",
                issuer,
                "hotfleet.access.providers.staff.keys",
                issuer + "/keys",
                "hotfleet.access.providers.staff.grants",
                group(GROUPS) + "=operator",
                "hotfleet.licensing.url",
                issuer,
                "hotfleet.patch.url",
                issuer,
                "hotfleet.simulator.url",
                issuer);
    }

    @Override
    public void stop() {
        server.stop(0);
    }

    void discovery(HttpExchange call) throws IOException {
        respond(call, 200, """
                {"issuer": "@", "authorization_endpoint": "@/authorize", "token_endpoint": "@/token",
                 "jwks_uri": "@/keys", "end_session_endpoint": "@/logout"}""".replace("@", issuer));
    }

    private void tokens(HttpExchange call) throws IOException {
        String code = new String(call.getRequestBody().readAllBytes(), StandardCharsets.UTF_8)
                .replaceFirst(".*\\bcode=([^&]*).*", "$1");
        if (code.equals(SECRET_EXPIRED) || code.contains("grant_type=refresh_token")) {
            respond(call, 401, "{\"error\": \"invalid_client\"}");
            return;
        }
        JwtClaims claims = new JwtClaims();
        claims.setIssuer(issuer);
        claims.setAudience("console");
        claims.setSubject("anna");
        claims.setIssuedAtToNow();
        claims.setExpirationTimeMinutesInTheFuture(code.startsWith(SHORT_LIVED) ? 0.08f : 60);
        claims.setClaim("nonce", code.replace(SHORT_LIVED, ""));
        claims.setClaim("other", "x".repeat(1_000));
        claims.setStringListClaim(
                "groups",
                IntStream.rangeClosed(1, GROUPS).mapToObj(ProviderDouble::group).toList());
        JsonWebSignature signature = new JsonWebSignature();
        signature.setAlgorithmHeaderValue("RS256");
        signature.setKeyIdHeaderValue(key.getKeyId());
        signature.setKey(key.getPrivateKey());
        signature.setPayload(claims.toJson());
        try {
            String token = signature.getCompactSerialization();
            issued.add(token);
            respond(call, 200, """
                    {"token_type": "Bearer", "expires_in": 3600, "id_token": "%s", "access_token": "%s",
                     "refresh_token": "%s"}""".formatted(token, token, "r".repeat(2_000)));
        } catch (JoseException e) {
            throw new IOException(e);
        }
    }

    private static String group(int number) {
        return UUID.nameUUIDFromBytes(new byte[] {(byte) number}).toString();
    }

    static void respond(HttpExchange call, int status, String json) throws IOException {
        byte[] body = json.getBytes(StandardCharsets.UTF_8);
        call.getResponseHeaders().set("Content-Type", "application/json");
        call.sendResponseHeaders(status, body.length);
        call.getResponseBody().write(body);
        call.close();
    }
}
