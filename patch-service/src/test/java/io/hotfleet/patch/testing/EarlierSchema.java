package io.hotfleet.patch.testing;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.MigrationInfo;

/// An empty schema in which a test runs migrations step by step. Closing it rolls everything back.
public final class EarlierSchema implements AutoCloseable {
    private final List<MigrationInfo> migrations;
    private final Connection connection;
    private String reached = "0";

    public EarlierSchema(Flyway flyway) throws SQLException {
        // Read first, because the pool has one connection.
        this.migrations = List.of(flyway.info().applied());
        this.connection = flyway.getConfiguration().getDataSource().getConnection();
        connection.setAutoCommit(false);
        execute("create schema earlier; set local search_path = earlier");
    }

    public void migrateBelow(String version) throws SQLException, IOException {
        for (MigrationInfo migration : migrations) {
            String script = migration.getScript();
            if (migration.isVersioned()
                    && migration.getVersion().isAtLeast(reached)
                    && !migration.getVersion().isAtLeast(version)
                    && script.endsWith(".sql")) {
                execute(resource("/db/migration/" + script.substring(script.lastIndexOf('/') + 1)));
            }
        }
        reached = version;
    }

    public static String resource(String name) throws IOException {
        try (InputStream script = EarlierSchema.class.getResourceAsStream(name)) {
            return new String(script.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    public void execute(String statements) throws SQLException {
        try (Statement sql = connection.createStatement()) {
            sql.execute(statements);
        }
    }

    /// Each row's values that are not null, separated by spaces.
    public List<String> rows(String columns, String from) throws SQLException {
        List<String> rows = new ArrayList<>();
        try (Statement sql = connection.createStatement();
                ResultSet result = sql.executeQuery("select concat_ws(' ', %s) from %s".formatted(columns, from))) {
            while (result.next()) {
                rows.add(result.getString(1));
            }
        }
        return rows;
    }

    @Override
    public void close() throws SQLException {
        try (connection) {
            connection.rollback();
        }
    }
}
