package io.hotfleet.simulator.fleet;

import io.hotfleet.node.view.FleetView;
import io.hotfleet.postgres.audit.Audited;
import io.hotfleet.rest.CurrentCaller;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.Page;
import io.hotfleet.rest.PageRequest;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.simulator.upload.Uploads;
import io.quarkus.runtime.annotations.RegisterForReflection;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.io.InputStream;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jboss.resteasy.reactive.RestQuery;

@Path("/api/v1/fleets")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "live fleets", description = "Simulated fleets for inspecting nodes and injecting faults")
@RunOnVirtualThread
class FleetResource {
    private final FleetService fleets;
    private final CurrentCaller caller;

    FleetResource(FleetService fleets, CurrentCaller caller) {
        this.fleets = fleets;
        this.caller = caller;
    }

    @PUT
    @Audited("fleet")
    @Path("{fleet}")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            summary = "Create a simulated fleet",
            description = "The fleet's releases are copied from patch-service's catalogue at creation, so its history"
                    + " never changes. Sending the same definition again has no effect. A fleet can have up to"
                    + " 1,000,000 nodes in 100 groups, and up to 1,000 `events`: faults, offers and restarts at"
                    + " given times, for a share of the nodes. Its clock is manual, or follows real time with a"
                    + " factor. With `patchFleet`, the nodes carry out the commands of that live fleet in"
                    + " patch-service. They send no heartbeats, so that fleet must not set `heartbeatSeconds`.")
    @RequestBody(content = @Content(schema = @Schema(implementation = FleetForm.class)))
    @APIResponse(
            responseCode = "201",
            description = "Made",
            content = @Content(schema = @Schema(implementation = FleetView.class)))
    @APIResponse(
            responseCode = "200",
            description = "The fleet already exists with this definition",
            content = @Content(schema = @Schema(implementation = FleetView.class)))
    @APIResponse(
            responseCode = "409",
            description = "A fleet of this name has a different definition, or the limit of fleets is reached")
    public Response put(@PathParam("fleet") FleetId fleet, InputStream body) {
        boolean made = fleets.put(fleet, Uploads.json(body, FleetForm.class));
        return Response.status(made ? Response.Status.CREATED : Response.Status.OK)
                .entity(fleets.view(fleet))
                .build();
    }

    @GET
    @Operation(summary = "List simulated fleets by name")
    public Page<FleetView> list(
            @BeanParam PageRequest page, @RestQuery Optional<String> product, @RestQuery Optional<ClockMode> clock) {
        List<FleetView> found =
                fleets.page(page.cursor(), page.fetch(), product, clock.map(ClockMode::word), caller.onlyFleets());
        return Page.of(found, page.limit(), FleetView::fleet);
    }

    @GET
    @Path("{fleet}")
    @Operation(summary = "Show a simulated fleet and its current time")
    public FleetView get(@PathParam("fleet") FleetId fleet) {
        return fleets.view(fleet);
    }

    @POST
    @Audited("fleet")
    @Path("{fleet}/clock")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(summary = "Advance a manual clock", description = "A time in the fleet's past has no effect.")
    @RequestBody(content = @Content(schema = @Schema(implementation = ClockMove.class)))
    @APIResponse(responseCode = "200", description = "The fleet at its new time")
    @APIResponse(responseCode = "409", description = "The fleet's clock is not manual")
    public FleetView clock(@PathParam("fleet") FleetId fleet, InputStream body) {
        ClockMove move = Uploads.json(body, ClockMove.class);
        if (move.to() == null || move.to().getNano() != 0 || !move.to().isBefore(FleetDefinition.LATEST)) {
            throw ProblemException.invalid("/to", "must be a time in whole seconds before 2100");
        }
        fleets.putForward(fleet, move.to());
        return fleets.view(fleet);
    }

    @DELETE
    @Audited("fleet")
    @Path("{fleet}")
    @Operation(summary = "Delete a simulated fleet and its history")
    @APIResponse(responseCode = "204", description = "The fleet was deleted, or did not exist")
    public void delete(@PathParam("fleet") FleetId fleet) {
        fleets.delete(fleet);
    }

    @RegisterForReflection(registerFullHierarchy = true)
    record ClockMove(@Schema(required = true) Instant to) {}
}
