package io.hotfleet.patch.agent;

import io.hotfleet.patch.fleet.FleetRow;
import io.hotfleet.patch.planner.store.StateTables;
import io.hotfleet.patch.planner.store.StateWriter;
import io.hotfleet.planner.cluster.ClusterState;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.planner.unit.UnitSnapshot;
import io.hotfleet.planner.unit.UnitStore;
import io.hotfleet.postgres.Transaction;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// The [UnitStore] of a fleet whose lock the transaction holds.
@NullMarked
public final class PostgresFleetState implements UnitStore {
    private static final String POSITION = "update fleet set clock = $2, cursor = $3 where fleet = $1";

    private final Transaction transaction;
    private final FleetRow fleet;
    private final Topology topology;
    private final StateTables tables;
    private final UnitLoader loader;
    private final StateWriter writer;

    private Position position;

    public PostgresFleetState(Transaction transaction, FleetRow fleet, Topology topology) {
        this.transaction = transaction;
        this.fleet = fleet;
        this.topology = topology;
        this.tables = new StateTables(transaction, fleet.number());
        this.loader = new UnitLoader(tables, topology);
        this.writer = new StateWriter(transaction, fleet.number());
        this.position = new Position(fleet.clock(), fleet.cursor());
    }

    @Override
    public Position position() {
        return position;
    }

    @Override
    public void savePosition(Position position) {
        this.position = position;
        transaction.write(POSITION, fleet.number(), (int) position.clock(), position.cursor());
    }

    @Override
    public List<UnitSnapshot> load(int[] units) {
        return loader.load(Arrays.stream(units).mapToObj(topology::unit).toList());
    }

    /// Loads the due units of all rings, the longest overdue first. It reads an index, so
    /// an idle round costs the same at any size.
    public Due loadOverdue(long before, Set<Integer> skipped, int limit) {
        return loader.due(tables.unitsDue(before, limit + skipped.size() + 1), skipped, limit);
    }

    @Override
    public void saveUnits(List<Change> changes) {
        List<UnitSnapshot> units = new ArrayList<>();
        SortedMap<Integer, ClusterState> clusters = new TreeMap<>();
        for (Change change : changes) {
            UnitSnapshot after = change.after();
            // The round can have woken the row since it was saved, which must not end the pause after a deferral.
            if (!after.state().equals(change.before().state()) || after.state().deferrals() > 0) {
                units.add(after);
            }
            if (after.cluster() != null
                    && !after.cluster().equals(change.before().cluster())) {
                clusters.put(after.unit().number(), after.cluster());
            }
        }
        writer.units(units);
        writer.clusters(clusters);
    }
}
