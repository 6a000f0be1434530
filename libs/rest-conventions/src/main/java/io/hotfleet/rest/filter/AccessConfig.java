package io.hotfleet.rest.filter;

import io.hotfleet.access.TokenIssuer;
import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Whose tokens are believed.
@ConfigMapping(prefix = "hotfleet.access")
interface AccessConfig {
    /// A file with the public keys (a JWK set) of our own tokens.
    Optional<Path> keys();

    /// Whether everybody is let in where nobody's tokens are believed.
    @WithDefault("false")
    boolean open();

    /// Where licensing-service publishes the keys of nodes' tokens; without it none of them is taken.
    Optional<String> nodeKeys();

    /// Service accounts of this pod's namespace whose projected tokens are taken as those of services.
    Optional<List<String>> serviceAccounts();

    /// Identity providers, under any name.
    Map<String, Provider> providers();

    interface Provider {
        /// The `iss` of its tokens.
        String issuer();

        /// The `aud` of those that are for us.
        @WithDefault(TokenIssuer.AUDIENCE)
        String audience();

        /// Where it publishes its keys (its `jwks_uri`).
        String keys();

        /// Where its tokens have the caller's roles, with slashes into objects: `realm_access/roles`.
        @WithDefault(TokenIssuer.ROLES)
        String roles();

        /// Where they have the names of the caller's fleets; `*` is for all.
        @WithDefault(TokenIssuer.FLEETS)
        String fleets();
    }
}
