package io.hotfleet.stack.postgres;

import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Home;
import io.hotfleet.stack.process.Child;
import io.hotfleet.stack.process.Child.Launch;
import io.hotfleet.stack.process.Program;
import io.hotfleet.stack.process.ProgressWait;
import io.hotfleet.stack.process.WaitLimits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// One embedded PostgreSQL on the loopback address whose data outlives it.
///
/// The caller holds the home's lock, so a server that still runs in the data folder is one that was left over.
public final class PostgresServer {
    public static final String NAME = "postgresql";

    private static final String ADMIN = "postgres";

    // durable as in production; the rest suits a few clients and bulk writes on a small machine
    private static final List<String> SETTINGS = List.of(
            "fsync=on",
            "synchronous_commit=on",
            "full_page_writes=on",
            "shared_buffers=128MB",
            "wal_level=replica",
            "max_wal_senders=0",
            "max_wal_size=2GB",
            "checkpoint_timeout=15min",
            "max_connections=100",
            "jit=off",
            "timezone=UTC",
            "log_timezone=UTC",
            "listen_addresses=127.0.0.1",
            "unix_socket_directories=",
            "cluster_name=hotfleet");

    private final Home home;
    private final Path records;
    private final RunAs runAs;
    private final PostgresBinaries binaries;
    private final Path folder;
    private final DatabaseAddress admin;

    private PostgresServer(Home home, Path records, RunAs runAs, PostgresBinaries binaries, DatabaseAddress admin) {
        this.home = home;
        this.records = records;
        this.runAs = runAs;
        this.binaries = binaries;
        this.folder = runAs.folder().resolve("database");
        this.admin = admin;
    }

    /// Unpacks the programs and makes the data folder, each only the first time.
    ///
    /// @param tell takes a line now and then while that lasts
    public static PostgresServer prepare(Home home, Path records, int port, Consumer<String> tell) {
        try {
            RunAs runAs = RunAs.choose(home.folder());
            PostgresBinaries binaries =
                    PostgresBinaries.unpackInto(runAs.folder().resolve("postgresql"));
            Secrets secrets = Secrets.read(home.secrets());
            boolean fresh = !Files.exists(runAs.folder().resolve("database"));
            if (!fresh && !secrets.knows(ADMIN)) {
                throw Failure.of(
                        "%s, which has the password of the database in %s, is missing; restore it, or remove that folder to start with an empty database"
                                .formatted(home.secrets(), runAs.folder().resolve("database")));
            }
            DatabaseAddress admin =
                    new DatabaseAddress("127.0.0.1", port, ADMIN, secrets.password(ADMIN), Encryption.NONE);
            PostgresServer server = new PostgresServer(home, records, runAs, binaries, admin);
            if (fresh) {
                server.initialise(tell);
            }
            server.checkVersion();
            return server;
        } catch (IOException e) {
            throw Failure.of("cannot prepare PostgreSQL in " + home.folder(), e);
        }
    }

    /// How to reach the home's server, which another process has started on this port.
    public static DatabaseAddress admin(Home home, int port) {
        return new DatabaseAddress(
                "127.0.0.1", port, ADMIN, Secrets.read(home.secrets()).password(ADMIN), Encryption.NONE);
    }

    /// Identifies the latest start of the home's server, without starting a process. The value also changes when the
    /// data folder is restored or copied. Empty if no server has ever run.
    public static Optional<String> latestStart(Home home) {
        for (Path parent : List.of(home.folder(), RunAs.outside(home.folder()))) {
            // PostgreSQL rewrites this file at each start.
            Path options = parent.resolve("database").resolve("postmaster.opts");
            try {
                if (Files.exists(options)) {
                    return Optional.of("embedded, started " + Files.getAttribute(options, "unix:ctime"));
                }
            } catch (IOException e) {
                throw Failure.of("cannot read " + options, e);
            }
        }
        return Optional.empty();
    }

    public DatabaseAddress admin() {
        return admin;
    }

    public String version() {
        return binaries.version();
    }

    /// Starts the server and waits until it answers.
    ///
    /// @param tell takes a line now and then while it waits
    public Child start(Consumer<String> tell) {
        return start(tell, NAME, List.of());
    }

