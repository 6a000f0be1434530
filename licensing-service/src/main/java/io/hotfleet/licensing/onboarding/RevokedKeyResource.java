package io.hotfleet.licensing.onboarding;

import io.hotfleet.access.Onboarding;
import io.smallrye.mutiny.Uni;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.NullMarked;

@NullMarked
@Path("/api/v1/revoked-keys")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "onboarding")
class RevokedKeyResource {
    private final RevokedKeys keys;

    RevokedKeyResource(RevokedKeys keys) {
        this.keys = keys;
    }

    @GET
    @Operation(
            summary = "List the revoked machine keys whose access tokens may not have expired yet",
            description = "patch-service reads this list every second, and refuses those tokens. It has at most 10,000"
                    + " keys; those that were deleted together with their machine are omitted first.")
    public Uni<Onboarding.RevokedKeys> list() {
        return keys.current().map(Onboarding.RevokedKeys::new);
    }
}
