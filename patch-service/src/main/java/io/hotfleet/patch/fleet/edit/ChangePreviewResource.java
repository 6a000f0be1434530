package io.hotfleet.patch.fleet.edit;

import io.hotfleet.domain.apply.ChangePreview;
import io.hotfleet.patch.fleet.declaration.DeclarationPlanner;
import io.hotfleet.planner.ahead.FleetChange;
import io.hotfleet.rest.CurrentCaller;
import io.hotfleet.rest.FleetId;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jboss.resteasy.reactive.RestQuery;
import org.jspecify.annotations.NullMarked;

@NullMarked
@Path("/api/v1/fleets/{fleet}/change-preview")
@Consumes(MediaType.APPLICATION_JSON)
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Policy")
@RunOnVirtualThread
class ChangePreviewResource {
    private final DeclarationPlanner plans;
    private final CurrentCaller caller;

    ChangePreviewResource(DeclarationPlanner plans, CurrentCaller caller) {
        this.plans = plans;
        this.caller = caller;
    }

    @POST
    @Operation(
            summary = "Show what a change would do to a live fleet, without making it",
            description =
                    "It lists the old and new values, and compares the plans without and with the change, for the releases up to next month's. An invalid change gets the error of its own operation.")
    public ChangePreview preview(
            @PathParam("fleet") FleetId fleet,
            @RestQuery("withoutPlans") boolean withoutPlans,
            @RestQuery("onlyOutcome") boolean onlyOutcome,
            @NotNull ProposedChange change) {
        FleetChange proposed = change.toChange(caller.get().subject());
        if (withoutPlans) {
            return plans.unplanned(fleet, proposed);
        }
        // For any other change, only the comparison shows which month it concerns.
        boolean actsOnRollout = !proposed.steps().isEmpty();
        return (onlyOutcome && actsOnRollout)
                ? plans.outcome(fleet, proposed, caller.hasLeft())
                : plans.preview(fleet, proposed, caller.hasLeft());
    }
}
