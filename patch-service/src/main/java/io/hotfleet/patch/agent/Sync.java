package io.hotfleet.patch.agent;

import io.hotfleet.patch.fleet.FleetRow;
import io.hotfleet.patch.fleet.KnownFleet;
import io.hotfleet.patch.planner.store.StateWriter;
import io.hotfleet.planner.Command;
import io.hotfleet.planner.Decision;
import io.hotfleet.planner.Decision.Act;
import io.hotfleet.planner.Decision.Hold;
import io.hotfleet.planner.Decision.Rest;
import io.hotfleet.planner.Decision.Wait;
import io.hotfleet.planner.Node;
import io.hotfleet.planner.NodeReport;
import io.hotfleet.planner.ReportApplier;
import io.hotfleet.planner.RingGate;
import io.hotfleet.planner.UnitPlanner;
import io.hotfleet.planner.UnitSnapshot;
import io.hotfleet.planner.UnitState;
import io.hotfleet.planner.UpdateSelector;
import io.hotfleet.postgres.Transaction;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// One step of a rehearsal, under the lock of its row: reports are applied, then what is due before `until` is decided.
///
/// Rings are played one after the other: a ring is decided only when no lower one has an open command or a decision
/// due before `until`, so that what opens for it does not depend on who reports first.
final class Sync {
    static final int UNITS_MAX = 1_000;

    static final int DECISIONS_MAX = 1_000;

    private final Transaction transaction;
    private final FleetRow fleet;
    private final KnownFleet known;

    private final long until;
    private final WorkingSet units;
    private final RingProgress rings;
    private final UnitPlanner planner;
    private final List<ReportHistory.Entry> history = new ArrayList<>();
    private final List<Command> commands = new ArrayList<>();

    private int stale;
    private long cursor;
    private int swept;
    private boolean more;

    Sync(Transaction transaction, FleetRow fleet, KnownFleet known, long until) {
        this.transaction = transaction;
        this.fleet = fleet;
        this.known = known;
        this.until = until;
        this.units = new WorkingSet(transaction, fleet.number(), known.topology());
        this.rings = known.plan().definition().policy().rings().size() > 1 ? new RingProgress(known) : null;
        RingGate ringGate = rings == null ? RingGate.ALL : rings;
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
                .filter(snapshot -> snapshot.unit().ring() == ring)
                .sorted(Comparator.comparing(snapshot -> snapshot.unit().name()))
                .toList()
                .forEach(this::decide);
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
        UnitSnapshot now = snapshot;
        for (int i = 0; i < DECISIONS_MAX && undecided(now.state()); i++) {
            long minute = now.state().next();
            Decision decision = planner.decide(now, minute);
            now = now.after(decision, cursor + 1);
            switch (decision) {
                case Act _ -> {
                    cursor++;
                    commands.add(now.state().open());
                }
                case Wait _ -> {}
                case Rest _, Hold _ -> now = settled(now, minute);
            }
        }
        if (undecided(now.state())) {
            more = true;
            swept = 0;
        }
        units.put(now.overtaken());
    }

    private boolean undecided(UnitState state) {
        return state.open() == null && state.due() < until && state.next() < until;
    }

    private UnitSnapshot settled(UnitSnapshot now, long minute) {
        return rings == null ? now : now.settled(rings.settle(now.unit(), now.state(), minute));
    }

    private void write() {
        StateWriter writer = new StateWriter(transaction, fleet.number());
        writer.nodes(units.changedNodes());
        units.write(writer);
        ReportHistory.add(transaction, history);
        if (rings != null) {
            rings.write(transaction, fleet.number());
        }
    }

    private void advance() {
        transaction.write(
                "update fleet set clock = $2, cursor = $3, swept = $4 where fleet = $1",
                fleet.number(),
                (int) until,
                cursor,
                swept);
    }
}
