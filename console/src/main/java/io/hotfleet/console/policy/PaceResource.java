package io.hotfleet.console.policy;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.hotfleet.console.page.Address;
import io.hotfleet.console.preview.Confirmations;
import io.hotfleet.domain.apply.PaceOption;
import io.hotfleet.domain.fleet.Pace;
import io.hotfleet.domain.fleet.Policy;
import io.quarkus.qute.TemplateInstance;
import io.quarkus.runtime.annotations.RegisterForReflection;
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
import java.util.List;
import java.util.Objects;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jboss.resteasy.reactive.RestResponse;
import org.jspecify.annotations.NullMarked;

/// Shows both paces of a live fleet, and saves the chosen one's policy. It is a page of its own,
/// because it needs two plans.
@NullMarked
@Path("/fleets/{fleet}/policy/pace")
@Produces(MediaType.TEXT_HTML)
@RunOnVirtualThread
@RegisterForReflection(targets = PaceOption.class, registerFullHierarchy = true)
class PaceResource {
    private final Policies policies;
    private final ObjectMapper json;
    private final Confirmations confirmations;

    PaceResource(@RestClient Policies policies, ObjectMapper json, Confirmations confirmations) {
        this.policies = policies;
        this.json = json;
        this.confirmations = confirmations;
    }

    /// @param seen stands for the policies that the page shows
    /// @param outdated whether they changed before the user's choice arrived
    record PacePage(String fleet, List<PaceOption> options, String chosen, String seen, boolean outdated)
            implements TemplateInstance {}

    @GET
    public TemplateInstance show(@PathParam("fleet") String fleet) {
        try (RestResponse<Policy> current = policies.policy(fleet)) {
            return page(fleet, Pace.of(current.getEntity()), false);
        }
    }

    @POST
    @Consumes(MediaType.APPLICATION_FORM_URLENCODED)
    public Response save(@PathParam("fleet") String fleet, MultivaluedMap<String, String> submitted) {
        Pace pace = Pace.parse(Objects.toString(submitted.getFirst("pace"), ""));
        try (RestResponse<Policy> current = policies.policy(fleet)) {
            PacePage page = page(fleet, pace, true);
            // Otherwise a pilot that the user has not seen could restart on a weeknight.
            if (!page.seen().equals(submitted.getFirst("seen"))) {
                return Response.ok(page.render(), MediaType.TEXT_HTML_TYPE.withCharset("UTF-8"))
                        .build();
            }
            Policy chosen = page.options().stream()
                    .filter(option -> option.pace() == pace)
                    .findFirst()
                    .orElseThrow()
                    .policy();
            PolicyRequest policy = PolicyRequest.of(current.getEntity(), chosen);
            return confirmations.orSave(fleet, submitted, policy.preview(), () -> {
                policy.send(policies, fleet, current.getHeaderString(HttpHeaders.ETAG));
                return Address.seeSaved("/fleets/{fleet}/policy", fleet);
            });
        }
    }

    private PacePage page(String fleet, Pace chosen, boolean outdated) {
        List<PaceOption> options = policies.paces(fleet);
        String shown = json.valueToTree(options.stream().map(PaceOption::policy).toList())
                .toString();
        return new PacePage(fleet, options, chosen.word(), Integer.toHexString(shown.hashCode()), outdated);
    }
}
