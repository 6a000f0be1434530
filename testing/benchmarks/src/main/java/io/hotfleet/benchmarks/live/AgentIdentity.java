package io.hotfleet.benchmarks.live;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.math.BigInteger;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.Signature;
import java.security.interfaces.ECPublicKey;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECPoint;
import java.time.Instant;
import java.util.Base64;
import java.util.HexFormat;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/// A machine's key and token, which sign each request as the Windows agent does (DPoP, RFC 9449).
///
/// @param scheme of the token: `Bearer` for an onboarding token, then `DPoP`
@NullMarked
record AgentIdentity(String machine, KeyPair key, String scheme, String token) {
    static AgentIdentity create(String machine, String onboardingToken) throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec("secp256r1"));
        return new AgentIdentity(machine, generator.generateKeyPair(), "Bearer", onboardingToken);
    }

    AgentIdentity enrolled(String accessToken) {
        return new AgentIdentity(machine, key, "DPoP", accessToken);
    }

    /// The header lines that authenticate one request.
    String headers(String method, URI url) throws GeneralSecurityException {
        ECPoint point = ((ECPublicKey) key.getPublic()).getW();
        String header = """
                {"typ":"dpop+jwt","alg":"ES256","jwk":{"kty":"EC","crv":"P-256","x":"%s","y":"%s"}}""".formatted(coordinate(point.getAffineX()), coordinate(point.getAffineY()));
        String tokenHash = encode(MessageDigest.getInstance("SHA-256").digest(token.getBytes(UTF_8)));
        String claims = """
                {"jti":"%s","iat":%d,"htm":"%s","htu":"%s","ath":"%s"}""".formatted(
                UUID.randomUUID(), Instant.now().getEpochSecond(), method, url.resolve(url.getRawPath()), tokenHash);
        String signed = encode(header.getBytes(UTF_8)) + "." + encode(claims.getBytes(UTF_8));
        Signature signature = Signature.getInstance("SHA256withECDSAinP1363Format");
        signature.initSign(key.getPrivate());
        signature.update(signed.getBytes(UTF_8));
        return "Authorization: %s %s\r\nDPoP: %s.%s\r\n".formatted(scheme, token, signed, encode(signature.sign()));
    }

    private static String coordinate(BigInteger value) {
        return encode(HexFormat.of().parseHex("%064x".formatted(value)));
    }

    private static String encode(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }
}
