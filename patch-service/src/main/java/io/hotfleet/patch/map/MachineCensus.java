package io.hotfleet.patch.map;

import io.hotfleet.api.FleetMap;
import io.hotfleet.domain.NaturalOrder;
import io.hotfleet.domain.fleet.ServerStatus;
import io.hotfleet.patch.fleet.LiveTransaction;
import io.hotfleet.patch.inventory.ServerStatuses;
import io.hotfleet.patch.problem.AgentProblems;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.problem.Problem;
import io.hotfleet.planner.problem.ProblemKind;
import io.hotfleet.planner.problem.Problems;
import io.hotfleet.planner.progress.MachineState;
import io.hotfleet.planner.progress.MachineStates;
import io.hotfleet.planner.progress.ServerStates;
import io.hotfleet.planner.progress.UnitReader;
import io.hotfleet.planner.rollout.Rollout;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.planner.unit.Unit;
import io.hotfleet.postgres.Sql;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The state of each machine of one fleet, kept up to date by reading a limited number of units at a time.
///
/// Units that have reported, decided, or taken or released a slot are read first. The rest of the allowance goes to
/// those that may have changed without that: all after a change of the rollouts or the fleet, and a few in each sweep.
final class MachineCensus {
    private static final int SWEPT_UNITS = 500;
    private static final int TROUBLED_TILES_MAX = 24;
    private static final int OFFERS_MAX = 20;
    private static final String SLOTS = "select unit, until < $2 from slot where fleet = $1 and unit > 0";

    private final boolean complete;
    private final Backlog changed = new Backlog();
    private final Backlog doubtful = new Backlog();
    private final Backlog unswept = new Backlog();
    private final Backlog commanded = new Backlog();
    private Problems problems = new Problems();
    private List<Problem> listed = List.of();

    /// By the number of the machine; null until it has been read.
    private @Nullable Judged[] states = new Judged[0];

    /// Whether each unit's slot has expired.
    private Map<Integer, Boolean> slots = Map.of();

    private List<Object> basis = List.of();
    private List<String> notImported = List.of();
    private int fleet;

    /// @param complete whether every machine gets a tile
    MachineCensus(boolean complete) {
        this.complete = complete;
    }

    /// @param onHold whether a hold covers the machine, other than the pause of the whole fleet
    private record Judged(MachineState activity, ServerStatus status, boolean onHold) {}

    /// Units that are taken in rotation, so that busy ones with low numbers cannot starve the others.
    private static final class Backlog {
        final BitSet units = new BitSet();
        private int next;

        void moveTo(BitSet target, int limit) {
            for (int moved = 0; moved < limit && !units.isEmpty(); moved++) {
                int ahead = units.nextSetBit(next);
                int unit = ahead < 0 ? units.nextSetBit(0) : ahead;
                units.clear(unit);
                target.set(unit);
                next = unit + 1;
            }
        }
    }

    /// As of the last reading, without those of the service as a whole.
    List<Problem> problems() {
        return listed;
    }

    void changed(BitSet units) {
        changed.units.or(units);
    }

    /// Whether the last reading has left units for the next.
    boolean isBehind() {
        return !changed.units.isEmpty() || !doubtful.units.isEmpty();
    }

    /// Catches what no round notices, such as a command that becomes overdue or a first heartbeat.
    void sweep(Topology topology) {
        if (unswept.units.isEmpty()) {
            unswept.units.set(0, topology.lastUnit() + 1);
        }
        unswept.moveTo(doubtful.units, SWEPT_UNITS);
        commanded.moveTo(doubtful.units, SWEPT_UNITS);
    }

    /// Returns whether anything may have changed.
    boolean read(LiveTransaction in, LiveContext context, List<Rollout> rollouts, int unitsMax) {
        UnitReader reader = new UnitReader(context, context.gates(rollouts));
        MachineStates judge = new MachineStates(reader, rollouts);
        ServerStates servers = ServerStatuses.judge(in, reader, rollouts);
        notice(in, context, judge, servers);
        notImported = judge.notImported();

        BitSet due = new BitSet();
        changed.moveTo(due, doubtful.units.isEmpty() ? unitsMax : unitsMax / 2);
        doubtful.moveTo(due, unitsMax - due.cardinality());
        doubtful.units.andNot(due);
        List<UnitReader.Facts> units = reader.read(due.stream());
        Set<Integer> unseen = Problems.neverSeen(context, units);
        for (UnitReader.Facts unit : units) {
            commanded.units.set(
                    unit.snapshot().unit().number(), unit.snapshot().state().open() != null);
            for (Member member : unit.snapshot().unit().members()) {
                boolean seen = !unseen.contains(member.number());
                boolean onHold = unit.restraints()
                        .withoutPause()
                        .hold(unit.snapshot().unit(), member, context.policy())
                        .isPresent();
                MachineState activity = judge.of(unit, member, seen);
                ServerStatus status = servers.of(unit, member, unseen);
                // Only tiles show a reason, and a large fleet would keep one for every machine.
                boolean hasTile = complete || activity.isTrouble();
                states[member.number()] = new Judged(activity, hasTile ? status : status.withoutReason(), onHold);
            }
        }
        List<Integer> machines = units.stream()
                .flatMap(unit -> unit.snapshot().nodes().stream())
                .map(Node::machine)
                .toList();
        if (due.isEmpty()) {
            return false;
        }
        problems.read(reader, rollouts, units, unseen);
        AgentProblems.addTo(problems, in, context, machines);
        listed = problems.list(context, rollouts);
        return true;
    }

