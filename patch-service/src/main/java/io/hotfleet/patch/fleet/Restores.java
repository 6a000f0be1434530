package io.hotfleet.patch.fleet;

import io.hotfleet.patch.planner.store.HoldTables;
import io.hotfleet.planner.action.Restore;
import io.hotfleet.postgres.Database;
import io.hotfleet.postgres.Sql;
import io.hotfleet.postgres.Transaction;
import io.hotfleet.postgres.audit.AuditTarget;
import io.hotfleet.postgres.audit.AuditTrail;
import io.hotfleet.postgres.audit.AuditedRequest;
import io.hotfleet.rest.FleetId;
import io.quarkus.logging.Log;
import io.quarkus.runtime.StartupEvent;
import io.quarkus.virtual.threads.VirtualThreads;
import io.vertx.sqlclient.Row;
import jakarta.annotation.Priority;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Notices that the database was restored from a backup, and pauses the live fleets ([Restore]).
///
/// The administrator announces a restore with a new id, which pauses every real fleet. Otherwise an agent shows it, by
/// naming a command that the database has not issued. That pauses only the agent's own fleet, because a machine must
/// have no effect on another fleet.
///
/// Simulated fleets go on: their nodes are stored in the same backup, so nothing has happened to them since.
@NullMarked
@Singleton
public final class Restores {
    /// A second instance waits here until the first has committed.
    private static final String RECORD = "insert into restore (id, noticed) values ($1, $2) on conflict do nothing";

    private static final String POSITION = """
            select f.cursor, l.lost_until, l.simulated from fleet f join live_fleet l using (fleet) where f.id = $1""";

    private static final String AUDIT_KIND = "restore";

    /// The database may be restored while this instance runs, and another instance may notice that first.
    private static final Duration REREAD_AFTER = Duration.ofSeconds(10);

    private final Database database;
    private final Fleets fleets;
    private final AuditTrail trail;
    private final Clock clock;
    private final ExecutorService threads;
    private final Map<FleetId, Position> positions = new ConcurrentHashMap<>();

    /// @param lastCommand the highest id that is known not to be lost
    /// @param mark identifies the fleet's latest restore to agents; null if there was none
    record Position(long lastCommand, @Nullable String mark, long readNanos) {}

    Restores(Database database, Fleets fleets, AuditTrail trail, Clock clock, @VirtualThreads ExecutorService threads) {
        this.database = database;
        this.fleets = fleets;
        this.trail = trail;
        this.clock = clock;
        this.threads = threads;
    }

    /// Runs before the scheduler starts and before the HTTP port opens. If it fails, the service does not start.
    void start(@Observes @Priority(0) StartupEvent event, RestoreConfig config) {
        config.id().ifPresent(this::notice);
    }

    /// Does nothing for an id that the database has recorded.
    public void notice(String id) {
        Instant now = now();
        List<FleetId> paused = database.byScans(transaction -> {
            if (transaction.rows(RECORD, id, Sql.time(now)).rowCount() == 0) {
                return List.of();
            }
            List<FleetId> real = LiveFleetTables.realFleets(transaction);
            real.forEach(fleet -> pause(transaction, fleets.lock(transaction, fleet), now));
            AuditedRequest restore = request("start after a restore with the id " + id, now);
            trail.note(transaction, restore, new AuditTarget(AUDIT_KIND, null, List.of()));
            real.forEach(fleet -> audit(transaction, restore, fleet));
            return real;
        });
        positions.clear();
        paused.forEach(fleet ->
                Log.warnf("Fleet %s was restored from a backup, and stays paused until an operator resumes it", fleet));
    }

    /// The fleet's position without waiting for the database; empty if the caller has to [#check].
    ///
    /// @param seen the id of the last command that the agent has received; 0 if it states none
    Optional<Position> known(FleetId fleet, long seen) {
        Position position = positions.get(fleet);
        if (position == null || isAhead(seen, position)) {
            return Optional.empty();
        }
        long now = System.nanoTime();
        if (now - position.readNanos() > REREAD_AFTER.toNanos()
                && positions.replace(fleet, position, new Position(position.lastCommand(), position.mark(), now))) {
            threads.execute(() -> checkOrLog(fleet, seen));
        }
        return Optional.of(position);
    }

    /// Pauses the fleet if the agent knows a command that the database does not. Blocks.
    Position check(FleetId fleet, long seen) {
        Position position = database.snapshotByKeys(transaction -> read(transaction, fleet));
        if (isAhead(seen, position)) {
            position = fleets.inTurn(
                    fleet, () -> database.byScans(transaction -> pauseIfBehind(transaction, fleet, seen)));
        }
        positions.put(fleet, position);
        return position;
    }

    private void checkOrLog(FleetId fleet, long seen) {
        try {
            check(fleet, seen);
        } catch (RuntimeException e) {
            Log.debugf(e, "The last command of fleet %s could not be read; a later heartbeat tries again", fleet);
        }
    }

    private Position pauseIfBehind(Transaction transaction, FleetId fleet, long seen) {
        FleetRow row = fleets.lock(transaction, fleet);
        if (isAhead(seen, read(transaction, fleet))) {
            Log.warnf(
                    "An agent of fleet %s knows command %d, which the database does not. The fleet counts as restored"
                            + " from a backup, and stays paused until an operator resumes it",
                    fleet, seen);
            Instant now = now();
            pause(transaction, row, now);
            audit(transaction, request("notice a restore from an agent's command " + seen, now), fleet);
        }
        return read(transaction, fleet);
    }

    /// No id exceeds the time in milliseconds, from which ids continue after a restore. A higher one is false, and
    /// would pause the fleet again with every heartbeat.
    private boolean isAhead(long seen, Position position) {
        return seen > position.lastCommand() && seen <= clock.millis();
    }

    private static Position read(Transaction transaction, FleetId fleet) {
        return transaction.list(POSITION, Restores::position, fleet.value()).stream()
                .findFirst()
                .orElseThrow(() -> new FleetNotFound(fleet));
    }

    private static Position position(Row row) {
        long lastCommand = row.getBoolean(2) ? Long.MAX_VALUE : row.getLong(0);
        return new Position(lastCommand, Objects.toString(row.getLong(1), null), System.nanoTime());
    }

    private static void pause(Transaction transaction, FleetRow row, Instant now) {
        long minute = LiveFleetTables.read(transaction, row.number()).minute(now, row.clock());
        new Restore(new HoldTables(transaction, row.number()), minute).begin(now);
    }

    private void audit(Transaction transaction, AuditedRequest restore, FleetId fleet) {
        trail.note(transaction, restore, new AuditTarget(AUDIT_KIND, fleet.value(), List.of()));
    }

    private static AuditedRequest request(String operation, Instant now) {
        return new AuditedRequest(UUID.randomUUID(), now, "patch-service", "", operation);
    }

    private Instant now() {
        return clock.instant().truncatedTo(ChronoUnit.MILLIS);
    }
}
