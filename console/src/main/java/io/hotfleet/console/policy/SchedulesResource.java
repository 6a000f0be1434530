package io.hotfleet.console.policy;

import io.hotfleet.console.page.Address;
import io.hotfleet.console.preview.Confirmations;
import io.hotfleet.domain.fleet.Policy;
import io.quarkus.qute.TemplateInstance;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jboss.resteasy.reactive.RestQuery;
import org.jboss.resteasy.reactive.RestResponse;

/// Shows and changes a fleet's zone, named schedules, windows of rings and freezes.
@Path("/fleets/{fleet}/schedules")
@Produces(MediaType.TEXT_HTML)
@RunOnVirtualThread
class SchedulesResource {
    private final Policies policies;
    private final Confirmations confirmations;

    SchedulesResource(@RestClient Policies policies, Confirmations confirmations) {
        this.confirmations = confirmations;
        this.policies = policies;
    }

    record SchedulesPage(String fleet, SchedulesForm form, Openings openings, boolean saved)
            implements TemplateInstance {}

    @GET
    public TemplateInstance show(@PathParam("fleet") String fleet, @RestQuery boolean saved) {
        try (RestResponse<Policy> current = policies.policy(fleet)) {
            Policy policy = current.getEntity();
            return new SchedulesPage(
                    fleet,
                    SchedulesForm.of(policy, current.getHeaderString(HttpHeaders.ETAG)),
                    openings(fleet, policy),
                    saved);
        }
    }

    @POST
    @Consumes(MediaType.APPLICATION_FORM_URLENCODED)
    public Response save(@PathParam("fleet") String fleet, MultivaluedMap<String, String> submitted) {
        SchedulesForm form = SchedulesForm.of(new Fields(submitted));
        try (RestResponse<Policy> current = policies.policy(fleet)) {
            Policy before = current.getEntity();
            Policy policy = form.appliedTo(before);
            if (submitted.containsKey("preview")) {
                return Response.ok(
                                new SchedulesPage(fleet, form, openings(fleet, policy), false).render(),
                                MediaType.TEXT_HTML_TYPE.withCharset("UTF-8"))
                        .build();
            }
            PolicyRequest body = PolicyRequest.of(before, policy);
            return confirmations.orSave(fleet, submitted, body.preview(), () -> {
                body.send(policies, fleet, form.version());
                return Address.seeSaved("/fleets/{fleet}/schedules", fleet);
            });
        }
    }

    private Openings openings(String fleet, Policy policy) {
        return new Openings(policy, policies.fleet(fleet).at());
    }
}
