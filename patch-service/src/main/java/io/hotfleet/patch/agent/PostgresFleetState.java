package io.hotfleet.patch.agent;

import io.hotfleet.patch.fleet.FleetRow;
import io.hotfleet.patch.planner.store.StateTables;
import io.hotfleet.patch.planner.store.StateWriter;
import io.hotfleet.planner.cluster.ClusterState;
import io.hotfleet.planner.intake.AppliedReport;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.rollout.RingProgress;
import io.hotfleet.planner.steps.FleetState;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.planner.unit.UnitSnapshot;
import io.hotfleet.postgres.Transaction;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/// A fleet's state in PostgreSQL, for one transaction that holds the lock of the fleet's row. Live fleets and
/// rehearsals through the services both use it.
@NullMarked
public final class PostgresFleetState implements FleetState {
    private static final String POSITION = "update fleet set clock = $2, cursor = $3, swept = $4 where fleet = $1";

    private final Transaction transaction;
    private final FleetRow fleet;
    private final Topology topology;
    private final StateTables tables;
    private final UnitLoader loader;
    private final StateWriter writer;

    private Position position;
    private boolean ringsAssigned;

    public PostgresFleetState(Transaction transaction, FleetRow fleet, Topology topology) {
        this.transaction = transaction;
        this.fleet = fleet;
        this.topology = topology;
        this.tables = new StateTables(transaction, fleet.number());
        this.loader = new UnitLoader(tables, topology);
        this.writer = new StateWriter(transaction, fleet.number());
        this.position = new Position(fleet.clock(), fleet.cursor(), fleet.swept());
    }

    @Override
    public Position position() {
        return position;
    }

    @Override
    public void savePosition(Position position) {
        this.position = position;
        transaction.write(POSITION, fleet.number(), (int) position.clock(), position.cursor(), position.swept());
    }

    @Override
    public List<UnitSnapshot> load(int[] units) {
        return loader.load(Arrays.stream(units).mapToObj(topology::unit).toList());
    }

    @Override
    public Due loadDue(long before, int ring, int after, Set<Integer> skipped, int limit) {
        return loader.due(tables.unitsDue(before, ring, limit + skipped.size() + 1, after), skipped, limit);
    }

    /// Loads the due units of a live fleet, of all rings and the longest overdue first. It reads an index that only
    /// live fleets have, so an idle round costs the same at any size.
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

    @Override
    public void saveReports(List<AppliedReport> reports) {
        SortedMap<Integer, Node> nodes = new TreeMap<>();
        List<ReportHistory.Entry> history = new ArrayList<>(reports.size());
        for (AppliedReport one : reports) {
            nodes.put(one.report().machine(), one.after());
            history.add(new ReportHistory.Entry(fleet.number(), one));
        }
        writer.nodes(List.copyOf(nodes.values()));
        ReportHistory.add(transaction, history);
    }

    @Override
    public boolean assignRings() {
        boolean assigned = !ringsAssigned && RingTables.deal(transaction, fleet, topology);
        ringsAssigned = true;
        return assigned;
    }

    @Override
    public Map<Integer, Integer> settledOffers() {
        return RingTables.settled(transaction, fleet.number());
    }

    @Override
    public Map<RingProgress.Key, RingProgress.Tally> ringTallies() {
        return RingTables.tallies(transaction, fleet.number());
    }

    @Override
    public void saveRingTallies(Map<RingProgress.Key, RingProgress.Tally> changed) {
        RingTables.write(transaction, fleet.number(), changed);
    }

    @Override
    public void wakeRing(int ring, long minute) {
        RingTables.wake(transaction, fleet.number(), ring, minute);
    }

    @Override
    public OptionalInt lowestActiveRing(long before, Set<Integer> skipped) {
        return RingTables.active(transaction, fleet.number(), skipped, before);
    }

    @Override
    public long earliestRelated() {
        return tables.earliest(topology.dependencies().units());
    }

    @Override
    public boolean isIdleWithUnitsDue(long before) {
        return RingTables.waiting(transaction, fleet.number(), before);
    }
}
