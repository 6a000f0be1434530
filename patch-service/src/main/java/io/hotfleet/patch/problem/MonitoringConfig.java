package io.hotfleet.patch.problem;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/// How Hotfleet reports on itself.
@ConfigMapping(prefix = "hotfleet.monitoring")
interface MonitoringConfig {
    /// An http or https address that the leader requests with GET while Hotfleet works, so that
    /// [other monitoring](../server.md#monitoring) notices when it does not.
    Optional<String> heartbeatUrl();

    /// The time between two heartbeats, at least `1s`.
    @WithDefault("1m")
    Duration heartbeatEvery();

    /// The file in which the supervisor lists its problems, such as a failed backup. `hotfleet up` sets it.
    Optional<Path> problemsFile();

    /// Whether the [backup pod](../backup.md#the-included-database) runs, so that a missed backup is a problem. The
    /// chart and the manifests set it.
    @WithDefault("false")
    boolean dailyBackup();
}
