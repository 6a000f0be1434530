package io.hotfleet.console.administration;

import io.hotfleet.api.Counts;
import io.hotfleet.api.Delivery;
import io.hotfleet.api.Webhook;
import io.hotfleet.api.WebhookProbe;
import io.hotfleet.console.session.AsViewer;
import io.hotfleet.rest.Page;
import io.hotfleet.rest.client.Repeated;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.io.File;
import org.eclipse.microprofile.rest.client.annotation.RegisterClientHeaders;
import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;

/// patch-service, as an administrator calls it.
@RegisterRestClient(configKey = "patch-service")
@RegisterClientHeaders(AsViewer.class)
@Repeated(service = "patch-service")
interface AdministeredPatch extends Administered {
    @POST
    @Path("releases")
    @Consumes(MediaType.APPLICATION_JSON)
    Counts importReleases(@QueryParam("replace") boolean replace, File rows);

    /// A fleet has fewer than a page holds.
    @GET
    @Path("fleets/{fleet}/webhooks")
    Page<Webhook> webhooks(@PathParam("fleet") String fleet);

    @PUT
    @Path("fleets/{fleet}/webhooks/{webhook}")
    void putWebhook(@PathParam("fleet") String fleet, @PathParam("webhook") String webhook, Webhook.Receiver target);

    /// A receiver that does not respond takes a minute to fail.
    @GET
    @Path("fleets/{fleet}/webhooks/{webhook}/probe")
    @Repeated(service = "patch-service", wholeFleet = true)
    WebhookProbe probeWebhook(@PathParam("fleet") String fleet, @PathParam("webhook") String webhook);

    @DELETE
    @Path("fleets/{fleet}/webhooks/{webhook}")
    void removeWebhook(@PathParam("fleet") String fleet, @PathParam("webhook") String webhook);

    @GET
    @Path("fleets/{fleet}/deliveries")
    Page<Delivery> deliveries(
            @PathParam("fleet") String fleet, @QueryParam("state") String state, @QueryParam("after") String after);

    @POST
    @Path("fleets/{fleet}/deliveries/{delivery}/retry")
    void retry(@PathParam("fleet") String fleet, @PathParam("delivery") String delivery);
}
