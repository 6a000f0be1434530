package io.hotfleet.refresh;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Which fleets of licensing-service follow which subscriptions.
@ConfigMapping(prefix = "hotfleet.azure")
public interface SourceConfig {
    /// Pairs such as `contoso=SUBSCRIPTION`; a fleet may stand in several.
    Optional<List<String>> sources();

    /// From the end of one refresh to the next.
    @WithDefault("15m")
    Duration refreshEvery();
}
