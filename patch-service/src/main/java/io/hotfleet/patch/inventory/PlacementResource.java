package io.hotfleet.patch.inventory;

import io.hotfleet.api.MachinePlacement;
import io.hotfleet.rest.FleetId;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

@Path("/api/v1/fleets/{fleet}/machines/{machine}/placement")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Clusters, groups and hosts")
@RunOnVirtualThread
class PlacementResource {
    private final MachinePlacements placements;

    PlacementResource(MachinePlacements placements) {
        this.placements = placements;
    }

    @GET
    @Operation(summary = "Show the host or the guests of a live fleet's machine")
    public MachinePlacement one(@PathParam("fleet") FleetId fleet, @PathParam("machine") String machine) {
        return placements.of(fleet, machine);
    }
}
