package io.hotfleet.patch.offered;

import io.hotfleet.rest.FleetCall;
import io.hotfleet.rest.FleetId;
import io.smallrye.common.annotation.RunOnVirtualThread;
import io.vertx.ext.web.RoutingContext;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

@Path("/api/v1/fleets/{fleet}/machines/{machine}/offered-updates")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Offered updates", description = "What each machine's update source offers")
@RunOnVirtualThread
class OfferedUpdatesResource {
    private final OfferIntake intake;

    OfferedUpdatesResource(OfferIntake intake) {
        this.intake = intake;
    }

    @PUT
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            summary = "Report the updates that a machine is offered",
            description = "It replaces the previous list. The inventory shows the result as `security` and `offered`.")
    public OffersReceipt put(
            @PathParam("fleet") FleetId fleet,
            @PathParam("machine") String machine,
            @NotNull OfferedUpdatesBody body,
            @Context RoutingContext http) {
        new FleetCall(fleet, http).requireMachines(List.of(machine), name -> name);
        return intake.take(fleet, machine, body);
    }
}
