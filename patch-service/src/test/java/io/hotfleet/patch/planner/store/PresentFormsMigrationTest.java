package io.hotfleet.patch.planner.store;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.patch.testing.Api;
import io.hotfleet.patch.testing.EarlierSchema;
import io.hotfleet.planner.cluster.Outage;
import io.hotfleet.planner.cluster.OutageFigures;
import io.hotfleet.planner.cluster.OutageLog;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Test;

/// The migrations V1500 to V1505. StoredDataTest runs them on the recorded releases.
@QuarkusTest
class PresentFormsMigrationTest {
    /// The text of which the releases before 0.7.0 stored the checksum.
    private static final String RINGS =
            "[Ring[name=test, sharePercent=5.0, soakMinutes=60, machines=[], roles=[], assigned=[a], perRole=1,"
                    + " batchPercent=null, batchSoakMinutes=null], Ring[name=broad, sharePercent=100.0, soakMinutes=0,"
                    + " machines=[], roles=[], assigned=null, perRole=null, batchPercent=null, batchSoakMinutes=null]]";

    @Inject
    Flyway flyway;

    @Test
    void earlierFormsAreConverted() throws SQLException, IOException {
        try (EarlierSchema schema = new EarlierSchema(flyway)) {
            schema.migrateBelow("1500");
            schema.execute(EarlierSchema.resource("/rows-before-v1500.sql")
                    .replace("${rings}", Integer.toString(RINGS.hashCode())));

            schema.migrateBelow("1506");

            assertSteppedFleetIsPausedAndLeftoverIsGone(schema);
            assertThat(schema.rows("opened, paused_reason", "rollout join live_fleet using (fleet)"))
                    .singleElement()
                    .asString()
                    .startsWith("{10} Rollout january is halted");
            assertOutageTotalsContinue(schema);
            assertAppliedValuesAreComplete(schema);
            assertThat(schema.rows("seq, code, cause", "history where fleet = 1"))
                    .containsExactlyInAnyOrder("1 PRESENT", "2 CLUSTER_NOT_READY", "3 STOP_ERROR", "4");
            assertThat(schema.rows("edited::jsonb #>> '{policy,pilotRoles}'", "fleet where fleet = 1"))
                    .containsExactly("declared");
        }
    }

    private static void assertSteppedFleetIsPausedAndLeftoverIsGone(EarlierSchema schema) throws SQLException {
        assertThat(schema.rows("id, paused_by, factor", "fleet left join live_fleet using (fleet)"))
                .containsExactlyInAnyOrder("live upgrade 1", "stepped upgrade 0");
        assertThat(Api.tree(schema.rows("definition", "fleet where fleet = 2").getFirst()))
                .isEqualTo(Api.tree("""
                        {"strategy": "HOTPATCH", "clock": {"at": "2025-01-01T01:00:00Z", "factor": 0.0}}"""));
        assertThat(schema.rows("distinct_fleet", "(select distinct fleet from history) h (distinct_fleet)"))
                .containsExactlyInAnyOrder("1", "2");
        assertThat(schema.rows("machines, restarts", "node_tally where fleet = 2"))
                .containsExactly("1 2");
    }

    private static void assertOutageTotalsContinue(EarlierSchema schema) throws SQLException {
        OutageLog log =
                OutageColumn.read(schema.rows("outages", "cluster_state").getFirst(), OutageLog.class);

        OutageFigures later = log.ended(Outage.Part.MACHINE, "a", 530)
                .plus(Outage.ofMachine("b", 600, 605, false))
                .figures();

        assertThat(log.figures())
                .usingRecursiveComparison()
                .ignoringFields("losses")
                .isEqualTo(new OutageFigures(3, 0, 2, 70, 500, List.of()));
        assertThat(later)
                .usingRecursiveComparison()
                .ignoringFields("losses")
                .isEqualTo(new OutageFigures(4, 0, 2, 105, Minutes.NEVER, List.of()));
        assertThat(schema.rows("outages::jsonb -> 'needed'", "machine_group")).containsExactly("1");
    }

    private static void assertAppliedValuesAreComplete(EarlierSchema schema) throws SQLException {
        JsonNode checksums = Api.tree(schema.rows("checksums", "applied_values").getFirst());

        assertThat(checksums.path("runsOn gäst").asInt()).isEqualTo("esx-1".hashCode());
        assertThat(checksums.path("cluster b").asInt()).isEqualTo("sql".hashCode());
        assertThat(checksums.path("ring a").asInt()).isEqualTo("test".hashCode());
        assertThat(checksums.path("policy rings").asInt())
                .isEqualTo(RINGS.replace("assigned=[a]", "assigned=null").hashCode());
    }
}
