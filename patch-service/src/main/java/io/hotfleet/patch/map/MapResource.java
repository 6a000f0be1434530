package io.hotfleet.patch.map;

import io.hotfleet.api.FleetMap;
import io.hotfleet.api.FleetOutlook;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.Parameters;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.Nullable;

@Path("/api/v1/fleets/{fleet}/map")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Live fleets")
@RunOnVirtualThread
class MapResource {
    private final MapService maps;
    private final Outlooks outlooks;

    MapResource(MapService maps, Outlooks outlooks) {
        this.outlooks = outlooks;
        this.maps = maps;
    }

    @GET
    @Operation(
            summary = "Show what the machines of a live fleet are doing, by ring",
            description = "Suitable for polling at any size of fleet. Up to " + MapService.TILES_MAX
                    + " machines are listed one by one. Larger fleets get the leader's counts, which are updated"
                    + " every two seconds. `tonight` is planned for up to " + MapService.PLANNED_MACHINES_MAX
                    + " machines.")
    public FleetMap map(
            @PathParam("fleet") FleetId fleet,
            @QueryParam("brief")
                    @Parameter(description = "Return the leader's counts for a small fleet too, and no plan")
                    @Schema(enumeration = {"true", "false"})
                    @Nullable
                    String brief) {
        Parameters.oneOf("brief", brief, List.of("true", "false"));
        return maps.map(fleet, "true".equalsIgnoreCase(brief));
    }

    @GET
    @Path("outlook")
    @Operation(
            summary = "Get a live fleet's next patch night, and the restarts saved this year",
            description = "Not suitable for polling. The night is planned for as many machines as the map's `tonight`.")
    public FleetOutlook getOutlook(@PathParam("fleet") FleetId fleet) {
        return outlooks.of(fleet);
    }
}
