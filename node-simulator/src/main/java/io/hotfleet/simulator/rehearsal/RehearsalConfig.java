package io.hotfleet.simulator.rehearsal;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import java.time.Duration;

/// Limits of rehearsals.
@ConfigMapping(prefix = "hotfleet.rehearsal")
interface RehearsalConfig {
    /// The maximum number of concurrent rehearsals. Further requests get 503.
    @WithDefault("2")
    int runningMax();

    /// The maximum number of machines simulated at once, counted for each strategy. Further strategies wait until
    /// others finish. A small heap lowers it.
    @WithDefault("500000")
    int machinesAtOnce();

    /// The value of `Retry-After` when too many rehearsals are running.
    @WithDefault("15s")
    Duration retryAfter();

    /// How often a running rehearsal reports its progress.
    @WithDefault("500ms")
    Duration progressEvery();
}
