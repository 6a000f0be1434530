package io.hotfleet.patch.planner.store;

import io.hotfleet.domain.time.Minutes;
import io.hotfleet.patch.track.TrackColumns;
import io.hotfleet.planner.cluster.ClusterState;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Command.Action;
import io.hotfleet.planner.machine.Command.Contents;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.unit.UnitSnapshot;
import io.hotfleet.planner.unit.UnitState;
import io.hotfleet.planner.wait.Obstacle;
import io.hotfleet.postgres.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.ToLongFunction;

/// Writes what reports and decisions changed, one statement a table, rows in order of key.
///
/// Every row exists; yet it is written as an insert with a conflict, which finds each row by its key. An update that
/// joins the new values leaves it to the planner how, who may compare each of them with each row of the fleet.
public final class StateWriter {
    private static final String UNITS = """
            insert into unit as u (fleet, unit, ring, at, due, rested_from, command, command_at, command_machine,
              command_fix, command_kb, command_hotpatch, command_restart, command_roles, command_reason, deferrals,
              command_others, command_withheld)
            select $1, n.* from unnest($2::int[], $3::int[], $4::int[], $5::int[], $6::int[], $7::bigint[], $8::int[],
              $9::int[], $10::bool[], $11::text[], $12::bool[], $13::bool[], $14::int[], $15::text[], $16::int[], $17::text[],
              $18::int[]) n
            on conflict (fleet, unit) do update set at = excluded.at, due = excluded.due,
              rested_from = excluded.rested_from, command = excluded.command,
              command_at = excluded.command_at, command_machine = excluded.command_machine,
              command_fix = excluded.command_fix, command_kb = excluded.command_kb,
              command_hotpatch = excluded.command_hotpatch, command_restart = excluded.command_restart,
              command_roles = excluded.command_roles, command_reason = excluded.command_reason,
              deferrals = excluded.deferrals, command_others = excluded.command_others,
              command_withheld = excluded.command_withheld""";
    private static final String NODES = """
            insert into node as o (fleet, machine, seq, kb, baseline, on_track, online, fix, failed_kb, failures, retry_at,
              restarts, hotpatches, down_seconds, vbs, hooks, patch_kib, retained_kib, can_uninstall,
              installed_at, marks, others, can_uninstall_cumulative)
            select n.* from unnest($1::int[], $2::int[], $3::int[], $4::text[], $5::text[], $6::bool[], $7::bool[], $8::int[],
              $9::text[], $10::int[], $11::int[], $12::int[], $13::int[], $14::int[], $15::text[], $16::int[], $17::int[],
              $18::int[], $19::bool[], $20::int[], $21::text[], $22::text[], $23::bool[]) n
            on conflict (fleet, machine) do update set seq = excluded.seq, kb = excluded.kb, baseline = excluded.baseline,
              on_track = excluded.on_track, online = excluded.online, fix = excluded.fix,
              failed_kb = excluded.failed_kb, failures = excluded.failures, retry_at = excluded.retry_at,
              restarts = excluded.restarts, hotpatches = excluded.hotpatches, down_seconds = excluded.down_seconds,
              vbs = excluded.vbs, hooks = excluded.hooks, patch_kib = excluded.patch_kib,
              retained_kib = excluded.retained_kib, can_uninstall = excluded.can_uninstall, installed_at = excluded.installed_at, marks = excluded.marks, others = excluded.others,
                can_uninstall_cumulative = excluded.can_uninstall_cumulative,
              reported = case when excluded.seq > o.seq then now() else o.reported end""";

