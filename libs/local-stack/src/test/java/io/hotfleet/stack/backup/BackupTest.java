package io.hotfleet.stack.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.hotfleet.stack.Home;
import io.hotfleet.stack.Version;
import io.hotfleet.stack.postgres.DatabaseAddress;
import io.hotfleet.stack.postgres.PostgresServer;
import io.hotfleet.stack.process.Child;
import io.hotfleet.stack.process.Ports;
import io.hotfleet.stack.server.ServerSetting;
import io.hotfleet.stack.server.ServerSettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// One backup, taken from a real PostgreSQL while a client commits to it without a pause.
@Tag("service")
class BackupTest {
    @TempDir
    private static Path parent;

    private static Home original;
    private static Path backup;
    private static long committedBefore;

    private final List<String> messages = new ArrayList<>();

    @TempDir
    private Path folder;

    private interface Work<T> {
        T on(DatabaseAddress server) throws Exception;
    }

    @BeforeAll
    static void backUpUnderLoad() throws Exception {
        original = new Home(parent.resolve("original"), parent).prepare();
        backup = parent.resolve("backup.zip");
        DataVersion.adopt(original, _ -> {});
        Files.writeString(original.folder().resolve("signing-key.json"), "key");
        Files.writeString(original.folder().resolve("state.json"), "of this machine");
        Files.writeString(
                Files.createDirectory(original.folder().resolve("vendor")).resolve("pending.json"), "imports");
        running(original, server -> {
            AtomicLong committed = new AtomicLong();
            AtomicBoolean done = new AtomicBoolean();
            CompletableFuture<Void> client = CompletableFuture.runAsync(() -> write(server, committed, done));
            await().atMost(Duration.ofMinutes(2)).until(() -> committed.get() >= 20);
            committedBefore = committed.get();
            new Backup(original).writeRunning(server, BackupTarget.of(original, backup));
            done.set(true);
            return client.join();
        });
    }

