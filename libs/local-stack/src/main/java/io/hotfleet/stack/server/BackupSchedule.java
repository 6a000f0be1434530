package io.hotfleet.stack.server;

import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Home;
import io.hotfleet.stack.OperatingSystem;
import io.hotfleet.stack.process.PrivateFile;
import java.io.IOException;
import java.nio.file.AccessMode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Backups at an interval. The files' names are the only state, so a backup that was missed is made at the next start.
///
/// @param key the file with the public keys that backups are encrypted to
public record BackupSchedule(Path folder, Duration interval, int keep, Optional<Path> key) {
    private static final int KEEP_DEFAULT = 7;
    private static final String ENCRYPTED = ".gpg";
    private static final DateTimeFormatter NAME = DateTimeFormatter.ofPattern(
                    "'scheduled-'uuuuMMdd'T'HHmmss'Z.zip'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    /// What a backup must leave free, because the database may be on the same disk.
    private static final long RESERVE_BYTES = 128L << 20;

    /// @param isWorthSaving whether the data gets a daily backup if no interval is stated
    public static Optional<BackupSchedule> of(Home home, ServerSettings settings, BooleanSupplier isWorthSaving) {
        boolean isDaily = settings.get(ServerSetting.BACKUP_EVERY).isEmpty() && isWorthSaving.getAsBoolean();
        return (isDaily ? Optional.of(Duration.ofDays(1)) : settings.interval(ServerSetting.BACKUP_EVERY))
                .map(interval -> new BackupSchedule(
                        settings.path(ServerSetting.BACKUP_FOLDER)
                                .orElse(home.folder().resolve("backups")),
                        interval,
                        settings.get(ServerSetting.BACKUP_KEEP)
                                .map(Integer::valueOf)
                                .orElse(KEEP_DEFAULT),
                        settings.path(ServerSetting.BACKUP_KEY)));
    }

    /// @throws Failure if this user cannot write to the folder
    public void prepare() {
        try {
            if (!Files.isDirectory(folder)) {
                OperatingSystem.current().createPrivateFolder(folder);
                PrivateFile.giveToOwnerOfFolder(folder);
            }
            folder.getFileSystem().provider().checkAccess(folder, AccessMode.WRITE);
        } catch (IOException e) {
            throw Failure.badInput("%s is not a folder that the user %s can write to"
                    .formatted(folder, System.getProperty("user.name")));
        }
    }

    /// Older backups are deleted only after the new one is complete. A backup is also due when encryption has been
    /// turned on or off, so that a fault shows at once.
    ///
    /// @param backUp writes a backup to the given file
    public void runIfDue(Instant now, Consumer<Path> backUp) throws IOException {
        prepare();
        List<Path> earlier = upTo(now);
        if (!earlier.isEmpty()
                && time(earlier.getLast()).compareTo(NAME.format(now.minus(interval))) > 0
                && earlier.getLast().toString().endsWith(ENCRYPTED) == key.isPresent()) {
            return;
        }
        long needed = RESERVE_BYTES + (earlier.isEmpty() ? 0 : Files.size(earlier.getLast()));
        if (folder.toFile().getUsableSpace() < needed) {
            throw new IOException("%s has less than %d MiB free".formatted(folder, needed >> 20));
        }
        backUp.accept(file(now));
        for (Path old : earlier.subList(0, Math.max(0, earlier.size() + 1 - keep))) {
            Files.deleteIfExists(old);
        }
    }

    /// A folder that cannot be read has no backups; [#runIfDue] reports why.
    BackupState state(Instant now) {
        List<Path> files;
        try {
            files = upTo(now);
        } catch (IOException e) {
            files = List.of();
        }
        if (files.isEmpty()) {
            return BackupState.without(BackupState.Schedule.ON);
        }
        Instant time = NAME.parse(time(files.getLast()), Instant::from);
        return new BackupState(BackupState.Schedule.ON, files.getLast().toString(), time.toString());
    }

    /// Oldest first. A file from a clock that was ahead must not suspend the schedule.
    private List<Path> upTo(Instant now) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(
                            file -> file.getFileName().toString().matches("scheduled-\\d{8}T\\d{6}Z\\.zip(\\.gpg)?"))
                    .filter(file -> time(file).compareTo(NAME.format(now)) <= 0)
                    .sorted()
                    .toList();
        }
    }

    private Path file(Instant time) {
        return folder.resolve(NAME.format(time) + (key.isPresent() ? ENCRYPTED : ""));
    }

    /// The part of the name that sorts by time.
    private static String time(Path file) {
        return file.getFileName().toString().replace(ENCRYPTED, "");
    }
}
