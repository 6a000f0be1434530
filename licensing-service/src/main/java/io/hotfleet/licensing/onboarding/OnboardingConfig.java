package io.hotfleet.licensing.onboarding;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;

/// How machines reach this service.
@ConfigMapping(prefix = "hotfleet.licensing.onboarding")
interface OnboardingConfig {
    /// What scripts are to call, such as `https://licensing.contoso.example`; absent: as the script was asked for.
    Optional<URI> publicUrl();

    /// How long a node's token holds, and so how long a machine goes on after its key was revoked.
    @WithDefault("PT15M")
    Duration nodeTokenValidity();
}
