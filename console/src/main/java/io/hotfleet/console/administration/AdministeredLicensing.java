package io.hotfleet.console.administration;

import io.hotfleet.access.Onboarding;
import io.hotfleet.console.session.AsViewer;
import io.hotfleet.rest.Page;
import io.hotfleet.rest.client.Repeated;
import io.quarkus.rest.client.reactive.ClientQueryParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.rest.client.annotation.RegisterClientHeaders;
import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;

/// licensing-service, as an administrator calls it.
@RegisterRestClient(configKey = "licensing-service")
@RegisterClientHeaders(AsViewer.class)
@Repeated(service = "licensing-service")
interface AdministeredLicensing extends Administered {
    @GET
    @Path("fleets/{fleet}/onboarding-tokens")
    @ClientQueryParam(name = "limit", value = "100")
    Page<Onboarding.View> tokens(@PathParam("fleet") String fleet, @QueryParam("after") String after);

    /// Where an answer is lost and the call repeated, a token is left whose secret nobody knows.
    @POST
    @Path("fleets/{fleet}/onboarding-tokens")
    Onboarding.Created create(@PathParam("fleet") String fleet, TokenRequest request);

    @POST
    @Path("fleets/{fleet}/agent-packages")
    @Consumes(MediaType.APPLICATION_JSON)
    @Produces("application/zip")
    byte[] agentPackage(@PathParam("fleet") String fleet, TokenRequest request);

    @GET
    @Path("fleets/{fleet}/agent-packages/upgrade")
    @Produces("application/zip")
    byte[] upgradePackage(@PathParam("fleet") String fleet);

    @GET
    @Path("fleets/{fleet}/unverified-machines")
    Page<Onboarding.UnverifiedMachine> unverified(@PathParam("fleet") String fleet);

    @DELETE
    @Path("fleets/{fleet}/onboarding-tokens/{id}")
    void revoke(@PathParam("fleet") String fleet, @PathParam("id") String id);

    @POST
    @Path("fleets/{fleet}/machines/{machine}/reset")
    void reset(@PathParam("fleet") String fleet, @PathParam("machine") String machine);

    record TokenRequest(String label, int validHours, int usesMax) {}
}
