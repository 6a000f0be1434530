package io.hotfleet.access;

import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jose4j.jwa.AlgorithmConstraints.ConstraintType;
import org.jose4j.jws.AlgorithmIdentifiers;
import org.jose4j.jwt.JwtClaims;
import org.jose4j.jwt.MalformedClaimException;
import org.jose4j.jwt.consumer.InvalidJwtException;
import org.jose4j.jwt.consumer.JwtConsumer;
import org.jose4j.jwt.consumer.JwtConsumerBuilder;
import org.jose4j.jwt.consumer.JwtContext;
import org.jose4j.keys.resolvers.EmbeddedJwkVerificationKeyResolver;
import org.jose4j.lang.HashUtil;
import org.jose4j.lang.JoseException;

/// That the sender of one request holds a private key (DPoP, RFC 9449).
///
/// @param thumbprint of the key (RFC 7638)
/// @param id its `jti`
/// @param tokenHash of the token that it goes with; null for none
public record Proof(String thumbprint, String id, String tokenHash) {
    /// The header that carries it, and the scheme of the token that needs it.
    public static final String DPOP = "DPoP";

    static final String TYPE = "dpop+jwt";
    /// How far from now it may have been made, either way.
    static final int AGE_SECONDS_MAX = 60;

    private static final JwtConsumer CHECK = new JwtConsumerBuilder()
            .setExpectedType(true, TYPE)
            .setRequireJwtId()
            .setRequireIssuedAt()
            .setIssuedAtRestrictions(AGE_SECONDS_MAX, AGE_SECONDS_MAX)
            .setJwsAlgorithmConstraints(ConstraintType.PERMIT, AlgorithmIdentifiers.ECDSA_USING_P256_CURVE_AND_SHA256)
            // The resolver keeps the key in a field. If threads shared one, a proof could be checked with another's
            // key.
            .setVerificationKeyResolver(
                    (proof, nesting) -> new EmbeddedJwkVerificationKeyResolver().resolveKey(proof, nesting))
            .build();

    /// Checks a signature: not for event loops.
    ///
    /// @param headers all of the name [#DPOP] that the request has
    /// @throws TokenRefused if they prove nothing of this request
    public static Proof verify(List<String> headers, String method, String address) {
        if (headers.size() != 1) {
            throw new TokenRefused("Send exactly one DPoP header with a proof of the machine's key.");
        }
        try {
            JwtContext proof = CHECK.process(headers.getFirst());
            JwtClaims claims = proof.getJwtClaims();
            String named = claims.getStringClaimValue("htu");
            if (!method.equals(claims.getStringClaimValue("htm"))
                    || named == null
                    || address == null
                    || !target(named).equals(target(address))) {
                throw new TokenRefused("The DPoP proof was created for a different method or URL.");
            }
            String thumbprint = proof.getJoseObjects()
                    .getFirst()
                    .getJwkHeader()
                    .calculateBase64urlEncodedThumbprint(HashUtil.SHA_256);
            return new Proof(thumbprint, claims.getJwtId(), claims.getStringClaimValue("ath"));
        } catch (InvalidJwtException | MalformedClaimException | JoseException | URISyntaxException e) {
            throw new TokenRefused(
                    ("The DPoP proof must be a dpop+jwt, signed with ES256 and issued within %d s of the current"
                                    + " time. Check the machine's clock.")
                            .formatted(AGE_SECONDS_MAX));
        }
    }

    /// @throws TokenRefused if it is of another key than the token is bound to, or was made for another token
    public void requireFor(String token, Caller caller) {
        if (!caller.boundTo().equals(Optional.of(thumbprint)) || !hash(token).equals(tokenHash)) {
            throw new TokenRefused("The DPoP proof was signed with a different key or created for a different token.");
        }
    }

    static String hash(String text) {
        byte[] digest = HashUtil.getMessageDigest(HashUtil.SHA_256).digest(text.getBytes(StandardCharsets.UTF_8));
        return Base64.getUrlEncoder().withoutPadding().encodeToString(digest);
    }

    /// Without the scheme, which changes where a proxy ends TLS.
    private static String target(String address) throws URISyntaxException {
        URI uri = new URI(address.split("\\?", 2)[0]);
        return String.valueOf(uri.getRawAuthority()).toLowerCase(Locale.ROOT).replaceFirst(":(80|443)$", "")
                + uri.getRawPath();
    }
}
