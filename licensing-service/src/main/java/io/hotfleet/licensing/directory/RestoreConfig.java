package io.hotfleet.licensing.directory;

import io.smallrye.config.ConfigMapping;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// How the service learns that its database was restored from a backup.
@NullMarked
@ConfigMapping(prefix = "hotfleet.restore")
interface RestoreConfig {
    /// Set this to a new value after [restoring the database](../backup.md). The console's stored sessions then end.
    Optional<String> id();
}
