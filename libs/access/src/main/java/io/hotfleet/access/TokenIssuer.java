package io.hotfleet.access;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jose4j.http.Get;
import org.jose4j.json.JsonUtil;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.keys.resolvers.VerificationKeyResolver;
import org.jose4j.lang.JoseException;

/// Somebody whose tokens are believed.
///
/// @param name the `iss` of the tokens
/// @param audience which of them are for us
/// @param revoked ids (`jti`) of tokens that hold no longer
/// @param isNewName whether the issuer has since taken this `iss`; it is asked only about names that no issuer has
public record TokenIssuer(
        String name,
        String audience,
        ClaimMapping mapping,
        VerificationKeyResolver keys,
        Set<String> revoked,
        Predicate<String> isNewName) {
    public static final String AUDIENCE = "hotfleet";
    public static final String ROLES = "roles";
    public static final String FLEETS = "fleets";

    /// Beside the keys of our own set.
    public static final String REVOKED = "revoked";

    /// In a key of our own set: the ids of the only tokens that it verifies.
    public static final String ONLY_FOR = "onlyFor";

    /// The `iss` of the tokens that onboarding gives to machines.
    static final String ONBOARDING = "hotfleet-onboarding";

    /// The `iss` of the tokens that licensing-service gives to users of Active Directory.
    static final String DIRECTORY = "hotfleet-directory";

    static final int ANSWER_MAX_MS = 3_000;

    public TokenIssuer(
            String name, String audience, ClaimMapping mapping, VerificationKeyResolver keys, Set<String> revoked) {
        this(name, audience, mapping, keys, revoked, other -> false);
    }

    /// The one that has a [SigningKey].
    ///
    /// @param publicKeys a set of JWKs, and the tokens that were revoked, as [SigningKey#publicKeys] has them
    public static TokenIssuer own(String publicKeys) {
        try {
            Object revoked = JsonUtil.parseJson(publicKeys).getOrDefault(REVOKED, List.of());
            return new TokenIssuer(
                    SigningKey.ISSUER,
                    AUDIENCE,
                    new ClaimMapping.AsClaimed("", ROLES, FLEETS),
                    new OwnKeys(new JsonWebKeySet(publicKeys).getJsonWebKeys()),
                    ((Collection<?>) revoked).stream().map(String::valueOf).collect(Collectors.toSet()));
        } catch (JoseException e) {
            throw new IllegalArgumentException("The keys are not a valid JWK set: " + e.getMessage(), e);
        }
    }

    /// An identity provider, which takes its tokens back by itself: by letting them end soon.
    ///
    /// @param rolesClaim where they have the caller's roles; slashes lead into objects, as in `realm_access/roles`
    /// @param fleetsClaim where they have the caller's fleets
    /// @param keys where it publishes them
    public static TokenIssuer provider(
            String name, String audience, String rolesClaim, String fleetsClaim, String keys) {
        ClaimMapping mapping = new ClaimMapping.AsClaimed(name + "#", rolesClaim, fleetsClaim);
        PublishedKeys published = new PublishedKeys(keys, new ProviderKeysClient(System.getenv()));
        return new TokenIssuer(name, audience, mapping, published, Set.of());
    }

    /// licensing-service, which is believed for single machines alone.
    ///
    /// @param keys where it publishes them
    public static TokenIssuer onboarding(String keys) {
        return new TokenIssuer(ONBOARDING, AUDIENCE, new ClaimMapping.OneNode(), published(keys), Set.of());
    }

    /// Like other calls between the services, this one ignores the proxy variables.
    static VerificationKeyResolver published(String address) {
        Get get = new Get();
        get.setConnectTimeout(ANSWER_MAX_MS);
        get.setReadTimeout(ANSWER_MAX_MS);
        get.setRetries(0);
        return new PublishedKeys(address, get);
    }
}
