package io.hotfleet.refresh;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Which fleets of licensing-service follow which subscriptions.
@ConfigMapping(prefix = "hotfleet.azure")
public interface SourceConfig {
    /// `FLEET=SUBSCRIPTION` for each Azure subscription from which a fleet's facts are refreshed. A fleet can have
    /// several.
    Optional<List<String>> sources();

    /// The time from the end of one refresh from Azure to the start of the next.
    @WithDefault("15m")
    Duration refreshEvery();
}