    private static final String CLUSTERS = """
            insert into cluster_state as c (fleet, unit, nodes, witness, up, votes, witness_votes, basis, basis_witness,
              changed, running, work, work_window, overruns, voteless, witness_up, dynamic, pool, outages)
            select $1, n.* from unnest($2::int[], $3::int[], $4::bool[], $5::bigint[], $6::bigint[], $7::bool[],
              $8::bigint[], $9::bool[], $10::int[], $11::bool[], $12::int[], $13::int[], $14::int[], $15::bigint[],
              $16::bool[], $17::bool[], $18::bool[], $19::text[]) n
            on conflict (fleet, unit) do update set nodes = excluded.nodes, witness = excluded.witness,
              up = excluded.up, votes = excluded.votes,
              witness_votes = excluded.witness_votes, basis = excluded.basis, basis_witness = excluded.basis_witness,
              changed = excluded.changed, running = excluded.running,
              work = excluded.work, work_window = excluded.work_window, overruns = excluded.overruns,
              voteless = excluded.voteless, witness_up = excluded.witness_up, dynamic = excluded.dynamic,
              pool = excluded.pool, outages = excluded.outages""";
    private static final String UNHOLD = "delete from unit_hold where fleet = $1 and unit = any($2)";
    private static final String HOLD = """
            insert into unit_hold (fleet, unit, since, reason, code, message) select $1, n.unit, $3, n.reason, n.code, n.message
            from unnest($2::int[], $4::text[], $5::text[], $6::text[]) n (unit, reason, code, message)
            on conflict (fleet, unit) do update set reason = excluded.reason, code = excluded.code, message = excluded.message""";

    private final Transaction transaction;
    private final int fleet;

    public StateWriter(Transaction transaction, int fleet) {
        this.transaction = transaction;
        this.fleet = fleet;
    }

    public void units(List<UnitSnapshot> all) {
        if (all.isEmpty()) {
            return;
        }
        Columns<UnitSnapshot> c = new Columns<>(all);
        transaction.write(
                UNITS,
                fleet,
                c.ints(s -> s.unit().number()),
                c.ints(s -> s.unit().ring()),
                c.ints(s -> s.state().at()),
                c.of(s -> due(s.state()), Integer[]::new),
                c.ints(s -> s.state().restedFrom()),
                c.of(s -> open(s, Command::id), Long[]::new),
                c.of(s -> open(s, o -> (int) o.at()), Integer[]::new),
                c.of(s -> open(s, Command::machine), Integer[]::new),
                c.of(s -> open(s, o -> o.action() == Action.FIX), Boolean[]::new),
                c.of(s -> open(s, Command::kb), String[]::new),
                c.of(s -> open(s, o -> o.contents() == Contents.HOTPATCH), Boolean[]::new),
                c.of(s -> open(s, Command::restart), Boolean[]::new),
                c.of(s -> open(s, Command::drainRoles), Integer[]::new),
                c.of(s -> open(s, o -> o.reason().code()), String[]::new),
                c.ints(s -> s.state().deferrals()),
                c.of(s -> open(s, o -> o.others().isEmpty() ? null : String.join(",", o.others())), String[]::new),
                c.of(s -> open(s, o -> o.isWithheld() ? Integer.valueOf(o.withheld()) : null), Integer[]::new));
    }

    public void nodes(List<Node> all) {
        nodes(transaction, all.stream().map(node -> new OfFleet(fleet, node)).toList());
    }

    /// A machine's node, of any fleet.
    public record OfFleet(int fleet, Node node) {}

    /// Nodes of several fleets, in order of fleet and machine.
    public static void nodes(Transaction transaction, List<OfFleet> all) {
        if (all.isEmpty()) {
            return;
        }
        Columns<OfFleet> f = new Columns<>(all);
        Columns<Node> c = new Columns<>(all.stream().map(OfFleet::node).toList());
        transaction.write(
                NODES,
                f.ints(OfFleet::fleet),
                c.ints(Node::machine),
                c.ints(Node::seq),
                c.of(Node::kb, String[]::new),
                c.of(n -> TrackColumns.of(n.track()).baseline(), String[]::new),
                c.of(n -> TrackColumns.of(n.track()).onTrack(), Boolean[]::new),
                c.of(Node::online, Boolean[]::new),
                c.ints(n -> n.fix().ordinal()),
                c.of(n -> n.failure() == null ? null : NodeCodec.text(n.failure()), String[]::new),
                c.ints(n -> n.failure() == null ? 0 : n.failure().times()),
                c.ints(n -> n.failure() == null ? 0 : n.failure().retryAt()),
                c.ints(Node::restarts),
                c.ints(Node::hotpatches),
                c.ints(Node::downSeconds),
                c.of(n -> n.memory().vbs(), String[]::new),
                c.ints(n -> n.memory().hooks()),
                c.ints(n -> n.memory().patchKib()),
                c.ints(n -> n.memory().retainedKib()),
                c.of(Node::canUninstall, Boolean[]::new),
                c.ints(n -> n.marks().installedAt()),
                c.of(n -> NodeCodec.text(n.marks()), String[]::new),
                c.of(n -> NodeCodec.text(n.marks().others()), String[]::new),
                c.of(n -> n.uninstalls().covers(true), Boolean[]::new));
    }

