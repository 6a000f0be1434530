package io.hotfleet.patch.planner.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.patch.testing.Api;
import io.hotfleet.patch.testing.EarlierSchema;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.io.IOException;
import java.sql.SQLException;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Test;

/// The migration V1550. SimilarGroupsTest applies tables to its result.
@QuarkusTest
class GroupNamesMigrationTest {
    private static final String ROWS = """
            set constraints all immediate;
            insert into fleet (id, definition, started, clock)
            values ('pools', '{"policy": {"tables": {"columns": ["pool=Pool"], "found": {"leftOut": ["old"]}}}}', 0, 0),
                   ('plain', '{"policy": {"tables": {"columns": ["pool=Pool"]}}}', 0, 0),
                   ('of-files', '{"policy": {}}', 0, 0);
            insert into machine_group (fleet, name, kind, machines)
            values (1, 'pool.Shop-A-', 'general', '{alder,elm}'), (1, 'names.kel-app', 'general', '{kel-app1,kel-app2}'),
                   (2, 'pool.front', 'general', '{a,b}'), (2, 'partners.fs-1_fs-2', 'general', '{fs-1,fs-2}'),
                   (3, 'pool.by-hand', 'general', '{a,b}');
            """;

    @Inject
    Flyway flyway;

    @Test
    void groupsOfTablesOwnTheirAmbiguousNames() throws SQLException, IOException {
        try (EarlierSchema schema = new EarlierSchema(flyway)) {
            schema.migrateBelow("1550");
            schema.execute(ROWS);

            schema.migrateBelow("1551");

            assertThat(schema.rows("id", "fleet where edited is not null")).containsExactly("pools");
            assertThat(Api.tree(schema.rows("edited::jsonb #> '{policy,tables}'", "fleet where id = 'pools'")
                            .getFirst()))
                    .isEqualTo(Api.tree("""
                            {"columns": ["pool=Pool"], "found": {"leftOut": ["old"],
                             "owners": {"pool.shop-a-": {"source": "", "machines": ["alder", "elm"]}}}}"""));
        }
    }
}
