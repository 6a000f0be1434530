package io.hotfleet.patch.fleet.declaration;

import io.hotfleet.rehearsal.stress.LiveStressInput;
import io.hotfleet.rest.FleetId;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.NullMarked;

@NullMarked
@Path("/api/v1/fleets/{fleet}/stress-input")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Fleets")
@RunOnVirtualThread
class StressInputResource {
    private final LiveServices services;

    StressInputResource(LiveServices services) {
        this.services = services;
    }

    @GET
    @Operation(
            summary = "Get what a stress test of a live fleet begins with",
            description = "node-simulator and the command run the test from this.")
    public LiveStressInput stressInput(@PathParam("fleet") FleetId fleet) {
        return services.stressInput(fleet);
    }
}
