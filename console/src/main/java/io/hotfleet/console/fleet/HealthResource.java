package io.hotfleet.console.fleet;

import io.hotfleet.api.Dismissal;
import io.hotfleet.api.RolloutHealth;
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
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jboss.resteasy.reactive.RestForm;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// The health page of a rollout.
@NullMarked
@Path(HealthResource.PAGE)
@Produces(MediaType.TEXT_HTML)
@RunOnVirtualThread
class HealthResource {
    static final String PAGE = "/fleets/{fleet}/rollouts/{rollout}/health";

    private final Rollouts rollouts;
    private final Verdicts verdicts;

    HealthResource(@RestClient Rollouts rollouts, @RestClient Verdicts verdicts) {
        this.rollouts = rollouts;
        this.verdicts = verdicts;
    }

    record HealthPage(String fleet, RolloutView rollout, RolloutHealth health, List<Dismissal> dismissals)
            implements TemplateInstance {}

    @GET
    public TemplateInstance show(@PathParam("fleet") String fleet, @PathParam("rollout") String rollout) {
        return new HealthPage(
                fleet,
                rollouts.rollout(fleet, rollout),
                verdicts.health(fleet, rollout),
                verdicts.dismissals(fleet).items());
    }

    @POST
    public Response dismiss(
            @PathParam("fleet") String fleet,
            @PathParam("rollout") String rollout,
            @RestForm @Nullable String finding,
            @RestForm @Nullable String reason,
            @RestForm boolean always) {
        String id = Address.required("/finding", finding);
        Rollouts.Reason why = new Rollouts.Reason(Address.orNull(reason));
        if (always) {
            verdicts.dismissAlways(fleet, id, why);
        } else {
            verdicts.dismiss(fleet, rollout, id, why);
        }
        return Address.seeOther(PAGE, fleet, rollout);
    }

    @POST
    @Path("restoration")
    public Response restore(
            @PathParam("fleet") String fleet,
            @PathParam("rollout") String rollout,
            @RestForm @Nullable String finding,
            @RestForm boolean always) {
        String id = Address.required("/finding", finding);
        if (always) {
            verdicts.restoreAlways(fleet, id);
        } else {
            verdicts.restore(fleet, rollout, id);
        }
        return Address.seeOther(PAGE, fleet, rollout);
    }
}
