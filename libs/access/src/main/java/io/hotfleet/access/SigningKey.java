package io.hotfleet.access;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jose4j.json.JsonUtil;
import org.jose4j.jwk.EcJwkGenerator;
import org.jose4j.jwk.EllipticCurveJsonWebKey;
import org.jose4j.jwk.JsonWebKey.OutputControlLevel;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.jws.AlgorithmIdentifiers;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.jwt.JwtClaims;
import org.jose4j.jwt.NumericDate;
import org.jose4j.keys.EllipticCurves;
import org.jose4j.lang.JoseException;

/// Makes tokens of our own, for where no identity provider does.
public final class SigningKey {
    static final String ISSUER = "hotfleet";

    private final EllipticCurveJsonWebKey key;
    private final String issuer;

    private SigningKey(EllipticCurveJsonWebKey key, String issuer) {
        this.key = key;
        this.issuer = issuer;
    }

    /// The key of licensing-service, for the tokens of single machines.
    public static SigningKey ofOnboarding(EllipticCurveJsonWebKey key) {
        return new SigningKey(key, TokenIssuer.ONBOARDING);
    }

    /// A token for a user of Active Directory. It names groups instead of roles, so each service applies its [Grants].
    ///
    /// @param key of licensing-service
    public static String directoryToken(
            EllipticCurveJsonWebKey key, String sid, String name, List<String> groups, Instant end) {
        JwtClaims claims = new JwtClaims();
        claims.setIssuer(TokenIssuer.DIRECTORY);
        claims.setAudience(TokenIssuer.AUDIENCE);
        claims.setSubject(sid);
        claims.setExpirationTime(NumericDate.fromSeconds(end.getEpochSecond()));
        claims.setClaim("preferred_username", name);
        claims.setStringListClaim(Grants.GROUPS, groups);
        return new SigningKey(key, TokenIssuer.DIRECTORY).sign(claims);
    }

    public static SigningKey generate() {
        try {
            EllipticCurveJsonWebKey key = EcJwkGenerator.generateJwk(EllipticCurves.P256);
            key.setKeyId(UUID.randomUUID().toString());
            return new SigningKey(key, ISSUER);
        } catch (JoseException e) {
            throw new IllegalStateException("This Java runtime cannot generate ES256 keys", e);
        }
    }

    /// @param text what [#secret] wrote
    /// @throws IllegalArgumentException if it is something else
    public static SigningKey of(String text) {
        try {
            EllipticCurveJsonWebKey key = new EllipticCurveJsonWebKey(JsonUtil.parseJson(text));
            if (key.getPrivateKey() == null) {
                throw new IllegalArgumentException("The key is a public key and cannot sign tokens");
            }
            return new SigningKey(key, ISSUER);
        } catch (JoseException e) {
            throw new IllegalArgumentException("The key is not a valid JWK: " + e.getMessage(), e);
        }
    }

    /// Its `kid`.
    public String id() {
        return key.getKeyId();
    }

    EllipticCurveJsonWebKey jwk() {
        return key;
    }

    /// The whole key, as a JWK. Who has it may do everything.
    public String secret() {
        return key.toJson(OutputControlLevel.INCLUDE_PRIVATE);
    }

    /// What checks the tokens, as a set of one JWK.
    public String publicKeys() {
        return publicKeys(List.of());
    }

    /// @param revoked ids of tokens that hold no longer; whoever else reads the set passes them over
    public String publicKeys(List<String> revoked) {
        return JsonUtil.toJson(Map.of(
                JsonWebKeySet.JWK_SET_MEMBER_NAME,
                List.of(key.toParams(OutputControlLevel.PUBLIC_ONLY)),
                TokenIssuer.REVOKED,
                revoked));
    }

    /// A token for the caller that holds from now on.
    public String token(Caller caller, Duration validity) {
        return token(caller, validity, TokenIssuer.AUDIENCE);
    }

    /// @param id by which it can be revoked
    public String token(String id, Caller caller, Duration validity) {
        return token(id, caller, validity, TokenIssuer.AUDIENCE);
    }

    /// @param audience who is to believe it
    public String token(Caller caller, Duration validity, String audience) {
        return token(UUID.randomUUID().toString(), caller, validity, audience);
    }

    private String token(String id, Caller caller, Duration validity, String audience) {
        JwtClaims claims = new JwtClaims();
        claims.setIssuer(issuer);
        claims.setAudience(audience);
        claims.setSubject(caller.subject());
        claims.setJwtId(id);
        claims.setExpirationTime(NumericDate.fromSeconds(NumericDate.now().getValue() + validity.toSeconds()));
        claims.setStringListClaim(
                TokenIssuer.ROLES,
                caller.roles().stream().map(Role::word).sorted().toList());
        claims.setStringListClaim(TokenIssuer.FLEETS, List.copyOf(caller.fleets()));
        if (!caller.share().isWhole()) {
            claims.setStringListClaim(
                    ClaimMapping.MACHINES, List.copyOf(caller.share().names()));
        }
        if (!caller.steps().isEmpty()) {
            claims.setStringListClaim(ClaimMapping.STEPS, List.copyOf(caller.steps()));
        }
        caller.boundTo().ifPresent(thumbprint -> claims.setClaim("cnf", Map.of("jkt", thumbprint)));
        return sign(claims);
    }

    private String sign(JwtClaims claims) {
        JsonWebSignature signature = new JsonWebSignature();
        signature.setAlgorithmHeaderValue(AlgorithmIdentifiers.ECDSA_USING_P256_CURVE_AND_SHA256);
        signature.setKeyIdHeaderValue(key.getKeyId());
        signature.setKey(key.getPrivateKey());
        signature.setPayload(claims.toJson());
        try {
            return signature.getCompactSerialization();
        } catch (JoseException e) {
            throw new IllegalStateException("A token could not be signed", e);
        }
    }
}
