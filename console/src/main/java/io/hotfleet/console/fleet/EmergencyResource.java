package io.hotfleet.console.fleet;

import io.hotfleet.console.page.Address;
import io.hotfleet.console.preview.ActionForm;
import io.quarkus.qute.TemplateInstance;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jspecify.annotations.NullMarked;

/// Expedites or acknowledges an urgent fix for all products.
@NullMarked
@Path("/fleets/{fleet}/fixes/{fix:[A-Z0-9-]+}/{action:expedite|acknowledge}")
@Produces(MediaType.TEXT_HTML)
@RunOnVirtualThread
class EmergencyResource {
    private final Emergencies emergencies;

    EmergencyResource(@RestClient Emergencies emergencies) {
        this.emergencies = emergencies;
    }

    /// @param fix a CVE or a month
    record FixPage(String fleet, String fix, String action) implements TemplateInstance {}

    @GET
    public TemplateInstance confirm(
            @PathParam("fleet") String fleet, @PathParam("fix") String fix, @PathParam("action") String action) {
        return new FixPage(fleet, fix, action);
    }

    @POST
    @Consumes(MediaType.APPLICATION_FORM_URLENCODED)
    public Response decide(
            @PathParam("fleet") String fleet,
            @PathParam("fix") String fix,
            @PathParam("action") String action,
            MultivaluedMap<String, String> submitted) {
        ActionForm form = new ActionForm(submitted);
        if (action.equals("acknowledge")) {
            emergencies.acknowledge(fleet, fix, form.text("reason"));
        } else {
            emergencies.expedite(fleet, fix, form.query(form.action(action)));
        }
        return Address.seeOther("/fleets/{fleet}", fleet);
    }
}
