package io.hotfleet.patch.fleet.declaration;

import io.hotfleet.domain.apply.DeclarationResult;
import io.hotfleet.postgres.audit.Audited;
import io.hotfleet.rest.CurrentCaller;
import io.hotfleet.rest.FleetId;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import java.util.Set;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jboss.resteasy.reactive.RestQuery;
import org.jspecify.annotations.NullMarked;

@NullMarked
@Path("/api/v1/fleets/{fleet}/declaration")
@Consumes(MediaType.APPLICATION_JSON)
@Produces(MediaType.APPLICATION_JSON)
@Tag(
        name = "Registration without files",
        description =
                "For programs that keep their own inventory. With a table or a fleet file, use `POST /api/v1/apply` instead")
@RunOnVirtualThread
class DeclarationResource {

    private final JointDeclaration service;
    private final DeclarationService fleets;
    private final CurrentCaller caller;

    DeclarationResource(JointDeclaration service, DeclarationService fleets, CurrentCaller caller) {
        this.fleets = fleets;
        this.service = service;
        this.caller = caller;
    }

    @PUT
    @Audited("declaration")
    @Operation(
            summary = "Make a live fleet match a declaration",
            description =
                    "Most callers should use `POST /api/v1/apply`, which calls this. A new"
                            + " fleet is created paused. Machines that are not declared are removed only with `prune`."
                            + " If the machines have `facts`, licensing-service is updated too. A loss needs `yes` or `fingerprint`.")
    public DeclarationResult put(
            @PathParam("fleet") FleetId fleet,
            @RestQuery("prune") boolean prune,
            @RestQuery("anyTime") boolean anyTime,
            @RestQuery("withoutPlans") boolean withoutPlans,
            @NotNull DeclarationBody body,
            @Context HttpHeaders headers) {
        fleets.requireWindows(fleet, body, anyTime);
        return service.apply(call(fleet, body, prune, withoutPlans, headers));
    }

    @POST
    @Path("preview")
    @Operation(summary = "Compare a declaration with a live fleet", description = "Nothing is changed.")
    public DeclarationResult preview(
            @PathParam("fleet") FleetId fleet,
            @RestQuery("prune") boolean prune,
            @RestQuery("withoutPlans") boolean withoutPlans,
            @NotNull DeclarationBody body,
            @Context HttpHeaders headers) {
        return service.preview(call(fleet, body, prune, withoutPlans, headers));
    }

    private DeclarationCall call(
            FleetId fleet, DeclarationBody body, boolean prune, boolean withoutPlans, HttpHeaders headers) {
        return new DeclarationCall(
                fleet,
                body,
                prune,
                Set.of(),
                caller.get().subject(),
                headers.getHeaderString(HttpHeaders.AUTHORIZATION),
                withoutPlans,
                caller.hasLeft());
    }
}
