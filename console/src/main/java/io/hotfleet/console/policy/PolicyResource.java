package io.hotfleet.console.policy;

import io.hotfleet.api.FleetMap;
import io.hotfleet.console.map.Maps;
import io.hotfleet.console.page.Address;
import io.hotfleet.console.page.Trouble;
import io.hotfleet.console.preview.Confirmations;
import io.hotfleet.domain.fleet.FleetProblem;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.PolicySetting;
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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jboss.resteasy.reactive.RestQuery;
import org.jboss.resteasy.reactive.RestResponse;
import org.jspecify.annotations.Nullable;

/// Shows and changes a fleet's policy and rings.
@Path("/fleets/{fleet}/policy")
@Produces(MediaType.TEXT_HTML)
@RunOnVirtualThread
@RegisterForReflection(targets = Policy.class, registerFullHierarchy = true)
class PolicyResource {
    private static final int NAMES_MAX = 12;

    private final Policies policies;
    private final Maps maps;
    private final Confirmations confirmations;

    PolicyResource(@RestClient Policies policies, @RestClient Maps maps, Confirmations confirmations) {
        this.confirmations = confirmations;
        this.maps = maps;
        this.policies = policies;
    }

    record PolicyPage(String fleet, PolicyForm form, boolean saved, List<FleetProblem> faults, Membership membership)
            implements TemplateInstance {}

    public record Membership(Map<Integer, Members> byPosition) {
        /// Null for a new ring, and until the fleet has been counted.
        public @Nullable Members of(int ring) {
            return byPosition.get(ring);
        }
    }

    /// @param names the first few; none in a large fleet
    public record Members(String ring, int machines, List<String> names) {
        public String ringInQuery() {
            return Address.encoded(ring);
        }
    }

    /// @param allowOutage a service to enter among those that may stop, which takes effect only if the form is saved
    @GET
    public TemplateInstance show(
            @PathParam("fleet") String fleet, @RestQuery boolean saved, @RestQuery @Nullable String allowOutage) {
        try (RestResponse<Policy> policy = policies.policy(fleet)) {
            Policy current = policy.getEntity();
            PolicyForm form = PolicyForm.of(current, policy.getHeaderString(HttpHeaders.ETAG));
            return new PolicyPage(
                    fleet,
                    allowOutage == null ? form : form.withLine(PolicySetting.ALLOW_OUTAGES, allowOutage),
                    saved,
                    Trouble.unlessMissing(() -> policies.problems(fleet)).stream()
                            .flatMap(page -> page.items().stream())
                            .filter(problem -> problem.kind().equals("POLICY"))
                            .toList(),
                    new Membership(members(fleet, current)));
        }
    }

    /// Empty until the fleet has been counted.
    private Map<Integer, Members> members(String fleet, Policy policy) {
        FleetMap.Census census = maps.map(fleet, false).census();
        Map<Integer, Members> members = new HashMap<>();
        for (int ring = 0; census != null && ring < policy.rings().size(); ring++) {
            String name = policy.ringName(ring);
            List<FleetMap.Ring> counted = census.rings().stream()
                    .filter(one -> policy.rings().size() == 1 || Objects.equals(one.name(), name))
                    .toList();
            members.put(
                    ring,
                    new Members(
                            policy.rings().size() == 1 ? "" : name,
                            counted.stream().mapToInt(FleetMap.Ring::machines).sum(),
                            counted.stream()
                                    .flatMap(one -> one.tiles().stream())
                                    .map(FleetMap.Tile::machine)
                                    .limit(census.complete() ? NAMES_MAX : 0)
                                    .toList()));
        }
        return members;
    }

    @POST
    @Consumes(MediaType.APPLICATION_FORM_URLENCODED)
    public Response save(@PathParam("fleet") String fleet, MultivaluedMap<String, String> submitted) {
        PolicyForm form = PolicyForm.of(new Fields(submitted));

        try (RestResponse<Policy> current = policies.policy(fleet)) {
            Policy read = current.getEntity();
            PolicyRequest policy = PolicyRequest.of(read, form.appliedTo(read));
            return confirmations.orSave(fleet, submitted, policy.preview(), () -> {
                policy.send(policies, fleet, form.version());
                return Address.seeSaved("/fleets/{fleet}/policy", fleet);
            });
        }
    }
}
