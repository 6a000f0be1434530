package io.hotfleet.patch.fleet.registry;

import io.hotfleet.domain.apply.FleetPause;
import io.hotfleet.domain.time.FleetClock;
import io.hotfleet.patch.fleet.FleetRow;
import io.hotfleet.patch.fleet.Fleets;
import io.hotfleet.patch.fleet.LiveFleetTables;
import io.hotfleet.patch.fleet.LiveFleets;
import io.hotfleet.patch.fleet.MachineNames;
import io.hotfleet.patch.fleet.MemberTables;
import io.hotfleet.patch.fleet.body.ClusterBody;
import io.hotfleet.patch.fleet.body.FleetBody;
import io.hotfleet.patch.fleet.body.ImportResult;
import io.hotfleet.patch.fleet.body.MachineBody;
import io.hotfleet.patch.fleet.registry.FleetTables.Told;
import io.hotfleet.patch.planner.store.FleetRecords;
import io.hotfleet.patch.planner.store.OpenCommands;
import io.hotfleet.planner.action.Holds;
import io.hotfleet.planner.policy.FleetDefinition;
import io.hotfleet.planner.registry.MachineRemoval;
import io.hotfleet.planner.registry.Reconciliation;
import io.hotfleet.planner.state.LiveFleet;
import io.hotfleet.postgres.Database;
import io.hotfleet.rest.FleetId;
import io.quarkus.logging.Log;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Enters fleets, clusters and machines, and lists what became of them.
@ApplicationScoped
public class FleetService {
    private final LiveFleets live;
    private final Database database;
    private final Fleets fleets;
    private final Clock clock;
    private final MachineNames names;

    FleetService(LiveFleets live, Clock clock, MachineNames names) {
        this.names = names;
        this.live = live;
        this.database = live.database();
        this.fleets = live.fleets();

        this.clock = clock;
    }

    /// True if the fleet is new; a known one with the same body is left as it is. The transaction that creates a real
    /// fleet also pauses it.
    public boolean define(FleetId id, FleetBody body, String caller) {
        FleetDefinition definition = body.checked();
        Instant now = clock.instant();
        FleetClock pace = pace(definition, now);
        Told told = new Told(id, fleets.text(definition), pace.minute(now));
        return database.inTransaction(transaction -> {
            Optional<Integer> created = FleetTables.create(transaction, told);
            if (created.isPresent()) {
                LiveFleetTables.add(transaction, LiveFleet.of(created.get(), pace, definition));
                new FleetRecords(transaction, created.get()).freezes(definition.policy());
                if (definition.hasRealMachines()) {
                    live.in(transaction, id, in -> new Holds(in).pause(caller, FleetPause.NEW_FLEET));
                }
            }
            return created.isPresent();
        });
    }

    private static FleetClock pace(FleetDefinition definition, Instant now) {
        FleetDefinition.Pace told = definition.clock();
        Instant at = told == null || told.at() == null ? now : told.at();
        double factor = told == null || told.factor() == null ? 1 : told.factor();
        return FleetClock.of(now, at, factor);
    }

    /// @return whether it was a simulated fleet
    /// @param ifReal runs before a real fleet is deleted, and may refuse that
    public boolean delete(FleetId id, Runnable ifReal) {
        boolean wasSimulated = database.byScans(transaction -> FleetTables.lockIfThere(transaction, id)
                .map(fleet -> {
                    boolean simulated = LiveFleetTables.isSimulated(transaction, fleet);
                    if (!simulated) {
                        ifReal.run();
                    }
                    FleetTables.delete(transaction, fleet);
                    new OpenCommands(transaction, fleet).tell();
                    fleets.forget(fleet);
                    return simulated;
                })
                .orElse(false));
        names.forget(id);
        return wasSimulated;
    }

    public ImportResult clusters(FleetId id, List<ClusterBody> bodies) {
        return fleets.inTurn(
                id,
                () -> database.inTransaction(transaction -> {
                    FleetRow fleet = fleets.lock(transaction, id);
                    return new MemberImport(new MemberTables(transaction, fleet, fleets)).clusters(bodies);
                }));
    }

    public ImportResult machines(FleetId id, List<MachineBody> bodies, boolean anyTime) {
        return fleets.inTurn(
                id,
                () -> database.byKeys(transaction -> {
                    FleetRow fleet = fleets.lock(transaction, id);
                    return new MemberImport(new MemberTables(transaction, fleet, fleets)).machines(bodies, anyTime);
                }));
    }

    /// A machine that is not there has left already.
    public void leave(FleetId id, String name) {
        boolean left = live.change(id, in -> new MachineRemoval(in).remove(name));
        names.forget(id, name);
        if (left) {
            Log.infof("Removed machine %s from fleet %s", name, id);
        }
    }

    /// Removes what an applied declaration omits, if it prunes.
    public void prune(FleetId id, Reconciliation applied) {
        applied.prune(batch -> {
            Set<String> gone = live.change(id, batch::apply);
            gone.forEach(name -> names.forget(id, name));
            Log.infof("Removed %d machines from fleet %s", gone.size(), id);
            return gone;
        });
    }
}
