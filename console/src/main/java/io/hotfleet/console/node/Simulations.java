package io.hotfleet.console.node;

import io.hotfleet.console.session.AsViewer;
import io.hotfleet.node.view.FleetView;
import io.hotfleet.rest.Page;
import io.hotfleet.rest.client.Repeated;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import java.time.Instant;
import java.util.Map;
import org.eclipse.microprofile.rest.client.annotation.RegisterClientHeaders;
import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;

/// node-simulator's live fleets.
@RegisterRestClient(configKey = "node-simulator")
@RegisterClientHeaders(AsViewer.class)
@Repeated(service = "node-simulator")
interface Simulations {
    @GET
    @Path("fleets")
    Page<FleetView> all(@QueryParam("after") String after);

    @GET
    @Path("fleets/{fleet}")
    FleetView one(@PathParam("fleet") String fleet);

    @PUT
    @Path("fleets/{fleet}")
    void put(@PathParam("fleet") String fleet, Map<String, Object> description);

    @POST
    @Path("fleets/{fleet}/clock")
    void putForward(@PathParam("fleet") String fleet, ClockMove move);

    @GET
    @Path("fleets/{fleet}/nodes")
    Page<FleetView.Line> nodes(@PathParam("fleet") String fleet, @QueryParam("after") String after);

    record ClockMove(Instant to) {}
}
