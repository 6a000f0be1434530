package io.hotfleet.patch.problem;

import static org.assertj.core.api.Assertions.assertThat;

import io.hotfleet.planner.problem.Problem;
import io.hotfleet.postgres.Database;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.inject.Inject;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@QuarkusTest
class DailyBackupTest {
    private static final String AGE = """
            update daily_backup
            set created = now() - make_interval(hours => $1), newest = now() - make_interval(hours => $2)""";

    @Inject
    Database database;

    @ParameterizedTest
    @CsvSource({"1, , false", "3, , true", "100, 25, false", "100, 27, true", "0, 27, true"})
    void backupIsOverdueTwoHoursAfterItWasDue(int installedHoursAgo, Integer backupHoursAgo, boolean isOverdue) {
        Optional<Problem> problem = database.inTransaction(sql -> {
            sql.rows(AGE, installedHoursAgo, backupHoursAgo);
            return DailyBackup.problem(sql);
        });

        assertThat(problem.isPresent()).isEqualTo(isOverdue);
    }
}
