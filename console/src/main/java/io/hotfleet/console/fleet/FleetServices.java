package io.hotfleet.console.fleet;

import io.hotfleet.api.HostRisks;
import io.hotfleet.api.ServicePage;
import io.hotfleet.console.session.AsViewer;
import io.hotfleet.domain.application.ApplicationStructure;
import io.hotfleet.rest.Page;
import io.hotfleet.rest.client.Repeated;
import io.quarkus.rest.client.reactive.ClientQueryParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import org.eclipse.microprofile.rest.client.annotation.RegisterClientHeaders;
import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The clusters, groups and domains of a live fleet in patch-service.
@NullMarked
@Path("fleets/{fleet}")
@RegisterRestClient(configKey = "patch-service")
@RegisterClientHeaders(AsViewer.class)
@Repeated(service = "patch-service")
public interface FleetServices {
    @GET
    @Path("services")
    ServicePage page(@PathParam("fleet") String fleet, @QueryParam("after") @Nullable String after);

    /// Those that have this name, or contain the group of this name.
    @GET
    @Path("services")
    ServicePage named(@PathParam("fleet") String fleet, @QueryParam("name") String name);

    @GET
    @Path("services")
    @ClientQueryParam(name = "brief", value = "true")
    ServicePage endangered(@PathParam("fleet") String fleet, @QueryParam("limit") int limit);

    @GET
    @Path("applications")
    Page<ApplicationStructure> applications(
            @PathParam("fleet") String fleet, @QueryParam("after") @Nullable String after);

    @GET
    @Path("host-risks")
    HostRisks hostRisks(@PathParam("fleet") String fleet);
}
