package io.hotfleet.patch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.hotfleet.postgres.Statements;
import io.quarkus.runtime.configuration.ConfigurationException;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import org.eclipse.microprofile.config.ConfigProvider;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Repeats what the service does at startup, on a database that a later version has migrated.
@QuarkusTest
class NewerDatabaseTest {
    @Inject
    Flyway flyway;

    @Inject
    Statements sql;

    @AfterEach
    void undo() {
        sql.query("delete from flyway_schema_history where version = '9999'");
    }

    @Test
    void everyStartClaimsTheDatabaseForThisRelease() {
        String own = ConfigProvider.getConfig().getValue("quarkus.application.version", String.class);
        sql.query("update database_release set release = '0.1.0'");

        assertThat(flyway.migrate().success).isTrue();

        assertThat(sql.query("select release from database_release")
                        .iterator()
                        .next()
                        .getString(0))
                .isEqualTo(own);
    }

    @Test
    void isRefusedWithOneMessage() {
        assertThat(flyway.migrate().success).isTrue();
        sql.query("""
                insert into flyway_schema_history (installed_rank, version, description, type, script, checksum,
                  installed_by, execution_time, success)
                values (9999, '9999', 'later', 'SQL', 'V9999__later.sql', 1, 'test', 0, true)""");

        assertThatThrownBy(flyway::migrate)
                .rootCause()
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContainingAll("newer version of Hotfleet", "migration 9999,", "restore a backup");
    }
}
