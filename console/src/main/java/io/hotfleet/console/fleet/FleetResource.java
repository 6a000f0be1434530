package io.hotfleet.console.fleet;

import io.hotfleet.api.FleetOverview;
import io.hotfleet.api.FleetView;
import io.hotfleet.api.RolloutView;
import io.hotfleet.console.page.Address;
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
import java.util.Set;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jboss.resteasy.reactive.RestForm;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The counts and the work list of one fleet, and pausing and resuming it.
@NullMarked
@Path("/fleets/{fleet}")
@Produces(MediaType.TEXT_HTML)
@RunOnVirtualThread
class FleetResource {
    private static final String PAGE = "/fleets/{fleet}";

    private final Inventory inventory;
    private final Rollouts rollouts;

    FleetResource(@RestClient Inventory inventory, @RestClient Rollouts rollouts) {
        this.inventory = inventory;
        this.rollouts = rollouts;
    }

    record FleetSummary(String fleet, FleetOverview counts, List<WorkCard> work) implements TemplateInstance {}

    record Pausing(String fleet) implements TemplateInstance {}

    /// @param rollouts those that continue
    record Resuming(String fleet, FleetView view, List<RolloutView> rollouts) implements TemplateInstance {}

    @GET
    @Path("summary")
    public TemplateInstance show(@PathParam("fleet") String fleet) {
        FleetOverview counts = inventory.counts(fleet);
        return new FleetSummary(
                fleet, counts, counts.remedies().stream().map(WorkCard::of).toList());
    }

    @GET
    @Path("pause")
    public TemplateInstance confirmPause(@PathParam("fleet") String fleet) {
        return new Pausing(rollouts.fleet(fleet).fleet());
    }

    @POST
    @Path("pause")
    public Response pause(@PathParam("fleet") String fleet, @RestForm @Nullable String reason) {
        rollouts.pause(fleet, new Rollouts.Reason(Address.orNull(reason)));
        return Address.seeOther(PAGE, fleet);
    }

    @GET
    @Path("resume")
    public TemplateInstance confirmResume(@PathParam("fleet") String fleet) {
        return new Resuming(
                fleet,
                rollouts.fleet(fleet),
                rollouts.rollouts(fleet).items().stream()
                        .filter(rollout -> Set.of("RUNNING", "HELD", "UNDOING").contains(rollout.state()))
                        .toList());
    }

    @POST
    @Path("resume")
    public Response resume(@PathParam("fleet") String fleet) {
        rollouts.resume(fleet);
        return Address.seeOther(PAGE, fleet);
    }
}
