package io.hotfleet.patch.plan;

import io.hotfleet.domain.apply.PaceOption;
import io.hotfleet.domain.message.PaceText;
import io.hotfleet.patch.fleet.LiveFleets;
import io.hotfleet.patch.fleet.renewal.FleetRenewal;
import io.hotfleet.rest.CurrentCaller;
import io.hotfleet.rest.FleetId;
import io.quarkus.runtime.annotations.RegisterForReflection;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.NullMarked;

@NullMarked
@Path("/api/v1/fleets/{fleet}/paces")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Policy", description = "A fleet's rules, and what a change of them would do")
@RunOnVirtualThread
@RegisterForReflection(targets = PaceOption.class, registerFullHierarchy = true)
class PaceResource {
    private final LivePlans plans;
    private final CurrentCaller caller;
    private final LiveFleets fleets;
    private final FleetRenewal renewal;

    PaceResource(LivePlans plans, LiveFleets fleets, FleetRenewal renewal, CurrentCaller caller) {
        this.caller = caller;
        this.fleets = fleets;
        this.renewal = renewal;
        this.plans = plans;
    }

    @GET
    @Operation(
            summary = "Compare the careful and the prompt pace for a live fleet",
            description =
                    "Plans the next three months at each pace, and changes nothing. To choose a pace, save its policy; send an absent hotpatchSchedule or extraWindows as null.")
    public List<PaceOption> listPaces(@PathParam("fleet") FleetId fleet) {
        boolean entitled = renewal.catchUp(fleets, fleet);
        return plans.paces(fleet, caller.hasLeft()).stream()
                .map(option -> entitled ? option : option.noting(PaceText.PACE_ENTITLEMENTS_MISSING.of()))
                .toList();
    }
}
