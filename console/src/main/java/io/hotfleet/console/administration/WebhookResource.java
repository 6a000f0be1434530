package io.hotfleet.console.administration;

import io.hotfleet.api.Delivery;
import io.hotfleet.api.Webhook;
import io.hotfleet.api.WebhookProbe;
import io.hotfleet.console.page.Address;
import io.hotfleet.console.page.Mistake;
import io.hotfleet.console.session.Viewer;
import io.hotfleet.rest.Page;
import io.quarkus.qute.TemplateInstance;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jboss.resteasy.reactive.RestForm;
import org.jboss.resteasy.reactive.RestQuery;

/// Who is told of a fleet's rollouts, and whether that has arrived.
@Path("/fleets/{fleet}/webhooks")
@Produces(MediaType.TEXT_HTML)
@RunOnVirtualThread
class WebhookResource {
    private static final String PAGE = "/fleets/{fleet}/webhooks";

    private final AdministeredPatch patch;
    private final Viewer viewer;

    WebhookResource(@RestClient AdministeredPatch patch, Viewer viewer) {
        this.patch = patch;
        this.viewer = viewer;
    }

    /// @param webhooks none but for administrators
    /// @param state null for any
    /// @param edited the webhook that the form shows; null for a new one
    /// @param tested null unless a test was requested
    record WebhookList(
            String fleet,
            List<Webhook> webhooks,
            String state,
            Page<Delivery> page,
            Webhook edited,
            WebhookProbe tested)
            implements TemplateInstance {}

    @GET
    public TemplateInstance list(
            @PathParam("fleet") String fleet,
            @RestQuery String state,
            @RestQuery String after,
            @RestQuery String edit,
            @RestQuery String test) {
        List<Webhook> webhooks = viewer.administers() ? patch.webhooks(fleet).items() : List.of();
        return new WebhookList(
                fleet,
                webhooks,
                state,
                patch.deliveries(fleet, Address.orNull(state), after),
                find(webhooks, edit).orElse(null),
                find(webhooks, test)
                        .map(one -> patch.probeWebhook(fleet, one.webhook()))
                        .orElse(null));
    }

    private static Optional<Webhook> find(List<Webhook> webhooks, String name) {
        return webhooks.stream()
                .filter(one -> one.webhook().equals(Address.orNull(name)))
                .findAny();
    }

    @POST
    public Response put(
            @PathParam("fleet") String fleet,
            @RestForm String name,
            @RestForm String kind,
            @RestForm String url,
            @RestForm String signingSecret,
            @RestForm String authorizationSecret,
            @RestForm String report,
            @RestForm String fields,
            @RestForm String events,
            @RestForm boolean editing) {
        Optional<Webhook> stored = find(patch.webhooks(fleet).items(), name);
        if (!editing && stored.isPresent()) {
            throw new Mistake("/name", Mistake.Kind.NAME_TAKEN, name.strip());
        }
        Webhook.Receiver typed = Webhook.Receiver.of(
                kind,
                Address.orNull(url),
                Address.orNull(signingSecret),
                Address.orNull(authorizationSecret),
                Address.orNull(report),
                fields(Objects.toString(fields, "")),
                Address.orNull(events));
        patch.putWebhook(
                fleet,
                Address.required("/name", name),
                stored.map(one -> typed.completedBy(one.target())).orElse(typed));
        return Address.seeOther(PAGE, fleet);
    }

    @POST
    @Path("{webhook}/removal")
    public Response remove(@PathParam("fleet") String fleet, @PathParam("webhook") String webhook) {
        patch.removeWebhook(fleet, webhook);
        return Address.seeOther(PAGE, fleet);
    }

    @POST
    @Path("deliveries/{delivery}/retry")
    public Response retry(@PathParam("fleet") String fleet, @PathParam("delivery") String delivery) {
        patch.retry(fleet, delivery);
        return Address.seeOther(PAGE, fleet);
    }

    private static Map<String, String> fields(String lines) {
        Map<String, String> fields = new TreeMap<>();
        for (String line : lines.lines().filter(text -> !text.isBlank()).toList()) {
            String[] field = line.split("=", 2);
            if (field.length < 2) {
                throw new Mistake("/fields", Mistake.Kind.NOT_ASSIGNMENT, line);
            }
            fields.put(field[0].strip(), field[1].strip());
        }
        return fields;
    }
}
