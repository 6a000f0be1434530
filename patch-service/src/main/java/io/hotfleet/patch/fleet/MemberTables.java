package io.hotfleet.patch.fleet;

import io.hotfleet.domain.cluster.MachineGroup;
import io.hotfleet.domain.fleet.DeclaredPolicy;
import io.hotfleet.domain.fleet.MaintenanceWindow;
import io.hotfleet.domain.time.Minutes;
import io.hotfleet.patch.planner.store.FleetRecords;
import io.hotfleet.patch.planner.store.GroupTables;
import io.hotfleet.patch.planner.store.HoldTables;
import io.hotfleet.patch.planner.store.NodeTallies;
import io.hotfleet.patch.planner.store.OpenCommands;
import io.hotfleet.patch.planner.store.PendingReports;
import io.hotfleet.patch.planner.store.StateTables;
import io.hotfleet.patch.planner.store.StateWriter;
import io.hotfleet.patch.planner.store.WithdrawnCommands;
import io.hotfleet.patch.track.TrackColumns;
import io.hotfleet.planner.cluster.ClusterState;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.policy.FleetDefinition;
import io.hotfleet.planner.registry.Membership;
import io.hotfleet.planner.state.MemberStore;
import io.hotfleet.planner.topology.FleetModel;
import io.hotfleet.planner.topology.MachineClaim;
import io.hotfleet.planner.topology.RegisteredCluster;
import io.hotfleet.planner.topology.RegisteredMachine;
import io.hotfleet.planner.topology.Roster;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.planner.topology.WitnessSource;
import io.hotfleet.planner.unit.Unit;
import io.hotfleet.planner.unit.UnitSnapshot;
import io.hotfleet.postgres.Transaction;
import io.vertx.sqlclient.Row;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/// The definition and the members of one fleet in PostgreSQL. Whoever changes them holds the fleet's lock.
@NullMarked
public record MemberTables(Transaction sql, FleetRow row, Fleets fleets) implements MemberStore {
    private static final String CLUSTERS =
            "select unit, name, witness, roles, window_text, nodes, witness_host, witness_source from cluster where fleet = $1";
    private static final String MACHINES = """
            select machine, unit, name, product, roles, window_text, update_source, unknown_since, reported_roles,
                   claimed_cluster, claimed_product, claim_dismissed, hardware_id, vms, domain
            from machine where fleet = $1""";
    private static final String HAS_CLUSTER =
            "select from cluster where fleet = $1 and lower(name) = lower($2 collate \"C\")";
    private static final String CLUSTER = """
            update cluster set witness = $3, roles = $4, window_text = $5, nodes = $6, witness_host = $7,
              storage_spaces_direct = $8, dynamic_quorum = $9, witness_source = $10, version = version + 1
            where fleet = $1 and unit = $2""";
    /// Without coordination, each node has a copy of its cluster's window.
    private static final String NODE_WINDOWS =
            "update machine set window_text = $4 where fleet = $1 and unit <> $2 and name = any($3)";
    /// Its state stays, because the fleet's summary counts its losses of quorum.
    private static final String REMOVE_CLUSTER = "delete from cluster where fleet = $1 and name = $2";

    private static final String MACHINE = """
            update machine set roles = $3, update_source = $4, window_text = $5, reported_roles = $6, unit = $7,
                   product = $8, claimed_cluster = $9, claimed_product = $10, claim_dismissed = $11, hardware_id = $12, vms = $13,
                   domain = $14
            where fleet = $1 and machine = $2""";
    private static final String REPORTED = """
            update machine set reported_roles = $3, claimed_cluster = $4, claimed_product = $5, claim_dismissed = $6,
              hardware_id = $7, vms = $8, domain = $9, reported = $10
            where fleet = $1 and machine = $2""";
    private static final String COUNT_REPORT = "update fleet set reports = reports + 1 where fleet = $1";
    private static final String START =
            "update machine set baseline = $3, on_track = $4, unknown_since = $5 where fleet = $1 and machine = $2";
    private static final String NODE =
            "update node set kb = $3, baseline = $4, on_track = $5 where fleet = $1 and machine = $2";
    private static final String CHANGED =
            "update fleet set units = units + $2, machines = machines + $3, topology = topology + 1 where fleet = $1";
    private static final String DEFINE =
            "update fleet set edited = $2, version = version + 1 where fleet = $1 and edited is distinct from $2";
    private static final String LISTEN =
            "update live_fleet set heartbeat_seconds = $2 where fleet = $1 and heartbeat_seconds is distinct from $2";
    private static final String DECLARED =
            "select declared_policy from live_fleet where fleet = $1 and declared_policy is not null";
    private static final String WITH_COMMAND = """
            select u.unit, m.name from machine m
            cross join lateral (select * from unit where fleet = $1 and unit = m.unit offset 0) u
            where m.fleet = $1 and m.name = any($2) and u.command is not null and u.command_machine = m.machine""";
    private static final List<String> OF_MACHINE = List.of(
            "machine",
            "node",
            "heartbeat",
            "agent_status",
            "entitlement",
            "incident",
            "signal_day",
            "restored_machine");

