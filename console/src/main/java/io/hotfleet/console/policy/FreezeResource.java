package io.hotfleet.console.policy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.hotfleet.console.page.Address;
import io.hotfleet.console.preview.Confirmations;
import io.hotfleet.planner.action.PreviewRequest;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jboss.resteasy.reactive.RestResponse;
import org.jspecify.annotations.NullMarked;

/// Deletes a freeze, after showing the effect.
@NullMarked
@Path("/fleets/{fleet}/freezes/removal")
@Produces(MediaType.TEXT_HTML)
@RunOnVirtualThread
class FreezeResource {
    private final Policies policies;
    private final Confirmations confirmations;

    FreezeResource(@RestClient Policies policies, Confirmations confirmations) {
        this.policies = policies;
        this.confirmations = confirmations;
    }

    @POST
    @Consumes(MediaType.APPLICATION_FORM_URLENCODED)
    public Response delete(@PathParam("fleet") String fleet, MultivaluedMap<String, String> submitted) {
        String name = new Fields(submitted).required("freeze");
        try (RestResponse<ObjectNode> current = policies.policy(fleet)) {
            ObjectNode policy = current.getEntity();
            policy.withArrayProperty("freezes")
                    .removeIf(freeze -> freeze.path("name").asText().equals(name));
            return confirmations.orSave(fleet, submitted, PreviewRequest.setPolicy(policy), () -> {
                policies.putPolicy(fleet, current.getHeaderString(HttpHeaders.ETAG), policy);
                return Address.seeSaved("/fleets/{fleet}/schedules", fleet);
            });
        }
    }
}
