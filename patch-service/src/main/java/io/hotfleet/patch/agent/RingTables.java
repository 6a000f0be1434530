package io.hotfleet.patch.agent;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import io.hotfleet.patch.fleet.FleetRow;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.planner.unit.Unit;
import io.hotfleet.postgres.Transaction;
import java.util.List;
import java.util.Map;

/// Stores the ring of each unit.
public final class RingTables {
    private static final String DEAL = """
            update unit set ring = $3, kept_ring = $5, due = case when ring = $3 then due else least(due, $4) end
            where fleet = $1 and unit = any($2) and (ring <> $3 or kept_ring is distinct from $5)""";
    private static final String DEALT =
            "update fleet set topology = greatest(topology, $2), ringed = $2 where fleet = $1";
    private static final String BASIS = "update live_fleet set ring_basis = $2 where fleet = $1";

    private RingTables() {}

    /// Does so once for each topology, which may be a revision ahead of the fleet's row. A unit that changes its ring
    /// decides again at a minute.
    public static void deal(Transaction transaction, FleetRow fleet, Topology topology, String basis, long minute) {
        if (fleet.ringed() != topology.revision()) {
            transaction.write(BASIS, fleet.number(), basis);
            places(topology)
                    .forEach((place, units) -> transaction.write(
                            DEAL,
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
}