    /// Stores the changes that some work makes.
    ///
    /// @param clusters the names of those that it concerns
    public void change(Collection<String> clusters, Consumer<Membership> work) {
        Membership membership = new Membership(fleets.plan(sql, row), extent(), clusters(clusters));
        work.accept(membership);
        membership.save(this, new HoldTables(sql, fleet()));
    }

    /// The machines whose reports have changed since [Topology#reports] had this value.
    List<RegisteredMachine> reportedSince(int reports) {
        return sql.list(MACHINES + " and reported > 0 and reported > $2", MemberTables::machine, fleet(), reports);
    }

    @Override
    public MemberStore.Extent extent() {
        return new MemberStore.Extent(row.clock(), row.units(), row.machines());
    }

    @Override
    public Roster roster() {
        Roster roster = new Roster();
        sql.read(MACHINES + " order by machine", one -> roster.machines.put(one.getString(2), machine(one)), fleet());
        readClusters(CLUSTERS + " order by unit", fleet())
                .forEach(cluster -> roster.clusters.put(cluster.name(), cluster));
        groups().forEach(group -> roster.groups.put(group.name(), group));
        return roster;
    }

    List<MachineGroup> groups() {
        return new GroupTables(sql, fleet()).all();
    }

    FleetDefinition definition() {
        return fleets.plan(sql, row).definition();
    }

    /// Those that are registered, by name.
    @Override
    public Map<String, RegisteredMachine> machines(List<String> names) {
        Map<String, RegisteredMachine> found = new HashMap<>();
        for (Row one : sql.rows(MACHINES + " and name = any($2)", fleet(), names.toArray(String[]::new))) {
            found.put(one.getString(2), machine(one));
        }
        return found;
    }

    @Override
    public List<RegisteredCluster> clusters(Collection<String> names) {
        return names.isEmpty()
                ? List.of()
                : readClusters(CLUSTERS + " and name = any($2)", fleet(), names.toArray(String[]::new));
    }

    @Override
    public List<RegisteredCluster> clustersListing(String node) {
        return readClusters(CLUSTERS + " and $2 = any(nodes)", fleet(), node);
    }

    @Override
    public boolean hasCluster(String name) {
        return sql.rows(HAS_CLUSTER, fleet(), name).size() > 0;
    }

    /// Those of some clusters that are registered, each with the fingerprint of its request.
    public Map<String, String> clusterFingerprints(List<String> names) {
        return fingerprints("select name, fingerprint from cluster where fleet = $1 and name = any($2)", names);
    }

    public Map<String, String> machineFingerprints(List<String> names) {
        return fingerprints("select name, fingerprint from machine where fleet = $1 and name = any($2)", names);
    }

    private Map<String, String> fingerprints(String query, List<String> names) {
        Map<String, String> known = new HashMap<>();

        sql.rows(query, fleet(), names.toArray(String[]::new))
                .forEach(one -> known.put(one.getString(0), one.getString(1)));
        return known;
    }

    /// How often the definition has changed.
    public int version() {
        return sql.list("select version from fleet where fleet = $1", one -> one.getInteger(0), fleet())
                .getFirst();
    }

    public Optional<Integer> version(String cluster) {
        String query = "select version from cluster where fleet = $1 and name = $2";
        return sql.first(query, one -> one.getInteger(0), fleet(), cluster);
    }

    @Override
    public Map<Integer, Node> nodes(Collection<Integer> machines) {
        return states().byMachine(states().nodes(machines));
    }

    @Override
    public Map<Integer, Node> lockNodes(Collection<Integer> machines) {
        return states().byMachine(states().lockedNodes(machines));
    }

