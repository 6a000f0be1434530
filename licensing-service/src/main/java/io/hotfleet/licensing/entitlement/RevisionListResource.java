package io.hotfleet.licensing.entitlement;

import io.hotfleet.licensing.entitlement.EntitlementResource.Validity;
import io.hotfleet.licensing.fleet.Fleet;
import io.hotfleet.licensing.fleet.FleetStore;
import io.hotfleet.licensing.machine.MachineStore;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.Page;
import io.hotfleet.rest.PageRequest;
import io.quarkus.runtime.annotations.RegisterForReflection;
import io.smallrye.mutiny.Uni;
import io.vertx.mutiny.sqlclient.SqlClient;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.stream.IntStream;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.NullMarked;

@NullMarked
@Path("/api/v1/entitlement-revisions")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "entitlements", description = "Signed lists of the machines that may be hotpatched")
class RevisionListResource {
    private final FleetStore fleets;
    private final MachineStore machines;
    private final Validity validity;

    RevisionListResource(FleetStore fleets, MachineStore machines, Validity validity) {
        this.fleets = fleets;
        this.machines = machines;
        this.validity = validity;
    }

    @RegisterForReflection(registerFullHierarchy = true)
    record FleetRevision(FleetId fleet, Revision entitlements) {}

    @GET
    @Operation(
            summary = "Check whether the entitlements of any live fleet have changed",
            description =
                    "Returns each live fleet's `entitlements/revision`, so that patch-service needs one call for all.")
    public Uni<Page<FleetRevision>> list(@BeanParam PageRequest requested) {
        PageRequest paging = requested.largestByDefault();
        return machines.snapshot(client -> fleets.live(client, paging).flatMap(live -> revisions(client, live)))
                .map(found -> Page.of(found, paging.limit(), one -> one.fleet().value()));
    }

    private Uni<List<FleetRevision>> revisions(SqlClient client, List<Fleet> live) {
        return Revision.of(client, live, validity).map(revisions -> IntStream.range(0, live.size())
                .mapToObj(i -> new FleetRevision(live.get(i).id(), revisions.get(i)))
                .toList());
    }
}
