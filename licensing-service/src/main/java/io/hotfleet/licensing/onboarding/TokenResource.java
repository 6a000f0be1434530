package io.hotfleet.licensing.onboarding;

import io.hotfleet.access.Onboarding;
import io.hotfleet.access.Onboarding.Created;
import io.hotfleet.licensing.fleet.FleetStore;
import io.hotfleet.licensing.fleet.MachineId;
import io.hotfleet.postgres.audit.Audited;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.Page;
import io.hotfleet.rest.PageRequest;
import io.hotfleet.rest.Versioned;
import io.smallrye.mutiny.Uni;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.UriInfo;
import java.util.UUID;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jboss.resteasy.reactive.RestResponse;

@Path("/api/v1/fleets/{fleet}")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "onboarding", description = "Connecting machines to a live fleet")
class TokenResource {
    private final FleetStore fleets;
    private final Tokens tokens;
    private final MachineKeys keys;
    private final OnboardingScript script;

    TokenResource(FleetStore fleets, Tokens tokens, OnboardingScript script, MachineKeys keys) {
        this.keys = keys;
        this.fleets = fleets;
        this.tokens = tokens;
        this.script = script;
    }

    @POST
    @Audited("onboarding-token")
    @Path("onboarding-tokens")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            summary = "Create an onboarding token",
            description = "The secret is returned only in this response; only its hash is stored. Each new machine"
                    + " counts as one use.")
    @APIResponse(
            responseCode = "201",
            description = "Made",
            content =
                    @Content(mediaType = MediaType.APPLICATION_JSON, schema = @Schema(implementation = Created.class)))
    public Uni<RestResponse<Created>> create(@PathParam("fleet") FleetId fleet, TokenRequest request) {
        Secret secret = Secret.random();
        return fleets.require(fleet)
                .flatMap(live -> tokens.create(live, request, secret))
                .map(token -> new Created(token.view(), secret.text()))
                .map(created -> RestResponse.status(RestResponse.Status.CREATED, created));
    }

    @GET
    @Path("onboarding-tokens")
    @Operation(summary = "List a fleet's onboarding tokens, without their secrets")
    public Uni<Page<Onboarding.View>> list(@PathParam("fleet") FleetId fleet, @BeanParam PageRequest requested) {
        PageRequest paging = requested.largestByDefault();
        return fleets.require(fleet)
                .flatMap(_ -> tokens.page(fleet, paging))
                .map(found -> found.stream().map(OnboardingToken::view).toList())
                .map(views -> Page.of(views, paging.limit(), view -> view.id().toString()));
    }

    @GET
    @Path("onboarding-tokens/{id}")
    @Operation(summary = "Get an onboarding token, without its secret")
    @APIResponse(responseCode = "200", description = "The resource, with its entity tag in the ETag header")
    public Uni<RestResponse<Onboarding.View>> get(@PathParam("fleet") FleetId fleet, @PathParam("id") UUID id) {
        return fleets.require(fleet)
                .flatMap(_ -> tokens.require(fleet, id))
                .map(token -> new Versioned<>(token.view(), token.version).answer());
    }

    @DELETE
    @Audited("onboarding-token")
    @Path("onboarding-tokens/{id}")
    @Operation(summary = "Revoke an onboarding token; machines that used it stay connected")
    public Uni<Void> revoke(
            @PathParam("fleet") FleetId fleet,
            @PathParam("id") UUID id,
            @HeaderParam(HttpHeaders.IF_MATCH) String ifMatch) {
        return fleets.require(fleet).flatMap(_ -> tokens.revoke(fleet, id, ifMatch));
    }

    @POST
    @Audited("onboarding-token")
    @Path("onboarding-scripts")
    @Consumes(MediaType.APPLICATION_JSON)
    @Produces(MediaType.TEXT_PLAIN)
    @Operation(
            summary = "Create an onboarding token and a PowerShell script that connects servers with it",
            description = "Run the script on each server, or pass it a list of servers with `-ComputerName`.")
    public Uni<String> script(@PathParam("fleet") FleetId fleet, @Context UriInfo uri, TokenRequest request) {
        Secret secret = Secret.random();
        return fleets.require(fleet)
                .flatMap(live -> tokens.create(live, request, secret))
                .map(token -> script.text(token, secret, uri.getBaseUri()));
    }

    @DELETE
    @Audited("machine")
    @Path("machines/{machine}/key")
    @Operation(summary = "Revoke a machine's key and its access token, so that it can connect with a new key")
    public Uni<Void> revokeKey(@PathParam("fleet") FleetId fleet, @PathParam("machine") MachineId machine) {
        return fleets.require(fleet).flatMap(_ -> keys.revoke(fleet, machine));
    }

    @POST
    @Audited("machine")
    @Path("machines/{machine}/reset")
    @Operation(
            summary = "Reset a machine's key and hardware ID, so that it can enrol again",
            description =
                    "patch-service refuses the key's access token within two seconds. Only an onboarding token that is created afterwards enrols this name.")
    @APIResponse(responseCode = "204", description = "The machine was reset")
    public Uni<Void> reset(@PathParam("fleet") FleetId fleet, @PathParam("machine") MachineId machine) {
        return fleets.require(fleet).flatMap(_ -> keys.reset(fleet, machine));
    }
}
