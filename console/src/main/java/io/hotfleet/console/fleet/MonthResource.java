package io.hotfleet.console.fleet;

import io.hotfleet.console.page.Address;
import io.hotfleet.planner.rollout.MonthDecision;
import io.quarkus.qute.TemplateInstance;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.Locale;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jboss.resteasy.reactive.RestForm;
import org.jspecify.annotations.NullMarked;

/// Approves, pauses or resumes all products of a month, after showing what that accepts.
@NullMarked
@Path("/fleets/{fleet}/months/{month}/{action:approve|pause|resume}")
@Produces(MediaType.TEXT_HTML)
@RunOnVirtualThread
class MonthResource {

    private final Rollouts rollouts;

    MonthResource(@RestClient Rollouts rollouts) {
        this.rollouts = rollouts;
    }

    record MonthPage(String fleet, String action, MonthDecision decision) implements TemplateInstance {}

    @GET
    public TemplateInstance confirm(
            @PathParam("fleet") String fleet, @PathParam("month") String month, @PathParam("action") String action) {
        return new MonthPage(fleet, action, rollouts.previewMonth(fleet, month, action.toUpperCase(Locale.ROOT)));
    }

    @POST
    public Response decide(
            @PathParam("fleet") String fleet,
            @PathParam("month") String month,
            @PathParam("action") String action,
            @RestForm String reason,
            @RestForm String digest) {
        boolean approves = action.equals("approve");
        rollouts.decideMonth(
                fleet,
                month,
                action,
                approves ? Address.required("/reason", Address.line("/reason", reason)) : null,
                approves ? null : Address.line("/reason", reason),
                Address.orNull(digest));
        return Address.seeOther("/fleets/{fleet}", fleet);
    }
}
