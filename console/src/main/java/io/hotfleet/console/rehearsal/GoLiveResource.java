package io.hotfleet.console.rehearsal;

import io.hotfleet.console.page.Address;
import io.hotfleet.console.page.Refusal;
import io.hotfleet.console.page.Rejection;
import io.hotfleet.console.policy.NewFleets;
import io.hotfleet.report.rehearsal.RehearsalView;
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
import java.util.Objects;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jboss.resteasy.reactive.RestForm;
import org.jboss.resteasy.reactive.RestQuery;
import org.jboss.resteasy.reactive.client.api.ClientMultipartForm;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Turns a rehearsal's files into a live fleet, after a preview of what that changes.
@NullMarked
@Path("/rehearsals/{id}/go-live")
@Produces(MediaType.TEXT_HTML)
@RunOnVirtualThread
class GoLiveResource {
    private final Rehearsals rehearsals;
    private final NewFleets newFleets;

    GoLiveResource(@RestClient Rehearsals rehearsals, NewFleets newFleets) {
        this.newFleets = newFleets;
        this.rehearsals = rehearsals;
    }

    /// @param fleet the name of the live fleet
    /// @param prune whether machines that are not in the files are removed
    record Options(String fleet, boolean simulate, boolean prune, List<String> keepEdits) {}

    /// @param shown null if it was refused, and `error` then has the reason
    record GoLive(
            RehearsalView rehearsal,
            Options options,
            @Nullable ApplyPreview shown,
            Rejection error) implements TemplateInstance {}

    @GET
    public Response preview(
            @PathParam("id") String id,
            @RestQuery @Nullable String fleet,
            @RestQuery boolean simulate,
            @RestQuery boolean prune,
            @RestQuery List<String> keepEdits) {
        RehearsalView rehearsal = rehearsals.one(id);
        Options options = new Options(
                Objects.requireNonNullElse(Address.orNull(fleet), rehearsal.fleet()), simulate, prune, keepEdits);
        return Refusal.orForm(
                () -> {
                    ApplyPreview shown = dryRun(id, options);
                    return Response.ok(new GoLive(rehearsal, options, shown, Rejection.NONE).render())
                            .build();
                },
                error -> new GoLive(rehearsal, options, null, error));
    }

    /// @param anyTime whether machines without a maintenance window are accepted
    @POST
    public Response apply(
            @PathParam("id") String id,
            @RestForm @Nullable String fleet,
            @RestForm boolean simulate,
            @RestForm boolean prune,
            @RestForm boolean anyTime,
            @RestForm List<String> accepted,
            @RestForm List<String> keepEdits) {
        Options options = new Options(Address.required("/fleet", fleet), simulate, prune, keepEdits);
        return Refusal.orForm(
                () -> !dryRun(id, options).isConfirmedBy(accepted)
                        ? preview(id, fleet, simulate, prune, keepEdits)
                        : Address.seeOther(
                                "/fleets/{fleet}",
                                newFleets
                                        .withGate(rehearsals.apply(request(id, options)
                                                .attribute("anyTime", String.valueOf(anyTime), null)))
                                        .fleet()),
                error -> new GoLive(rehearsals.one(id), options, null, error));
    }

    private ApplyPreview dryRun(String id, Options options) {
        return new ApplyPreview(rehearsals.apply(request(id, options).attribute("dryRun", "true", null)));
    }

    private static ClientMultipartForm request(String rehearsal, Options options) {
        ClientMultipartForm parts = ClientMultipartForm.create();
        options.keepEdits().forEach(id -> parts.attribute("keepEdits", id, null));
        return parts.attribute("rehearsal", rehearsal, null)
                .attribute("fleet", options.fleet(), null)
                .attribute("simulate", String.valueOf(options.simulate()), null)
                .attribute("prune", String.valueOf(options.prune()), null);
    }
}
