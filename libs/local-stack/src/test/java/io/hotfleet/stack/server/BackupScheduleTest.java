package io.hotfleet.stack.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Home;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupScheduleTest {
    private static final Instant START = Instant.parse("2027-01-01T02:00:00Z");

    @TempDir
    Path folder;

    @Test
    void stateNamesTheNewestBackup() throws IOException {
        Path backups = folder.resolve("backups");
        BackupSchedule schedule = new BackupSchedule(backups, Duration.ofDays(1), 2, Optional.of(Path.of("key.asc")));
        assertThat(schedule.state(START).newest()).isNull();

        Instant nextDay = START.plus(Duration.ofDays(1));
        schedule.runIfDue(START, BackupScheduleTest::create);
        schedule.runIfDue(nextDay, BackupScheduleTest::create);

        assertThat(schedule.state(nextDay))
                .isEqualTo(new BackupState(
                        BackupState.Schedule.ON,
                        backups.resolve("scheduled-20270102T020000Z.zip.gpg").toString(),
                        "2027-01-02T02:00:00Z"));
    }

    @Test
    void keepsTheNewestAndLeavesOtherFilesAlone() throws IOException {
        List.of("before-restore.zip", "scheduled-20990101T000000Z.zip").forEach(name -> create(folder.resolve(name)));
        BackupSchedule schedule = new BackupSchedule(folder, Duration.ofDays(1), 2, Optional.empty());

        for (int hour = 0; hour < 4 * 24; hour++) {
            schedule.runIfDue(START.plus(Duration.ofHours(hour)), BackupScheduleTest::create);
        }

        assertThat(folder.toFile().list())
                .containsExactlyInAnyOrder(
                        "before-restore.zip",
                        "scheduled-20270103T020000Z.zip",
                        "scheduled-20270104T020000Z.zip",
                        "scheduled-20990101T000000Z.zip");
    }

    @Test
    void aRealFleetIsBackedUpDailyUnlessThatIsTurnedOff() {
        Home home = new Home(folder, folder);
        ServerSettings three = ServerSettings.NONE.with(Map.of(ServerSetting.BACKUP_KEEP, "3"));
        three.with(Map.of(ServerSetting.BACKUP_EVERY, "off")).save(home);

        assertThat(BackupSchedule.of(home, three, () -> false)).isEmpty();
        assertThat(BackupSchedule.of(home, three, () -> true))
                .contains(new BackupSchedule(folder.resolve("backups"), Duration.ofDays(1), 3, Optional.empty()));
        assertThat(BackupSchedule.of(home, ServerSettings.read(home), () -> true))
                .isEmpty();
    }

    @Test
    void failedBackupDeletesNothing() throws IOException {
        BackupSchedule schedule = new BackupSchedule(folder, Duration.ofHours(1), 1, Optional.empty());
        schedule.runIfDue(START, BackupScheduleTest::create);

        assertThatThrownBy(() -> schedule.runIfDue(START.plusSeconds(3_600), _ -> {
                    throw Failure.of("the database is not running");
                }))
                .isInstanceOf(Failure.class);

        assertThat(folder.toFile().list()).containsExactly("scheduled-20270101T020000Z.zip");
    }

    @Test
    void newKeyIsUsedAtOnceAndUnencryptedBackupsAgeOut() throws IOException {
        new BackupSchedule(folder, Duration.ofDays(1), 2, Optional.empty()).runIfDue(START, BackupScheduleTest::create);
        BackupSchedule schedule = new BackupSchedule(folder, Duration.ofDays(1), 2, Optional.of(Path.of("key.asc")));

        for (int hour = 1; hour <= 25; hour++) {
            schedule.runIfDue(START.plus(Duration.ofHours(hour)), BackupScheduleTest::create);
        }

        assertThat(folder.toFile().list())
                .containsExactlyInAnyOrder("scheduled-20270101T030000Z.zip.gpg", "scheduled-20270102T030000Z.zip.gpg");
    }

    private static void create(Path file) {
        try {
            Files.createFile(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
