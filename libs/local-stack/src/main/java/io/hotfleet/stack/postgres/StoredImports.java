package io.hotfleet.stack.postgres;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.inventory.vendor.VendorFiles;
import io.hotfleet.stack.Failure;
import io.hotfleet.stack.Service;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.jspecify.annotations.NullMarked;

/// Reads the imported vendor data from a service's database, whichever release of Hotfleet last migrated it.
@NullMarked
public final class StoredImports {
    private static final String NO_SUCH_DATABASE = "3D000";
    private static final String NO_SUCH_TABLE = "42P01";

    private static final String SCHEMA =
            "select to_regclass('imported_vendor_data') is not null, to_regclass('release') is not null";
    private static final String IMPORTS =
            "select section, content::text from imported_vendor_data order by section, key";

    /// Before the view existed, only releases could be imported. The oldest schema has no column `channels`.
    private static final String EARLIER_IMPORTS = """
            select 'releases', jsonb_build_array(
                to_jsonb(r) - array['imported', 'version', 'release_date'] || jsonb_build_object(
                    'releaseDate', release_date, 'channels', string_to_array(to_jsonb(r) ->> 'channels', ' ')))::text
            from release r where imported order by product, kb""";

    private StoredImports() {}

    /// Whether the database of patch-service holds imported hotpatch packages.
    ///
    /// @throws Failure if the server is unavailable
    public static boolean hasPackages(DatabaseAddress server) {
        try (Connection connection = server.connect(Service.PATCH.database());
                Statement statement = connection.createStatement();
                ResultSet found =
                        statement.executeQuery("select 1 from package where imported and not replaced limit 1")) {
            return found.next();
        } catch (SQLException e) {
            if (NO_SUCH_DATABASE.equals(e.getSQLState()) || NO_SUCH_TABLE.equals(e.getSQLState())) {
                return false;
            }
            throw Failure.of("cannot read the imported packages from PostgreSQL on " + server.shown(), e);
        }
    }

    /// @return the content of a vendor data file; empty if the service has never run
    /// @throws Failure if the server is unavailable
    public static JsonNode read(DatabaseAddress server, Service service) {
        ObjectNode document = JsonNodeFactory.instance.objectNode();
        try (Connection connection = server.connect(service.database());
                Statement statement = connection.createStatement()) {
            boolean current;
            try (ResultSet schema = statement.executeQuery(SCHEMA)) {
                schema.next();
                current = schema.getBoolean(1);
                if (!current && !schema.getBoolean(2)) {
                    return document;
                }
            }
            try (ResultSet entries = statement.executeQuery(current ? IMPORTS : EARLIER_IMPORTS)) {
                while (entries.next()) {
                    document.withArrayProperty(entries.getString(1))
                            .addAll((ArrayNode) VendorFiles.parse(entries.getString(2)));
                }
            }
            return document;
        } catch (SQLException e) {
            if (NO_SUCH_DATABASE.equals(e.getSQLState())) {
                return document;
            }
            throw Failure.of("cannot read the imported vendor data from PostgreSQL on " + server.shown(), e);
        }
    }
}