    /// @param all by unit
    public void clusters(SortedMap<Integer, ClusterState> all) {
        if (all.isEmpty()) {
            return;
        }
        Columns<Map.Entry<Integer, ClusterState>> c = new Columns<>(List.copyOf(all.entrySet()));
        transaction.write(
                CLUSTERS,
                fleet,
                c.ints(Map.Entry::getKey),
                c.ints(e -> e.getValue().quorum().nodes()),
                c.of(e -> e.getValue().quorum().witness(), Boolean[]::new),
                c.of(e -> e.getValue().quorum().up(), Long[]::new),
                c.of(e -> e.getValue().quorum().votes(), Long[]::new),
                c.of(e -> e.getValue().quorum().witnessVotes(), Boolean[]::new),
                c.of(e -> e.getValue().quorum().basis(), Long[]::new),
                c.of(e -> e.getValue().quorum().basisWitness(), Boolean[]::new),
                c.ints(e -> e.getValue().quorum().since()),
                c.of(e -> e.getValue().quorum().running(), Boolean[]::new),
                figure(c, ClusterState::work),
                figure(c, ClusterState::workWindow),
                figure(c, ClusterState::overruns),
                c.of(e -> e.getValue().quorum().voteless(), Long[]::new),
                c.of(e -> e.getValue().quorum().witnessUp(), Boolean[]::new),
                c.of(e -> e.getValue().quorum().mode().dynamic(), Boolean[]::new),
                c.of(e -> e.getValue().quorum().mode().pool(), Boolean[]::new),
                c.of(e -> OutageColumn.write(e.getValue().outages()), String[]::new));
    }

    /// Units that were decided, and what they must wait for: null for nothing.
    public void holds(Map<Integer, Obstacle> reasons, long minute) {
        List<Integer> held = new ArrayList<>();
        List<Integer> free = new ArrayList<>();
        reasons.forEach((unit, reason) -> (reason == null ? free : held).add(unit));
        if (!free.isEmpty()) {
            transaction.write(UNHOLD, fleet, free.toArray(Integer[]::new));
        }
        if (!held.isEmpty()) {
            Columns<Obstacle> why =
                    new Columns<>(held.stream().map(reasons::get).toList());
            transaction.write(
                    HOLD,
                    fleet,
                    held.toArray(Integer[]::new),
                    (int) minute,
                    why.of(Obstacle::reason, String[]::new),
                    why.of(one -> one.code().name(), String[]::new),
                    why.of(one -> MessageColumn.write(one.message()), String[]::new));
        }
    }

    private static Integer[] figure(
            Columns<Map.Entry<Integer, ClusterState>> columns, ToLongFunction<ClusterState> value) {
        return columns.ints(entry -> value.applyAsLong(entry.getValue()));
    }

    private static Integer due(UnitState state) {
        return state.due() == Minutes.NEVER ? null : (Integer) Math.toIntExact(state.due());
    }

    private static <T> T open(UnitSnapshot snapshot, Function<Command, T> value) {
        Command open = snapshot.state().open();
        return open == null ? null : value.apply(open);
    }

    /// A column of each field, as `unnest` wants them.
    public record Columns<T>(List<T> rows) {
        public <V> V[] of(Function<T, V> value, IntFunction<V[]> array) {
            V[] column = array.apply(rows.size());
            for (int i = 0; i < column.length; i++) {
                column[i] = value.apply(rows.get(i));
            }
            return column;
        }

        public Integer[] ints(ToLongFunction<T> value) {
            Integer[] column = new Integer[rows.size()];
            for (int i = 0; i < column.length; i++) {
                column[i] = Math.toIntExact(value.applyAsLong(rows.get(i)));
            }
            return column;
        }
    }
}
