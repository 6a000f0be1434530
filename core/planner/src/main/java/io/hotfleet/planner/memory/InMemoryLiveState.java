package io.hotfleet.planner.memory;

import io.hotfleet.planner.cluster.GroupLog;
import io.hotfleet.planner.intake.AppliedReport;
import io.hotfleet.planner.machine.Command;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.machine.Node;
import io.hotfleet.planner.machine.NodeReport;
import io.hotfleet.planner.machine.NodeReport.Outcome;
import io.hotfleet.planner.policy.FleetDefinition;
import io.hotfleet.planner.rollout.Incident;
import io.hotfleet.planner.state.LiveFleet;
import io.hotfleet.planner.state.LiveState;
import io.hotfleet.planner.state.SignalBacklog;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.planner.unit.Unit;
import io.hotfleet.planner.unit.UnitSnapshot;
import io.hotfleet.planner.unit.UnitStore;
import io.hotfleet.planner.wait.Obstacle;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// A live fleet's state in memory. It behaves like the PostgreSQL store, but has no transactions: every write takes
/// effect at once.
final class InMemoryLiveState implements LiveState {
    private static final int INCIDENTS_MAX = 20;

    private final SignalBacklog backlog = new MemoryBacklog();
    private final MemoryUnits units = new MemoryUnits();
    private final MemorySlots slots = new MemorySlots(units);
    private final MemoryCommands commands = new MemoryCommands(slots);
    private final MemoryRequests requests = new MemoryRequests();
    private final MemorySteps steps = new MemorySteps();
    private final MemoryRegistry registry;
    private final MemoryLiveness liveness;
    private final MemoryRestraints restraints;
    private final MemoryRollouts rollouts;
    private final NavigableMap<Integer, List<NodeReport>> pending = new TreeMap<>();
    private final Map<Integer, NavigableMap<Integer, Incident>> incidents = new HashMap<>();
    private final Map<String, GroupLog> groupLogs = new HashMap<>();
    private final Set<ReportKey> outageReports = new HashSet<>();

    private UnitStore.Position position;
    private String fingerprint = "";

    private record ReportKey(int machine, int seq) {}

    InMemoryLiveState(FleetDefinition definition, LiveFleet live, long start) {
        registry = new MemoryRegistry(definition, units);
        liveness = new MemoryLiveness(live, registry, units, slots);
        restraints = new MemoryRestraints(units, slots, commands, liveness, new MemoryRestore(this));
        rollouts = new MemoryRollouts();
        position = new UnitStore.Position(start, 0);
    }

    MemoryUnits units() {
        return units;
    }

    MemoryRegistry registry() {
        return registry;
    }

    void addPending(NodeReport report) {
        pending.computeIfAbsent(report.machine(), unused -> new ArrayList<>()).add(report);
    }

    boolean hasPendingReports() {
        return !pending.isEmpty();
    }

    void saveOvertaken(AppliedReport outage) {
        if (outageReports.add(
                new ReportKey(outage.report().machine(), outage.report().seq()))) {
            addPending(outage.report());
        }
    }

    void saveReport(AppliedReport applied, Instant real) {
        NodeReport report = applied.report();
        int machine = report.machine();
        if (report.concernsAvailability() || report.concernsWitness()) {
            outageReports.add(new ReportKey(machine, report.seq()));
        }
        units.save(applied.after());
        if (applied.answered() == null) {
            commands.progressed(report.command());
        } else {
            commands.remove(registry.topology().unitNumberOf(machine), report.command());
        }

        Incident.of(applied).ifPresent(incident -> addIncidents(List.of(incident)));
        if (applied.concernsUnit()) {
            addPending(report);
        }
        if (report.outcome() == Outcome.OFFLINE) {
            liveness.signedOff(machine, report.seq(), real);
        } else {
            liveness.seen(machine, report.seq(), real);
        }
    }

    List<NodeReport> takeReportsOf(int machine) {
        return Objects.requireNonNullElse(pending.remove(machine), List.of());
    }

    void remove(Member member, Unit unit) {
        registry.remove(member, unit);
        units.remove(member.number(), unit);
        commands.removeMachine(unit.number(), member.number());
        liveness.remove(member.number());
        incidents.remove(member.number());
        restraints.restore().forget(member.number());
    }

    @Override
    public SignalBacklog backlog() {
        return backlog;
    }

    @Override
    public MemoryRollouts rollouts() {
        return rollouts;
    }

    @Override
    public MemoryRestraints restraints() {
        return restraints;
    }

    @Override
    public MemoryRequests requests() {
        return requests;
    }

    @Override
    public List<Integer> requested() {
        return lockNodes(registry().topology().machines().map(Member::number).toList()).values().stream()
                .filter(node -> node.marks().hasRequest())
                .map(Node::machine)
                .sorted()
                .toList();
    }

    @Override
    public MemorySteps steps() {
        return steps;
    }

