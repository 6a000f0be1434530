package io.hotfleet.licensing.onboarding;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;

/// How machines reach this service.
@ConfigMapping(prefix = "hotfleet.licensing.onboarding")
interface OnboardingConfig {
    /// The URL of this service in onboarding scripts, such as `https://licensing.contoso.example`. Defaults to the
    /// URL at which the script was requested.
    Optional<URI> publicUrl();

    /// The URL of this service in agent packages, if there is no public URL. `hotfleet up` sets it.
    Optional<URI> licensingUrl();

    /// The URL of patch-service in agent packages, if `hotfleet.public.url` is not set.
    Optional<URI> patchUrl();

    /// How long a node token is valid, and therefore how long a machine can report while this service is unavailable.
    @WithDefault("PT15M")
    Duration nodeTokenValidity();
}
