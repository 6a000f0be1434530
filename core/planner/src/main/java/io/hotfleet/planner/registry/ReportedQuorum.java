package io.hotfleet.planner.registry;

import io.hotfleet.planner.cluster.Quorum;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.state.FleetTransaction;
import io.hotfleet.planner.topology.MachineClaim;
import io.hotfleet.planner.topology.RegisteredCluster;
import io.hotfleet.planner.topology.StatedCluster;
import io.hotfleet.planner.topology.Topology;
import io.hotfleet.planner.topology.WitnessSource;
import io.hotfleet.planner.unit.Unit;
import io.hotfleet.windows.HostName;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// What a node has read from its cluster. It replaces what was stated or assumed, because the cluster knows best.
///
/// @param witness none, disk, file-share or cloud
/// @param witnessHost the server in the path of a file share; null if that could not be read
@NullMarked
public record ReportedQuorum(
        String witness, @Nullable String witnessHost, boolean storageSpacesDirect, boolean dynamicQuorum) {
    /// Ignores a machine that is not registered as a node, or that claims to be in another cluster.
    public void record(FleetTransaction in, Member sender) {
        Topology topology = in.model().topology();
        MachineClaim claim = topology.claims().get(sender.number());
        if (claim != null && claim.cluster() != null) {
            return;
        }
        long minute = in.members().extent().clock() - 1;
        new ClusterEdit(in)
                .apply(
                        topology.unitOf(sender.number()).name(),
                        cluster ->
                                cluster.nodes().contains(sender.name()) ? applied(cluster, topology, minute) : cluster);
    }

    private RegisteredCluster applied(RegisteredCluster cluster, Topology topology, long minute) {
        String host = witness.equals(StatedCluster.FILE_SHARE) ? witnessHost : null;
        if (host != null && isPartOf(cluster, host)) {
            // One of two nodes takes the witness down with it: two of three votes, which dynamic quorum cannot absorb.
            Quorum.Mode mode = new Quorum.Mode(dynamicQuorum && cluster.nodes().size() > 2, storageSpacesDirect);
            return cluster.withWitness("none", null, WitnessSource.REPORTED, mode, minute);
        }
        // A name that the fleet does not know may be an alias of the machine that a user has stated.
        String known = host == null ? null : inFleet(host, topology).orElse(null);
        String stored = witness.equals(cluster.witness()) ? cluster.witnessHost() : null;
        String server = Stream.of(known, stored, host)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
        return cluster.withWitness(
                witness, server, WitnessSource.REPORTED, new Quorum.Mode(dynamicQuorum, storageSpacesDirect), minute);
    }

    private static boolean isPartOf(RegisteredCluster cluster, String host) {
        return Stream.concat(Stream.of(cluster.name()), cluster.nodes().stream())
                .anyMatch(name -> HostName.mayBeOne(name, host));
    }

    /// The fleet's name of the machine or cluster.
    private static Optional<String> inFleet(String host, Topology topology) {
        return Stream.concat(
                        topology.machines().map(Member::name), topology.units().map(Unit::name))
                .filter(name -> HostName.mayBeOne(name, host))
                .findFirst();
    }
}
