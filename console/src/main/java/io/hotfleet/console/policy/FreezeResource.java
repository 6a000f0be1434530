package io.hotfleet.console.policy;

import io.hotfleet.console.page.Address;
import io.hotfleet.console.preview.Confirmations;
import io.hotfleet.domain.fleet.Freeze;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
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
import java.util.List;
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
        try (RestResponse<Policy> current = policies.policy(fleet)) {
            Policy present = current.getEntity();
            List<Freeze> others = present.allFreezes().stream()
                    .filter(freeze -> !freeze.name().equals(name))
                    .toList();
            PolicyRequest policy = PolicyRequest.of(present, present.with(PolicySetting.FREEZES, others));
            return confirmations.orSave(fleet, submitted, policy.preview(), () -> {
                policy.send(policies, fleet, current.getHeaderString(HttpHeaders.ETAG));
                return Address.seeSaved("/fleets/{fleet}/schedules", fleet);
            });
        }
    }
}
