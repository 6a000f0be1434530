package io.hotfleet.stack.backup;

import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Home;
import io.hotfleet.stack.server.ServerSetting;
import io.hotfleet.stack.server.ServerSettings;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Where a backup is written.
///
/// @param recipients empty for a backup that is not encrypted
@NullMarked
public record BackupTarget(Path file, Optional<Recipients> recipients) {
    /// Encrypted if the home has a saved key.
    ///
    /// @throws Failure if that key cannot be used; the backup is then not written at all
    public static BackupTarget of(Home home, Path file) {
        return new BackupTarget(file, savedRecipients(home));
    }

    static Optional<Recipients> savedRecipients(Home home) {
        return ServerSettings.read(home).path(ServerSetting.BACKUP_KEY).map(key -> Recipients.read(key, Instant.now()));
    }

    @Override
    public String toString() {
        return file.toString();
    }
}
