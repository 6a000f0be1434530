package io.hotfleet.patch.rollout;

import io.hotfleet.domain.ring.RingAssignment;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.patch.agent.PostgresFleetState;
import io.hotfleet.patch.agent.RingTables;
import io.hotfleet.patch.fleet.FleetRow;
import io.hotfleet.patch.fleet.KnownFleet;
import io.hotfleet.patch.fleet.LiveTransaction;
import io.hotfleet.patch.fleet.PostgresLiveness;
import io.hotfleet.patch.planner.store.GroupLogTable;
import io.hotfleet.patch.planner.store.HoldTables;
import io.hotfleet.patch.planner.store.Incidents;
import io.hotfleet.patch.planner.store.NodeTallies;
import io.hotfleet.patch.planner.store.OpenCommands;
import io.hotfleet.patch.planner.store.PendingReports;
import io.hotfleet.patch.planner.store.RequestTables;
import io.hotfleet.patch.planner.store.SlotTables;
import io.hotfleet.patch.planner.store.StateTables;
import io.hotfleet.patch.planner.store.StateWriter;
import io.hotfleet.patch.planner.store.StepRunTables;
import io.hotfleet.patch.planner.store.WithdrawnCommands;
import io.hotfleet.planner.cluster.GroupLog;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.policy.FleetDefinition;
import io.hotfleet.planner.rollout.Incident;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.state.LiveFleet;
import io.hotfleet.planner.state.LiveState;
import io.hotfleet.planner.state.Liveness;
import io.hotfleet.planner.state.RequestStore;
import io.hotfleet.planner.state.RestraintStore;
import io.hotfleet.planner.state.RolloutStore;
import io.hotfleet.planner.state.SignalBacklog;
import io.hotfleet.planner.state.SlotStore;
import io.hotfleet.planner.state.StepStore;
import io.hotfleet.planner.state.Withdrawals;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.planner.unit.UnitSnapshot;
import io.hotfleet.planner.unit.UnitStore;
import io.hotfleet.planner.wait.Obstacle;
import io.hotfleet.postgres.Transaction;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A live fleet's state in PostgreSQL, for one transaction. Whoever writes holds the lock of the fleet's row.
@NullMarked
public final class PostgresLiveState implements LiveState {
    private static final String PENDING = """
            select n.machine from unnest($2::int[]) n (machine)
              cross join lateral (select from pending_report where fleet = $1 and machine = n.machine limit 1) p""";

    private static final String DECIDED_WITH =
            "update live_fleet set decided_with = $2 where fleet = $1 and decided_with is distinct from $2";

    private static final String FIRST_DUE = """
            select case when exists (select from pending_report where fleet = $1)
                          or exists (select from step_run where fleet = $1 and state = 'OFFERED' and before_result is not null) then 0
                        else coalesce(min(greatest(due, at)), $2) end
            from unit where fleet = $1 and due is not null""";

    private final Transaction sql;
    private final FleetRow row;
    private final int fleet;
    private final LiveFleet live;
    private final Topology topology;
    private final FleetDefinition definition;
    private final PostgresFleetState units;

    private PostgresLiveState(Transaction sql, FleetRow row, LiveFleet live, KnownFleet known) {
        this.definition = known.plan().definition();
        this.sql = sql;
        this.row = row;
        this.fleet = row.number();
        this.live = live;
        this.topology = known.topology();
        this.units = new PostgresFleetState(sql, row, topology);
    }

    public static LiveContext context(LiveTransaction in, KnownFleet known) {
        return context(in.sql(), in.row(), in.live(), known, in.real());
    }

    /// Does not load the fleet's machines.
    public static List<Rollout> rolloutsOf(LiveTransaction in) {
        return new RolloutTables(in.sql(), in.fleet()).all().get();
    }

    public static LiveContext context(Transaction sql, FleetRow row, LiveFleet live, KnownFleet known, Instant real) {
        return LiveContext.at(
                row.id().value(), new PostgresLiveState(sql, row, live, known), known.model(), live, real);
    }

    @Override
    public RolloutStore rollouts() {
        return new RolloutTables(sql, fleet);
    }

    @Override
    public List<Integer> requested() {
        return new RequestTables(sql, fleet).requested();
    }

