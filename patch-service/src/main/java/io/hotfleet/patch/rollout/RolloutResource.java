package io.hotfleet.patch.rollout;

import io.hotfleet.patch.rollout.RolloutTables.Filter;
import io.hotfleet.postgres.audit.Audited;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.Page;
import io.hotfleet.rest.PageRequest;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import java.time.YearMonth;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jboss.resteasy.reactive.RestQuery;
import org.jboss.resteasy.reactive.RestResponse;

@Path("/api/v1/fleets/{fleet}/rollouts")
@Produces(MediaType.APPLICATION_JSON)
@Tag(
        name = "Rollouts",
        description = "One for each month and product of a live fleet, and one for each out-of-band release")
@RunOnVirtualThread
class RolloutResource {
    private final RolloutService rollouts;

    RolloutResource(RolloutService rollouts) {
        this.rollouts = rollouts;
    }

    @GET
    @Operation(summary = "Lists rollouts in order of month and product")
    public Page<RolloutView> list(
            @PathParam("fleet") FleetId fleet,
            @QueryParam("state") RolloutState.Name state,
            @RestQuery String product,
            @QueryParam("month") YearMonth month,
            @BeanParam PageRequest page) {
        Filter filter = new Filter(
                page.after(), state == null ? null : state.name(), product, month == null ? null : month.toString());
        return rollouts.page(fleet, filter, page.limit());
    }

    @GET
    @Path("{rollout}")
    @Operation(summary = "Tells how far a rollout is, ring by ring")
    @APIResponse(responseCode = "200", description = "How far it is")
    public RestResponse<RolloutView> one(@PathParam("fleet") FleetId fleet, @PathParam("rollout") RolloutId rollout) {
        return rollouts.one(fleet, rollout).answer();
    }

    @GET
    @Path("{rollout}/units")
    @Operation(summary = "Tells how far a rollout is in each cluster and stand-alone machine, in order of name")
    public Page<UnitView> units(
            @PathParam("fleet") FleetId fleet, @PathParam("rollout") RolloutId rollout, @BeanParam PageRequest page) {
        return rollouts.units(fleet, rollout, page);
    }

    @GET
    @Path("{rollout}/rings")
    @Operation(summary = "Tells when each ring of a rollout opens, the soak that is left, and the failures it bears")
    public RingSchedule rings(@PathParam("fleet") FleetId fleet, @PathParam("rollout") RolloutId rollout) {
        return rollouts.rings(fleet, rollout);
    }

    @GET
    @Path("{rollout}/decisions")
    @Operation(summary = "Tells the last 200 states of a rollout with their reasons, the newest first")
    public DecisionLog decisions(@PathParam("fleet") FleetId fleet, @PathParam("rollout") RolloutId rollout) {
        return rollouts.decisions(fleet, rollout);
    }

    @POST
    @Audited("rollout")
    @Path("{rollout}/pause")
    @Operation(
            summary = "Begins nothing new for a rollout",
            description = "Commands that have not been started are withdrawn.")
    public RestResponse<RolloutView> pause(
            @PathParam("fleet") FleetId fleet,
            @PathParam("rollout") RolloutId rollout,
            @HeaderParam(HttpHeaders.IF_MATCH) String ifMatch) {
        return rollouts.pause(fleet, rollout, ifMatch).answer();
    }

    @POST
    @Audited("rollout")
    @Path("{rollout}/resume")
    @Operation(
            summary = "Goes on with a paused or stopped rollout, or one that failed its health check",
            description = "The failures that there are by now do not stop it again, further ones do.")
    public RestResponse<RolloutView> resume(
            @PathParam("fleet") FleetId fleet,
            @PathParam("rollout") RolloutId rollout,
            @HeaderParam(HttpHeaders.IF_MATCH) String ifMatch) {
        return rollouts.resume(fleet, rollout, ifMatch).answer();
    }

    @POST
    @Audited("rollout")
    @Path("{rollout}/abort")
    @Operation(
            summary = "Ends a rollout",
            description =
                    "Commands that have not been started are withdrawn. Machines without its release wait for a later one.")
    public RestResponse<RolloutView> abort(
            @PathParam("fleet") FleetId fleet,
            @PathParam("rollout") RolloutId rollout,
            @HeaderParam(HttpHeaders.IF_MATCH) String ifMatch) {
        return rollouts.abort(fleet, rollout, ifMatch).answer();
    }
}
