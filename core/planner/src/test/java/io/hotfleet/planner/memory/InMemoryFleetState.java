package io.hotfleet.planner.memory;

import io.hotfleet.planner.cluster.ClusterState;
import io.hotfleet.planner.intake.AppliedReport;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.policy.FleetPlan;
import io.hotfleet.planner.rollout.RingProgress;
import io.hotfleet.planner.steps.FleetState;
import io.hotfleet.planner.summary.SummarySource;
import io.hotfleet.planner.topology.Registration;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.planner.unit.DueIndex;
import io.hotfleet.planner.unit.Unit;
import io.hotfleet.planner.unit.UnitSnapshot;
import io.hotfleet.planner.unit.UnitState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// A fleet's state in arrays by unit number. The topology is fixed, and no query scans the units: they are laid out in
/// a [DueIndex] by ring and then by number, and open commands are counted by ring.
final class InMemoryFleetState implements FleetState {
    private final Topology topology;
    private final NodeTable nodes;
    private final RunningTotals totals;

    private final int[] at;
    private final int[] restedFrom;
    private final int[] settled;
    private final int[] deferrals;
    private final @Nullable ClusterState[] clusters;
    private final @Nullable Open[] open;
    private final int[] openByRing;

    private final DueIndex due;
    /// For the units with related machines only: the start of the open command, or else the due minute.
    private final DueIndex relatedDue;

    private final int[] positionOf;
    private final int[] unitAt;
    /// The first position of each ring, and the end of the last one.
    private final int[] ringStarts;

    private final Map<RingProgress.Key, RingProgress.Tally> tallies = new HashMap<>();
    private boolean ringsAssigned;
    private Position position;

    /// An open command keeps its unit, which the next step needs again and which is costly to build.
    private record Open(Command command, Unit unit) {}

    /// @param starts of the machines from number 1 on
    /// @param clusters by unit number, up to the highest; null for a stand-alone machine. The array is kept
    InMemoryFleetState(
            FleetPlan plan, Topology topology, List<Registration.Start> starts, @Nullable ClusterState[] clusters) {
        this.topology = topology;
        this.clusters = clusters;
        nodes = new NodeTable(starts);
        totals = new RunningTotals(plan, topology, nodes, clusters);
        position = new Position(plan.start(), 0, 0);

        int length = clusters.length;
        at = new int[length];
        restedFrom = new int[length];
        settled = new int[length];
        deferrals = new int[length];
        open = new Open[length];
        openByRing = new int[plan.definition().policy().rings().size()];

        ringStarts = new int[openByRing.length + 1];
        for (int unit = 1; unit < length; unit++) {
            ringStarts[topology.ring(unit) + 1]++;
        }
        for (int ring = 0; ring < openByRing.length; ring++) {
            ringStarts[ring + 1] += ringStarts[ring];
        }
        positionOf = new int[length];
        unitAt = new int[length - 1];
        int[] next = ringStarts.clone();
        for (int unit = 1; unit < length; unit++) {
            positionOf[unit] = next[topology.ring(unit)]++;
            unitAt[positionOf[unit]] = unit;
        }
        due = new DueIndex(unitAt.length);
        relatedDue = new DueIndex(topology.dependencies().isEmpty() ? 1 : unitAt.length);
        for (int machine = 1; machine <= starts.size(); machine++) {
            lowerDue(topology.unitNumberOf(machine), starts.get(machine - 1).due());
        }
    }

    Node node(int machine) {
        return nodes.get(machine);
    }

    SummarySource totals() {
        return totals;
    }

    /// Makes a machine's unit due at a minute, unless it is due earlier or waits for a report.
    void wake(int machine, long minute) {
        int unit = topology.unitNumberOf(machine);
        if (open[unit] == null) {
            lowerDue(unit, minute);
        }
        restartSweep();
    }

    /// Has the machine restart once for its fixes, unless it has done so.
    void requireFix(int machine) {
        Node node = nodes.get(machine);
        if (node.fix() == Node.Fix.NONE) {
            nodes.put(node.withFix(Node.Fix.PENDING));
        }
        lowerDue(topology.unitNumberOf(machine), position.clock());
        restartSweep();
    }

    void restartSweep() {
        position = new Position(position.clock(), position.cursor(), 0);
    }

    @Override
    public Position position() {
        return position;
    }

    @Override
    public void savePosition(Position position) {
        this.position = position;
    }

    @Override
    public List<UnitSnapshot> load(int[] units) {
        List<UnitSnapshot> loaded = new ArrayList<>(units.length);
        for (int unit : units) {
            loaded.add(snapshot(unit));
        }
        return loaded;
    }

