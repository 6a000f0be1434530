package io.hotfleet.simulator.client;

import io.hotfleet.apply.Declaration;
import io.hotfleet.apply.Registry;
import io.hotfleet.domain.apply.DeclarationResult;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.client.Repeated;
import io.quarkus.rest.client.reactive.ClientQueryParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.HttpHeaders;
import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// patch-service's part of `apply`. The calls carry the user's token, so that service authorises and audits the user.
@NullMarked
@RegisterRestClient(configKey = "patch-service")
@Repeated(service = "patch-service")
public interface PatchDeclarations {

    @GET
    @Path("fleets/{fleet}")
    Registry.Registered fleet(
            @PathParam("fleet") FleetId fleet, @HeaderParam(HttpHeaders.AUTHORIZATION) @Nullable String user);

    @POST
    @Path("fleets/{fleet}/declaration/preview")
    @Repeated(service = "patch-service", wholeFleet = true)
    DeclarationResult preview(
            @PathParam("fleet") FleetId fleet,
            @QueryParam("prune") boolean prune,
            @HeaderParam(HttpHeaders.AUTHORIZATION) @Nullable String user,
            Declaration declaration);

    @PUT
    @Path("fleets/{fleet}/declaration")
    @ClientQueryParam(name = "anyTime", value = "true") // `apply` has checked the windows.
    @Repeated(service = "patch-service", wholeFleet = true)
    DeclarationResult apply(
            @PathParam("fleet") FleetId fleet,
            @QueryParam("prune") boolean prune,
            @HeaderParam(HttpHeaders.AUTHORIZATION) @Nullable String user,
            Declaration declaration);

    @POST
    @Path("fleets/{fleet}/resume")
    void resume(@PathParam("fleet") FleetId fleet);
}