    @Override
    public void save(Roster.Edit edit) {
        EditJournal.current().ifPresent(journal -> journal.saving(this, edit));
        if (!edit.newClusters.isEmpty()) {
            arrivals()
                    .addClusters(
                            edit.newClusters,
                            edit.conversions.stream()
                                    .map(one -> one.after().name())
                                    .collect(Collectors.toSet()));
        }
        if (!edit.newMachines.isEmpty()) {
            arrivals().addMachines(edit.newMachines);
            fleets.requireSize(sql, row, edit.newMachines.size());
        }
        edit.changedMachines.forEach(one -> sql.write(
                MACHINE,
                fleet(),
                one.number(),
                one.roles(),
                one.source(),
                one.window(),
                one.reportedRoles(),
                one.unit(),
                one.product(),
                one.claim().cluster(),
                one.claim().product(),
                one.claim().dismissed(),
                one.hardware().id(),
                HardwareColumns.vms(one.hardware()),
                one.domain()));
        if (!edit.conversions.isEmpty()) {
            new ConversionTables(sql, row).save(edit.conversions);
        }
        for (RegisteredCluster one : edit.changedClusters.values()) {
            String[] nodes = one.nodes().toArray(String[]::new);
            sql.write(
                    CLUSTER,
                    fleet(),
                    one.unit(),
                    one.witness(),
                    one.roles().toArray(String[]::new),
                    one.windowText(),
                    nodes,
                    one.witnessHost(),
                    one.mode().pool(),
                    one.mode().dynamic(),
                    one.witnessSource().name());
            sql.write(NODE_WINDOWS, fleet(), one.unit(), nodes, one.windowText());
        }
        NavigableMap<Integer, ClusterState> states = new TreeMap<>();
        edit.clusters().forEach(cluster -> states.put(cluster.unit(), cluster.state()));
        new StateWriter(sql, fleet()).clusters(states);
        edit.removedClusters.forEach(name -> sql.write(REMOVE_CLUSTER, fleet(), name));
        edit.removedGroups.forEach(new GroupTables(sql, fleet())::remove);
        edit.groups.forEach(new GroupTables(sql, fleet())::put);
        sql.write(CHANGED, fleet(), edit.newUnits, edit.newMachines.size());
    }

    @Override
    public void saveReports(List<RegisteredMachine> machines, Topology next) {
        machines.forEach(one -> sql.write(
                REPORTED,
                fleet(),
                one.number(),
                one.reportedRoles(),
                one.claim().cluster(),
                one.claim().product(),
                one.claim().dismissed(),
                one.hardware().id(),
                HardwareColumns.vms(one.hardware()),
                one.domain(),
                next.reports()));
        sql.write(COUNT_REPORT, fleet());
        fleets.expect(new ExpectedTopology(fleet(), Set.copyOf(machines), next));
    }

    @Override
    public boolean hasStoredRings() {
        return row.ringed() == row.topology();
    }

    @Override
    public void correct(List<MemberStore.Correction> corrections) {
        NodeTallies tallies = new NodeTallies();
        for (MemberStore.Correction one : corrections) {
            int machine = one.machine().number();
            TrackColumns track = TrackColumns.of(one.start().track());
            Integer unknownSince = ArrivalTables.minute(one.start().unknownSince());
            sql.write(START, fleet(), machine, track.baseline(), track.onTrack(), unknownSince);
            sql.write(NODE, fleet(), machine, one.start().kb(), track.baseline(), track.onTrack());
            Node before = Node.fresh(machine, one.locked().kb(), one.locked().track());
            tallies.move(fleet(), one.machine().product(), before, one.start().node(machine));
        }
        tallies.writeUnderLock(sql);
    }

    @Override
    public void define(FleetDefinition definition) {
        EditJournal.current().ifPresent(journal -> journal.defining(this, definition));
        sql.write(DEFINE, fleet(), fleets.text(definition));
        sql.write(LISTEN, fleet(), definition.heartbeatSeconds());
        new FleetRecords(sql, fleet()).freezes(definition.policy());
        if (definition.policy().rings().size() == 1) {
            sql.write("update unit set ring = 0 where fleet = $1 and ring <> 0", fleet());
        }
        sql.write(CHANGED, fleet(), 0, 0);
    }

    @Override
    public Optional<DeclaredPolicy> declared() {
        return sql.first(DECLARED, one -> fleets.read(one.getString(0), DeclaredPolicy.class), fleet());
    }

    @Override
    public void declare(DeclaredPolicy policy) {
        sql.write("update live_fleet set declared_policy = $2 where fleet = $1", fleet(), fleets.text(policy));
    }

