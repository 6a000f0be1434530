package io.hotfleet.console.decision;

import io.hotfleet.api.FleetMap;
import io.hotfleet.console.session.AsViewer;
import io.hotfleet.planner.month.AwaitedDecision;
import io.hotfleet.planner.month.DecisionOption;
import io.hotfleet.rest.Page;
import io.hotfleet.rest.client.Repeated;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import org.eclipse.microprofile.rest.client.annotation.RegisterClientHeaders;
import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;
import org.jspecify.annotations.Nullable;

/// What a decision reads and does in patch-service. A repeated decision is refused, and changes nothing.
@RegisterRestClient(configKey = "patch-service")
@RegisterClientHeaders(AsViewer.class)
@Repeated(service = "patch-service")
interface DecisionCalls {
    @GET
    @Path("fleets/{fleet}/map")
    FleetMap map(@PathParam("fleet") String fleet);

    @GET
    @Path("fleets/{fleet}/decisions")
    Page<AwaitedDecision> awaited(@PathParam("fleet") String fleet, @QueryParam("alone") boolean alone);

    @POST
    @Path("fleets/{fleet}/decisions/{rollout}")
    void decide(
            @PathParam("fleet") String fleet,
            @PathParam("rollout") String rollout,
            @QueryParam("choice") DecisionOption.Choice choice,
            @QueryParam("alone") boolean alone,
            @QueryParam("digest") String digest,
            @QueryParam("reason") @Nullable String reason);
}
