package io.hotfleet.patch.planner.store;

import io.hotfleet.domain.time.Minutes;
import io.hotfleet.domain.track.Track;
import io.hotfleet.patch.track.TrackColumns;
import io.hotfleet.planner.cluster.ClusterState;
import io.hotfleet.planner.cluster.OutageLog;
import io.hotfleet.planner.cluster.Quorum;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Command.Action;
import io.hotfleet.planner.machine.Command.Contents;
import io.hotfleet.planner.machine.Marks;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.Node.Fix;
import io.hotfleet.planner.machine.Node.Memory;
import io.hotfleet.planner.machine.Reason;
import io.hotfleet.planner.machine.Uninstalls;
import io.hotfleet.planner.unit.UnitState;
import io.hotfleet.postgres.Transaction;
import io.vertx.core.Future;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.RowSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.ObjIntConsumer;

/// Reads what reports change: units, nodes, clusters. Columns are read by place, rows by the thousand.
public final class StateTables {

    private static final Map<Reason, Action> ACTION_OF_REASON =
            Map.of(Reason.Due.UNDO, Action.UNINSTALL, Reason.Due.RECONNECT, Action.RECONNECT);
    private static final String UNIT_COLUMNS = """
            select unit, at, due, rested_from, deferrals, command, command_at, command_machine, command_fix, command_kb,
              command_hotpatch, command_restart, command_roles, command_reason, command_others, command_withheld
            from unit where fleet = $1 and\s""";
    private static final String UNITS = UNIT_COLUMNS + "unit = any($2)";
    private static final String UNITS_DUE = """
            select u.unit, u.at, u.due, u.rested_from, u.deferrals, u.command, u.command_at, u.command_machine, u.command_fix,
              u.command_kb, u.command_hotpatch, u.command_restart, u.command_roles, u.command_reason, u.command_others,
              u.command_withheld
            from (select unit, due from unit_due where fleet = $1 and due < $2 order by due, unit limit $3) d
              cross join lateral (select * from unit where fleet = $1 and unit = d.unit offset 0) u
            order by d.due, d.unit""";
    private static final String NODES = """
            select machine, seq, kb, baseline, on_track, online, fix, failed_kb, failures, retry_at, restarts, hotpatches,
              down_seconds, vbs, hooks, patch_kib, retained_kib, can_uninstall, installed_at, marks, others,
                can_uninstall_cumulative, changed_product
            from node where fleet = $1 and machine = any($2)""";
    private static final String NODES_LOCKED = NODES + " order by machine for no key update";
    private static final String ALL_CLUSTERS = """
            select unit, nodes, witness, up, votes, witness_votes, basis, basis_witness, changed, running,
              voteless, witness_up, dynamic, pool, work, work_window, overruns, outages
            from cluster_state where fleet = $1""";
    private static final String CLUSTERS = ALL_CLUSTERS + " and unit = any($2)";

    private static final Fix[] FIXES = Fix.values();

    private final Transaction transaction;
    private final int fleet;
    /// Machines stand on few tracks and have few KBs: equal ones are one instance.
    private final Map<TrackColumns, Track> tracks = new HashMap<>();

    public StateTables(Transaction transaction, int fleet) {
        this.transaction = transaction;
        this.fleet = fleet;
    }

    public Future<RowSet<Row>> units(Collection<Integer> numbers) {
        return transaction.send(UNITS, fleet, numbers.toArray(Integer[]::new));
    }

    /// Units that are due first before others.
    public Future<RowSet<Row>> unitsDue(long before, int limit) {
        return transaction.send(UNITS_DUE, fleet, (int) before, limit);
    }

    public Future<RowSet<Row>> nodes(Collection<Integer> machines) {
        return transaction.send(NODES, fleet, machines.toArray(Integer[]::new));
    }

    /// Until the transaction ends no report of theirs comes in.
    public Future<RowSet<Row>> lockedNodes(Collection<Integer> machines) {
        return transaction.send(NODES_LOCKED, fleet, machines.toArray(Integer[]::new));
    }

    /// Waits for nodes that were asked for.
    public Map<Integer, Node> byMachine(Future<RowSet<Row>> asked) {
        RowSet<Row> rows = Transaction.await(asked);
        Map<Integer, Node> nodes = HashMap.newHashMap(rows.size());
        rows.forEach(row -> nodes.put(row.getInteger(0), node(row)));
        return nodes;
    }

    public Future<RowSet<Row>> clusters(Collection<Integer> units) {
        return transaction.send(CLUSTERS, fleet, units.toArray(Integer[]::new));
    }

    /// Reads the state of every cluster, with the number of its unit.
    public void allClusters(ObjIntConsumer<ClusterState> reader) {
        transaction.read(ALL_CLUSTERS, row -> reader.accept(cluster(row), row.getInteger(0)), fleet);
    }

    /// The open command of a row whose columns begin with a unit's.
    public static Command open(Row row) {
        return command(row);
    }

    public UnitState unit(Row row) {
        Integer due = row.getInteger(2);
        return new UnitState(
                row.getInteger(0),
                row.getInteger(1),
                due == null ? Minutes.NEVER : due,
                row.getInteger(3),
                row.getInteger(4),
                row.getLong(5) == null ? null : command(row));
    }

    private static Command command(Row row) {
        Reason reason = Reason.of(row.getString(13));
        String others = row.getString("command_others");
        Action action = row.getBoolean(8) ? Action.FIX : ACTION_OF_REASON.getOrDefault(reason, Action.INSTALL);
        return new Command(
                row.getLong(5),
                row.getInteger(7),
                row.getInteger(6),
                action,
                row.getString(9),
                action != Action.INSTALL || reason == Reason.Due.OTHER_UPDATES
                        ? null
                        : row.getBoolean(10) ? Contents.HOTPATCH : Contents.CUMULATIVE,
                row.getBoolean(11),
                row.getInteger(12),
                reason,
                others == null ? List.of() : List.of(others.split(",", -1)),
                Objects.requireNonNullElse(row.getInteger("command_withheld"), 0));
    }

    private Node node(Row row) {
        String failed = row.getString(7);
        return new Node(
                row.getInteger(0),
                row.getInteger(1),
                row.getString(2),
                tracks.computeIfAbsent(new TrackColumns(row.getBoolean(4), row.getString(3)), TrackColumns::track),
                row.getBoolean(5),
                FIXES[row.getInteger(6)],
                failed == null ? null : NodeCodec.failure(failed, row.getInteger(8), row.getInteger(9)),
                row.getInteger(10),
                row.getInteger(11),
                row.getInteger(12),
                new Memory(row.getString(13), row.getInteger(14), row.getInteger(15), row.getInteger(16)),
                Uninstalls.of(row.getBoolean(17), row.getBoolean(21)),
                new Marks(
                        row.getInteger(18),
                        NodeCodec.marks(row.getString(19)).entries(),
                        NodeCodec.ledger(row.getString(20))));
    }

    public static ClusterState cluster(Row row) {
        Quorum quorum = new Quorum(
                row.getInteger(1),
                row.getBoolean(2),
                row.getLong(3),
                row.getLong(4),
                row.getBoolean(5),
                row.getLong(6),
                row.getBoolean(7),
                row.getInteger(8),
                row.getBoolean(9),
                row.getLong(10),
                row.getBoolean(11),
                new Quorum.Mode(row.getBoolean(12), row.getBoolean(13)));
        return new ClusterState(
                quorum,
                OutageColumn.read(row.getString("outages"), OutageLog.class),
                row.getInteger(14),
                row.getInteger(15),
                row.getInteger(16));
    }
}
