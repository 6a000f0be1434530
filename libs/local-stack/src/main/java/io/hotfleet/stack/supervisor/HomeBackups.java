package io.hotfleet.stack.supervisor;

import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Home;
import io.hotfleet.stack.Installation;
import io.hotfleet.stack.backup.Backup;
import io.hotfleet.stack.backup.BackupSource;
import io.hotfleet.stack.backup.BackupTarget;
import io.hotfleet.stack.backup.Restore;
import io.hotfleet.stack.postgres.DataDirectory;
import io.hotfleet.stack.postgres.DatabaseAddress;
import io.hotfleet.stack.postgres.PostgresServer;
import io.hotfleet.stack.process.PrivateFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/// Backs a home up and restores it, in the way that suits the state of its stack.
@NullMarked
public record HomeBackups(Home home) {
    private interface Work {
        void run() throws IOException;
    }

    /// With the saved key, if there is one.
    public void backUp(Path file) {
        backUp(BackupTarget.of(home, file));
    }

    /// A running stack keeps serving.
    public void backUp(BackupTarget target) {
        requireEmbeddedDatabase();
        Optional<StackStatus.Member> database = SupervisorClient.find(home).flatMap(SupervisorClient::status).stream()
                .flatMap(status -> status.members().stream())
                .filter(member -> member.name().equals(PostgresServer.NAME))
                .findFirst();
        try {
            if (database.isEmpty()) {
                whileStopped(() -> backUpStopped(target), "the stack is starting or stopping; try again");
            } else if (database.get().state().equals(StackStatus.READY)) {
                int port = URI.create("//" + database.get().address()).getPort();
                new Backup(home).writeRunning(PostgresServer.admin(home, port), target);
            } else if (database.get().state().equals(StackStatus.EXTERNAL)) {
                throw external();
            } else {
                throw Failure.of("the database is not running; run hotfleet up or hotfleet down, and try again");
            }
        } catch (IOException e) {
            throw Failure.of("cannot write the backup " + target, e);
        }
    }

    public void restore(BackupSource file, boolean replace, Consumer<String> progress) {
        requireEmbeddedDatabase();
        try {
            whileStopped(
                    () -> new Restore(home).from(file, replace, progress),
                    "the stack is running; stop it first with: hotfleet down");
        } catch (IOException | UncheckedIOException e) {
            throw Failure.of("cannot restore " + file, e);
        }
    }

    private void backUpStopped(BackupTarget target) throws IOException {
        if (!new DataDirectory(home).exists()) {
            throw Failure.of("there is nothing to back up: no stack has run in " + home.folder());
        }
        new Backup(home).writeStopped(target);
    }

    private void whileStopped(Work work, String otherwise) throws IOException {
        home.prepare();
        try (FileChannel channel = FileChannel.open(home.lock(), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                FileLock lock = channel.tryLock()) {
            if (lock == null) {
                throw Failure.of(otherwise);
            }
            PrivateFile.giveToOwnerOfFolder(home.lock());
            OrphanReaper.clear(home.records());
            work.run();
        }
    }

    public void requireEmbeddedDatabase() {
        Installation.requireStack(home.checkout());
        if (DatabaseAddress.fromEnvironment().isPresent()) {
            throw external();
        }
    }

    private static Failure external() {
        return Failure.of(
                "this stack uses the PostgreSQL of %s; back it up with that server's own tools (see docs/backup.md)"
                        .formatted(DatabaseAddress.VARIABLE));
    }
}
