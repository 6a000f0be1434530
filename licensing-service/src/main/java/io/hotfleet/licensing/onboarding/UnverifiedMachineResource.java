package io.hotfleet.licensing.onboarding;

import io.hotfleet.access.Onboarding.UnverifiedMachine;
import io.hotfleet.licensing.fleet.FleetStore;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.Page;
import io.hotfleet.rest.PageRequest;
import io.smallrye.mutiny.Uni;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.NullMarked;

@NullMarked
@Path("/api/v1/fleets/{fleet}/unverified-machines")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "onboarding")
class UnverifiedMachineResource {
    private final FleetStore fleets;
    private final UnverifiedMachines unverified;

    UnverifiedMachineResource(FleetStore fleets, UnverifiedMachines unverified) {
        this.fleets = fleets;
        this.unverified = unverified;
    }

    @GET
    @Operation(
            summary = "List the machines that an agent package's token refused, because the fleet lacks them",
            description = "Anyone who has a package can claim any name. The list keeps the 200 latest machines, each"
                    + " until it is added to the fleet or has not tried for 14 days.")
    public Uni<Page<UnverifiedMachine>> list(@PathParam("fleet") FleetId fleet, @BeanParam PageRequest requested) {
        return fleets.require(fleet)
                .flatMap(_ -> unverified.list(fleet))
                .map(all -> Page.within(all, requested.largestByDefault(), UnverifiedMachine::machine));
    }
}