    @Override
    public Set<String> updating(Collection<String> machines) {
        Map<Integer, String> commanded = new HashMap<>();
        sql.rows(WITH_COMMAND, fleet(), machines.toArray(String[]::new))
                .forEach(one -> commanded.put(one.getInteger(0), one.getString(1)));
        commanded.keySet().retainAll(new WithdrawnCommands(sql, fleet()).started(commanded.keySet()));
        return Set.copyOf(commanded.values());
    }

    @Override
    public List<NodeReport> takeReports(int machine) {
        return PendingReports.takeOf(sql, fleet(), machine);
    }

    @Override
    public UnitSnapshot unit(Unit unit) {
        List<Integer> number = List.of(unit.number());
        Row state = Transaction.await(states().units(number)).iterator().next();
        return new UnitSnapshot(
                unit,
                states().unit(state),
                List.of(),
                unit.cluster() ? clusterStates(number).get(unit.number()) : null);
    }

    @Override
    public void saveUnit(UnitSnapshot unit) {
        StateWriter writer = new StateWriter(sql, fleet());
        writer.units(List.of(unit));
        if (unit.cluster() != null) {
            writer.clusters(new TreeMap<>(Map.of(unit.unit().number(), unit.cluster())));
        }
    }

    @Override
    public void remove(Member member, UnitSnapshot snapshot, FleetModel model, long minute) {
        EditJournal.current().ifPresent(journal -> journal.removing(this, member.name()));
        int machine = member.number();
        Unit unit = snapshot.unit();
        DepartedMachines.keep(sql, fleet(), member, model, minute);
        NodeTallies tallies = new NodeTallies();
        nodes(List.of(machine)).values().forEach(node -> tallies.leave(fleet(), member.product(), node));
        tallies.writeUnderLock(sql);
        new WithdrawnCommands(sql, fleet()).forgetMachine(unit.number(), machine);
        OF_MACHINE.forEach(table -> delete(table, "machine", machine));
        Command open = snapshot.state().open();
        if (open != null && open.machine() == machine) {
            new OpenCommands(sql, fleet()).remove(List.of(open.id()));
        }
        if (unit.members().size() == 1) {
            delete("unit", "unit", unit.number());
            delete("unit_hold", "unit", unit.number());
        }
    }

    private void delete(String table, String column, int number) {
        sql.write("delete from %s where fleet = $1 and %s = $2".formatted(table, column), fleet(), number);
    }

    private List<RegisteredCluster> readClusters(String query, Object... parameters) {
        List<Row> rows = sql.list(query, one -> one, parameters);
        Map<Integer, ClusterState> states =
                clusterStates(rows.stream().map(one -> one.getInteger(0)).toList());
        return rows.stream()
                .map(one -> new RegisteredCluster(
                        one.getInteger(0),
                        one.getString(1),
                        one.getString(2),
                        List.of(one.getArrayOfStrings(3)),
                        one.getString(4) == null ? null : MaintenanceWindow.parse(one.getString(4)),
                        List.of(one.getArrayOfStrings(5)),
                        one.getString(6),
                        WitnessSource.valueOf(one.getString(7)),
                        Objects.requireNonNull(states.get(one.getInteger(0)))))
                .toList();
    }

    private Map<Integer, ClusterState> clusterStates(List<Integer> units) {
        Map<Integer, ClusterState> found = new HashMap<>();
        Transaction.await(states().clusters(units))
                .forEach(one -> found.put(one.getInteger(0), StateTables.cluster(one)));
        return found;
    }

    private static RegisteredMachine machine(Row one) {
        return new RegisteredMachine(
                one.getInteger(0),
                one.getInteger(1),
                one.getString(2),
                one.getString(3),
                one.getString(4),
                one.getString(8),
                one.getString(5),
                one.getString(6),
                one.getInteger(7) == null ? Minutes.NEVER : one.getInteger(7),
                claim(one),
                HardwareColumns.read(one),
                one.getString("domain"));
    }

    static MachineClaim claim(Row machine) {
        return new MachineClaim(
                machine.getString("claimed_cluster"),
                machine.getString("claimed_product"),
                machine.getBoolean("claim_dismissed"));
    }

    private ArrivalTables arrivals() {
        return new ArrivalTables(sql, row);
    }

    private StateTables states() {
        return new StateTables(sql, fleet());
    }

    private int fleet() {
        return row.number();
    }
}
