package io.hotfleet.patch.fleet;

import io.hotfleet.domain.ring.RingAssignment;
import io.hotfleet.patch.planner.store.GroupTables;
import io.hotfleet.planner.cluster.Quorum;
import io.hotfleet.planner.policy.FleetDefinition;
import io.hotfleet.planner.topology.RegisteredCluster;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.planner.topology.TopologyBuilder;
import io.hotfleet.planner.topology.WitnessSource;
import io.hotfleet.postgres.Transaction;
import java.util.List;

/// Reads a fleet's clusters and machines as a whole. Only for who holds the fleet's lock or reads as of one moment: it
/// takes more than one statement.
final class TopologyTables {
    private static final String MACHINES = """
            select machine, name, unit, product, roles, window_text, update_source, unknown_since, reported_roles,
                   claimed_cluster, claimed_product, claim_dismissed, hardware_id, vms, domain
            from machine where fleet = $1 order by machine""";
    private static final String CLUSTERS = """
            select c.unit, c.name, c.nodes, c.roles, c.window_text, c.witness_host, s.witness, s.voteless, s.dynamic, s.pool,
                   c.witness, c.witness_source
            from cluster c cross join lateral (select * from cluster_state where fleet = $1 and unit = c.unit offset 0) s
            where c.fleet = $1 order by c.unit""";

    /// A fleet has no basis until its first round.
    private static final String RINGS = """
            select unit, kept_ring from unit where fleet = $1 and kept_ring is not null
              and (select coalesce(ring_basis, $2) = $2 from live_fleet where fleet = $1)""";

    private TopologyTables() {}

    static Topology load(Transaction transaction, FleetRow fleet, FleetDefinition definition) {
        TopologyBuilder reading = new TopologyBuilder(fleet.machines(), fleet.units());
        transaction.read(
                MACHINES,
                row -> {
                    reading.machine(
                            row.getInteger(0), row.getString(1), row.getInteger(2), row.getString(3), row.getString(4));
                    reading.reportedRoles(row.getInteger(0), row.getString(8));
                    reading.domain(row.getInteger(0), row.getString(14));
                    reading.claim(row.getInteger(0), MemberTables.claim(row));
                    reading.hardware(row.getInteger(0), HardwareColumns.read(row));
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
                    List<String> nodes = List.of(row.getArrayOfStrings(2));
                    Quorum.Mode mode = new Quorum.Mode(row.getBoolean(8), row.getBoolean(9));
                    reading.quorum(
                            row.getInteger(0),
                            row.getString(1),
                            nodes,
                            Quorum.of(nodes.size(), row.getBoolean(6), row.getLong(7), mode),
                            row.getString(5),
                            RegisteredCluster.isUnknown(
                                    row.getString(10), row.getString(5), WitnessSource.valueOf(row.getString(11))));
                },
                fleet.number());
        if (definition.policy().rings().size() > 1) {
            transaction.read(
                    RINGS,
                    row -> reading.ring(row.getInteger(0), row.getInteger(1)),
                    fleet.number(),
                    RingAssignment.basis(definition.policy(), definition.seed()));
        }
        new GroupTables(transaction, fleet.number()).all().forEach(reading::group);
        reading.reports(fleet.reports());
        return reading.build(fleet.topology(), definition.policy(), definition.seed());
    }
}
