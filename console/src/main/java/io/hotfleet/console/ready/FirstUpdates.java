package io.hotfleet.console.ready;

import io.hotfleet.api.RequestView;
import io.hotfleet.console.session.AsViewer;
import io.hotfleet.planner.restart.FleetHold;
import io.hotfleet.rest.Page;
import io.hotfleet.rest.client.Repeated;
import io.quarkus.rest.client.reactive.ClientQueryParam;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import java.util.List;
import org.eclipse.microprofile.rest.client.annotation.RegisterClientHeaders;
import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;

/// The calls with which patch-service updates one server and no other.
@Path("fleets/{fleet}")
@RegisterRestClient(configKey = "patch-service")
@RegisterClientHeaders(AsViewer.class)
@Repeated(service = "patch-service")
interface FirstUpdates {
    String HOLD = "first-server";

    @GET
    @Path("holds")
    @ClientQueryParam(name = "limit", value = "1000")
    Page<FleetHold> holds(@PathParam("fleet") String fleet);

    @PUT
    @Path("holds/" + HOLD)
    void hold(@PathParam("fleet") String fleet, HoldOnOthers hold);

    @DELETE
    @Path("holds/" + HOLD)
    void lift(@PathParam("fleet") String fleet);

    @GET
    @Path("request-preview")
    @ClientQueryParam(name = "action", value = "UPDATE")
    RequestView preview(@PathParam("fleet") String fleet, @QueryParam("targets") String machine);

    /// The newest first.
    @GET
    @Path("requests")
    @ClientQueryParam(name = "limit", value = "5")
    Page<RequestView> latestRequests(@PathParam("fleet") String fleet);

    @PUT
    @Path("requests/{id}")
    void request(@PathParam("fleet") String fleet, @PathParam("id") String id, UpdateRequest request);

    record HoldOnOthers(String exceptMachine, String reason) {}

    record UpdateRequest(String action, List<String> targets, String fingerprint) {}
}
