package io.hotfleet.console.decision;

import io.hotfleet.api.FleetMap;
import io.hotfleet.api.RolloutView;
import io.hotfleet.console.session.AsViewer;
import io.hotfleet.rest.client.Repeated;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import org.eclipse.microprofile.rest.client.annotation.RegisterClientHeaders;
import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;
import org.jspecify.annotations.Nullable;

/// What a decision reads and does in patch-service. Every change is idempotent.
@RegisterRestClient(configKey = "patch-service")
@RegisterClientHeaders(AsViewer.class)
@Repeated(service = "patch-service")
interface DecisionCalls {
    @GET
    @Path("fleets/{fleet}/map")
    FleetMap map(@PathParam("fleet") String fleet);

    @GET
    @Path("fleets/{fleet}/rollouts/{rollout}")
    RolloutView rollout(@PathParam("fleet") String fleet, @PathParam("rollout") String rollout);

    @POST
    @Path("fleets/{fleet}/rollouts/{rollout}/updates/{kb}/undo")
    void undo(
            @PathParam("fleet") String fleet,
            @PathParam("rollout") String rollout,
            @PathParam("kb") String kb,
            @QueryParam("reason") @Nullable String reason);

    @POST
    @Path("fleets/{fleet}/rollouts/{rollout}/cumulative")
    void installCumulative(
            @PathParam("fleet") String fleet,
            @PathParam("rollout") String rollout,
            @QueryParam("confirmed") @Nullable String fingerprint,
            @QueryParam("reason") @Nullable String reason);

    @POST
    @Path("fleets/{fleet}/rollouts/{rollout}/resume")
    void resume(
            @PathParam("fleet") String fleet,
            @PathParam("rollout") String rollout,
            @QueryParam("reason") @Nullable String reason);
}
