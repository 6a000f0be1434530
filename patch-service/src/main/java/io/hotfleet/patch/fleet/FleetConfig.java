package io.hotfleet.patch.fleet;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;

/// How large fleets may be, and how much of them is held in memory.
@ConfigMapping(prefix = "hotfleet.fleets")
interface FleetConfig {
    /// The maximum number of machines in one fleet.
    @WithDefault("1000000")
    int machinesMax();

    /// The maximum number of machines, across all fleets, whose topology is cached in memory. Each needs about 60
    /// bytes, and several hundred with a hardware id or a host. Requests for a fleet that does not fit alongside
    /// those in use get 503.
    @WithDefault("2000000")
    int knownMax();
}
