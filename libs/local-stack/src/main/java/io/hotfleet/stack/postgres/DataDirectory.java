package io.hotfleet.stack.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Home;
import io.hotfleet.stack.OperatingSystem;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/// The files of a home's embedded PostgreSQL, for backing up and restoring them.
///
/// The embedded distribution has no `pg_dump` or `pg_basebackup`, so a running server is copied with PostgreSQL's
/// low-level backup API. That also makes the copy one consistent state of all three databases.
@NullMarked
public final class DataDirectory {
    private static final String WAL = "pg_wal/";
    private static final Pattern WAL_SEGMENT = Pattern.compile("pg_wal/[0-9A-F]{24}");
    private static final Pattern OF_THIS_RUN = Pattern.compile("postmaster\\.(pid|opts)");

    /// What PostgreSQL's documentation says to omit from a base backup.
    private static final Pattern TEMPORARY = Pattern.compile(
            "pg_(replslot|dynshmem|notify|serial|snapshots|stat_tmp|subtrans)/.+|.*pgsql_tmp.*|.*/pg_internal\\.init.*");

    private final RunAs runAs;
    private final Path folder;

    /// Receives the copy. The path of a folder ends with a slash, and its content is empty.
    public interface Sink {
        void add(String path, InputStream content) throws IOException;
    }

    public DataDirectory(Home home) throws IOException {
        runAs = RunAs.choose(home.folder());
        folder = runAs.folder().resolve("database");
    }

    public boolean exists() {
        return Files.exists(folder);
    }

    /// The caller holds the home's lock. After a crash the copy needs recovery, just as the original does.
    public void copyStopped(Sink sink) throws IOException {
        StaleServer.clear(folder);
        copy(folder, unused -> true, sink);
    }

    public void copyRunning(DatabaseAddress admin, Sink sink) throws IOException {
        try (Connection connection = admin.connect();
                Statement statement = connection.createStatement()) {
            // The slot keeps the log from being recycled until this connection closes.
            statement.execute("select pg_create_physical_replication_slot('backup_' || pg_backend_pid(), true, true)");
            statement.execute("select pg_backup_start('hotfleet', true)");
            copy(
                    folder,
                    path -> !TEMPORARY.matcher(path).matches() && !(path.startsWith(WAL) && !path.endsWith("/")),
                    sink);
            List<String> stop = row(statement, "select pg_walfile_name(lsn - 1), labelfile from pg_backup_stop(false)");
            String label = stop.getLast();
            String first = WAL + label.replaceFirst("(?s)START WAL LOCATION: \\S+ \\(file (\\w+)\\).*", "$1");
            String last = WAL + stop.getFirst();
            copy(
                    folder.resolve(WAL),
                    path -> WAL_SEGMENT.matcher(path).matches()
                            && path.compareTo(first) >= 0
                            && path.compareTo(last) <= 0,
                    sink);
            sink.add("backup_label", new ByteArrayInputStream(label.getBytes(UTF_8)));
        } catch (SQLException e) {
            throw Failure.of("cannot back up the database on " + admin.shown(), e);
        }
    }

    /// An empty folder beside the data, to be filled and then given to [#replaceWith].
    public Path stage() throws IOException {
        Path staged = folder.resolveSibling("database.new");
        Folders.delete(staged);
        return Files.createDirectory(staged);
    }

    /// The caller holds the home's lock.
    ///
    /// @param meanwhile runs while there is no database, so that none is ever started with another one's files
    public void replaceWith(Path staged, Runnable meanwhile) throws IOException {
        try (Stream<Path> files = Files.walk(staged)) {
            for (Path file : files.toList()) {
                OperatingSystem.current().restrictToOwner(file);
                runAs.give(file);
            }
        }
        Path old = folder.resolveSibling("database.old");
        Folders.delete(old);
        if (exists()) {
            StaleServer.clear(folder);
            Files.move(folder, old, StandardCopyOption.ATOMIC_MOVE);
        }
        meanwhile.run();
        Files.move(staged, folder, StandardCopyOption.ATOMIC_MOVE);
        Folders.delete(old);
    }

    /// A running server creates and removes files meanwhile; replaying its log makes up for that.
    private void copy(Path from, Predicate<String> wanted, Sink sink) throws IOException {
        List<Path> children;
        try (Stream<Path> listed = Files.list(from)) {
            children = listed.sorted().toList();
        } catch (NoSuchFileException e) {
            return;
        }
        for (Path child : children) {
            boolean isFolder = Files.isDirectory(child);
            String path = folder.relativize(child) + (isFolder ? "/" : "");
            if (!wanted.test(path) || OF_THIS_RUN.matcher(path).matches()) {
                continue;
            }
            if (isFolder) {
                sink.add(path, InputStream.nullInputStream());
                copy(child, wanted, sink);
                continue;
            }
            try (InputStream content = Files.newInputStream(child)) {
                sink.add(path, content);
            } catch (NoSuchFileException e) {
                // It was dropped after the listing.
            }
        }
    }

    private static List<String> row(Statement statement, String query) throws SQLException {
        try (ResultSet row = statement.executeQuery(query)) {
            row.next();
            return List.of(row.getString(1), row.getString(row.getMetaData().getColumnCount()));
        }
    }
}