    @Override
    public RestraintStore restraints() {
        return new HoldTables(sql, fleet);
    }

    @Override
    public RequestStore requests() {
        return new RequestTables(sql, fleet);
    }

    @Override
    public StepStore steps() {
        return new StepRunTables(sql, fleet);
    }

    @Override
    public SlotStore slots() {
        return new SlotTables(sql, fleet);
    }

    @Override
    public Withdrawals withdrawals() {
        return new WithdrawnCommands(sql, fleet);
    }

    @Override
    public SignalBacklog backlog() {
        return new BacklogTable(sql, fleet);
    }

    @Override
    public Liveness liveness() {
        return new PostgresLiveness(sql, live);
    }

    @Override
    public UnitStore.Position position() {
        return units.position();
    }

    @Override
    public void savePosition(UnitStore.Position position) {
        units.savePosition(position);
    }

    @Override
    public List<UnitSnapshot> load(int[] numbers) {
        return units.load(numbers);
    }

    @Override
    public UnitStore.Due loadOverdue(long before, Set<Integer> skipped, int limit) {
        return units.loadOverdue(before, skipped, limit);
    }

    @Override
    public void saveUnits(List<UnitStore.Change> changes) {
        units.saveUnits(changes);
    }

    @Override
    public void saveRings(long minute) {
        reassign(topology, minute);
    }

    @Override
    public void reassign(Topology next, long minute) {
        RingTables.deal(sql, row, next, RingAssignment.basis(definition.policy(), definition.seed()), minute);
    }

    @Override
    public void saveObstacles(Map<Integer, @Nullable Obstacle> obstacles, long minute) {
        new StateWriter(sql, fleet).holds(new TreeMap<>(obstacles), minute);
    }

    @Override
    public void publish(List<Command> commands) {
        new OpenCommands(sql, fleet)
                .add(
                        commands.stream().map(Command::id).toList(),
                        commands.stream()
                                .map(command -> topology.unitNumberOf(command.machine()))
                                .toList());
    }

    @Override
    public List<Integer> installing(String kb) {
        return new OpenCommands(sql, fleet).installing(kb);
    }

    @Override
    public boolean saveFingerprint(String fingerprint) {
        return sql.rows(DECIDED_WITH, fleet, fingerprint).rowCount() > 0;
    }

    @Override
    public Map<Integer, Node> lockNodes(List<Integer> machines) {
        StateTables tables = new StateTables(sql, fleet);
        return tables.byMachine(tables.lockedNodes(machines));
    }

    @Override
    public void saveNodes(List<NodeChange> changes) {
        NodeTallies tallies = new NodeTallies();
        changes.forEach(one -> tallies.move(fleet, topology.product(one.after().machine()), one.before(), one.after()));
        new StateWriter(sql, fleet)
                .nodes(changes.stream().map(NodeChange::after).toList());
        tallies.writeUnderLock(sql);
    }

    @Override
    public List<NodeReport> takeReports(int limit) {
        return PendingReports.take(sql, fleet, limit);
    }

    @Override
    public Supplier<List<Integer>> withPendingReports(List<Integer> machines) {
        return sql.ask(PENDING, found -> found.getInteger(0), fleet, machines.toArray(Integer[]::new));
    }

    @Override
    public List<NodeReport> pendingReports() {
        return PendingReports.all(sql, fleet);
    }

    @Override
    public BooleanSupplier hasPendingFailure() {
        return PendingReports.hasFailure(sql, fleet);
    }

    @Override
    public Map<String, GroupLog> groupLogs(List<String> groups) {
        return new GroupLogTable(sql, fleet).read(groups);
    }

    @Override
    public void saveGroupLogs(Map<String, GroupLog> logs) {
        new GroupLogTable(sql, fleet).write(logs);
    }

    @Override
    public void addIncidents(List<Incident> incidents) {
        new Incidents(sql, fleet).add(incidents);
    }

    @Override
    public Supplier<Map<Integer, List<Incident>>> incidents(List<Integer> machines) {
        return new Incidents(sql, fleet).of(machines.toArray(Integer[]::new));
    }

    @Override
    public long firstDue() {
        return sql.list(FIRST_DUE, found -> found.getInteger(0), fleet, (int) Minutes.NEVER)
                .getFirst();
    }
}
