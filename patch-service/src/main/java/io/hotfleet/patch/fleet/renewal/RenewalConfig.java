package io.hotfleet.patch.fleet.renewal;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import java.time.Duration;

@ConfigMapping(prefix = "hotfleet.renewal")
interface RenewalConfig {
    /// Real time between two checks of a fleet at licensing-service, and between two attempts after a failure.
    @WithDefault("5s")
    Duration interval();

    /// Fleets that are checked or fetched at the same time.
    @WithDefault("16")
    int fleetsMax();
}
