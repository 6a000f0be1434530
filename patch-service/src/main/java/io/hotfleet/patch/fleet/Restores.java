package io.hotfleet.patch.fleet;

import io.hotfleet.patch.planner.store.HoldTables;
import io.hotfleet.planner.action.Restore;
import io.hotfleet.postgres.Database;
import io.hotfleet.postgres.Sql;
import io.hotfleet.postgres.Transaction;
import io.hotfleet.rest.FleetId;
import io.quarkus.logging.Log;
import io.quarkus.runtime.StartupEvent;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Notices that the database was restored from a backup, and pauses the live fleets ([Restore]).
///
/// Simulated fleets go on: their nodes are stored in the same backup, so nothing has happened to them since.
@NullMarked
@Singleton
public final class Restores {
    /// A second instance waits here until the first has committed.
    private static final String RECORD = "insert into restore (id, noticed) values ($1, $2) on conflict do nothing";

    private static final String MARK = "select mark::text from restore order by noticed desc limit 1";
    private static final String REAL_FLEETS =
            "select f.id from fleet f join live_fleet l using (fleet) where not l.simulated order by f.fleet";

    private final Database database;
    private final Fleets fleets;
    private final Clock clock;
    private volatile @Nullable String mark;

    Restores(Database database, Fleets fleets, Clock clock) {
        this.database = database;
        this.fleets = fleets;
        this.clock = clock;
    }

    /// Runs before the scheduler starts and before the HTTP port opens. If it fails, the service does not start.
    void start(@Observes @Priority(0) StartupEvent event, RestoreConfig config) {
        config.id().ifPresentOrElse(this::notice, this::readMark);
    }

    /// Does nothing for an id that the database has recorded.
    public void notice(String id) {
        Instant now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
        List<FleetId> paused = database.byScans(transaction ->
                transaction.rows(RECORD, id, Sql.time(now)).rowCount() == 0 ? List.of() : pause(transaction, now));
        paused.forEach(fleet ->
                Log.warnf("Fleet %s was restored from a backup, and stays paused until an operator resumes it", fleet));
        readMark();
    }

    /// Identifies the latest restore to agents; null if there was none.
    @Nullable
    String mark() {
        return mark;
    }

    private List<FleetId> pause(Transaction transaction, Instant now) {
        List<FleetId> ids = transaction.list(REAL_FLEETS, row -> new FleetId(row.getString(0)));
        for (FleetId id : ids) {
            FleetRow row = fleets.lock(transaction, id);
            long minute = LiveFleetTables.read(transaction, row.number()).minute(now, row.clock());
            new Restore(new HoldTables(transaction, row.number()), minute).begin(now);
        }
        return ids;
    }

    public void readMark() {
        mark = database.snapshot(transaction -> transaction.list(MARK, row -> row.getString(0))).stream()
                .findFirst()
                .orElse(null);
    }
}
