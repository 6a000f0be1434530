package io.hotfleet.patch.problem;

import io.hotfleet.domain.message.ProblemText;
import io.hotfleet.planner.problem.Problem;
import io.hotfleet.planner.problem.ProblemKind;
import io.hotfleet.postgres.Transaction;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/// Notices that the backup pod on Kubernetes has missed a day. That pod only records its successes, so this also covers
/// a pod that hangs, cannot start or cannot reach the database.
@NullMarked
final class DailyBackup {
    /// Each backup may take two hours. The database's clock is used, because it has set `created`.
    private static final String OVERDUE = """
            select 1 from daily_backup
            where coalesce(newest + interval '24 hours', created) + interval '2 hours' < now()""";

    private DailyBackup() {}

    static Optional<Problem> problem(Transaction sql) {
        return sql.first(
                OVERDUE,
                _ -> Problem.of(
                        ProblemKind.BACKUP_FAILED,
                        "",
                        ProblemText.CAUSE_BACKUP_OVERDUE.of(),
                        ProblemText.DO_CHECK_BACKUP_POD.of()));
    }
}
