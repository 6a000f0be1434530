package io.hotfleet.access;

import java.security.Key;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jose4j.json.JsonUtil;
import org.jose4j.jwk.JsonWebKey;
import org.jose4j.jws.JsonWebSignature;
import org.jose4j.jwt.ReservedClaimNames;
import org.jose4j.jwx.JsonWebStructure;
import org.jose4j.keys.resolvers.JwksVerificationKeyResolver;
import org.jose4j.keys.resolvers.VerificationKeyResolver;
import org.jose4j.lang.JoseException;
import org.jose4j.lang.UnresolvableKeyException;
import org.jspecify.annotations.NullMarked;

/// The keys of Hotfleet's own tokens. A key with the member [TokenIssuer#ONLY_FOR] came from a backup, and may have
/// signed tokens that no list shows. It verifies only the tokens that this member names.
@NullMarked
final class OwnKeys implements VerificationKeyResolver {
    private final VerificationKeyResolver keys;
    private final Map<String, Set<String>> tokensByClosedKey = new HashMap<>();

    OwnKeys(List<JsonWebKey> published) {
        keys = new JwksVerificationKeyResolver(published);
        for (JsonWebKey key : published) {
            List<?> ids = key.getOtherParameterValue(TokenIssuer.ONLY_FOR, List.class);
            if (ids != null) {
                tokensByClosedKey.put(
                        key.getKeyId(), ids.stream().map(String::valueOf).collect(Collectors.toSet()));
            }
        }
    }

    @Override
    public Key resolveKey(JsonWebSignature token, List<JsonWebStructure> nesting) throws UnresolvableKeyException {
        Set<String> listed = tokensByClosedKey.get(token.getKeyIdHeaderValue());
        if (listed != null && !listed.contains(id(token))) {
            throw new TokenRefused(
                    "The server was restored from a backup that does not list this token as valid; create a new one.");
        }
        return keys.resolveKey(token, nesting);
    }

    /// The signature, which is verified next, covers it.
    private static String id(JsonWebSignature token) throws UnresolvableKeyException {
        try {
            return String.valueOf(
                    JsonUtil.parseJson(token.getUnverifiedPayload()).get(ReservedClaimNames.JWT_ID));
        } catch (JoseException e) {
            throw new UnresolvableKeyException("The token's claims are not JSON", e);
        }
    }
}
