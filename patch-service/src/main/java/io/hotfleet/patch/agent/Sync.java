package io.hotfleet.patch.agent;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toSet;

import io.hotfleet.patch.fleet.FleetRow;
import io.hotfleet.patch.fleet.Heartbeats;
import io.hotfleet.patch.fleet.KnownFleet;
import io.hotfleet.patch.planner.Command;
import io.hotfleet.patch.planner.Decision;
import io.hotfleet.patch.planner.Decision.Act;
import io.hotfleet.patch.planner.Decision.Hold;
import io.hotfleet.patch.planner.Decision.Rest;
import io.hotfleet.patch.planner.Decision.Wait;
import io.hotfleet.patch.planner.Node;
import io.hotfleet.patch.planner.NodeReport;
import io.hotfleet.patch.planner.NodeReport.Outcome;
import io.hotfleet.patch.planner.ReportApplier;
import io.hotfleet.patch.planner.RingGate;
import io.hotfleet.patch.planner.Unit;
import io.hotfleet.patch.planner.UnitPlanner;
import io.hotfleet.patch.planner.UnitSnapshot;
import io.hotfleet.patch.planner.UnitState;
import io.hotfleet.patch.planner.UpdateSelector;
import io.hotfleet.patch.planner.store.HoldTables;
import io.hotfleet.patch.planner.store.NodeTallies;
import io.hotfleet.patch.planner.store.OpenCommands;
import io.hotfleet.patch.planner.store.StateWriter;
import io.hotfleet.postgres.Minutes;
import io.hotfleet.postgres.Transaction;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/// One step of one fleet, under the lock of its row: reports are applied, then what is due before `until` is decided.
///
/// Rings are played one after the other: a ring is decided only when no lower one has an open command or a decision
/// due before `until`, so that what opens for it does not depend on who reports first.
final class Sync {
    static final int UNITS_MAX = 1_000;
    private static final int ALL_RINGS = -1;
    private static final int DECISIONS_MAX = 1_000;

    private final Transaction transaction;
    private final FleetRow fleet;
    private final KnownFleet known;
    private final Scope scope;
    private final long until;
    private final WorkingSet units;
    private final RingProgress rings;
    private UnitPlanner planner;
    private LivenessCheck liveness;
    private final List<ReportHistory.Entry> history = new ArrayList<>();
    private final List<Command> commands = new ArrayList<>();
    private final Map<Integer, String> holds = new TreeMap<>();
    private final List<Heartbeats.Change> reached = new ArrayList<>();
    private int stale;
    private long cursor;
    private int swept;
    private boolean more;

    Sync(Transaction transaction, FleetRow fleet, KnownFleet known, Scope scope) {
        this.transaction = transaction;
        this.fleet = fleet;
        this.known = known;
        this.scope = scope;
        this.until = scope.until();
        this.units = new WorkingSet(transaction, fleet.number(), known.topology());
        this.rings =
                known.plan().definition().policy().rings().size() > 1 ? new RingProgress(known, scope.halts()) : null;
        RingGate ringGate = scope.gate(rings == null ? RingGate.ALL : rings);
        this.planner = new UnitPlanner(new UpdateSelector(known.plan(), known.entitlements(), ringGate));
        this.cursor = fleet.cursor();
    }

    /// What a step brought; the commands are in order of id.
    record Result(List<Command> commands, long cursor, boolean more, int applied, int stale) {}

    Result run(List<NodeReport> reports) {
        readRings();
        apply(reports);
        int ring = rings == null ? 0 : RingTables.active(transaction, fleet.number(), units, until);
        decideAll(ring, rings != null || until > fleet.clock() ? 0 : fleet.swept());
        write();
        advance();
        boolean moreRings = rings != null && RingTables.waiting(transaction, fleet.number(), until);
        return new Result(commands, cursor, more || moreRings, history.size(), stale);
    }

    /// A live fleet's turn begins: units learn of what was reported since. Reports of machines that have left are
    /// nobody's.
    void learn(List<NodeReport> reports, LivenessCheck check) {
        Map<Unit, List<NodeReport>> byUnit = reports.stream()
                .filter(report -> known.topology().machine(report.machine()) != null)
                .collect(groupingBy(report -> known.topology().unitOf(report.machine())));
        units.load(List.copyOf(byUnit.keySet()));
        ReportApplier reporting = new ReportApplier(known.plan(), scope.pause());
        Set<String> slotHolders = check.leavingWithSlot(reports, known.topology());
        byUnit.forEach((unit, own) -> {
            units.put(reporting.learned(units.of(unit), own, slotHolders));
            own.stream()
                    .filter(report -> report.outcome() == Outcome.DEFERRED)
                    .forEach(report -> holds.put(unit.number(), report.deferral(unit.member(report.machine()))));
        });
        units.write(new StateWriter(transaction, fleet.number()));
    }

    /// And ends: machines that went or came without a word, then everything that is due.
    Result decide(LivenessCheck check) {
        liveness = check;
        readRings();
        reach(liveness.changes(until - 1));
        more = units.loadDue(until);
        liveness.check(units.snapshots());
        planner = planner.under(
                new HoldTables(transaction, fleet.number()).restraints(units()).get());
        decideLoaded(ALL_RINGS);
        write();
        new StateWriter(transaction, fleet.number()).holds(holds, until - 1);
        advance();
        feed();
        return new Result(commands, cursor, more, 0, 0);
    }

    /// Numbers of the units that it has in hand.
    Set<Integer> units() {
        return units.snapshots().stream().map(unit -> unit.unit().number()).collect(toSet());
    }

    /// Of the machines that went or came without a word, those of which that is still true.
    List<Heartbeats.Change> reached() {
        return reached;
    }

