package io.hotfleet.licensing.onboarding;

import io.hotfleet.postgres.audit.Audited;
import io.hotfleet.rest.FleetId;
import io.smallrye.mutiny.Uni;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jboss.resteasy.reactive.RestResponse;
import org.jspecify.annotations.NullMarked;

@NullMarked
@Path("/api/v1/fleets/{fleet}/agent-packages")
@Produces("application/zip")
@Tag(name = "onboarding")
class AgentPackageResource {
    private final AgentPackages packages;

    AgentPackageResource(AgentPackages packages) {
        this.packages = packages;
    }

    @POST
    @Audited("onboarding-token")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            summary = "Create an onboarding token and a ZIP file that installs the Windows agent with it",
            description =
                    "The token admits only machines that the fleet has. The file also contains the services' address and the issuer to trust. The status is 409 if no public address is configured.")
    public Uni<RestResponse<byte[]>> create(@PathParam("fleet") FleetId fleet, TokenRequest request) {
        return packages.withToken(fleet, request).map(zip -> download(fleet, zip));
    }

    @GET
    @Path("upgrade")
    @Operation(summary = "Download the Windows agent without a token, for servers that are already connected")
    public Uni<RestResponse<byte[]>> upgrade(@PathParam("fleet") FleetId fleet) {
        return packages.forUpgrade(fleet).map(zip -> download(fleet, zip));
    }

    private static RestResponse<byte[]> download(FleetId fleet, byte[] zip) {
        return RestResponse.ResponseBuilder.ok(zip)
                .header(
                        HttpHeaders.CONTENT_DISPOSITION,
                        "attachment; filename=\"hotfleet-agent-%s.zip\"".formatted(fleet))
                .header(HttpHeaders.CACHE_CONTROL, "no-store")
                .build();
    }
}
