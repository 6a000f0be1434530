package io.hotfleet.patch.fleet.declaration;

import io.hotfleet.api.HostRisks;
import io.hotfleet.rest.FleetId;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.NullMarked;

@NullMarked
@Path("/api/v1/fleets/{fleet}/host-risks")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Clusters, groups and hosts")
@RunOnVirtualThread
class HostRiskResource {
    private final LiveServices services;

    HostRiskResource(LiveServices services) {
        this.services = services;
    }

    @GET
    @Operation(
            summary = "List the services that one host's failure would stop",
            description =
                    "It uses the present votes, placements and machines that are down. For a fleet of more than 1,000 machines, the list can be a minute old.")
    public HostRisks hostRisks(@PathParam("fleet") FleetId fleet) {
        return services.hostRisks(fleet);
    }
}
