package io.hotfleet.patch.step;

import io.hotfleet.patch.leadership.Leadership;
import io.hotfleet.patch.leadership.Terms;
import io.hotfleet.postgres.Database;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.time.Duration;

/// Deletes closed steps while this instance leads. One that is owed is never deleted.
@Singleton
public final class StepCleaner {
    private static final Duration EVERY = Duration.ofHours(1);
    private static final int ROWS_MAX = 20_000;

    /// Those of delivered commands outlast a year of monthly reports.
    private static final Duration DELIVERED_KEPT = Duration.ofDays(400);

    /// A dead script leaves one of the others in every hour of a machine's window.
    private static final Duration OTHERS_KEPT = Duration.ofDays(7);

    private static final String CLEAN = """
            delete from step_run where ctid = any (array(
              select s.ctid from step_run s join fleet f using (fleet)
              where s.state = 'CLOSED'
                and coalesce(s.after_at, s.offered) < f.clock - case when s.delivered = 0 then $2::int else $1::int end
              limit $3 for update of s skip locked))""";

    private final Database database;
    private final Terms terms;

    StepCleaner(Database database, Terms terms) {
        this.database = database;
        this.terms = terms;
    }

    void start(@Observes StartupEvent event, Leadership leadership) {
        leadership.repeat("step-cleaner", EVERY, this::clean);
    }

    /// Returns whether more may be left.
    public boolean clean(long term) {
        return database.inTransaction(sql -> {
            terms.fence(sql, term);
            int deleted = sql.rows(CLEAN, (int) DELIVERED_KEPT.toMinutes(), (int) OTHERS_KEPT.toMinutes(), ROWS_MAX)
                    .rowCount();
            return deleted == ROWS_MAX;
        });
    }
}
