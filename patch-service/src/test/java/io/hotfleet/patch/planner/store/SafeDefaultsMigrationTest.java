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

/// The migration V1506. StoredDataTest runs it on the recorded releases.
@QuarkusTest
class SafeDefaultsMigrationTest {
    private static final String ONE_RING =
            "\"rings\": [{\"name\": \"all\", \"sharePercent\": 100.0, \"soakMinutes\": 0}]";
    private static final String ROWS = """
            set constraints all immediate;
            insert into fleet (id, definition, edited, started, clock)
            values ('omitted', '{"policy": {"clusterSoakMinutes": 0, @}}', null, 0, 0),
                   ('stated', '{"policy": {"clusterSoakMinutes": 0, @, "otherUpdates": "install"}}', null, 0, 0),
                   ('edited', '{"policy": {"clusterSoakMinutes": 60, "rings": [{"sharePercent": 10}, {"sharePercent": 100}]}}',
                    '{"policy": {"clusterSoakMinutes": 0, @}}', 0, 0),
                   ('external', '{"heartbeatSeconds": 300, "policy": {"installer": "external", "clusterSoakMinutes": 0, @}}', null, 0, 0);
            insert into live_fleet (fleet, real_ms, fleet_ms, factor, heartbeat_seconds, declared_policy)
            values (1, 0, 0, 1, null, null), (2, 0, 0, 1, 300, '{"clusterSoakMinutes": 0, @}'), (3, 0, 0, 1, 300, null), (4, 0, 0, 1, 300, '{}');
            insert into applied_values values (4, '{"policy clusterSoak": 48, "policy whenLate": 1, "window a": 2}');
            insert into rollout (fleet, rollout, product, month, appeared, state, started, changed, version, accepted, opened)
            select fleet, 'october', 'server', '2026-10', 0, 'RUNNING', 0, 0, 1, '{}', '{0}' from fleet;
            insert into cluster (fleet, unit, name, witness, witness_host, roles, nodes, fingerprint)
            values (1, 1, 'a', 'none', null, '{}', '{}', ''), (1, 2, 'b', 'file-share', null, '{}', '{}', ''),
                   (1, 3, 'c', 'file-share', 'fs', '{}', '{}', '');
            """.replace("@", ONE_RING);

    @Inject
    Flyway flyway;

    @Test
    void omittedValuesGetTheDefaultsAndStatedOnesStay() throws SQLException, IOException {
        try (EarlierSchema schema = new EarlierSchema(flyway)) {
            schema.migrateBelow("1506");
            schema.execute(ROWS);

            schema.migrateBelow("1507");

            assertThat(schema.rows(
                            "id, policy ->> 'clusterSoakMinutes', policy #>> '{rings,0,name}', policy ->> 'otherUpdates'",
                            "(select id, edited::jsonb -> 'policy' as policy from fleet) f"))
                    .containsExactlyInAnyOrder(
                            "omitted report", "stated 0 all install", "edited 0 all report", "external report");
            assertThat(schema.rows("fleet", "rollout where 'ONE_RING' = any (clearance)"))
                    .containsExactlyInAnyOrder("1", "4");
            assertThat(schema.rows("name", "cluster where witness_source = 'ASSUMED'"))
                    .containsExactlyInAnyOrder("a", "b");
            assertThat(schema.rows("fleet", "live_fleet where heartbeat_seconds is null"))
                    .containsExactlyInAnyOrder("1", "4");
            assertThat(Api.tree(schema.rows("checksums", "applied_values").getFirst()))
                    .isEqualTo(
                            Api.tree("{\"window a\": 2, \"policy otherUpdates\": %d}".formatted("REPORT".hashCode())));
            assertThat(schema.rows("upgrade_notes", "live_fleet where fleet = 1"))
                    .containsExactly("{PILOTS,CLUSTER_SOAK,GATE,FINDINGS,OTHER_UPDATES,WITNESS,HEARTBEATS}");
        }
    }
}
