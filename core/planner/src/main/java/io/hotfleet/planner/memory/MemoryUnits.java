package io.hotfleet.planner.memory;

import io.hotfleet.domain.time.Minutes;
import io.hotfleet.planner.cluster.ClusterState;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.topology.Roster;
import io.hotfleet.planner.unit.DueIndex;
import io.hotfleet.planner.unit.Unit;
import io.hotfleet.planner.unit.UnitSnapshot;
import io.hotfleet.planner.unit.UnitState;
import io.hotfleet.planner.wait.Obstacle;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/// The states of a live fleet's units, clusters and nodes, with an index of the units that are due.
final class MemoryUnits {
    private final NumberTable<UnitState> states = new NumberTable<>();
    private final NumberTable<ClusterState> clusters = new NumberTable<>();
    private final NumberTable<Node> nodes = new NumberTable<>();
    private final Map<Integer, Obstacle> obstacles = new HashMap<>();

    private DueIndex due = new DueIndex(1);

    UnitState state(int unit) {
        return Objects.requireNonNull(states.get(unit));
    }

    Node node(int machine) {
        return Objects.requireNonNull(nodes.get(machine));
    }

    UnitSnapshot snapshot(Unit unit) {
        Node[] own = new Node[unit.members().size()];
        for (int i = 0; i < unit.members().size(); i++) {
            own[i] = node(unit.members().get(i).number());
        }
        return new UnitSnapshot(
                unit, state(unit.number()), Arrays.asList(own), unit.cluster() ? clusters.get(unit.number()) : null);
    }

    void save(Node node) {
        nodes.put(node.machine(), node);
    }

    /// Does not save the nodes.
    void save(UnitSnapshot snapshot) {
        save(snapshot.state());
        if (snapshot.cluster() != null) {
            save(snapshot.unit().number(), snapshot.cluster());
        }
    }

    void save(int unit, ClusterState cluster) {
        clusters.put(unit, cluster);
    }

    void save(UnitState state) {
        states.put(state.unit(), state);
        due = due.holding(state.unit());
        due.set(state.unit(), Math.min(state.due(), Minutes.NEVER));
    }

    ClusterState cluster(int unit) {
        return Objects.requireNonNull(clusters.get(unit));
    }

    void add(Roster.Arrival arrival) {
        int unit = arrival.machine().unit();
        save(arrival.node());
        if (states.get(unit) != null) {
            wake(unit, arrival.start().due());
        } else {
            save(UnitState.fresh(unit, arrival.start().due()));
        }
    }

    /// A unit is removed with its last machine.
    void remove(int machine, Unit unit) {
        nodes.put(machine, null);
        if (unit.members().size() == 1) {
            remove(unit.number());
        }
    }

    void remove(int unit) {
        states.put(unit, null);
        obstacles.remove(unit);
        due.set(unit, Minutes.NEVER);
    }

    /// A machine comes from another unit, and brings the start of its soak along.
    void join(int unit, int former, long minute) {
        if (states.get(unit) == null) {
            save(UnitState.fresh(unit, minute));
        }
        wake(unit, minute, state(former).restedFrom());
    }

    /// By unit, and modifiable.
    Map<Integer, Obstacle> obstacles() {
        return obstacles;
    }

    /// By due minute, and then by number.
    List<Integer> dueBefore(long minute, Set<Integer> skipped, int limit) {
        List<Integer> found = new ArrayList<>();
        long first = due.minimum();
        int ofFirstMinute = 0;
        for (int unit = due.next(0, minute);
                unit < Integer.MAX_VALUE && ofFirstMinute < limit;
                unit = due.next(unit + 1, minute)) {
            if (!skipped.contains(unit)) {
                found.add(unit);
                ofFirstMinute += due.get(unit) == first ? 1 : 0;
            }
        }
        found.sort(Comparator.comparingLong(due::get));
        return found.subList(0, Math.min(limit, found.size()));
    }

    long firstDue() {
        return due.minimum();
    }

    void wake(int unit, long minute) {
        wake(unit, minute, 0);
    }

    /// @param restedFrom the earliest start of the unit's soak
    void wake(int unit, long minute, long restedFrom) {
        UnitState state = states.get(unit);
        if (state != null && (state.due() > minute || state.restedFrom() < restedFrom)) {
            save(new UnitState(
                    unit,
                    state.at(),
                    Math.min(state.due(), minute),
                    Math.max(state.restedFrom(), restedFrom),
                    state.deferrals(),
                    state.open()));
        }
    }

    void wakeIfIdle(int unit, long minute) {
        if (state(unit).open() == null) {
            wake(unit, minute);
        }
    }

    void wakeAll(long minute) {
        for (int unit = 1; unit < states.end(); unit++) {
            wake(unit, minute);
        }
    }
}
