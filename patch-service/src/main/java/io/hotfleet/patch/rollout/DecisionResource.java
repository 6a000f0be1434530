package io.hotfleet.patch.rollout;

import io.hotfleet.planner.month.AwaitedDecision;
import io.hotfleet.planner.month.DecisionOption;
import io.hotfleet.planner.rollout.Remark;
import io.hotfleet.planner.rollout.RolloutId;
import io.hotfleet.postgres.audit.Audited;
import io.hotfleet.rest.CurrentCaller;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.Page;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jboss.resteasy.reactive.RestQuery;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

@NullMarked
@Path("/api/v1/fleets/{fleet}/decisions")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Rollouts")
@RunOnVirtualThread
class DecisionResource {

    private final MonthService months;
    private final CurrentCaller caller;

    DecisionResource(MonthService months, CurrentCaller caller) {
        this.months = months;
        this.caller = caller;
    }

    @GET
    @Operation(
            summary = "List the decisions that a fleet awaits after a bad update, with their options",
            description = "The most urgent comes first. `POST …/change-preview` shows the effect of an option's steps.")
    public Page<AwaitedDecision> list(@PathParam("fleet") FleetId fleet, @RestQuery("alone") boolean alone) {
        return new Page<>(months.awaited(fleet, alone), null);
    }

    @POST
    @Audited("decision")
    @Path("{rollout}")
    @Operation(
            summary = "Carry out one option of a decision",
            description = "All of its steps are taken, or none. The response is 409 if the option is no longer offered,"
                    + " which is also the case after it has been carried out, or if `digest` is out of date.")
    public DecisionOption decide(
            @PathParam("fleet") FleetId fleet,
            @PathParam("rollout") RolloutId rollout,
            @RestQuery @NotNull DecisionOption.Choice choice,
            @RestQuery("alone") boolean alone,
            @RestQuery @Nullable String digest,
            @RestQuery @Size(max = Remark.NOTE_CHARACTERS_MAX) @Pattern(regexp = Remark.NOTE_SYNTAX) @Nullable
                    String reason) {
        Remark remark = new Remark(caller.get().subject(), reason);
        return months.decide(fleet, decisions -> decisions.decide(rollout, choice, alone, digest, remark));
    }
}
