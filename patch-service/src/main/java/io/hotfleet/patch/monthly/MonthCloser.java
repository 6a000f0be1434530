package io.hotfleet.patch.monthly;

import io.hotfleet.patch.fleet.FleetNotFound;
import io.hotfleet.patch.leadership.Leadership;
import io.hotfleet.rest.FleetId;
import io.quarkus.logging.Log;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

/// Stores each fleet's report when its month has ended, whether or not anybody requests it. Later imports and changes
/// to the fleet would otherwise alter it.
@Singleton
final class MonthCloser {
    private static final int MONTHS_AT_ONCE_MAX = 12;

    private final Set<FleetId> failing = new HashSet<>();
    private final MonthlyReports reports;

    MonthCloser(MonthlyReports reports) {
        this.reports = reports;
    }

    void start(@Observes StartupEvent event, Leadership leadership) {
        leadership.repeatBusy("monthly-reports", Duration.ofMinutes(1), _ -> pass());
    }

    void pass() {
        for (FleetId id : reports.fleetsWithEndedMonths()) {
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
