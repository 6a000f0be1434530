package io.hotfleet.patch.fleet;

import io.hotfleet.domain.ring.RingAssignment;
import io.hotfleet.patch.planner.store.GroupTables;
import io.hotfleet.planner.policy.FleetDefinition;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.planner.topology.TopologyBuilder;
import io.hotfleet.postgres.Transaction;
import java.util.List;

/// Reads a fleet's clusters and machines as a whole. Only for who holds the fleet's lock or reads as of one moment: it
/// takes more than one statement.
final class TopologyTables {
    private static final String MACHINES = """
            select machine, name, unit, product, roles, window_text, update_source, unknown_since, reported_roles,
                   claimed_cluster, claimed_product, claim_dismissed
            from machine where fleet = $1 order by machine""";
    private static final String CLUSTERS =
            "select unit, name, nodes, roles, window_text, witness_host from cluster where fleet = $1 order by unit";

    /// A fleet of an earlier data format has no basis until its first round.
    private static final String RINGS = """
            select unit, kept_ring from unit where fleet = $1 and kept_ring is not null
              and (select coalesce(ring_basis, $2) = $2 from live_fleet where fleet = $1)""";

    private TopologyTables() {}

    static boolean predatesReportedRoles(Transaction transaction, int fleet) {
        return transaction
                        .rows("select from live_fleet where fleet = $1 and predates_reported_roles", fleet)
                        .size()
                > 0;
    }

    static Topology load(Transaction transaction, FleetRow fleet, FleetDefinition definition) {
        TopologyBuilder reading = new TopologyBuilder(fleet.machines(), fleet.units());
        transaction.read(
                MACHINES,
                row -> {
                    reading.machine(
                            row.getInteger(0), row.getString(1), row.getInteger(2), row.getString(3), row.getString(4));
                    reading.reportedRoles(row.getInteger(0), row.getString(8));
                    reading.claim(row.getInteger(0), MemberTables.claim(row));
                    reading.window(row.getInteger(2), row.getString(5));
                    reading.source(row.getInteger(0), row.getString(6));
                    reading.unknownSince(row.getInteger(0), row.getInteger(7));
                },
                fleet.number());
        transaction.read(
                CLUSTERS,
                row -> {
                    reading.cluster(
                            row.getInteger(0), row.getString(1), row.getArrayOfStrings(2), row.getArrayOfStrings(3));
                    reading.window(row.getInteger(0), row.getString(4));
                    if (row.getString(5) != null) {
                        reading.witness(
                                row.getInteger(0),
                                row.getString(1),
                                List.of(row.getArrayOfStrings(2)),
                                row.getString(5));
                    }
                },
                fleet.number());
        if (definition.live() && definition.policy().rings().size() > 1) {
            transaction.read(
                    RINGS,
                    row -> reading.ring(row.getInteger(0), row.getInteger(1)),
                    fleet.number(),
                    RingAssignment.basis(definition.policy(), definition.seed()));
        }
        reading.predatesReportedRoles(definition.live() && predatesReportedRoles(transaction, fleet.number()));
        new GroupTables(transaction, fleet.number()).all().forEach(reading::group);
        return reading.build(fleet.topology(), definition.policy(), definition.seed());
    }
}
