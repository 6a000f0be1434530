package io.hotfleet.console.map;

import io.hotfleet.api.FleetMap;
import io.hotfleet.api.FleetOutlook;
import io.hotfleet.console.session.AsViewer;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.rest.client.Repeated;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import org.eclipse.microprofile.rest.client.annotation.RegisterClientHeaders;
import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;

/// What polled pages and their parts read about a fleet.
@RegisterRestClient(configKey = "patch-service")
@RegisterClientHeaders(AsViewer.class)
@Repeated(service = "patch-service")
public interface Maps {
    @GET
    @Path("fleets/{fleet}/map")
    FleetMap map(@PathParam("fleet") String fleet, @QueryParam("brief") boolean brief);

    @GET
    @Path("fleets/{fleet}/map/outlook")
    FleetOutlook outlook(@PathParam("fleet") String fleet);

    /// Of the present month, or of the next one if nothing is left to do.
    @GET
    @Path("fleets/{fleet}/plan")
    UpdatePlan plan(@PathParam("fleet") String fleet);
}
