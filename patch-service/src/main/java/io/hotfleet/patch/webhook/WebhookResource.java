package io.hotfleet.patch.webhook;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.hotfleet.api.Webhook;
import io.hotfleet.api.WebhookProbe;
import io.hotfleet.patch.fleet.LiveFleets;
import io.hotfleet.postgres.audit.Audited;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.Page;
import io.hotfleet.rest.PageRequest;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import io.smallrye.common.annotation.RunOnVirtualThread;
import io.vertx.sqlclient.Row;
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
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

@Path("/api/v1/fleets/{fleet}/webhooks")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Webhooks", description = "Notifications about rollouts and restarts: events, change tickets and silences")
@RunOnVirtualThread
class WebhookResource {

    private static final int WEBHOOKS_MAX = 20;
    private static final Duration PROBE_TIME_MAX = Duration.ofSeconds(55);
    private static final String PAGE =
            "select name, target from webhook where fleet = $1 and name > $2 order by name limit $3";
    private static final String STORE = """
            insert into webhook (fleet, name, restarts, target) values ($1, $2, $3, $4)
            on conflict (fleet, name) do update set target = $4, paused_until = 'epoch', gone = false""";
    private static final String UNDER_WAY = """
            insert into delivery (fleet, webhook, type, subject, data)
            select fleet, $2, 'rollout.started', r.rollout, rollout_event(r) from rollout r
            where fleet = $1 and state not in ('FINISHED', 'ABORTED', 'UNDONE') order by r.rollout""";

    private final Secrets secrets;
    private final List<String> hosts;
    private final ObjectMapper json;
    private final LiveFleets fleets;
    private final Endpoints endpoints;

    WebhookResource(LiveFleets fleets, Endpoints endpoints, Secrets secrets, ObjectMapper json, WebhookConfig config) {
        this.hosts = config.hosts();
        this.secrets = secrets;
        this.json = json;
        this.fleets = fleets;
        this.endpoints = endpoints;
    }

    private record Stored(String webhook, Target target) {}

    @GET
    @Operation(summary = "List the webhooks, ordered by name")
    public Page<Webhook> list(@PathParam("fleet") FleetId fleet, @BeanParam PageRequest page) {
        return Page.of(
                fleets.read(fleet, in -> in.sql()
                        .list(PAGE, row -> view(webhook(row)), in.fleet(), page.after(), page.fetch())),
                page.limit(),
                Webhook::webhook);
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
        boolean restarts = target.kind() == Target.ReceiverKind.ALERTMANAGER;
        fleets.run(fleet, in -> {
            List<Stored> all = in.sql().list(PAGE, this::webhook, in.fleet(), "", WEBHOOKS_MAX);
            Optional<Stored> before =
                    all.stream().filter(each -> each.webhook().equals(name)).findFirst();
            if (before.isEmpty() && all.size() == WEBHOOKS_MAX) {
                throw new ProblemException(
                        ProblemType.LIMIT_REACHED,
                        "A fleet can have at most %d webhooks. Remove one first.".formatted(WEBHOOKS_MAX));
            }
            if (before.isPresent() && before.get().target().kind() != target.kind()) {
                throw new ProblemException(
                        ProblemType.CONFLICT,
                        "The kind of webhook '%s' cannot be changed. Remove the webhook first.".formatted(name));
            }
            in.sql()
                    .write(
                            STORE,
                            in.fleet(),
                            name,
                            restarts,
                            json.valueToTree(target).toString());
            if (before.isEmpty() && !restarts) {
                in.sql().write(UNDER_WAY, in.fleet(), name);
            }
        });
        return view(new Stored(name, target));
    }

    @DELETE
    @Audited("webhook")
    @Path("{webhook}")
    @Operation(summary = "Remove a webhook and its deliveries")
    public void remove(@PathParam("fleet") FleetId fleet, @PathParam("webhook") String name) {
        fleets.run(fleet, in -> {
            in.sql().write("delete from webhook where fleet = $1 and name = $2", in.fleet(), name);
            if (name.matches(Target.NAME)) {
                in.sql().write("delete from delivery where fleet = $1 and webhook = $2", in.fleet(), name);
            }
        });
    }

    @GET
    @Path("{webhook}/probe")
    @Operation(
            summary = "Test a webhook without creating anything",
            description = "Tries the secrets, the address, the sign-in and, for a ticket system, the role, project,"
                    + " fields and transitions. A check is skipped if only a real delivery can show its result. The"
                    + " response contains no secret, and may take 90 seconds.")
    public WebhookProbe probe(@PathParam("fleet") FleetId fleet, @PathParam("webhook") String name) {
        Target target =
                fleets.read(fleet, in -> in.sql().list(PAGE, this::webhook, in.fleet(), "", WEBHOOKS_MAX)).stream()
                        .filter(each -> each.webhook().equals(name))
                        .findFirst()
                        .orElseThrow(() -> new ProblemException(
                                ProblemType.NOT_FOUND, "Fleet '%s' has no webhook '%s'.".formatted(fleet, name)))
                        .target();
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

    private Webhook view(Stored stored) {
        return new Webhook(stored.webhook(), json.convertValue(stored.target(), Webhook.Receiver.class));
    }

    private Stored webhook(Row row) {
        try {
            return new Stored(row.getString(0), json.readValue(row.getString(1), Target.class));
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("A stored webhook cannot be read", e);
        }
    }
}