    /// Starts a server that has never run, and another one with the same passwords as its synchronous standby: a commit
    /// ends when both have it.
    ///
    /// @return this one's process, and the standby's
    public List<Child> startWithStandby(PostgresServer standby, Consumer<String> tell) {
        List<String> streaming = List.of("max_wal_senders=10");
        try {
            Folders.delete(standby.folder);
            // what initdb has left is whole, so a copy of it is a base backup
            new Program(
                            "cp",
                            List.of("cp", "-a", folder.toString(), standby.folder.toString()),
                            environment(),
                            home.log("copy"))
                    .run(tell);
            runAs.give(Files.createFile(standby.folder.resolve("standby.signal")));
            configure("synchronous_standby_names='*'");
            standby.configure("primary_conninfo='host=%s port=%d user=%s password=%s'"
                    .formatted(admin.host(), admin.port(), ADMIN, admin.password()));
        } catch (IOException e) {
            throw Failure.of("cannot create a standby in " + standby.folder, e);
        }
        return List.of(start(tell, "primary", streaming), standby.start(tell, "standby", streaming));
    }

    private void configure(String line) throws IOException {
        Files.writeString(folder.resolve("postgresql.auto.conf"), line + "\n", StandardOpenOption.APPEND);
    }

    /// Makes a standby the primary, and waits until it is.
    public void promote() {
        try (Connection connection = admin.connect()) {
            connection.createStatement().execute("select pg_promote()");
        } catch (SQLException e) {
            throw Failure.of("cannot promote the standby", e);
        }
    }

    private Child start(Consumer<String> tell, String record, List<String> further) {
        StaleServer.clear(folder);
        List<String> command = new ArrayList<>(runAs.prefix());
        command.addAll(List.of(binaries.program("postgres"), "-D", folder.toString(), "-p", "" + admin.port()));
        Stream.concat(SETTINGS.stream(), further.stream()).forEach(setting -> command.addAll(List.of("-c", setting)));
        Child child = Child.start(
                new Launch(NAME, records.resolve("2-" + record), command, environment(), "INT", home.log(NAME)));
        awaitReady(child, tell);
        return child;
    }

    private void awaitReady(Child child, Consumer<String> tell) {
        new ProgressWait(NAME + " to accept connections", child.activity(), WaitLimits.current(), tell).until(() -> {
            if (!child.alive()) {
                child.forget();
                throw Failure.of("%s failed to start: %s; see %s".formatted(NAME, child.lastError(), home.log(NAME)));
            }
            return answers();
        });
    }

    private boolean answers() {
        try {
            admin.connect().close();
            return true;
        } catch (SQLException e) {
            return false;
        }
    }

    private void initialise(Consumer<String> tell) throws IOException {
        // made beside its place and then moved into it: what is in place is whole
        Path fresh = folder.resolveSibling("database.new");
        Folders.delete(fresh);
        Files.createDirectory(fresh);
        runAs.give(fresh);
        Path passwordFile = Files.createTempFile(runAs.folder(), ".password", "");
        try {
            Files.writeString(passwordFile, admin.password());
            runAs.give(passwordFile);
            List<String> command = new ArrayList<>(runAs.prefix());
            command.addAll(List.of(binaries.program("initdb"), "-D", fresh.toString(), "-U", ADMIN));
            command.addAll(List.of("--pwfile=" + passwordFile, "--auth=scram-sha-256", "--encoding=UTF8"));
            // PostgreSQL's own locale: the same order of names on every machine
            command.addAll(List.of("--locale=C", "--locale-provider=builtin", "--builtin-locale=C.UTF-8"));
            new Program("initdb", command, environment(), home.log("initdb")).run(tell);
        } finally {
            Files.deleteIfExists(passwordFile);
        }
        Files.move(fresh, folder, StandardCopyOption.ATOMIC_MOVE);
    }

    private void checkVersion() throws IOException {
        // readable only for PostgreSQL's own user, unless that is us
        Path file = folder.resolve("PG_VERSION");
        if (Files.isReadable(file) && !Files.readString(file).strip().equals(binaries.majorVersion())) {
            throw Failure.of(
                    "%s was created by PostgreSQL %s, which the embedded version %s cannot read; remove it to start with an empty database"
                            .formatted(folder, Files.readString(file).strip(), binaries.version()));
        }
    }

    private static Map<String, String> environment() {
        return Map.of("PATH", "/usr/local/bin:/usr/bin:/bin", "LC_ALL", "C", "TZ", "UTC");
    }
}
