package io.hotfleet.patch.fleet.edit;

import io.hotfleet.patch.fleet.query.EntitlementView;
import io.hotfleet.patch.fleet.query.FleetQueries;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.Page;
import io.hotfleet.rest.PageRequest;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

@Path("/api/v1/fleets/{fleet}/entitlements")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Machines")
@RunOnVirtualThread
class EntitlementResource {
    private final FleetQueries queries;

    EntitlementResource(FleetQueries queries) {
        this.queries = queries;
    }

    @GET
    @Operation(summary = "List the entitlements of machines, by name")
    public Page<EntitlementView> list(@PathParam("fleet") FleetId fleet, @BeanParam PageRequest page) {
        return queries.entitlements(fleet, page);
    }
}
