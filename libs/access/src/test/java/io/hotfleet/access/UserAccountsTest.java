package io.hotfleet.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jose4j.jwk.RsaJsonWebKey;
import org.jose4j.jwk.RsaJwkGenerator;
import org.jose4j.jws.AlgorithmIdentifiers;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.jwt.JwtClaims;
import org.jose4j.keys.resolvers.JwksVerificationKeyResolver;
import org.jose4j.lang.JoseException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The tokens have the claims that "Managing Service Accounts" in the Kubernetes documentation describes.
class UserAccountsTest {
    private static final String ISSUER = "https://kubernetes.default.svc.cluster.local";
    private static final List<String> SERVICES = List.of("node-simulator");
    private static final UserAccounts USERS =
            UserAccounts.parse(List.of("readers=viewer", " team=operator", "owners=admin"), SERVICES);

    private static RsaJsonWebKey key;
    private static TokenVerifier verifier;

    @BeforeAll
    static void trustACluster() throws JoseException {
        key = RsaJwkGenerator.generateJwk(2048);
        verifier = new TokenVerifier(List.of(new TokenIssuer(
                ISSUER,
                TokenIssuer.AUDIENCE,
                new ClaimMapping.Accounts("ops", Set.copyOf(SERVICES), USERS),
                new JwksVerificationKeyResolver(List.of(key)),
                Set.of())));
    }

    @ParameterizedTest
    @CsvSource({"readers,VIEWER", "team,OPERATOR", "owners,ADMIN"})
    void accountHasOnlyItsRole(String account, Role role) throws JoseException {
        String token = sign(claims("ops", account));
        Caller expected = new Caller("system:serviceaccount:ops:" + account, Set.of(role), Set.of("*"));

        assertThat(verifier.verify(token)).isEqualTo(expected);
        assertThat(USERS.unverified(token)).contains(expected);
    }

    @Test
    void podOfAServiceRemainsAService() throws JoseException {
        assertThat(verifier.verify(sign(ofPod("node-simulator"))))
                .isEqualTo(Caller.service("system:serviceaccount:ops:node-simulator"));
    }

    @ParameterizedTest
    @CsvSource({"ops,default", "other,owners", "ops2,owners", "other,node-simulator"})
    void otherAccountsAndNamespacesAreRefused(String namespace, String account) {
        assertRefused(claims(namespace, account), "not allowed to call");
    }

    @Test
    void tokenForTheApiServerIsRefused() {
        JwtClaims claims = claims("ops", "owners");
        claims.setAudience(ISSUER);

        assertRefused(claims, "different audience");
    }

    @Test
    void changedIssuerIsTrustedOnceThePodsOwnTokenHasIt(@TempDir Path pod) throws IOException, JoseException {
        JwtClaims claims = ofPod("node-simulator");
        String earlier = sign(claims);
        claims.setIssuer("https://oidc.contoso.example");
        String later = sign(claims);
        Files.writeString(pod.resolve("namespace"), "ops");
        Files.writeString(pod.resolve("token"), earlier);
        // Without ca.crt no keys are fetched, so the test supplies them.
        TokenIssuer cluster = new ServiceAccounts(pod, "https://127.0.0.1/jwks").issuer(SERVICES, USERS);
        TokenVerifier running = new TokenVerifier(List.of(new TokenIssuer(
                cluster.name(),
                cluster.audience(),
                cluster.mapping(),
                new JwksVerificationKeyResolver(List.of(key)),
                cluster.revoked(),
                cluster.isNewName())));
        assertThatThrownBy(() -> running.verify(later)).hasMessageContaining("not trusted");

        Files.writeString(pod.resolve("token"), later);

        assertThat(running.verify(later)).isEqualTo(running.verify(earlier));
    }

    @Test
    void podCannotUseAnAccountForPeople() {
        assertRefused(ofPod("owners"), "belongs to a pod");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            team=node               | with the role viewer, operator or admin
            team=service            | with the role viewer, operator or admin
            team                    | must be ACCOUNT=ROLE
            other:team=admin        | must be ACCOUNT=ROLE
            node-simulator=admin    | is the account of a service
            team=viewer,team=admin  | is listed twice
            """)
    void wrongSettingIsRefused(String setting, String message) {
        assertThatThrownBy(() -> UserAccounts.parse(List.of(setting.split(",", -1)), SERVICES))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(message);
    }

    private static void assertRefused(JwtClaims claims, String reason) {
        assertThatThrownBy(() -> verifier.verify(sign(claims)))
                .isInstanceOf(TokenRefused.class)
                .hasMessageContaining(reason);
    }

    private static JwtClaims claims(String namespace, String account) {
        JwtClaims claims = new JwtClaims();
        claims.setIssuer(ISSUER);
        claims.setAudience(List.of("hotfleet"));
        claims.setSubject("system:serviceaccount:" + namespace + ":" + account);
        claims.setExpirationTimeMinutesInTheFuture(10);
        claims.setClaim("kubernetes.io", Map.of("namespace", namespace, "serviceaccount", Map.of("name", account)));
        return claims;
    }

    private static JwtClaims ofPod(String account) {
        JwtClaims claims = claims("ops", account);
        claims.setClaim(
                "kubernetes.io",
                Map.of("namespace", "ops", "serviceaccount", Map.of("name", account), "pod", Map.of("name", "pod-0")));
        return claims;
    }

    private static String sign(JwtClaims claims) throws JoseException {
        JsonWebSignature signature = new JsonWebSignature();
        signature.setAlgorithmHeaderValue(AlgorithmIdentifiers.RSA_USING_SHA256);
        signature.setKey(key.getPrivateKey());
        signature.setPayload(claims.toJson());
        return signature.getCompactSerialization();
    }
}
