package io.hotfleet.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jose4j.jwk.RsaJsonWebKey;
import org.jose4j.jwk.RsaJwkGenerator;
import org.jose4j.jws.AlgorithmIdentifiers;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.jwt.JwtClaims;
import org.jose4j.lang.JoseException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class TokenVerifierTest {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Caller OPERATOR = new Caller("anna", Set.of(Role.OPERATOR), Set.of("contoso"));

    private static final Caller THEIRS =
            new Caller("https://id.contoso.example#anna", OPERATOR.roles(), OPERATOR.fleets());

    private final SigningKey key = SigningKey.generate();
    private final TokenVerifier verifier = new TokenVerifier(List.of(TokenIssuer.own(key.publicKeys())));

    @Test
    void aTokenTellsItsCaller() {
        String token = SigningKey.of(key.secret()).token(OPERATOR, HOUR);

        assertThat(verifier.verify(token)).isEqualTo(OPERATOR);
    }

    @Test
    void aStepsTokenCanOnlyFetchAndAnswerItsOwnStep() {
        Caller script = verifier.verify(key.token(Caller.step("runner", "contoso", "snapshot"), HOUR));
        Caller nameless = verifier.verify(key.token(new Caller("runner", Set.of(Role.STEP), Set.of("contoso")), HOUR));

        assertThat(script.isOfOtherSteps("snapshot")).isFalse();
        assertThat(script.isOfOtherSteps("backup")).isTrue();
        assertThat(nameless.isOfOtherSteps("snapshot")).isTrue();
        assertThat(OPERATOR.isOfOtherSteps("backup")).isFalse();
        assertThat(Stream.of("licensing-service", "patch-service", "node-simulator")
                        .flatMap(service -> Operations.of(service).rows().stream())
                        .filter(row -> row.allows(script))
                        .map(Operation::path))
                .containsExactly(
                        "/api/v1/fleets/{fleet}/steps/{step}/fetch",
                        "/api/v1/fleets/{fleet}/steps/{step}/answers",
                        "/api/v1/fleets/{fleet}/steps/{step}/items/{id}/{phase}");
    }

    @Test
    void whatHeldIsRemembered() {
        String token = key.token(OPERATOR, HOUR);
        assertThat(verifier.known(token)).isEmpty();

        verifier.verify(token);

        assertThat(verifier.known(token)).contains(OPERATOR);
    }

    @Test
    void fullMemoryKeepsItsMachinesAndMakesRoomForPeople() {
        TokenVerifier small = new TokenVerifier(List.of(TokenIssuer.own(key.publicKeys())), 2);
        List<String> machines = List.of("a", "b", "c").stream()
                .map(machine -> key.token(Caller.node("contoso", machine, "key-of-" + machine), HOUR))
                .toList();

        machines.forEach(small::verify);

        assertThat(machines).map(token -> small.known(token).isPresent()).containsExactly(true, true, false);
        String person = key.token(OPERATOR, HOUR);
        small.verify(person);
        assertThat(small.known(person)).contains(OPERATOR);
        assertThat(machines).filteredOn(token -> small.known(token).isPresent()).hasSize(1);
    }

    @Test
    void whatProvesNothingIsRefusedWithTheReason() {
        refused(key.token(OPERATOR, HOUR.negated()), "The token has expired.");
        refused(key.token(OPERATOR, HOUR, "others"), "The token was issued for a different audience.");
        refused(SigningKey.generate().token(OPERATOR, HOUR), "its signature is not valid for its issuer");
        refused("nonsense", "The token is malformed");
    }

    @Test
    void aRevokedTokenIsRefusedAndNoOther() {
        TokenVerifier told = new TokenVerifier(List.of(TokenIssuer.own(key.publicKeys(List.of("a", "b")))));

        assertThatThrownBy(() -> told.verify(key.token("b", OPERATOR, HOUR)))
                .isInstanceOf(TokenRefused.class)
                .hasMessage("The token has been revoked.");
        assertThat(told.verify(key.token("c", OPERATOR, HOUR))).isEqualTo(OPERATOR);
    }

    /// Within the difference that clocks may have a token still holds, and is checked each time.
    @Test
    void oneThatHasJustExpiredIsNotRemembered() {
        String token = key.token(OPERATOR, Duration.ofSeconds(-5));

        verifier.verify(token);

        assertThat(verifier.known(token)).isEmpty();
    }

    /// As Keycloak makes them; its keys change while we run.
    @Test
    @Tag("thorough")
    void tokensOfAProviderAreBelievedWhenItsKeysChange() throws Exception {
        AtomicReference<RsaJsonWebKey> current = new AtomicReference<>(rsa("first"));
        AtomicInteger asked = new AtomicInteger();
        HttpServer provider = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        provider.createContext("/keys", exchange -> {
            asked.incrementAndGet();
            byte[] keys = ("{\"keys\":[" + current.get().toJson() + "]}").getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, keys.length);
            exchange.getResponseBody().write(keys);
            exchange.close();
        });
        provider.start();
        try {
            String address = "http://127.0.0.1:" + provider.getAddress().getPort() + "/keys";
            TokenVerifier both = new TokenVerifier(List.of(
                    TokenIssuer.own(key.publicKeys()),
                    TokenIssuer.provider(
                            "https://id.contoso.example", "hotfleet", "realm_access/roles", "fleets", address)));

            assertThat(both.verify(foreign(current.get()))).isEqualTo(THEIRS);
            assertThat(both.verify(foreign(current.get()))).isEqualTo(THEIRS);
            assertThat(asked).hasValue(1);
            assertThat(both.verify(key.token(OPERATOR, HOUR))).isEqualTo(OPERATOR);

            String signedBefore = foreign(current.get());
            current.set(rsa("second"));
            String signedAfter = foreign(current.get());
            assertThat(both.verify(signedAfter)).isEqualTo(THEIRS);
            assertThatThrownBy(() -> both.verify(signedBefore)).isInstanceOf(TokenRefused.class);
        } finally {
            provider.stop(0);
        }
    }

    @Test
    void whileAnIssuerIsAwayItsTokensAreNeitherTakenNorRefused() {
        TokenVerifier alone = new TokenVerifier(List.of(TokenIssuer.onboarding("http://127.0.0.1:1/keys")));
        String token = SigningKey.ofOnboarding(key.jwk()).token(OPERATOR, HOUR);

        assertThatThrownBy(() -> alone.verify(token)).isInstanceOf(TokenUndecided.class);
    }

    @Test
    void onboardingIsBelievedForOneMachineWithAKeyAndNothingElse() {
        TokenVerifier ofNodes = verifier(new ClaimMapping.OneNode());
        Caller node = Caller.node("contoso", "web-1", "key");
        Caller admin = new Caller("root", Set.of(Role.ADMIN), node.fleets(), node.share(), node.boundTo());
        Caller unbound = new Caller("web-1", node.roles(), node.fleets(), node.share(), Optional.empty());

        assertThat(ofNodes.verify(key.token(admin, HOUR))).isEqualTo(node);
        for (Caller more :
                List.of(OPERATOR, unbound, Caller.node("*", "web-1", "key"), Caller.node("contoso", "web-*", "key"))) {
            assertThatThrownBy(() -> ofNodes.verify(key.token(more, HOUR))).isInstanceOf(TokenRefused.class);
        }
    }

    private TokenVerifier verifier(ClaimMapping mapping) {
        TokenIssuer own = TokenIssuer.own(key.publicKeys());
        return new TokenVerifier(List.of(new TokenIssuer(own.name(), own.audience(), mapping, own.keys(), Set.of())));
    }

    private void refused(String token, String reason) {
        assertThatThrownBy(() -> verifier.verify(token))
                .isInstanceOf(TokenRefused.class)
                .hasMessageContaining(reason);
    }

    private static RsaJsonWebKey rsa(String id) throws JoseException {
        RsaJsonWebKey made = RsaJwkGenerator.generateJwk(2048);
        made.setKeyId(id);
        return made;
    }

    private static String foreign(RsaJsonWebKey key) throws Exception {
        JwtClaims claims = JwtClaims.parse("""
                {"iss": "https://id.contoso.example", "aud": ["account", "hotfleet"], "sub": "anna",
                 "realm_access": {"roles": ["offline_access", "operator"]}, "fleets": "contoso"}""");
        claims.setGeneratedJwtId();
        claims.setExpirationTimeMinutesInTheFuture(5);
        JsonWebSignature signature = new JsonWebSignature();
        signature.setAlgorithmHeaderValue(AlgorithmIdentifiers.RSA_USING_SHA256);
        signature.setKeyIdHeaderValue(key.getKeyId());
        signature.setKey(key.getPrivateKey());
        signature.setPayload(claims.toJson());
        return signature.getCompactSerialization();
    }
}
