package io.hotfleet.patch.monthly;

import io.hotfleet.patch.fleet.FleetNotFound;
import io.hotfleet.patch.fleet.LiveFleetTables;
import io.hotfleet.patch.leadership.Leadership;
import io.hotfleet.postgres.Database;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.Periodic;
import io.quarkus.logging.Log;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Stores each fleet's report when its month has ended, whether or not anybody requests it. Later imports and changes
/// to the fleet would otherwise alter it.
@Singleton
final class MonthCloser {
    private static final int MONTHS_AT_ONCE_MAX = 12;

    private final Periodic thread = new Periodic("monthly-reports", Duration.ofMinutes(1));
    private final Set<FleetId> failing = new HashSet<>();
    private final Database database;
    private final Leadership leadership;
    private final MonthlyReports reports;

    MonthCloser(Database database, Leadership leadership, MonthlyReports reports) {
        this.database = database;
        this.leadership = leadership;
        this.reports = reports;
    }

    void start(@Observes StartupEvent event) {
        thread.startBusy(() -> {
            leadership.term().ifPresent(_ -> pass());
            return false;
        });
    }

    void stop(@Observes ShutdownEvent event) {
        thread.stop();
    }

    void pass() {
        List<FleetId> ids = database.snapshot(sql -> LiveFleetTables.ids(sql, "", Integer.MAX_VALUE));
        for (FleetId id : ids) {
            try {
                for (int closed = 0; closed < MONTHS_AT_ONCE_MAX && reports.closeNext(id); closed++) {
                    Log.infof("A monthly report of fleet %s is final", id);
                }
                failing.remove(id);
            } catch (FleetNotFound e) {
                failing.remove(id);
            } catch (RuntimeException e) {
                if (failing.add(id)) {
                    Log.warnf(e, "Storing a monthly report of fleet %s failed and will be retried", id);
                }
            }
        }
    }
}
