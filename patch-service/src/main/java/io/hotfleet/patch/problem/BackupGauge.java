package io.hotfleet.patch.problem;

import io.hotfleet.planner.problem.ProblemKind;
import io.hotfleet.postgres.Database;
import io.hotfleet.rest.Periodic;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/// Shows the problem of a failed backup to Prometheus, also while there is no fleet. A scrape does not wait for the
/// database.
@NullMarked
@Singleton
final class BackupGauge {
    private final ServerProblems problems;
    private final Database database;
    private final Periodic looks = new Periodic("backup-gauge", Duration.ofMinutes(1));
    private volatile boolean failed;

    BackupGauge(ServerProblems problems, Database database) {
        this.problems = problems;
        this.database = database;
    }

    void start(@Observes StartupEvent event, MonitoringConfig config, MeterRegistry metrics) {
        Gauge.builder("hotfleet_backup_failed", this, self -> self.failed ? 1 : 0)
                .description("1 while the scheduled backup of the included database has failed or is overdue")
                .register(metrics);
        if (config.dailyBackup() || config.problemsFile().isPresent()) {
            looks.start(() -> {
                failed = database.snapshotByKeys(problems::current).stream()
                        .anyMatch(problem -> problem.kind() == ProblemKind.BACKUP_FAILED);
                return false;
            });
        }
    }

    void stop(@Observes ShutdownEvent event) {
        looks.stop();
    }
}