    @Override
    public MemorySlots slots() {
        return slots;
    }

    @Override
    public MemoryCommands withdrawals() {
        return commands;
    }

    @Override
    public MemoryLiveness liveness() {
        return liveness;
    }

    @Override
    public UnitStore.Position position() {
        return position;
    }

    @Override
    public void savePosition(UnitStore.Position position) {
        this.position = position;
    }

    @Override
    public List<UnitSnapshot> load(int[] numbers) {
        List<UnitSnapshot> loaded = new ArrayList<>(numbers.length);
        for (int number : numbers) {
            loaded.add(snapshot(number));
        }
        return loaded;
    }

    @Override
    public UnitStore.Due loadOverdue(long before, Set<Integer> skipped, int limit) {
        List<Integer> due = units.dueBefore(before, skipped, limit + 1);
        int[] first = new int[Math.min(limit, due.size())];
        Arrays.setAll(first, due::get);
        return new UnitStore.Due(load(first), due.size() > limit);
    }

    UnitSnapshot snapshot(int unit) {
        return units.snapshot(registry.unit(unit));
    }

    @Override
    public void saveUnits(List<UnitStore.Change> changes) {
        changes.forEach(change -> units.save(change.after()));
    }

    @Override
    public void saveRings(long minute) {
        registry.saveRings(minute);
    }

    @Override
    public void reassign(Topology next, long minute) {
        registry.reassign(next, minute);
    }

    @Override
    public void saveObstacles(Map<Integer, @Nullable Obstacle> obstacles, long minute) {
        obstacles.forEach((unit, obstacle) -> units.obstacles().compute(unit, (key, before) -> obstacle));
    }

    @Override
    public void publish(List<Command> issued) {
        issued.forEach(command -> commands.add(registry.topology().unitNumberOf(command.machine()), command));
    }

    @Override
    public List<Integer> installing(String kb) {
        return commands.installing(kb);
    }

    @Override
    public boolean saveFingerprint(String now) {
        boolean changed = !now.equals(fingerprint);
        fingerprint = now;
        return changed;
    }

    @Override
    public Map<Integer, Node> lockNodes(List<Integer> machines) {
        Map<Integer, Node> nodes = new HashMap<>();
        for (int machine : machines) {
            if (registry.topology().unitNumberOf(machine) != 0) {
                nodes.put(machine, units.node(machine));
            }
        }
        return nodes;
    }

    @Override
    public void saveNodes(List<NodeChange> changes) {
        changes.forEach(change -> units.save(change.after()));
    }

    @Override
    public List<NodeReport> takeReports(int limit) {
        List<NodeReport> taken = new ArrayList<>();
        while (taken.size() < limit && !pending.isEmpty()) {
            List<NodeReport> first = pending.firstEntry().getValue();
            taken.add(first.removeFirst());
            if (first.isEmpty()) {
                pending.pollFirstEntry();
            }
        }
        return taken;
    }

    @Override
    public Supplier<List<Integer>> withPendingReports(List<Integer> machines) {
        List<Integer> found = pending.isEmpty()
                ? List.of()
                : machines.stream().filter(pending::containsKey).toList();
        return () -> found;
    }

    @Override
    public List<NodeReport> pendingReports() {
        return pending.values().stream().flatMap(List::stream).toList();
    }

    @Override
    public BooleanSupplier hasPendingFailure() {
        boolean found = pending.values().stream()
                .flatMap(List::stream)
                .anyMatch(report -> report.outcome() == Outcome.FAILED
                        || (report.command() == 0
                                && !units.node(report.machine()).marks().isEmpty()));
        return () -> found;
    }

    @Override
    public Map<String, GroupLog> groupLogs(List<String> groups) {
        return groups.stream().filter(groupLogs::containsKey).collect(Collectors.toMap(group -> group, groupLogs::get));
    }

    @Override
    public void saveGroupLogs(Map<String, GroupLog> logs) {
        groupLogs.putAll(logs);
    }

    @Override
    public void addIncidents(List<Incident> added) {
        for (Incident incident : added) {

            NavigableMap<Integer, Incident> own =
                    incidents.computeIfAbsent(incident.machine(), unused -> new TreeMap<>());
            own.putIfAbsent(incident.seq(), incident);
            if (own.size() > INCIDENTS_MAX) {
                own.pollFirstEntry();
            }
        }
    }

    @Override
    public Supplier<Map<Integer, List<Incident>>> incidents(List<Integer> machines) {
        Map<Integer, List<Incident>> found = new HashMap<>();
        for (int machine : incidents.isEmpty() ? List.<Integer>of() : machines) {
            NavigableMap<Integer, Incident> own = incidents.get(machine);
            if (own != null) {
                found.put(machine, List.copyOf(own.values()));
            }
        }
        return () -> found;
    }

    @Override
    public long firstDue() {
        return hasPendingReports() || steps.hasNews() ? 0 : units.firstDue();
    }
}
