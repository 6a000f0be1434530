package io.hotfleet.console.fleet;

import io.hotfleet.api.ClusterView;
import io.hotfleet.api.Concern;
import io.hotfleet.api.DecisionLog;
import io.hotfleet.api.FleetView;
import io.hotfleet.api.GroupView;
import io.hotfleet.api.MachinePlacement;
import io.hotfleet.api.MachineView;
import io.hotfleet.api.RolloutFailure;
import io.hotfleet.api.RolloutView;
import io.hotfleet.api.UndoPreview;
import io.hotfleet.api.UnitView;
import io.hotfleet.console.session.AsViewer;
import io.hotfleet.planner.action.CumulativeSteering;
import io.hotfleet.planner.rollout.MonthDecision;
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
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.rest.client.annotation.RegisterClientHeaders;
import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;
import org.jboss.resteasy.reactive.RestQuery;

/// What patch-service tells of live fleets, and of what is being installed there.
@RegisterRestClient(configKey = "patch-service")
@RegisterClientHeaders(AsViewer.class)
@Repeated(service = "patch-service")
public interface Rollouts {
    @GET
    @Path("fleets")
    Page<FleetView> fleets(@QueryParam("after") String after);

    @GET
    @Path("fleets/{fleet}/machines/{machine}")
    MachineView machine(@PathParam("fleet") String fleet, @PathParam("machine") String machine);

    @GET
    @Path("fleets/{fleet}/machines/{machine}/placement")
    MachinePlacement placement(@PathParam("fleet") String fleet, @PathParam("machine") String machine);

    /// In order of month: a fleet that lives for decades has fewer than a page holds.
    @GET
    @Path("fleets/{fleet}/rollouts")
    @ClientQueryParam(name = "limit", value = "1000")
    Page<RolloutView> rollouts(@PathParam("fleet") String fleet);

    @GET
    @Path("fleets/{fleet}/rollouts/{rollout}")
    RolloutView rollout(@PathParam("fleet") String fleet, @PathParam("rollout") String rollout);

    @GET
    @Path("fleets/{fleet}/rollouts/{rollout}/units")
    Page<UnitView> units(
            @PathParam("fleet") String fleet, @PathParam("rollout") String rollout, @QueryParam("after") String after);

    /// @param action pause | resume | abort | undo | accept | skip | offer | expedite; each is idempotent
    @POST
    @Path("fleets/{fleet}/rollouts/{rollout}/{action}")
    RolloutView steer(
            @PathParam("fleet") String fleet,
            @PathParam("rollout") String rollout,
            @PathParam("action") String action,
            @RestQuery Map<String, List<Object>> query);

    @DELETE
    @Path("fleets/{fleet}/rollouts/{rollout}/expedite")
    void cancelExpedite(
            @PathParam("fleet") String fleet,
            @PathParam("rollout") String rollout,
            @QueryParam("reason") String reason);

    @PUT
    @Path("fleets/{fleet}/approvals/{rollout}")
    void approve(@PathParam("fleet") String fleet, @PathParam("rollout") String rollout, Approval approval);

    @GET
    @Path("fleets/{fleet}/months/{month}/preview")
    MonthDecision previewMonth(
            @PathParam("fleet") String fleet, @PathParam("month") String month, @QueryParam("action") String action);

    /// A parameter that the action does not take is null.
    @POST
    @Path("fleets/{fleet}/months/{month}/{action}")
    void decideMonth(
            @PathParam("fleet") String fleet,
            @PathParam("month") String month,
            @PathParam("action") String action,
            @QueryParam("reference") String reference,
            @QueryParam("reason") String reason,
            @QueryParam("digest") String digest);

    /// Of all fleets that the token covers.
    ///
    /// @param active null for all
    @GET
    @Path("rollouts")
    Page<RolloutView> all(@QueryParam("active") Boolean active, @QueryParam("after") String after);

    @GET
    @Path("fleets/{fleet}/rollouts/{rollout}/failures")
    Page<RolloutFailure> failures(@PathParam("fleet") String fleet, @PathParam("rollout") String rollout);

    @GET
    @Path("fleets/{fleet}/rollouts/{rollout}/concerns")
    Page<Concern> concerns(@PathParam("fleet") String fleet, @PathParam("rollout") String rollout);

    @GET
    @Path("fleets/{fleet}")
    FleetView fleet(@PathParam("fleet") String fleet);

    @POST
    @Path("fleets/{fleet}/pause")
    void pause(@PathParam("fleet") String fleet, Reason reason);

    @POST
    @Path("fleets/{fleet}/resume")
    void resume(@PathParam("fleet") String fleet);

    @GET
    @Path("fleets/{fleet}/clusters")
    Page<ClusterView> clusters(@PathParam("fleet") String fleet, @QueryParam("after") String after);

    @GET
    @Path("fleets/{fleet}/groups")
    Page<GroupView> groups(@PathParam("fleet") String fleet);

    @DELETE
    @Path("fleets/{fleet}/machines/{machine}")
    void takeOut(@PathParam("fleet") String fleet, @PathParam("machine") String machine);

    @GET
    @Path("fleets/{fleet}/rollouts/{rollout}/decisions")
    DecisionLog decisions(@PathParam("fleet") String fleet, @PathParam("rollout") String rollout);

    /// @param reason null for none
    record Reason(String reason) {}

    /// @param reference such as the number of a change request
    record Approval(String reference) {}

    @GET
    @Path("fleets/{fleet}/approvals")
    Page<Approved> approvals(@PathParam("fleet") String fleet);

    /// @param approvedBy null or empty if unknown
    record Approved(String rollout, String reference, Instant approved, String approvedBy) {}

    @GET
    @Path("fleets/{fleet}/rollouts/{rollout}/updates/{kb}/undo")
    UndoPreview previewUndo(
            @PathParam("fleet") String fleet, @PathParam("rollout") String rollout, @PathParam("kb") String kb);

    @POST
    @Path("fleets/{fleet}/rollouts/{rollout}/updates/{kb}/undo")
    RolloutView undo(
            @PathParam("fleet") String fleet,
            @PathParam("rollout") String rollout,
            @PathParam("kb") String kb,
            @RestQuery Map<String, List<Object>> query);

    @GET
    @Path("fleets/{fleet}/rollouts/{rollout}/cumulative")
    CumulativeSteering.CumulativePreview previewCumulative(
            @PathParam("fleet") String fleet,
            @PathParam("rollout") String rollout,
            @QueryParam("machine") List<String> machines);
}
