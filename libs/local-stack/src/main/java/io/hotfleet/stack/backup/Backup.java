package io.hotfleet.stack.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hotfleet.stack.Home;
import io.hotfleet.stack.OperatingSystem;
import io.hotfleet.stack.postgres.DataDirectory;
import io.hotfleet.stack.postgres.DatabaseAddress;
import io.hotfleet.stack.process.PrivateFile;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/// Writes a backup: a zip file that only its owner can read, and that exists whole or not at all. With [Recipients],
/// it is encrypted as it is written.
///
/// Its entries are [#HEADER] with the data's version, the home's files below [#HOME], PostgreSQL's below [#DATABASE],
/// and the empty [#END], by which a truncated file is recognised.
public record Backup(Home home) {
    static final String HEADER = "hotfleet-backup";
    static final String HOME = "home/";
    static final String DATABASE = "database/";
    static final String END = "end";

    private static final List<String> FOLDERS = List.of("vendor", "azure", "tls");

    /// These describe this machine's processes, or the user's connection to another server.
    private static final Set<String> LOCAL = Set.of("state.json", "login.json", "vendor/lock", "vendor/origin.json");

    private interface DatabaseCopy {
        void into(DataDirectory.Sink sink) throws IOException;
    }

    public void writeRunning(DatabaseAddress admin, BackupTarget target) throws IOException {
        write(target, sink -> new DataDirectory(home).copyRunning(admin, sink));
    }

    /// The caller holds the home's lock.
    public void writeStopped(BackupTarget target) throws IOException {
        write(target, new DataDirectory(home)::copyStopped);
    }

    /// Writes into the home's own folder of backups, and never replaces one.
    Path saveStopped(String name) throws IOException {
        Path folder = home.folder().resolve("backups");
        OperatingSystem.current().createPrivateFolder(folder);
        PrivateFile.giveToOwnerOfFolder(folder);
        Optional<Recipients> recipients = BackupTarget.savedRecipients(home);
        String extension = recipients.isPresent() ? ".zip.gpg" : ".zip";
        Path target = folder.resolve(name + extension);
        for (int number = 2; Files.exists(target); number++) {
            target = folder.resolve(name + "-" + number + extension);
        }
        writeStopped(new BackupTarget(target, recipients));
        return target;
    }

    /// The keys, tokens, passwords and imports, relative to the home.
    List<String> files() throws IOException {
        List<Path> files = new ArrayList<>();
        try (Stream<Path> top = Files.list(home.folder())) {
            top.forEach(files::add);
        }
        for (String name : FOLDERS) {
            Path folder = home.folder().resolve(name);
            try (Stream<Path> all = Files.isDirectory(folder) ? Files.walk(folder) : Stream.empty()) {
                all.forEach(files::add);
            }
        }
        return files.stream()
                .filter(Files::isRegularFile)
                .map(file -> home.folder().relativize(file).toString())
                .filter(Backup::belongs)
                .sorted()
                .toList();
    }

    static boolean belongs(String path) {
        return !LOCAL.contains(path)
                && (path.matches("[^/]+\\.json|settings\\.properties")
                        || FOLDERS.stream().anyMatch(folder -> path.startsWith(folder + "/")));
    }

    private void write(BackupTarget target, DatabaseCopy database) throws IOException {
        Path fresh = Files.createTempFile(target.file().toAbsolutePath().getParent(), ".backup", ".new");
        // Ctrl-C ends the process without running the finally block.
        fresh.toFile().deleteOnExit();
        try {
            try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(fresh))) {
                if (target.recipients().isPresent()) {
                    target.recipients().get().encrypt(out, content -> zip(content, database));
                } else {
                    zip(out, database);
                }
            }
            try (FileChannel written = FileChannel.open(fresh, StandardOpenOption.WRITE)) {
                written.force(true);
            }
            PrivateFile.giveToOwnerOfFolder(fresh);
            Files.move(fresh, target.file(), StandardCopyOption.ATOMIC_MOVE);
        } finally {
            Files.deleteIfExists(fresh);
        }
    }

    private void zip(OutputStream out, DatabaseCopy database) throws IOException {
        try (ZipOutputStream zip = new ZipOutputStream(new BufferedOutputStream(out))) {
            zip.setLevel(Deflater.BEST_SPEED);
            add(
                    zip,
                    HEADER,
                    new ByteArrayInputStream(DataVersion.of(home).number().getBytes(UTF_8)));
            // The home comes first: an import leaves its pending file only after a database has it.
            for (String file : files()) {
                try (InputStream content = Files.newInputStream(home.folder().resolve(file))) {
                    add(zip, HOME + file, content);
                } catch (NoSuchFileException e) {
                    // It was removed after the listing.
                }
            }
            database.into((path, content) -> add(zip, DATABASE + path, content));
            add(zip, END, InputStream.nullInputStream());
        }
    }

    private static void add(ZipOutputStream zip, String path, InputStream content) throws IOException {
        zip.putNextEntry(new ZipEntry(path));
        content.transferTo(zip);
        zip.closeEntry();
    }
}
