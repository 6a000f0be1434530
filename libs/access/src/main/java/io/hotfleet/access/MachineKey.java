package io.hotfleet.access;

import java.time.Instant;
import java.util.UUID;
import org.jose4j.jwk.EllipticCurveJsonWebKey;
import org.jose4j.jws.AlgorithmIdentifiers;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.jwt.JwtClaims;
import org.jose4j.jwt.NumericDate;
import org.jose4j.lang.HashUtil;
import org.jose4j.lang.JoseException;

/// The machine's end of a [Proof]: a key that never leaves it, and signs each of its requests.
public final class MachineKey {
    private final EllipticCurveJsonWebKey key;

    public MachineKey(SigningKey key) {
        this.key = key.jwk();
    }

    public String thumbprint() {
        return key.calculateBase64urlEncodedThumbprint(HashUtil.SHA_256);
    }

    /// @param token that is sent with it; null where one is asked for
    public String proof(String method, String address, String token, Instant now) {
        JwtClaims claims = new JwtClaims();
        claims.setJwtId(UUID.randomUUID().toString());
        claims.setIssuedAt(NumericDate.fromSeconds(now.getEpochSecond()));
        claims.setClaim("htm", method);
        claims.setClaim("htu", address.split("\\?", 2)[0]);
        if (token != null) {
            claims.setClaim("ath", Proof.hash(token));
        }
        JsonWebSignature signature = new JsonWebSignature();
        signature.setHeader("typ", Proof.TYPE);
        signature.setJwkHeader(key);
        signature.setAlgorithmHeaderValue(AlgorithmIdentifiers.ECDSA_USING_P256_CURVE_AND_SHA256);
        signature.setKey(key.getPrivateKey());
        signature.setPayload(claims.toJson());
        try {
            return signature.getCompactSerialization();
        } catch (JoseException e) {
            throw new IllegalStateException("A proof could not be signed", e);
        }
    }
}
