package io.hotfleet.licensing.fleet;

import io.hotfleet.postgres.audit.Audited;
import io.hotfleet.rest.CurrentCaller;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.Page;
import io.hotfleet.rest.PageRequest;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import io.hotfleet.rest.Versioned;
import io.smallrye.mutiny.Uni;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import java.time.Clock;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jboss.resteasy.reactive.RestResponse;

@Path("/api/v1/fleets")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "fleets", description = "Fleets and their clocks")
class FleetResource {
    private final FleetRepository fleets;
    private final Clock wall;
    private final CurrentCaller caller;

    FleetResource(FleetRepository fleets, Clock wall, CurrentCaller caller) {
        this.fleets = fleets;
        this.caller = caller;
        this.wall = wall;
    }

    @PUT
    @Audited("fleet")
    @Path("{fleet}")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            summary = "Create an empty fleet in this service only",
            description =
                    "patch-service's `POST /api/v1/apply` creates a fleet with its machines in all services instead."
                            + " The fleet runs in real time unless `clock` is given; its clock"
                            + " then starts at `clock.at` and runs `clock.factor` times as fast. The call is idempotent,"
                            + " and fails if the fleet exists with a different clock.")
    @APIResponse(responseCode = "201", description = "The fleet was created")
    @APIResponse(responseCode = "200", description = "The fleet already exists with the same definition")
    @APIResponse(responseCode = "409", description = "The fleet already exists with a different clock")
    public Uni<RestResponse<FleetDefinition>> put(@PathParam("fleet") FleetId id, FleetBody body) {
        FleetDefinition wanted = body.of(id);
        return fleets.setUp(wanted, wall.instant()).map(set -> answer(set, wanted));
    }

    @GET
    @Path("{fleet}")
    @Operation(summary = "Get the definition of a fleet")
    @APIResponse(responseCode = "200", description = "The resource, with its entity tag in the ETag header")
    public Uni<RestResponse<FleetDefinition>> get(@PathParam("fleet") FleetId id) {
        return fleets.definition(id).map(Versioned::answer);
    }

    @GET
    @Operation(summary = "List the fleets, sorted by name")
    public Uni<Page<FleetDefinition>> list(@BeanParam PageRequest requested) {
        PageRequest paging = requested.largestByDefault();
        return fleets.page(paging, caller.onlyFleets())
                .map(found -> Page.of(found, paging.limit(), fleet -> fleet.id().value()));
    }

    @DELETE
    @Audited("fleet")
    @Path("{fleet}")
    @Operation(
            summary = "Delete a fleet and all its data",
            description = "Returns 204 even if the fleet does not exist. Supports `If-Match`. Only an administrator"
                    + " can delete a real fleet.")
    @APIResponse(responseCode = "204", description = "Gone")
    @APIResponse(responseCode = "412", description = "The fleet has changed since the version in If-Match")
    public Uni<Void> delete(@PathParam("fleet") FleetId id, @HeaderParam(HttpHeaders.IF_MATCH) String ifMatch) {
        return fleets.remove(id, ifMatch, () -> caller.requireRightToDeleteReal(id));
    }

    private static RestResponse<FleetDefinition> answer(FleetRepository.SetUp set, FleetDefinition wanted) {
        if (!set.fleet().value().equals(wanted)) {
            throw new ProblemException(
                    ProblemType.FLEET_DIFFERS,
                    "Fleet '%s' was created %s. To change that, delete the fleet and create it again."
                            .formatted(wanted.id(), set.fleet().value().words()));
        }
        return set.fleet().answer(set.isNew() ? RestResponse.Status.CREATED : RestResponse.Status.OK);
    }
}
