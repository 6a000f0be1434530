package io.hotfleet.console.fleet;

import io.hotfleet.api.UnknownRelease;
import io.hotfleet.api.UnknownRelease.PrefilledEntry;
import io.hotfleet.console.session.AsViewer;
import io.hotfleet.rest.client.Repeated;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import java.util.List;
import java.util.Map;
import org.eclipse.microprofile.rest.client.annotation.RegisterClientHeaders;
import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;
import org.jboss.resteasy.reactive.RestQuery;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// patch-service's operations for an urgent fix.
@NullMarked
@RegisterRestClient(configKey = "patch-service")
@RegisterClientHeaders(AsViewer.class)
@Repeated(service = "patch-service")
interface Emergencies {
    @POST
    @Path("fleets/{fleet}/fixes/{fix}/expedite")
    void expedite(
            @PathParam("fleet") String fleet, @PathParam("fix") String fix, @RestQuery Map<String, List<Object>> query);

    @POST
    @Path("fleets/{fleet}/months/{month}/acknowledge")
    void acknowledge(
            @PathParam("fleet") String fleet,
            @PathParam("month") String month,
            @QueryParam("reason") @Nullable String reason);

    @GET
    @Path("unknown-releases/{kb}")
    UnknownRelease unknownRelease(@PathParam("kb") String kb);

    @POST
    @Path("unknown-releases/{kb}")
    PrefilledEntry confirm(
            @PathParam("kb") String kb, @QueryParam("kind") String kind, @QueryParam("date") @Nullable String date);
}
