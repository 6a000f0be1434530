package io.hotfleet.patch.slot;

import io.hotfleet.patch.fleet.LiveFleetTables;
import io.hotfleet.patch.fleet.LiveFleets;
import io.hotfleet.patch.rollout.PostgresLiveState;
import io.hotfleet.planner.cluster.ClusterLayout;
import io.hotfleet.planner.cluster.Service;
import io.hotfleet.planner.simulation.Hosting;
import io.hotfleet.planner.simulation.HostingReader;
import io.hotfleet.planner.state.LiveContext;
import io.hotfleet.rest.FleetId;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.NullMarked;

/// Lets node-simulator follow the present placements of a practice fleet.
@NullMarked
@Path("/api/v1/fleets/{fleet}/simulated-hosts")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Slots", description = "Permissions to restart a machine")
@RunOnVirtualThread
class SimulatedHostResource {
    private final LiveFleets fleets;

    SimulatedHostResource(LiveFleets fleets) {
        this.fleets = fleets;
    }

    /// @param hosts empty unless the fleet is simulated
    public record SimulatedHostList(List<Hosting> hosts) {}

    @GET
    @Operation(summary = "List the simulated nodes that go down with each host or cluster of hosts")
    public SimulatedHostList simulatedHosts(@PathParam("fleet") FleetId fleet) {
        return fleets.read(fleet, in -> {
            if (!LiveFleetTables.isSimulated(in.sql(), in.fleet())) {
                return new SimulatedHostList(List.of());
            }
            LiveContext context = PostgresLiveState.context(in, in.known());
            return new SimulatedHostList(HostingReader.read(context.topology(), cluster -> layout(context, cluster)));
        });
    }

    private static ClusterLayout layout(LiveContext in, Service cluster) {
        Service.Votes votes = Objects.requireNonNull(cluster.votes());
        List<String> nodes = new ArrayList<>();
        List<String> withoutVote = new ArrayList<>();
        for (int i = 0; i < cluster.members().size(); i++) {
            nodes.add(in.topology().machine(cluster.members().get(i).machine()).name());
            if ((votes.quorum().voteless() >>> votes.positions().get(i) & 1) == 1) {
                withoutVote.add(nodes.getLast());
            }
        }
        int resyncMinutes = in.plan().definition().assumptions().storageResyncMinutes();
        return new ClusterLayout(
                cluster.name(),
                nodes,
                withoutVote,
                witness(in, votes),
                null,
                votes.quorum().mode(),
                resyncMinutes);
    }

    /// Without coordination a cluster has no state, so the kind of its witness is unknown.
    private static ClusterLayout.Witness witness(LiveContext in, Service.Votes votes) {
        if (!votes.quorum().witness()) {
            return ClusterLayout.Witness.NONE;
        }
        boolean isDisk = in.topology().hasUnit(votes.cluster())
                && in.load(List.of(votes.cluster())).values().stream()
                        .anyMatch(unit -> unit.cluster().outages().earlier().diskWitness());
        return isDisk ? ClusterLayout.Witness.DISK : ClusterLayout.Witness.SHARE;
    }
}
