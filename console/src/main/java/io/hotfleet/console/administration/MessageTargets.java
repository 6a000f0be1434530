package io.hotfleet.console.administration;

import io.hotfleet.api.MessageTarget;
import io.hotfleet.console.session.AsViewer;
import io.hotfleet.rest.Page;
import io.hotfleet.rest.client.Repeated;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import java.util.List;
import org.eclipse.microprofile.rest.client.annotation.RegisterClientHeaders;
import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The message targets in patch-service. The long timeout keeps a slow test from being sent twice.
@NullMarked
@Path("fleets/{fleet}/message-targets")
@RegisterRestClient(configKey = "patch-service")
@RegisterClientHeaders(AsViewer.class)
@Repeated(service = "patch-service", wholeFleet = true)
interface MessageTargets {

    /// A fleet has fewer than a page holds.
    @GET
    Page<MessageTarget> list(@PathParam("fleet") String fleet);

    @PUT
    @Path("{target}")
    void put(@PathParam("fleet") String fleet, @PathParam("target") String target, TargetBody body);

    @DELETE
    @Path("{target}")
    void remove(@PathParam("fleet") String fleet, @PathParam("target") String target);

    @POST
    @Path("{target}/test")
    MessageTarget.TestResult test(@PathParam("fleet") String fleet, @PathParam("target") String target);

    record TargetBody(
            String kind,
            List<String> to,
            @Nullable String url,
            @Nullable String urlSecret,
            String language,
            List<String> events,
            String zone,
            String restartsAt,
            @Nullable String application) {}
}
