package io.hotfleet.patch.inventory;

import io.hotfleet.api.FleetOverview;
import io.hotfleet.api.MachineDetails;
import io.hotfleet.api.MachinePage;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.PageRequest;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.StreamingOutput;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

@Path("/api/v1/fleets/{fleet}")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Inventory", description = "Eligibility, track, installed update, compliance and last contact")
@RunOnVirtualThread
class InventoryResource {

    private final InventoryService inventory;

    InventoryResource(InventoryService inventory) {
        this.inventory = inventory;
    }

    @GET
    @Path("inventory")
    @Operation(
            summary = "List the machines of a live fleet with their verdicts",
            description = "The rules are those of `hotfleet check` and `hotfleet compliance`, as of the fleet's time."
                    + " Names are sorted naturally. Unless `factsState` is CURRENT, licensing-service has supplied no"
                    + " facts, and the gates that read them are unknown.")
    public MachinePage list(
            @PathParam("fleet") FleetId fleet, @BeanParam MachineQuery query, @BeanParam PageRequest page) {
        return inventory.explainedPage(fleet, query, page);
    }

    @GET
    @Path("inventory.csv")
    @Produces("text/csv;charset=UTF-8")
    @Operation(summary = "Download all machines that match the filters as CSV")
    @APIResponse(
            responseCode = "200",
            description = "One row for each machine",
            content = @Content(mediaType = "text/csv"))
    public Response csv(@PathParam("fleet") FleetId fleet, @BeanParam MachineQuery query) {
        StreamingOutput csv = new InventoryCsv(page -> inventory.page(fleet, query, page));
        return Response.ok(csv)
                .header(HttpHeaders.CONTENT_DISPOSITION, "attachment; filename=\"%s.csv\"".formatted(fleet))
                .build();
    }

    @GET
    @Path("inventory/{machine}")
    @Operation(summary = "Return one machine, with the explanation of its verdict")
    public MachineDetails machine(@PathParam("fleet") FleetId fleet, @PathParam("machine") String machine) {
        return inventory.machine(fleet, machine);
    }

    @GET
    @Path("overview")
    @Operation(
            summary = "Count the machines of a live fleet, and list the remedies that they need",
            description = "Each count equals the `total` of `inventory` with the matching filter.")
    public FleetOverview overview(@PathParam("fleet") FleetId fleet) {
        return inventory.overview(fleet);
    }
}