    /// Each transaction changes two tables, which agree in every consistent state.
    private static void write(DatabaseAddress server, AtomicLong committed, AtomicBoolean done) {
        try (Connection connection = connect(server);
                Statement statement = connection.createStatement()) {
            statement.execute("create table entry (text text); create table total as select 0::bigint as entries");
            while (!done.get()) {
                statement.execute(
                        "insert into entry values (repeat('x', 500)); update total set entries = entries + 1");
                if (committed.incrementAndGet() % 200 == 0) {
                    statement.execute("select pg_switch_wal(); checkpoint");
                }
            }
        } catch (SQLException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void olderBackupKeepsTheBackupKeyAndNamesTheSettingsThatItReplaces() throws IOException {
        Home home = home();
        Path key = folder.resolve("key.asc");
        ServerSettings.NONE
                .with(Map.of(ServerSetting.BACKUP_KEY, key.toString(), ServerSetting.BACKUP_EVERY, "6h"))
                .save(home);
        Files.writeString(home.folder().resolve("settings.properties"), "hotfleet.history.keep=400d");

        new Restore(home).from(BackupSource.of(backup), false, messages::add);

        assertThat(ServerSettings.read(home).path(ServerSetting.BACKUP_KEY)).contains(key);
        assertThat(messages)
                .filteredOn(message -> message.contains(" is now "))
                .containsExactly(
                        "warning: the option --backup-every of hotfleet up is now not set, as in the backup; it was 6h",
                        "warning: settings.properties is now as it was at the time of the backup; repeat your later"
                                + " changes of hotfleet.history.keep");
    }

    @Test
    void emptyHomeGetsAConsistentDatabaseTheKeysAndTheImports() throws Exception {
        Home home = home();

        new Restore(home).from(BackupSource.of(backup), false, messages::add);

        assertThat(entries(home)).isGreaterThanOrEqualTo(committedBefore);
        assertThat(home.folder().resolve("signing-key.json")).hasContent("key");
        assertThat(home.folder().resolve("vendor/pending.json")).hasContent("imports");
        assertThat(home.state()).doesNotExist();
        assertThat(new Restore(home).id()).isPresent();
        assertThat(List.of(backup, home.secrets())).allMatch(BackupTest::isPrivate);
    }

    @Test
    void existingDataIsReplacedOnlyWithForceAndIsSavedFirst() throws IOException {
        Home home = home();
        Restore restore = new Restore(home);
        restore.from(BackupSource.of(backup), false, messages::add);
        String firstId = restore.id().orElseThrow();
        Path later = Files.writeString(home.folder().resolve("later.json"), "written later");

        assertThatThrownBy(() -> restore.from(BackupSource.of(backup), false, messages::add))
                .hasMessageContaining("--force");
        assertThat(later).exists();
        restore.from(BackupSource.of(backup), true, messages::add);

        assertThat(later).doesNotExist();
        assertThat(restore.id()).isPresent().get().isNotEqualTo(firstId);
        restore.from(BackupSource.of(home.folder().resolve("backups/before-restore.zip")), true, messages::add);
        assertThat(later).hasContent("written later");
        assertThat(home.folder().resolve("backups/before-restore-2.zip")).exists();
    }

    @Test
    void damagedFileChangesNothing() throws IOException {
        Home home = home();
        byte[] whole = Files.readAllBytes(backup);
        byte[] changed = whole.clone();
        Arrays.fill(changed, whole.length / 2, whole.length / 2 + 4_096, (byte) 1);

        for (Path file : List.of(
                Files.write(folder.resolve("half.zip"), Arrays.copyOf(whole, whole.length / 2)),
                Files.write(folder.resolve("changed.zip"), changed),
                zip("0.1.0", "home/../../outside.json"),
                zip("0.1.0", "home/log/supervisor.log"))) {
            assertThatThrownBy(() -> new Restore(home).from(BackupSource.of(file), true, messages::add))
                    .hasMessageContaining("is damaged or incomplete");
        }
        assertThatThrownBy(() -> new Restore(home)
                        .from(BackupSource.of(Files.writeString(folder.resolve("a.txt"), "text")), true, messages::add))
                .hasMessageEndingWith("is not a backup of Hotfleet");
        assertThat(home.folder().toFile().list()).containsOnly("log", "run");
    }

    @Test
    void backupOfANewerVersionIsRefused() {
        assertThatThrownBy(() -> new Restore(home()).from(BackupSource.of(zip("10.0.0", "end")), false, messages::add))
                .hasMessageContaining("is from Hotfleet 10.0.0, and this is " + Version.number());
    }

    @Test
    void upgradeSavesTheDataOnceAndTheOlderVersionThenRefusesIt() throws Exception {
        Home home = home();
        new Restore(home).from(BackupSource.of(backup), false, _ -> {});
        DataVersion next = new DataVersion("10.0.0");

        DataVersion.adopt(home, next, messages::add);
        DataVersion.adopt(home, next, messages::add);

        Path saved = home.folder().resolve("backups/before-upgrade-to-10.0.0.zip");
        assertThat(messages).singleElement().asString().endsWith(saved.toString());
        assertThatThrownBy(() -> DataVersion.adopt(home, messages::add))
                .hasMessageContaining("is from Hotfleet 10.0.0");
        new Restore(home).from(BackupSource.of(saved), true, messages::add);
        DataVersion.adopt(home, messages::add);
        assertThat(entries(home)).isGreaterThanOrEqualTo(committedBefore);
    }

    @Test
    void savedKeyEncryptsEveryBackupAndTheWholeFileIsVerifiedFirst() throws Exception {
        Home home = home();
        Restore restore = new Restore(home);
        restore.from(BackupSource.of(backup), false, _ -> {});
        Gpg gpg = new Gpg(folder);
        Path key = gpg.generate("ops", "future-default", "default", "never", "");
        Optional<PrivateKeys> own = Optional.of(new PrivateKeys(gpg.exportPrivate("ops", ""), "unused"::toCharArray));
        gpg.close();
        ServerSettings.NONE
                .with(Map.of(ServerSetting.BACKUP_KEY, key.toString()))
                .save(home);
        Path encrypted = folder.resolve("backup.zip.gpg");
        new Backup(home).writeStopped(BackupTarget.of(home, encrypted));
        byte[] changed = Files.readAllBytes(encrypted);
        changed[changed.length - 1] ^= 1;
        BackupSource damaged = new BackupSource(Files.write(folder.resolve("changed.gpg"), changed), own);

        assertThatThrownBy(() -> restore.from(damaged, true, messages::add)).hasMessageContaining("integrity check");
        assertThat(messages).isEmpty();
        restore.from(new BackupSource(encrypted, own), true, messages::add);

        assertThat(entries(home)).isGreaterThanOrEqualTo(committedBefore);
        assertThatThrownBy(() -> restore.from(
                        BackupSource.of(home.folder().resolve("backups/before-restore.zip.gpg")), true, messages::add))
                .hasMessageContaining("is encrypted; name the private key with --key");
        Files.delete(key);
        assertThatThrownBy(() -> BackupTarget.of(home, encrypted)).hasMessageContaining(key + " is not a file");
    }

    private Home home() {
        return new Home(folder.resolve("restored"), folder).prepare();
    }

    private Path zip(String version, String entry) throws IOException {
        Path file = Files.createTempFile(folder, "made", ".zip");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
            zip.putNextEntry(new ZipEntry(Backup.HEADER));
            zip.write(version.getBytes(StandardCharsets.UTF_8));
            zip.putNextEntry(new ZipEntry(entry));
        }
        return file;
    }

    private static long entries(Home home) throws Exception {
        return running(home, server -> {
            try (Connection connection = connect(server);
                    ResultSet row = connection
                            .createStatement()
                            .executeQuery("select entries, (select count(*) from entry) from total")) {
                assertThat(row.next()).isTrue();
                assertThat(row.getLong(1)).isEqualTo(row.getLong(2));
                return row.getLong(1);
            }
        });
    }

    private static <T> T running(Home home, Work<T> work) throws Exception {
        PostgresServer server = PostgresServer.prepare(home, home.records(), Ports.free(), _ -> {});
        Child process = server.start(_ -> {});
        try {
            return work.on(server.admin());
        } finally {
            process.signal();
            process.awaitEnd();
        }
    }

    private static Connection connect(DatabaseAddress server) throws SQLException {
        return DriverManager.getConnection(
                "jdbc:postgresql://" + server.shown() + "/postgres", server.user(), server.password());
    }

    private static boolean isPrivate(Path file) {
        try {
            return PosixFilePermissions.toString(Files.getPosixFilePermissions(file))
                    .equals("rw-------");
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }
}
