package io.hotfleet.patch.webhook;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;

/// Fetches OAuth access tokens, and keeps them in memory until shortly before they expire.
@NullMarked
final class AccessTokens {

    /// Longer than a call may take.
    private static final Duration MARGIN = Duration.ofMinutes(1);

    /// `expires_in` is optional; a token that expires earlier is replaced after a 401.
    private static final long DEFAULT_LIFETIME_SECONDS = 300;

    private static final long LIFETIME_SECONDS_MAX = 86_400;
    private static final int TOKENS_MAX = 1_000;

    /// The codes of RFC 6749, section 5.2, and ServiceNow's. Other text could quote the client's secret.
    private static final Set<String> ERRORS = Set.of(
            "invalid_request",
            "invalid_client",
            "invalid_grant",
            "unauthorized_client",
            "unsupported_grant_type",
            "invalid_scope",
            "access_denied");

    private final Map<OAuthClient, Token> tokens = new ConcurrentHashMap<>();
    private final Transport transport;
    private final Secrets secrets;
    private final ObjectMapper json;
    private final Clock clock;

    private record Token(String value, Instant replaceAt) {}

    AccessTokens(Transport transport, Secrets secrets, ObjectMapper json, Clock clock) {
        this.transport = transport;
        this.secrets = secrets;
        this.json = json;
        this.clock = clock;
    }

    String get(OAuthClient client) {
        Instant now = clock.instant();
        Token token = tokens.get(client);
        if (token == null || !token.replaceAt().isAfter(now)) {
            token = fetch(client, now);
            if (tokens.size() >= TOKENS_MAX) {
                tokens.clear();
            }
            tokens.put(client, token);
        }
        return token.value();
    }

    void discard(OAuthClient client) {
        tokens.remove(client);
    }

    /// The credentials go into the form, which is where ServiceNow's reference wants them.
    private Token fetch(OAuthClient client, Instant now) {
        String form = "grant_type=client_credentials"
                + "&client_id=" + Endpoint.encode(client.clientId())
                + "&client_secret=" + Endpoint.encode(secrets.read(client.clientSecretFile()))
                + (client.scope() == null ? "" : "&scope=" + Endpoint.encode(client.scope()));
        HttpResponse<String> response = transport.send(HttpRequest.newBuilder(URI.create(client.tokenUrl()))
                .header("Content-Type", "application/x-www-form-urlencoded")
                .header("Accept", "application/json")
                .POST(BodyPublishers.ofString(form)));
        JsonNode body = parse(response.body());
        String value = body.path("access_token").asText();
        if (response.statusCode() / 100 != 2 || !value.matches("[!-~]+")) {
            throw new DeliveryFailed(
                    "oauth.tokenUrl returned status %d%s and no access token; check clientId and the client's secret"
                            .formatted(response.statusCode(), codes(body)),
                    0,
                    transport.rejection(response).retryAfter());
        }
        long seconds = Math.clamp(body.path("expires_in").asLong(DEFAULT_LIFETIME_SECONDS), 0, LIFETIME_SECONDS_MAX);
        return new Token(value, now.plusSeconds(seconds).minus(MARGIN));
    }

    /// Entra ID adds a number, which distinguishes an expired secret from a wrong one.
    private static String codes(JsonNode body) {
        String error = body.path("error").asText();
        JsonNode number = body.path("error_codes").path(0);
        return ERRORS.contains(error)
                ? " (" + error + (number.isInt() ? ", AADSTS" + number.intValue() : "") + ")"
                : "";
    }

    private JsonNode parse(String body) {
        try {
            return json.readTree(body);
        } catch (JsonProcessingException notJson) {
            return json.missingNode();
        }
    }
}