    @Override
    public Due loadDue(long before, int ring, int after, Set<Integer> skipped, int limit) {
        int end = ringStarts[ring + 1];
        int found = Arrays.binarySearch(unitAt, ringStarts[ring], end, after);
        int next = nextDue(found >= 0 ? found + 1 : -found - 1, end, before, skipped);
        List<UnitSnapshot> loaded = new ArrayList<>();
        while (next < end && loaded.size() < limit) {
            loaded.add(snapshot(unitAt[next]));
            next = nextDue(next + 1, end, before, skipped);
        }
        return new Due(loaded, next < end);
    }

    @Override
    public void saveUnits(List<Change> changes) {
        for (Change change : changes) {
            UnitSnapshot snapshot = change.after();
            UnitState state = snapshot.state();
            int unit = state.unit();
            at[unit] = Math.toIntExact(state.at());
            restedFrom[unit] = Math.toIntExact(state.restedFrom());
            settled[unit] = state.settled();
            deferrals[unit] = state.deferrals();
            clusters[unit] = snapshot.cluster();
            due.set(positionOf[unit], state.due());
            openByRing[snapshot.unit().ring()] += (state.open() == null ? 0 : 1) - (open[unit] == null ? 0 : 1);
            open[unit] = state.open() == null ? null : new Open(state.open(), snapshot.unit());
            indexRelated(unit);
        }
    }

    @Override
    public void saveReports(List<AppliedReport> reports) {
        for (AppliedReport report : reports) {
            nodes.put(report.after());
            totals.add(report);
        }
    }

    /// The rings are part of the layout, so only the first call has anything to report.
    @Override
    public boolean assignRings() {
        boolean first = !ringsAssigned;
        ringsAssigned = true;
        return first;
    }

    @Override
    public Map<Integer, Integer> settledOffers() {
        Map<Integer, Integer> byUnit = new HashMap<>();
        for (int unit = 1; unit < settled.length; unit++) {
            if (settled[unit] > 0) {
                byUnit.put(unit, settled[unit]);
            }
        }
        return byUnit;
    }

    @Override
    public Map<RingProgress.Key, RingProgress.Tally> ringTallies() {
        return Collections.unmodifiableMap(tallies);
    }

    @Override
    public void saveRingTallies(Map<RingProgress.Key, RingProgress.Tally> changed) {
        tallies.putAll(changed);
    }

    @Override
    public void wakeRing(int ring, long minute) {
        for (int place = ringStarts[ring]; place < ringStarts[ring + 1]; place++) {
            int unit = unitAt[place];
            if (open[unit] == null && topology.hasUnit(unit)) {
                lowerDue(unit, minute);
            }
        }
    }

    @Override
    public OptionalInt lowestActiveRing(long before, Set<Integer> skipped) {
        int[] commands = openByRing.clone();
        for (int unit : skipped) {
            if (open[unit] != null) {
                commands[topology.ring(unit)]--;
            }
        }
        for (int ring = 0; ring < commands.length; ring++) {
            int end = ringStarts[ring + 1];
            if (commands[ring] > 0 || nextDue(ringStarts[ring], end, before, skipped) < end) {
                return OptionalInt.of(ring);
            }
        }
        return OptionalInt.empty();
    }

    @Override
    public boolean isIdleWithUnitsDue(long before) {
        return Arrays.stream(openByRing).sum() == 0 && due.next(0, before) < unitAt.length;
    }

    @Override
    public long earliestRelated() {
        return relatedDue.minimum();
    }

    private void indexRelated(int unit) {
        if (topology.dependencies().hasUnit(unit)) {
            Open waiting = open[unit];
            relatedDue.set(
                    positionOf[unit],
                    waiting == null
                            ? due.get(positionOf[unit])
                            : waiting.command().at());
        }
    }

    /// The first position from `from` on whose unit is due and not skipped; `end` or more if there is none before it.
    private int nextDue(int from, int end, long before, Set<Integer> skipped) {
        int next = due.next(from, before);
        while (next < end && skipped.contains(unitAt[next])) {
            next = due.next(next + 1, before);
        }
        return next;
    }

    private void lowerDue(int unit, long minute) {
        due.set(positionOf[unit], Math.min(due.get(positionOf[unit]), minute));
        indexRelated(unit);
    }

    private UnitSnapshot snapshot(int number) {
        Open waiting = open[number];
        Unit unit = waiting == null ? topology.unit(number) : waiting.unit();
        Node[] own = new Node[unit.members().size()];
        for (int i = 0; i < own.length; i++) {
            own[i] = nodes.get(unit.members().get(i).number());
        }
        UnitState state = new UnitState(
                number,
                at[number],
                due.get(positionOf[number]),
                restedFrom[number],
                settled[number],
                deferrals[number],
                waiting == null ? null : waiting.command());
        return new UnitSnapshot(unit, state, Arrays.asList(own), clusters[number]);
    }
}
