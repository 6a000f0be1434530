package io.hotfleet.system.compatibility;

import io.hotfleet.stack.Home;
import io.hotfleet.stack.Service;
import io.hotfleet.stack.postgres.PostgresServer;
import io.hotfleet.stack.postgres.ServiceDatabases;
import io.hotfleet.stack.process.Child;
import io.hotfleet.stack.process.Ports;
import io.hotfleet.system.stack.Cli;
import io.hotfleet.system.stack.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;

/// Copies a stack's home folder and databases into a release's recordings, and back.
final class StoredHome {
    private StoredHome() {}

    /// @param address of the running PostgreSQL
    static void save(Cli stack, String address, Checkout checkout, Release release) throws IOException, SQLException {
        Files.createDirectories(release.file("home"));
        for (Path file : lastingFiles(stack.home())) {
            Files.copy(file, release.file("home/" + file.getFileName()));
        }
        Files.createDirectories(release.file("database"));
        for (Service service : Service.keepingData()) {
            try (Connection database = connect(stack, address, service)) {
                Files.writeString(dump(release, service), DatabaseDump.of(database, checkout, service.module()));
            }
        }
    }

    /// Stops the stack and deletes its data and keys. The unpacked PostgreSQL stays.
    static Home clear(Cli stack) throws IOException {
        Home home = new Home(stack.home(), stack.checkout()).prepare();
        stack.beginAnew();
        for (Path file : lastingFiles(stack.home())) {
            Files.delete(file);
        }
        return home;
    }

    /// Leaves the home as it was after that release's `down`.
    static void restore(Release release, Cli stack) throws IOException, SQLException, InterruptedException {
        Home home = clear(stack);
        for (Path file : lastingFiles(release.file("home"))) {
            Path copy = Files.copy(file, stack.home().resolve(file.getFileName()));
            Files.setPosixFilePermissions(copy, PosixFilePermissions.fromString("rw-------"));
        }
        Path records = Files.createDirectories(home.records().resolve("restore"));
        PostgresServer server = PostgresServer.prepare(home, records, Ports.free(), _ -> {});
        Child process = server.start(_ -> {});
        try {
            ServiceDatabases.prepare(server.admin(), home.secrets(), "");
            for (Service service : Service.keepingData()) {
                try (Connection database = connect(stack, server.admin().shown(), service)) {
                    DatabaseDump.restore(database, Files.readAllLines(dump(release, service)));
                }
            }
        } finally {
            process.signal();
            process.awaitEnd();
        }
    }

    /// Without the files that only coordinate running processes.
    private static List<Path> lastingFiles(Path home) throws IOException {
        try (Stream<Path> files = Files.list(home)) {
            return files.filter(Files::isRegularFile)
                    .filter(file -> !file.getFileName().toString().matches("state\\.json|.*lock"))
                    .toList();
        }
    }

    private static Path dump(Release release, Service service) {
        return release.file("database/" + service.module() + ".sql");
    }

    private static Connection connect(Cli stack, String address, Service service) throws IOException, SQLException {
        String password = Json.parse(Files.readString(stack.home().resolve("secrets.json")))
                .path("postgres")
                .asText();
        return DriverManager.getConnection(
                "jdbc:postgresql://" + address + "/" + service.database(), "postgres", password);
    }
}
