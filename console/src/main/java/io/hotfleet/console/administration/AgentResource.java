package io.hotfleet.console.administration;

import io.hotfleet.access.Onboarding.UnverifiedMachine;
import io.hotfleet.api.FleetOverview;
import io.hotfleet.api.MachinePage;
import io.hotfleet.console.fleet.Inventory;
import io.hotfleet.console.fleet.Rollouts;
import io.hotfleet.console.page.Address;
import io.hotfleet.rest.Page;
import io.hotfleet.rest.PublicAddress;
import io.hotfleet.rest.client.CallRefused;
import io.hotfleet.rest.client.ServiceUnavailable;
import io.quarkus.qute.TemplateInstance;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jboss.resteasy.reactive.RestForm;
import org.jboss.resteasy.reactive.RestQuery;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// A fleet's agents, and the download that installs them.
@NullMarked
@Path("/fleets/{fleet}/agents")
@Produces(MediaType.TEXT_HTML)
@RunOnVirtualThread
class AgentResource {
    private final Inventory inventory;
    private final Rollouts rollouts;
    private final AdministeredLicensing licensing;
    private final PublicAddress address;

    AgentResource(
            @RestClient Inventory inventory,
            @RestClient Rollouts rollouts,
            @RestClient AdministeredLicensing licensing,
            PublicAddress address) {
        this.inventory = inventory;
        this.rollouts = rollouts;
        this.licensing = licensing;
        this.address = address;
    }

    /// @param url the public address; empty if there is none
    /// @param unverified null while licensing-service is unavailable
    record AgentList(
            String fleet,
            boolean simulated,
            String url,
            boolean reachable,
            FleetOverview counts,
            MachinePage page,
            @Nullable Page<UnverifiedMachine> unverified)
            implements TemplateInstance {}

    @GET
    public TemplateInstance list(
            @PathParam("fleet") String fleet, @RestQuery @Nullable String agent, @RestQuery @Nullable String after) {
        Map<String, String> filter = new HashMap<>();
        Optional.ofNullable(Address.orNull(agent)).ifPresent(value -> filter.put("agent", value));
        Optional.ofNullable(Address.orNull(after)).ifPresent(value -> filter.put("after", value));
        return new AgentList(
                fleet,
                rollouts.fleet(fleet).simulated(),
                address.console().map(URI::toString).orElse(""),
                address.isReachable(),
                inventory.counts(fleet),
                inventory.machines(fleet, filter),
                unverified(fleet));
    }

    /// The rest of the page needs only patch-service, in which a fleet can also exist alone.
    private @Nullable Page<UnverifiedMachine> unverified(String fleet) {
        try {
            return licensing.unverified(fleet);
        } catch (CallRefused e) {
            if (e.status() != Response.Status.NOT_FOUND.getStatusCode()) {
                throw e;
            }
            return new Page<>(List.of(), null);
        } catch (ServiceUnavailable e) {
            return null;
        }
    }

    @POST
    @Path("package")
    public Response download(
            @PathParam("fleet") String fleet,
            @RestForm int hours,
            @RestForm int uses,
            @RestForm boolean upgrade,
            @RestForm @Nullable String label) {
        byte[] zip = upgrade
                ? licensing.upgradePackage(fleet)
                : licensing.agentPackage(
                        fleet,
                        new AdministeredLicensing.TokenRequest(
                                Objects.requireNonNullElse(Address.orNull(label), "agent package"), hours, uses));
        return Response.ok(zip, "application/zip")
                .header(
                        HttpHeaders.CONTENT_DISPOSITION,
                        "attachment; filename=\"hotfleet-agent-%s.zip\"".formatted(fleet))
                .header(HttpHeaders.CACHE_CONTROL, "no-store")
                .build();
    }
}
