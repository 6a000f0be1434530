package io.hotfleet.rest.filter;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Under which names the service may be asked, and how slowly.
@ConfigMapping(prefix = "hotfleet.http")
interface FilterConfig {
    /// The address that is listened on.
    Optional<String> host();

    /// Names besides those that are always accepted; `*.contoso.example` for all below it, `*` for any.
    Optional<List<String>> names();

    /// How long a body may take to arrive; it has a second more for each 64 KiB.
    @WithDefault("60s")
    Duration bodyTime();

    /// Whether every caller needs a certificate that the trust store vouches for.
    @WithDefault("false")
    boolean mutualTls();
}
