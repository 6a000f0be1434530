package io.hotfleet.patch.agent;

import io.hotfleet.patch.fleet.KnownFleet;
import io.hotfleet.patch.fleet.LiveFleet;
import io.hotfleet.patch.planner.store.StateTables;
import io.hotfleet.planner.Command;
import io.hotfleet.planner.RingGate;
import io.hotfleet.planner.Unit;
import io.hotfleet.planner.UnitSnapshot;
import io.hotfleet.planner.scheduler.RingProgress;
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
        List<Unit> distinct = units.stream().distinct().toList();
        return new UnitLoader(new StateTables(transaction, fleet), known.topology())
                .load(distinct).stream()
                        .collect(Collectors.toMap(each -> each.unit().number(), each -> each));
    }

    /// The minute by which a command should have been answered.
    public static long deadline(LiveFleet live, KnownFleet known, Command command) {
        return Patience.of(live, known.plan().definition().assumptions()).deadline(command);
    }

    /// The rings as earlier versions stored them, by offer instead of by rollout.
    public static RingGate storedRings(Transaction transaction, int fleet, KnownFleet known) {
        return new RingProgress(known.model(), RingTables.tallies(transaction, fleet));
    }
}
