package io.hotfleet.benchmarks.live;

import io.hotfleet.stack.Failure;
import io.hotfleet.stack.postgres.PostgresServer;
import io.hotfleet.stack.supervisor.StackLease;
import io.hotfleet.stack.supervisor.StackStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;

/// The database behind patch-service: what it has written, what it has spent, and what it holds.
final class Postgres {
    private static final int CHILDREN_TIME = 15;

    private final Map<String, String> settings;
    private final StackLease lease;

    /// @param settings environment with which a service reaches it
    Postgres(Map<String, String> settings, StackLease lease) {
        this.settings = settings;
        this.lease = lease;
    }

    Connection connect() throws SQLException {
        return DriverManager.getConnection(
                "jdbc:postgresql://%s:%s,%s/%s?targetServerType=primary"
                        .formatted(
                                settings.get("HOTFLEET_DB_HOST"),
                                settings.get("HOTFLEET_DB_PORT"),
                                settings.getOrDefault("HOTFLEET_DB_STANDBYS", ""),
                                settings.get("HOTFLEET_DB_NAME")),
                settings.get("HOTFLEET_DB_USER"),
                settings.get("HOTFLEET_DB_PASSWORD"));
    }

    /// Bytes of write-ahead log since the database was made.
    long walBytes() {
        return number("select (pg_current_wal_insert_lsn() - '0/0')::bigint");
    }

    /// The one number that a query answers.
    long number(String sql, Object... parameters) {
        try (Connection connection = connect()) {
            return number(connection, sql, parameters);
        } catch (SQLException e) {
            throw unavailable(e);
        }
    }

    /// The same for a caller that polls, because a new connection costs the server more than most queries.
    static long number(Connection connection, String sql, Object... parameters) {
        try (PreparedStatement query = connection.prepareStatement(sql)) {
            for (int i = 0; i < parameters.length; i++) {
                query.setObject(i + 1, parameters[i]);
            }
            try (ResultSet row = query.executeQuery()) {
                row.next();
                return row.getLong(1);
            }
        } catch (SQLException e) {
            throw unavailable(e);
        }
    }

    static Failure unavailable(SQLException cause) {
        return Failure.of("the database is unavailable: " + cause.getMessage(), cause);
    }

    long pid() {
        return lease.status().members().stream()
                .filter(member -> member.name().equals(PostgresServer.NAME))
                .mapToLong(StackStatus.Member::pid)
                .findFirst()
                .orElseThrow();
    }

    /// Processor time of the server and of all its sessions.
    Duration processorTime() {
        return ProcessHandle.of(pid()).stream()
                .flatMap(server -> Stream.concat(Stream.of(server), server.descendants()))
                .map(Postgres::processorTime)
                .reduce(ended(), Duration::plus);
    }

    /// Of those that have ended, which the system adds to their parent's, in hundredths of a second.
    private Duration ended() {
        try {
            String[] fields =
                    Files.readString(Path.of("/proc/" + pid() + "/stat")).split(" ");
            return Duration.ofMillis(
                    10 * (Long.parseLong(fields[CHILDREN_TIME]) + Long.parseLong(fields[CHILDREN_TIME + 1])));
        } catch (IOException e) {
            throw Failure.of("the database has stopped", e);
        }
    }

    static Duration processorTime(ProcessHandle process) {
        return process.info().totalCpuDuration().orElse(Duration.ZERO);
    }
}
