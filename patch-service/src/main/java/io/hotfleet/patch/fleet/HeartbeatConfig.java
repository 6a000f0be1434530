package io.hotfleet.patch.fleet;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import java.time.Duration;

/// What is held in memory of the machines that give signs of life.
@ConfigMapping(prefix = "hotfleet.heartbeats")
interface HeartbeatConfig {
    /// Machines whose signs of life wait to be written; one more is refused with 503.
    @WithDefault("100000")
    int waitingMax();

    /// Machines whose names are remembered, some 30 bytes each, so that what they send asks no database for it.
    @WithDefault("1250000")
    int namesMax();

    /// An instance that stands still for longer has stalled: silence up to then does not count against any machine.
    @WithDefault("3s")
    Duration stallAfter();

    /// A stall that lasts longer is an outage: machines have to be seen again before their units get commands.
    @WithDefault("10s")
    Duration outageAfter();
}
