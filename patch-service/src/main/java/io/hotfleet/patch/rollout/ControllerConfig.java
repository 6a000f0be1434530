package io.hotfleet.patch.rollout;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;

/// How often live fleets have their turn, and how many.
@ConfigMapping(prefix = "hotfleet.scheduler")
interface ControllerConfig {
    /// The real time between two rounds of the scheduler, in milliseconds. After a minute in which nothing has happened
    /// in any fleet, it is at least two seconds.
    @WithDefault("500")
    int tickMs();

    /// The maximum number of live fleets that one round processes. The next round continues with the remaining
    /// fleets.
    @WithDefault("200")
    int fleetsMax();
}
