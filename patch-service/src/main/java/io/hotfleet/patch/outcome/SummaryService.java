package io.hotfleet.patch.outcome;

import io.hotfleet.domain.catalog.Catalogue;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.patch.fleet.FleetRow;
import io.hotfleet.patch.fleet.Fleets;
import io.hotfleet.patch.fleet.LiveFleetTables;
import io.hotfleet.patch.planner.store.NodeTallies;
import io.hotfleet.planner.summary.FleetSummary;
import io.hotfleet.planner.summary.Summarizer;
import io.hotfleet.planner.topology.FleetModel;
import io.hotfleet.postgres.Database;
import io.hotfleet.rest.FleetId;
import jakarta.enterprise.context.ApplicationScoped;

/// Sums a fleet up.
@ApplicationScoped
class SummaryService {
    private final Database database;
    private final Fleets fleets;

    SummaryService(Database database, Fleets fleets) {
        this.database = database;
        this.fleets = fleets;
    }

    FleetSummary of(FleetId id) {
        return database.snapshotByScans(transaction -> {
            FleetRow fleet = fleets.read(transaction, id);
            FleetModel model = fleets.known(transaction, fleet).model();
            return Summarizer.summarize(id.value(), model, fleet.clock(), new SummaryTables(transaction, fleet));
        });
    }

    FleetStatus status(FleetId id) {
        return database.snapshotByKeys(transaction -> {
            FleetRow fleet = fleets.read(transaction, id);
            LiveFleetTables.require(transaction, fleet.number(), id);
            Catalogue catalogue = fleets.plan(transaction, fleet).catalogue();
            return FleetStatus.of(
                    id, Minutes.instant(fleet.clock()), NodeTallies.read(transaction, fleet.number()), catalogue);
        });
    }
}
