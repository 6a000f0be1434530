package io.hotfleet.patch.agent;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import io.hotfleet.patch.fleet.FleetRow;
import io.hotfleet.patch.planner.store.StateWriter;
import io.hotfleet.planner.rollout.RingProgress;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.planner.unit.Unit;
import io.hotfleet.postgres.Transaction;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;

/// What only fleets with more than one ring ask the database.
public final class RingTables {
    private static final String DEAL = "update unit set ring = $3 where fleet = $1 and unit = any($2) and ring <> $3";
    private static final String DEAL_LIVE = """
            update unit set ring = $3, kept_ring = $5, due = case when ring = $3 then due else least(due, $4) end
            where fleet = $1 and unit = any($2) and (ring <> $3 or kept_ring is distinct from $5)""";
    private static final String DEALT =
            "update fleet set topology = greatest(topology, $2 + reports), ringed = $2 + reports where fleet = $1";
    private static final String BASIS = "update live_fleet set ring_basis = $2 where fleet = $1";
    private static final String ACTIVE = """
            select min(ring) from unit
            where fleet = $1 and (command is not null or due < $2) and unit <> all($3)""";
    private static final String WAITING = """
            select not exists (select from unit where fleet = $1 and command is not null)
               and exists (select from unit where fleet = $1 and due < $2)""";

    private static final String READ =
            "select product, offer, ring, unsettled, settled_at from ring_progress where fleet = $1";

    private static final String WRITE = """
            insert into ring_progress (fleet, product, offer, ring, unsettled, settled_at)
            select $1, n.* from unnest($2::text[], $3::int[], $4::int[], $5::int[], $6::int[]) n
            on conflict (fleet, product, offer, ring) do update
            set unsettled = excluded.unsettled, settled_at = excluded.settled_at""";

    private static final String SETTLED = "select unit, settled from unit where fleet = $1 and settled > 0";

    private static final String WAKE =
            "update unit set due = least(due, $3) where fleet = $1 and ring = $2 and command is null";

    private RingTables() {}

    /// Once for each topology: units get their rings. Returns whether it was done now.
    static boolean deal(Transaction transaction, FleetRow fleet, Topology topology) {
        if (fleet.ringed() == fleet.topology()) {
            return false;
        }
        places(topology)
                .forEach((place, units) ->
                        transaction.write(DEAL, fleet.number(), units.toArray(Integer[]::new), place.ring()));
        transaction.write(DEALT, fleet.number(), topology.revision());
        return true;
    }

    /// The same for a live fleet, whose topology may be a revision ahead of its row: a unit that changes its ring
    /// decides again at a minute.
    public static void deal(Transaction transaction, FleetRow fleet, Topology topology, String basis, long minute) {
        if (fleet.ringed() != topology.revision()) {
            transaction.write(BASIS, fleet.number(), basis);
            places(topology)
                    .forEach((place, units) -> transaction.write(
                            DEAL_LIVE,
                            fleet.number(),
                            units.toArray(Integer[]::new),
                            place.ring(),
                            (int) minute,
                            place.kept()));
            transaction.write(DEALT, fleet.number(), topology.revision());
        }
    }

    private record Place(int ring, int kept) {}

    private static Map<Place, List<Integer>> places(Topology topology) {
        return topology.units()
                .collect(groupingBy(
                        unit -> new Place(unit.ring(), topology.keptRing(unit.number())),
                        mapping(Unit::number, toList())));
    }

    public static Map<RingProgress.Key, RingProgress.Tally> tallies(Transaction transaction, int fleet) {
        Map<RingProgress.Key, RingProgress.Tally> tallies = new HashMap<>();
        transaction
                .rows(READ, fleet)
                .forEach(row -> tallies.put(
                        new RingProgress.Key(row.getString(0), row.getInteger(1), row.getInteger(2)),
                        new RingProgress.Tally(row.getInteger(3), row.getInteger(4))));
        return tallies;
    }

    static void write(Transaction transaction, int fleet, Map<RingProgress.Key, RingProgress.Tally> tallies) {
        StateWriter.Columns<RingProgress.Key> c = new StateWriter.Columns<>(List.copyOf(tallies.keySet()));
        transaction.write(
                WRITE,
                fleet,
                c.of(RingProgress.Key::product, String[]::new),
                c.ints(RingProgress.Key::offer),
                c.ints(RingProgress.Key::ring),
                c.ints(key -> tallies.get(key).unsettled()),
                c.ints(key -> tallies.get(key).settledAt()));
    }

    /// The number of settled offers by unit.
    static Map<Integer, Integer> settled(Transaction transaction, int fleet) {
        Map<Integer, Integer> settled = new HashMap<>();
        transaction.rows(SETTLED, fleet).forEach(row -> settled.put(row.getInteger(0), row.getInteger(1)));
        return settled;
    }

    static void wake(Transaction transaction, int fleet, int ring, long minute) {
        transaction.write(WAKE, fleet, ring, (int) minute);
    }

    /// The lowest ring that has an open command or something due before a minute.
    static OptionalInt active(Transaction transaction, int fleet, Set<Integer> skipped, long until) {
        Short lowest = transaction
                .rows(ACTIVE, fleet, (int) until, skipped.toArray(Integer[]::new))
                .iterator()
                .next()
                .getShort(0);
        return lowest == null ? OptionalInt.empty() : OptionalInt.of(lowest);
    }

    /// Whether nothing is open and yet something is due: the next ring's turn.
    static boolean waiting(Transaction transaction, int fleet, long until) {
        return transaction.rows(WAITING, fleet, (int) until).iterator().next().getBoolean(0);
    }
}