    private void notice(LiveTransaction in, LiveContext context, MachineStates judge, ServerStates servers) {
        List<Object> now = List.of(
                in.fleet(),
                context.topology().revision(),
                context.plan().definition(),
                context.plan().published(),
                context.plan().blocks(),
                judge.notImported(),
                judge.versions(),
                servers.basis());
        if (!now.equals(basis)) {
            int size = in.row().machines() + 1;
            // A fleet may have been deleted, and another one created under its name.
            states = fleet == in.fleet() ? Arrays.copyOf(states, size) : new Judged[size];
            problems = fleet == in.fleet() ? problems : new Problems();
            fleet = in.fleet();
            basis = now;
            problems.retain(context.topology());
            doubtful.units.set(0, context.topology().lastUnit() + 1);
        }
        Map<Integer, Boolean> held = new HashMap<>();
        in.sql()
                .rows(SLOTS, in.fleet(), Sql.time(in.real()))
                .forEach(row -> held.put(row.getInteger(0), row.getBoolean(1)));
        Stream.concat(held.keySet().stream(), slots.keySet().stream())
                .filter(unit -> context.topology().hasUnit(unit) && !Objects.equals(held.get(unit), slots.get(unit)))
                .forEach(changed.units::set);
        slots = held;
    }

    private Stream<Problem> listed(ProblemKind kind) {
        return listed.stream().filter(problem -> problem.kind() == kind);
    }

    /// Empty until every machine has been read once.
    Optional<FleetMap.Census> sum(LiveContext context) {
        Topology topology = context.topology();
        Map<Integer, RingSum> rings = new TreeMap<>();
        for (int machine = 1; machine < states.length; machine++) {
            int unit = topology.unitNumberOf(machine);
            if (unit == 0) {
                continue;
            }
            Judged state = states[machine];
            if (state == null) {
                return Optional.empty();
            }
            RingSum ring = rings.computeIfAbsent(topology.ring(unit), _ -> new RingSum());
            int sofar = ring.counts.merge(state.activity(), 1, Integer::sum);
            ring.states.merge(state.status().state(), 1L, Long::sum);
            ring.harmed += state.status().harm() == null ? 0 : 1;
            if (complete || (state.activity().isTrouble() && sofar <= TROUBLED_TILES_MAX)) {
                Unit own = topology.unit(unit);
                ring.tiles.add(new FleetMap.Tile(
                        own.member(machine).name(),
                        own.cluster() ? own.name() : null,
                        state.activity().name(),
                        state.onHold(),
                        state.status()));
            }
        }
        boolean named = context.policy().rings().size() > 1;
        return Optional.of(new FleetMap.Census(
                complete,
                rings.entrySet().stream()
                        .map(ring ->
                                ring.getValue().named(named ? context.policy().ringName(ring.getKey()) : null))
                        .toList(),
                listed(ProblemKind.UNKNOWN_RELEASE)
                        .map(Problem::id)
                        .limit(OFFERS_MAX)
                        .toList(),
                listed(ProblemKind.UNATTENDED).mapToInt(Problem::count).sum(),
                notImported));
    }

    private static final class RingSum {
        final Map<MachineState, Integer> counts = new EnumMap<>(MachineState.class);
        final List<FleetMap.Tile> tiles = new ArrayList<>();
        final Map<String, Long> states = new TreeMap<>();
        int harmed;

        FleetMap.Ring named(@Nullable String name) {
            tiles.sort(Comparator.comparing(FleetMap.Tile::machine, NaturalOrder::compare));
            return new FleetMap.Ring(
                    name,
                    counts.values().stream().mapToInt(Integer::intValue).sum(),
                    counts.entrySet().stream()
                            .map(count -> new FleetMap.Count(count.getKey().name(), count.getValue()))
                            .toList(),
                    tiles,
                    states,
                    harmed);
        }
    }
}
