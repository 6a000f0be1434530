package io.hotfleet.stack.server;

import io.hotfleet.stack.Home;
import java.time.Instant;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// What `status` shows about the scheduled backups.
///
/// @param newest the path of the newest one; null if there is none, as is `newestAt`
/// @param newestAt its time in ISO 8601
@NullMarked
public record BackupState(
        Schedule schedule,
        @Nullable String newest,
        @Nullable String newestAt) {
    public enum Schedule {
        ON,
        OFF,
        EXTERNAL_DATABASE
    }

    /// For the included database.
    public static BackupState of(Home home, Instant now) {
        return BackupSchedule.of(home, ServerSettings.read(home), () -> true)
                .map(schedule -> schedule.state(now))
                .orElse(without(Schedule.OFF));
    }

    public static BackupState without(Schedule schedule) {
        return new BackupState(schedule, null, null);
    }
}
