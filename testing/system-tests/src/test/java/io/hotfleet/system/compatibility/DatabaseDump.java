package io.hotfleet.system.compatibility;

import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyManager;

/// A database as SQL text in the format that `psql` reads; the bundled PostgreSQL has neither that nor `pg_dump`. The
/// schema is the release's own migrations in the order in which it applied them, followed by the rows and sequences.
final class DatabaseDump {
    private static final String END_OF_ROWS = "\\.";
    private static final String HISTORY_TABLE = """
            select 'create table flyway_schema_history ('
              || string_agg(format('%I %s', attname, format_type(atttypid, atttypmod))
                || case when attnotnull then ' not null' else '' end
                || coalesce(' default ' || pg_get_expr(adbin, adrelid), ''), ', ' order by attnum)
              || ', primary key (installed_rank));'
            from pg_attribute left join pg_attrdef on adrelid = attrelid and adnum = attnum
            where attrelid = 'flyway_schema_history'::regclass and attnum > 0""";
    /// Java migrations only write rows.
    private static final String SCRIPTS =
            "select script from flyway_schema_history where type = 'SQL' order by installed_rank";

    private static final String TABLES =
            "select quote_ident(tablename) from pg_tables where schemaname = 'public' order by 1";
    private static final String SEQUENCES = """
            select format('select setval(%L, %s);', sequencename, last_value) from pg_sequences
            where schemaname = 'public' and last_value is not null order by 1""";

    /// The made-up packages of all hotpatches take 4 MB. Only the one that a stored command names is kept;
    /// patch-service generates missing ones.
    private static final Map<String, String> ROW_FILTERS = Map.of("package", "where imported or kb = 'KB5052105'");

    private DatabaseDump() {}

    /// @param database a superuser's connection to a database that has the same name as its owner
    static String of(Connection database, Checkout checkout, String service) throws SQLException, IOException {
        database.setAutoCommit(false);
        database.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
        List<String> dump = new ArrayList<>();
        dump.add("-- Test data. The keys in this file protect nothing.");
        dump.add("set role " + database.getCatalog() + ";");
        dump.addAll(column(database, HISTORY_TABLE));
        for (String script : column(database, SCRIPTS)) {
            // a service's own, else a library's
            Path file = checkout.find(".*/db/migration/" + script.replaceFirst(".*/", "")).stream()
                    .min(Comparator.comparing(path -> !path.toString().contains("/" + service + "/src/")))
                    .orElseThrow();
            dump.add("-- " + file.getFileName() + "\n" + Files.readString(file) + ";");
        }
        List<String> tables = column(database, TABLES);
        dump.add("reset role;\n-- no trigger fires, and the order of tables does not matter");
        dump.add("set session_replication_role = replica;\ntruncate " + String.join(", ", tables) + ";");
        for (String table : tables) {
            String columns = storedColumns(database, table);
            String query = "select %s from %s %s".formatted(columns, table, ROW_FILTERS.getOrDefault(table, ""));
            StringWriter rows = new StringWriter();
            if (copy(database).copyOut("copy (" + query + ") to stdout", rows) > 0) {
                dump.add("COPY " + table + " (" + columns + ") FROM stdin;\n" + rows + END_OF_ROWS);
            }
        }
        dump.addAll(column(database, SEQUENCES));
        return String.join("\n", dump) + "\n";
    }

    /// @param database a superuser's connection to an empty database
    static void restore(Connection database, List<String> dump) throws SQLException, IOException {
        database.setAutoCommit(false);
        StringBuilder statements = new StringBuilder();
        for (Iterator<String> lines = dump.iterator(); lines.hasNext(); ) {
            String line = lines.next();
            if (!line.startsWith("COPY ")) {
                statements.append(line).append('\n');
                continue;
            }
            execute(database, statements);
            StringBuilder rows = new StringBuilder();
            for (String row = lines.next(); !row.equals(END_OF_ROWS); row = lines.next()) {
                rows.append(row).append('\n');
            }
            copy(database).copyIn(line, new StringReader(rows.toString()));
        }
        execute(database, statements);
        database.commit();
    }

    private static String storedColumns(Connection database, String table) throws SQLException {
        String query = """
                select string_agg(quote_ident(attname), ', ' order by attnum) from pg_attribute
                where attrelid = '%s'::regclass and attnum > 0 and not attisdropped and attgenerated = ''""".formatted(table);
        return column(database, query).getFirst();
    }

    private static void execute(Connection database, StringBuilder statements) throws SQLException {
        try (Statement statement = database.createStatement()) {
            statement.setEscapeProcessing(false);
            statement.execute(statements.toString());
        }
        statements.setLength(0);
    }

    private static CopyManager copy(Connection database) throws SQLException {
        return database.unwrap(PGConnection.class).getCopyAPI();
    }

    private static List<String> column(Connection database, String query) throws SQLException {
        try (Statement statement = database.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            List<String> values = new ArrayList<>();
            while (rows.next()) {
                values.add(rows.getString(1));
            }
            return values;
        }
    }
}
