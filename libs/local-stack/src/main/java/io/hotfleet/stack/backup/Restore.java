package io.hotfleet.stack.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Home;
import io.hotfleet.stack.OperatingSystem;
import io.hotfleet.stack.Version;
import io.hotfleet.stack.postgres.DataDirectory;
import io.hotfleet.stack.postgres.Folders;
import io.hotfleet.stack.process.PrivateFile;
import io.hotfleet.stack.server.ServerSetting;
import io.hotfleet.stack.server.ServerSettings;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipInputStream;

/// Replaces a home's data with a [Backup]. Nothing changes until the whole file has been unpacked and its checksums
/// have matched.
public record Restore(Home home) {
    private static final String ID_FILE = "restore-id";
    private static final int HEADER_BYTES_MAX = 100;

    /// Identifies the latest restore. patch-service pauses its fleets when it sees a new value.
    public Optional<String> id() {
        Path file = home.folder().resolve(ID_FILE);
        try {
            return Files.exists(file) ? Optional.of(Files.readString(file).strip()) : Optional.empty();
        } catch (IOException e) {
            throw Failure.of("cannot read " + file, e);
        }
    }

    /// The caller holds the home's lock.
    ///
    /// @param replace whether an existing database may be replaced; it is backed up first
    public void from(BackupSource source, boolean replace, Consumer<String> progress) throws IOException {
        DataDirectory directory = new DataDirectory(home);
        if (directory.exists() && !replace) {
            throw Failure.badInput(
                    "%s already has a database; --force backs it up and replaces it".formatted(home.folder()));
        }
        Path files = home.folder().resolve("restore.new");
        Path database = directory.stage();
        try {
            Folders.delete(files);
            Files.createDirectory(files);
            DataVersion version = source.read(zip -> unpack(source.file(), zip, files, database));
            if (directory.exists()) {
                progress.accept("saved the replaced data to " + new Backup(home).saveStopped("before-restore"));
            }
            Optional<Path> key = ServerSettings.read(home).path(ServerSetting.BACKUP_KEY);
            List<String> reverted = new RevertedSettings(home, files).warnings();
            Revocations revocations = new Revocations(home);
            boolean keepsRevocations = revocations.keepIn(files);
            directory.replaceWith(database, () -> install(files, version));
            if (!keepsRevocations) {
                revocations.listValidTokens(progress);
            }
            // A backup from before the key was set, or changed, must not decide who can read the next ones.
            key.ifPresent(file -> ServerSettings.read(home)
                    .with(Map.of(ServerSetting.BACKUP_KEY, file.toString()))
                    .save(home));
            reverted.forEach(progress);
        } finally {
            Folders.delete(files);
            Folders.delete(database);
        }
    }

    private static DataVersion unpack(Path file, InputStream in, Path files, Path database) throws IOException {
        // It stays open, because an encrypted file is read to its end afterwards.
        ZipInputStream zip = new ZipInputStream(new BufferedInputStream(in));
        try {
            ZipEntry header = zip.getNextEntry();
            if (header == null || !header.getName().equals(Backup.HEADER)) {
                throw Failure.badInput(file + " is not a backup of Hotfleet");
            }
            DataVersion version = new DataVersion(new String(zip.readNBytes(HEADER_BYTES_MAX), UTF_8));
            version.requireReadableBy(new DataVersion(Version.number()), file.toString());
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                if (entry.getName().equals(Backup.END)) {
                    return version;
                }
                Path target = target(entry.getName(), files, database);
                Files.createDirectories(entry.isDirectory() ? target : target.getParent());
                if (!entry.isDirectory()) {
                    Files.copy(zip, target);
                }
            }
            throw new EOFException("the file is truncated");
        } catch (ZipException | EOFException e) {
            throw BackupSource.damaged(file, e);
        }
    }

    private static Path target(String name, Path files, Path database) throws ZipException {
        Path path = Path.of(name).normalize();
        String rest =
                path.getNameCount() > 1 ? path.subpath(1, path.getNameCount()).toString() : "";
        if (path.startsWith(Backup.DATABASE)) {
            return database.resolve(rest);
        }
        if (path.startsWith(Backup.HOME) && Backup.belongs(rest)) {
            return files.resolve(rest);
        }
        throw new ZipException("unexpected entry " + name);
    }

    private void install(Path files, DataVersion version) {
        try (Stream<Path> staged = Files.walk(files).skip(1)) {
            PrivateFile.write(home.folder().resolve(ID_FILE), UUID.randomUUID() + "\n");
            version.record(home);
            List<Path> restored = staged.toList();
            for (String old : new Backup(home).files()) {
                Files.delete(home.folder().resolve(old));
            }
            for (Path file : restored) {
                Path target = home.folder().resolve(files.relativize(file));
                if (Files.isDirectory(file)) {
                    OperatingSystem.current().createPrivateFolder(target);
                } else {
                    OperatingSystem.current().restrictToOwner(file);
                    Files.move(file, target, StandardCopyOption.REPLACE_EXISTING);
                }
                PrivateFile.giveToOwnerOfFolder(target);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
