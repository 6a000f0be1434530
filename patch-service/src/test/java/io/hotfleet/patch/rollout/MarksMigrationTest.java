package io.hotfleet.patch.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.patch.testing.EarlierSchema;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.sql.SQLException;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Test;

/// Migration V200 on rows as the version before it stored them, in a schema that is rolled back.
@QuarkusTest
class MarksMigrationTest {
    @Inject
    Flyway flyway;

    @Test
    void whatEarlierVersionsKnewAboutMachinesIsKept() throws Exception {
        try (EarlierSchema schema = new EarlierSchema(flyway)) {
            schema.migrateBelow("200");
            schema.execute(EarlierSchema.resource("/rows-before-v200.sql"));

            schema.migrateBelow("201");

            check(schema);
        }
    }

    private static void check(EarlierSchema schema) throws SQLException {
        assertThat(schema.rows("name, installed_at, marks", "node join machine using (fleet, machine)"))
                .containsExactlyInAnyOrder(
                        "healthy 1000",
                        "accepted 1000 UNEXPLAINED_RESTART 1100 true KB2\nACCEPTED 1500 false february",
                        "crashed 1000 UNEXPLAINED_RESTART 1200 true KB2",
                        "crashed-late 1000 UNEXPLAINED_RESTART 11081 false KB2",
                        "removed 0 REMOVED 1300 true KB2",
                        "reinstalled 1400",
                        "down 1000 DOWN 19999 false KB2",
                        "never-seen 0");
        assertThat(schema.rows("rollout, reopened", "rollout")).containsExactlyInAnyOrder("january 700", "february 0");
        assertThat(schema.rows("machine, seen_ms", "heartbeat")).containsExactlyInAnyOrder("1 9000", "8 0");
        assertThat(schema.rows("ring, kept_ring", "unit")).containsOnly("0 0", "1 1");
    }
}
