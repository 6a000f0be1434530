package io.hotfleet.patch.rollout;

import io.hotfleet.patch.fleet.LiveFleets;
import io.hotfleet.planner.action.FixSteering;
import io.hotfleet.planner.action.FixSteering.FixDecision;
import io.hotfleet.planner.action.MissingFix;
import io.hotfleet.planner.action.RolloutAction;
import io.hotfleet.planner.action.Urgency;
import io.hotfleet.planner.rollout.Remark;
import io.hotfleet.postgres.audit.Audited;
import io.hotfleet.rest.CurrentCaller;
import io.hotfleet.rest.FleetId;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.function.Function;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jboss.resteasy.reactive.RestQuery;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

@NullMarked
@Path("/api/v1/fleets/{fleet}/fixes/{fix}/expedite")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Rollouts")
@RunOnVirtualThread
class FixResource {
    private final LiveFleets fleets;
    private final CurrentCaller caller;

    FixResource(LiveFleets fleets, CurrentCaller caller) {
        this.fleets = fleets;
        this.caller = caller;
    }

    @POST
    @Audited("fix")
    @Operation(
            summary = "Expedite a CVE's fix or a month for all products",
            description =
                    "It expedites every rollout that machines need for it, including baselines and out-of-band releases. It neither approves nor resumes. `change-preview` with EXPEDITE_FIX shows when the last machine is protected.")
    public FixDecision expedite(
            @PathParam("fleet") FleetId fleet,
            @PathParam("fix") @Pattern(regexp = MissingFix.SYNTAX) String fix,
            @Valid @BeanParam UrgencyQuery options,
            @RestQuery("passFreeze") boolean passFreeze,
            @RestQuery @Size(max = Remark.NOTE_CHARACTERS_MAX) @Pattern(regexp = Remark.NOTE_SYNTAX) @Nullable
                    String reason) {
        Urgency urgency = options.urgency(passFreeze);
        return steer(fleet, fix, urgency.options(), reason, steering -> steering.expedite(urgency));
    }

    @DELETE
    @Audited("fix")
    @Operation(summary = "Return the rollouts of a CVE's fix or a month to their soaks, windows and freezes")
    public FixDecision cancel(
            @PathParam("fleet") FleetId fleet,
            @PathParam("fix") @Pattern(regexp = MissingFix.SYNTAX) String fix,
            @RestQuery @Size(max = Remark.NOTE_CHARACTERS_MAX) @Pattern(regexp = Remark.NOTE_SYNTAX) @Nullable
                    String reason) {
        return steer(fleet, fix, "--cancel", reason, FixSteering::cancel);
    }

    private FixDecision steer(
            FleetId fleet,
            String fix,
            String options,
            @Nullable String reason,
            Function<FixSteering, FixDecision> action) {
        Remark remark =
                new Remark(caller.get().subject(), RolloutAction.explained("expedite " + fix + " " + options, reason));
        return fleets.change(
                fleet, in -> action.apply(new FixSteering(PostgresLiveState.context(in, in.known()), fix, remark)));
    }
}
