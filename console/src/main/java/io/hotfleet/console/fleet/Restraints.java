package io.hotfleet.console.fleet;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.hotfleet.api.BlockView;
import io.hotfleet.api.MachineSteps;
import io.hotfleet.api.RingSchedule;
import io.hotfleet.api.SlotOutlook;
import io.hotfleet.console.session.AsViewer;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.planner.restart.FleetHold;
import io.hotfleet.planner.restart.RestartSlot;
import io.hotfleet.rest.Page;
import io.hotfleet.rest.client.Repeated;
import io.quarkus.rest.client.reactive.ClientQueryParam;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import java.time.Instant;
import org.eclipse.microprofile.rest.client.annotation.RegisterClientHeaders;
import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;

/// What patch-service tells of who has to wait, and who may go down.
@Path("fleets/{fleet}")
@RegisterRestClient(configKey = "patch-service")
@RegisterClientHeaders(AsViewer.class)
@Repeated(service = "patch-service")
interface Restraints {
    @GET
    @Path("policy")
    Policy policy(@PathParam("fleet") String fleet);

    @GET
    @Path("holds")
    Page<FleetHold> holds(@PathParam("fleet") String fleet, @QueryParam("after") String after);

    @PUT
    @Path("holds/{hold}")
    void place(@PathParam("fleet") String fleet, @PathParam("hold") String hold, HoldRequest request);

    @DELETE
    @Path("holds/{hold}")
    void lift(@PathParam("fleet") String fleet, @PathParam("hold") String hold);

    @GET
    @Path("plan")
    UpdatePlan plan(@PathParam("fleet") String fleet, @QueryParam("month") String month);

    /// @param application null for the whole fleet
    @GET
    @Path("plan")
    UpdatePlan plan(
            @PathParam("fleet") String fleet,
            @QueryParam("month") String month,
            @QueryParam("application") String application);

    @GET
    @Path("slots")
    Page<RestartSlot> slots(@PathParam("fleet") String fleet, @QueryParam("after") String after);

    @GET
    @Path("machines/{machine}/steps")
    @ClientQueryParam(name = "limit", value = "30")
    MachineSteps steps(@PathParam("fleet") String fleet, @PathParam("machine") String machine);

    @POST
    @Path("machines/{machine}/steps/{step}/skip")
    void skipStep(
            @PathParam("fleet") String fleet,
            @PathParam("machine") String machine,
            @PathParam("step") String step,
            @QueryParam("phase") String phase);

    @GET
    @Path("slots/{machine}")
    SlotOutlook outlook(@PathParam("fleet") String fleet, @PathParam("machine") String machine);

    @GET
    @Path("holds")
    @ClientQueryParam(name = "limit", value = "1000")
    Page<FleetHold> allHolds(@PathParam("fleet") String fleet);

    @GET
    @Path("rollouts/{rollout}/rings")
    RingSchedule rings(@PathParam("fleet") String fleet, @PathParam("rollout") String rollout);

    /// The fleet's own blocks, and those for all fleets.
    @GET
    @Path("blocks")
    @ClientQueryParam(name = "limit", value = "1000")
    Page<BlockView> blocks(@PathParam("fleet") String fleet);

    record HoldRequest(
            String ring,
            String cluster,
            String role,
            String reason,
            Instant until,
            @JsonInclude(JsonInclude.Include.NON_NULL) String machine,
            @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean letRingsContinue,
            @JsonInclude(JsonInclude.Include.NON_NULL) String application) {}
}
