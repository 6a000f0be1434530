package io.hotfleet.patch.webhook;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.hotfleet.api.Delivery;
import io.hotfleet.api.Webhook;
import io.hotfleet.api.WebhookProbe;
import io.hotfleet.patch.fleet.LiveFleets;
import io.hotfleet.postgres.StoredJson;
import io.hotfleet.postgres.audit.Audited;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.Page;
import io.hotfleet.rest.PageRequest;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

@Path("/api/v1/fleets/{fleet}/webhooks")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Webhooks", description = "Notifications about rollouts and restarts: events, change tickets and silences")
@RunOnVirtualThread
class WebhookResource {

    private static final Duration PROBE_TIME_MAX = Duration.ofSeconds(55);

    private final LiveFleets fleets;
    private final Secrets secrets;
    private final List<String> hosts;
    private final ObjectMapper json;
    private final ReceiverStore<StoredWebhook> store;
    private final Endpoints endpoints;

    WebhookResource(LiveFleets fleets, Endpoints endpoints, Secrets secrets, ObjectMapper json, WebhookConfig config) {
        this.fleets = fleets;
        this.hosts = config.hosts();
        this.secrets = secrets;
        this.json = json;
        this.store = new ReceiverStore<>(fleets, StoredWebhook.class, StoredWebhook::new, "webhooks", "");
        this.endpoints = endpoints;
    }

    @GET
    @Operation(summary = "List the webhooks, ordered by name")
    public Page<Webhook> list(@PathParam("fleet") FleetId fleet, @BeanParam PageRequest page) {
        Map<String, Delivery> failing = fleets.read(fleet, in -> new DeliveryTables(in).failing());
        return Page.within(store.all(fleet), page, one -> one.key.name())
                .map(one -> view(one.key.name(), target(one), failing.get(one.key.name())));
    }

    @PUT
    @Audited("webhook")
    @Path("{webhook}")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            summary = "Create or replace a webhook",
            description =
                    "A new webhook is notified of the rollouts in progress. Secrets are given as the names of files in hotfleet.webhooks.secrets.")
    public Webhook put(
            @PathParam("fleet") FleetId fleet,
            @PathParam("webhook") @Pattern(regexp = Target.NAME) String name,
            @NotNull Target target) {
        requireAllowedHost("/url", target.url());
        if (target.oauth() != null) {
            requireAllowedHost("/oauth/tokenUrl", target.oauth().tokenUrl());
        }
        target.secretNames().forEach(this::requireSecret);
        store.put(fleet, name, stored -> {
            if (!stored.target.isEmpty() && target(stored).kind() != target.kind()) {
                throw new ProblemException(
                        ProblemType.CONFLICT,
                        "The kind of webhook '%s' cannot be changed. Remove the webhook first.".formatted(name));
            }
            stored.target = StoredJson.write(json, target);
            stored.restarts = target.followsRestarts();
            stored.pausedUntil = Instant.EPOCH;
            stored.gone = false;
        });
        return view(name, target, null);
    }

    @DELETE
    @Audited("webhook")
    @Path("{webhook}")
    @Operation(summary = "Remove a webhook and its deliveries")
    public void remove(@PathParam("fleet") FleetId fleet, @PathParam("webhook") String name) {
        store.remove(fleet, name);
    }

    @GET
    @Path("{webhook}/probe")
    @Operation(
            summary = "Test a webhook without creating anything",
            description = "Tries the secrets, the address, the sign-in and, for a ticket system, the role, project,"
                    + " fields and transitions. A check is skipped if only a real delivery can show its result. The"
                    + " response contains no secret, and may take 90 seconds.")
    public WebhookProbe probe(@PathParam("fleet") FleetId fleet, @PathParam("webhook") String name) {
        Target target = store.all(fleet).stream()
                .filter(one -> one.key.name().equals(name))
                .findFirst()
                .map(this::target)
                .orElseThrow(() -> new ProblemException(
                        ProblemType.NOT_FOUND, "Fleet '%s' has no webhook '%s'.".formatted(fleet, name)));
        return new WebhookProbe(
                name,
                target.kind().name().toLowerCase(Locale.ROOT),
                Prober.probe(endpoints.open(target, PROBE_TIME_MAX)));
    }

    private void requireAllowedHost(String pointer, String url) {
        String host = URI.create(url).getHost();
        if (hosts.stream().noneMatch(host::equalsIgnoreCase)) {
            throw ProblemException.invalid(
                    pointer,
                    "the host '%s' is not allowed; add it to the setting hotfleet.webhooks.hosts, which lists %s"
                            .formatted(host, String.join(", ", hosts)));
        }
    }

    private void requireSecret(String pointer, String name) {
        try {
            secrets.read(name);
        } catch (DeliveryFailed e) {
            throw ProblemException.invalid(pointer, e.getMessage());
        }
    }

    private Webhook view(String name, Target target, Delivery failing) {
        return new Webhook(name, json.convertValue(target, Webhook.Receiver.class), failing);
    }

    private Target target(StoredWebhook stored) {
        return StoredJson.read(json, stored.target, Target.class);
    }
}