    /// Number of units that a live fleet's turn has decided about.
    int decided() {
        return holds.size();
    }

    private void readRings() {
        if (rings != null) {
            boolean dealt = RingTables.deal(transaction, fleet, known.topology());
            rings.read(transaction, fleet.number());
            if (dealt) {
                rings.recount(transaction, fleet.number(), until - 1);
            }
        }
    }

    private void decideAll(int ring, int after) {
        WorkingSet.Sweep sweep = units.loadDue(until, ring, after);
        more = sweep.left();
        swept = sweep.swept();
        decideLoaded(ring);
    }

    private void decideLoaded(int ring) {
        units.snapshots().stream()
                .filter(snapshot -> ring == ALL_RINGS || snapshot.unit().ring() == ring)
                .sorted(Comparator.comparing(snapshot -> snapshot.unit().name()))
                .toList()
                .forEach(this::decide);
    }

    /// Under the lock of their nodes' rows: who has reported since it was found silent is not.
    private void reach(List<Heartbeats.Change> changes) {
        if (changes.isEmpty()) {
            return;
        }
        List<Integer> machines =
                changes.stream().map(Heartbeats.Change::machine).toList();
        Map<Integer, Node> nodes = units.tables().byMachine(units.tables().lockedNodes(machines));
        NodeTallies tallies = new NodeTallies();
        units.load(changes.stream()
                .map(change -> known.topology().unitOf(change.machine()))
                .filter(Objects::nonNull)
                .toList());
        ReportApplier reporting = new ReportApplier(known.plan());
        for (Heartbeats.Change change : changes) {
            Unit unit = known.topology().unitOf(change.machine());
            Node node = nodes.get(change.machine());
            if (unit == null || node == null || node.seq() != change.seq()) {
                continue;
            }
            reached.add(change);
            if (node.online() != change.up()) {
                UnitSnapshot after = reporting.reached(units.of(unit), change.machine(), change.up(), until - 1);
                units.put(after);
                units.changed(after.node(change.machine()));
                tallies.move(
                        fleet.number(), unit.member(change.machine()).product(), node, node.withOnline(change.up()));
            }
        }
        tallies.writeUnderLock(transaction);
    }

    private void apply(List<NodeReport> reports) {
        units.load(reports.stream()
                .map(report -> known.topology().unitOf(report.machine()))
                .toList());
        ReportApplier reporting = new ReportApplier(known.plan());
        for (NodeReport report : NodeReport.inTime(reports)) {
            UnitSnapshot before = units.ofMachine(report.machine());
            if (units.isStale(report)) {
                stale++;
                continue;
            }
            UnitSnapshot after = reporting.apply(before, report);
            units.put(after);
            Node was = before.node(report.machine());
            Node is = after.node(report.machine());
            units.changed(is);
            history.add(new ReportHistory.Entry(fleet.number(), report, answered(before.state(), report), was, is));
        }
    }

    private static Command answered(UnitState before, NodeReport report) {
        Command open = before.open();
        return open != null && open.id() == report.command() ? open : null;
    }

    private void decide(UnitSnapshot snapshot) {
        if (scope.live() && liveness.postpones(snapshot.unit())) {
            return;
        }
        UnitSnapshot now = scope.live() ? unanswered(snapshot) : snapshot;
        for (int i = 0; i < DECISIONS_MAX && undecided(now.state()); i++) {
            long minute = Math.max(now.state().next(), scope.notBefore());
            Decision planned = planner.decide(now, minute);
            Decision decision = scope.live() ? liveness.vet(now, planned) : planned;
            now = now.after(decision, cursor + 1);
            if (scope.live()) {
                holds.put(now.unit().number(), decision instanceof Hold hold ? hold.reason() : null);
            }
            switch (decision) {
                case Act _ -> {
                    cursor++;
                    commands.add(now.state().open());
                    now = scope.commanded(now);
                }
                case Wait _ -> {}
                case Rest _ -> now = settled(now, minute);
                case Hold _ -> now = scope.live() ? now : settled(now, minute);
            }
        }
        if (undecided(now.state())) {
            more = true;
            swept = 0;
        }
        units.put(now.overtaken());
    }

    /// A node may be up and yet not answer its command: the unit waits for it, and says so.
    private UnitSnapshot unanswered(UnitSnapshot now) {
        if (now.state().open() == null || now.state().due() >= until) {
            return now;
        }
        holds.put(now.unit().number(), now.awaited());
        return now.due(Minutes.NEVER);
    }

    private boolean undecided(UnitState state) {
        return state.open() == null && state.due() < until && state.next() < until;
    }

    private UnitSnapshot settled(UnitSnapshot now, long minute) {
        return rings == null ? now : now.settled(rings.settle(now.unit(), now.state(), minute));
    }

    private void write() {
        StateWriter writer = new StateWriter(transaction, fleet.number());
        if (scope.live()) {
            // the rest of a node is its reports', which come in at any time
            writer.online(units.changedNodes());
        } else {
            writer.nodes(units.changedNodes());
        }
        units.write(writer);
        ReportHistory.add(transaction, history);
        if (rings != null) {
            rings.write(transaction, fleet.number());
        }
    }

    private void advance() {
        if (scope.live() && until == fleet.clock() && cursor == fleet.cursor()) {
            return;
        }
        transaction.write(
                "update fleet set clock = $2, cursor = $3, swept = $4 where fleet = $1",
                fleet.number(),
                (int) until,
                cursor,
                swept);
    }

    private void feed() {
        List<Integer> opened = commands.stream()
                .map(command -> known.topology().unitNumberOf(command.machine()))
                .toList();
        new OpenCommands(transaction, fleet.number())
                .add(commands.stream().map(Command::id).toList(), opened);
    }
}
