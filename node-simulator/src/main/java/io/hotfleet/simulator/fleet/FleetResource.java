package io.hotfleet.simulator.fleet;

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
@Tag(name = "live fleets", description = "Fleets of simulated machines to look at and to disturb")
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
            summary = "Makes a live fleet",
            description = "Its releases are copied from patch-service's catalogue once, so that its past never changes."
                    + " The same description again changes nothing. Up to 1,000,000 nodes in up to 100 groups, up to 1,000"
                    + " events. patchFleet connects it with a live fleet of patch-service.")
    @RequestBody(content = @Content(schema = @Schema(implementation = FleetForm.class)))
    @APIResponse(
            responseCode = "201",
            description = "Made",
            content = @Content(schema = @Schema(implementation = FleetView.class)))
    @APIResponse(
            responseCode = "200",
            description = "It was there",
            content = @Content(schema = @Schema(implementation = FleetView.class)))
    @APIResponse(responseCode = "409", description = "The name has another fleet, or there are too many")
    public Response put(@PathParam("fleet") FleetId fleet, InputStream body) {
        boolean made = fleets.put(fleet, Uploads.json(body, FleetForm.class));
        return Response.status(made ? Response.Status.CREATED : Response.Status.OK)
                .entity(fleets.view(fleet))
                .build();
    }

    @GET
    @Operation(summary = "Lists live fleets by name")
    public Page<FleetView> list(
            @BeanParam PageRequest page, @RestQuery Optional<String> product, @RestQuery Optional<ClockMode> clock) {
        List<FleetView> found =
                fleets.page(page.cursor(), page.fetch(), product, clock.map(ClockMode::word), caller.onlyFleets());
        return Page.of(found, page.limit(), view -> view.fleet().value());
    }

    @GET
    @Path("{fleet}")
    @Operation(summary = "Shows a live fleet and where its clock stands")
    public FleetView get(@PathParam("fleet") FleetId fleet) {
        return fleets.view(fleet);
    }

    @POST
    @Audited("fleet")
    @Path("{fleet}/clock")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            summary = "Puts a manual clock forward",
            description = "A time that it has passed already changes nothing.")
    @RequestBody(content = @Content(schema = @Schema(implementation = ClockMove.class)))
    @APIResponse(responseCode = "200", description = "The fleet at its new time")
    @APIResponse(responseCode = "409", description = "The clock runs by itself")
    public FleetView clock(@PathParam("fleet") FleetId fleet, InputStream body) {
        ClockMove move = Uploads.json(body, ClockMove.class);
        if (move.to() == null || move.to().getNano() != 0 || !move.to().isBefore(FleetDefinition.LATEST)) {
            throw ProblemException.invalid("/to", "a time on a whole second before 2100 is accepted");
        }
        fleets.putForward(fleet, move.to());
        return fleets.view(fleet);
    }

    @DELETE
    @Audited("fleet")
    @Path("{fleet}")
    @Operation(summary = "Removes a live fleet with all that happened to it")
    @APIResponse(responseCode = "204", description = "It is gone, also if it was before")
    public void delete(@PathParam("fleet") FleetId fleet) {
        fleets.delete(fleet);
    }

    @RegisterForReflection(registerFullHierarchy = true)
    record ClockMove(@Schema(required = true) Instant to) {}
}
