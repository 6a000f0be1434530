package io.hotfleet.patch.agent;

import io.hotfleet.patch.fleet.KnownFleet;
import io.hotfleet.patch.fleet.LiveFleet;
import io.hotfleet.planner.Command;
import io.hotfleet.planner.RingGate;
import io.hotfleet.planner.Unit;
import io.hotfleet.planner.UnitSnapshot;
import io.hotfleet.postgres.Transaction;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// Reads the state of a live fleet between two rounds of the leader, under the fleet's lock or in a snapshot.
public final class LiveUnits {
    private LiveUnits() {}

    /// By the number of their unit.
    public static Map<Integer, UnitSnapshot> read(
            Transaction transaction, int fleet, KnownFleet known, List<Unit> units) {
        WorkingSet set = new WorkingSet(transaction, fleet, known.topology());
        set.load(units);
        return set.snapshots().stream()
                .collect(Collectors.toMap(each -> each.unit().number(), each -> each));
    }

    /// The minute by which a command should have been answered.
    public static long deadline(LiveFleet live, KnownFleet known, Command command) {
        return Patience.of(live, known.plan().definition().assumptions()).deadline(command);
    }

    /// The rings as earlier versions stored them, by offer instead of by rollout.
    public static RingGate storedRings(Transaction transaction, int fleet, KnownFleet known) {
        RingProgress rings = new RingProgress(known);
        rings.read(transaction, fleet);
        return rings;
    }
}
