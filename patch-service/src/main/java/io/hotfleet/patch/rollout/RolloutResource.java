package io.hotfleet.patch.rollout;

import io.hotfleet.api.Concern;
import io.hotfleet.api.DecisionLog;
import io.hotfleet.api.RingSchedule;
import io.hotfleet.api.RolloutFailure;
import io.hotfleet.api.RolloutView;
import io.hotfleet.api.UndoPreview;
import io.hotfleet.api.UnitView;
import io.hotfleet.domain.fleet.ActionKind;
import io.hotfleet.patch.rollout.RolloutTables.Filter;
import io.hotfleet.planner.action.CumulativeSteering;
import io.hotfleet.planner.action.RolloutAction;
import io.hotfleet.planner.rollout.RolloutId;
import io.hotfleet.planner.rollout.RolloutState;
import io.hotfleet.postgres.audit.Audited;
import io.hotfleet.rest.CurrentCaller;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.Page;
import io.hotfleet.rest.PageRequest;
import io.hotfleet.rest.ProblemException;
import io.smallrye.common.annotation.RunOnVirtualThread;
import io.vertx.ext.web.RoutingContext;
import jakarta.validation.Valid;
import jakarta.validation.constraints.NotEmpty;
import jakarta.validation.constraints.Size;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import java.time.YearMonth;
import java.util.List;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jboss.resteasy.reactive.RestQuery;
import org.jboss.resteasy.reactive.RestResponse;

@Path("/api/v1/fleets/{fleet}/rollouts")
@Produces(MediaType.APPLICATION_JSON)
@Tag(
        name = "Rollouts",
        description = "One for each month and product of a live fleet, and one for each out-of-band release")
@RunOnVirtualThread
class RolloutResource {
    private static final int MACHINES_MAX = 100;

    private final RolloutService rollouts;
    private final CurrentCaller caller;

    RolloutResource(RolloutService rollouts, CurrentCaller caller) {
        this.rollouts = rollouts;
        this.caller = caller;
    }

    private RestResponse<RolloutView> steer(SteeredRollout target, RolloutAction action) {
        return rollouts.steer(target, action, caller.get().subject()).answer();
    }

    @GET
    @Operation(
            summary = "List rollouts by month and product",
            description = "In a fleet of more than 2,000 machines, the counts are those of the leader's last round.")
    public Page<RolloutView> list(
            @PathParam("fleet") FleetId fleet,
            @QueryParam("state") RolloutState.Name state,
            @RestQuery String product,
            @QueryParam("month") YearMonth month,
            @BeanParam PageRequest page) {
        Filter filter = new Filter(
                page.after(), state == null ? null : state.name(), product, month == null ? null : month.toString());
        return rollouts.page(fleet, filter, page.limit());
    }

    @GET
    @Path("{rollout}")
    @Operation(summary = "Show a rollout with its updates, its state and the progress of each ring")
    @APIResponse(responseCode = "200", description = "The rollout")
    public RestResponse<RolloutView> one(@PathParam("fleet") FleetId fleet, @PathParam("rollout") RolloutId rollout) {
        return rollouts.one(fleet, rollout).answer();
    }

    @GET
    @Path("{rollout}/units")
    @Operation(summary = "Show the progress of a rollout in each cluster and stand-alone machine, by name")
    public Page<UnitView> units(
            @PathParam("fleet") FleetId fleet, @PathParam("rollout") RolloutId rollout, @BeanParam PageRequest page) {
        return rollouts.units(fleet, rollout, page);
    }

    @GET
    @Path("{rollout}/rings")
    @Operation(
            summary = "Show when each ring of a rollout opens, its remaining soak and its failure limit",
            description = "The limit is the lower of the failure gate's number and share, plus the failures that a"
                    + " resume accepted.")
    public RingSchedule rings(@PathParam("fleet") FleetId fleet, @PathParam("rollout") RolloutId rollout) {
        return rollouts.rings(fleet, rollout);
    }

    @GET
    @Path("{rollout}/decisions")
    @Operation(summary = "List the last 200 states of a rollout with their causes, newest first")
    public DecisionLog decisions(@PathParam("fleet") FleetId fleet, @PathParam("rollout") RolloutId rollout) {
        return rollouts.decisions(fleet, rollout);
    }

    @GET
    @Path("{rollout}/failures")
    @Operation(
            summary = "List the failures in a rollout, with the causes that the machines reported",
            description = "Failed attempts, restarts without a command, and roll-backs, by machine and time.")
    public Page<RolloutFailure> failures(
            @PathParam("fleet") FleetId fleet, @PathParam("rollout") RolloutId rollout, @BeanParam PageRequest page) {
        return rollouts.failures(fleet, rollout, page);
    }

    @POST
    @Audited("rollout")
    @Path("{rollout}/pause")
    @Operation(
            summary = "Pause a rollout",
            description = "Commands whose installer has not begun are withdrawn. `finishing` names the other machines.")
    public RestResponse<RolloutView> pause(@Valid @BeanParam SteeredRollout target) {
        return steer(target, new RolloutAction.Plain(ActionKind.PAUSE));
    }

    @POST
    @Audited("rollout")
    @Path("{rollout}/resume")
    @Operation(
            summary = "Resume a paused or stopped rollout, or one that failed its health check",
            description = "The failures so far are accepted: they raise the failure limit of their ring."
                    + " An undone rollout starts again with its first ring, once its update has been unblocked.")
    public RestResponse<RolloutView> resume(@Valid @BeanParam SteeredRollout target) {
        return steer(target, new RolloutAction.Plain(ActionKind.RESUME));
    }

    @POST
    @Audited("rollout")
    @Path("{rollout}/abort")
    @Operation(
            summary = "Abort a rollout",
            description =
                    "Commands whose installer has not begun are withdrawn. Machines without its release wait for a later one.")
    public RestResponse<RolloutView> abort(@Valid @BeanParam SteeredRollout target) {
        return steer(target, new RolloutAction.Plain(ActionKind.ABORT));
    }

    @POST
    @Audited("rollout")
    @Path("{rollout}/undo")
    @Operation(
            summary = "Block the hotpatch of a rollout and remove it from the machines that have it",
            description =
                    "Each of them uninstalls it, returns to its baseline and restarts, under the same windows, holds,"
                            + " quorum and slots as any restart. Abort the rollout to stop the removal.")
    public RestResponse<RolloutView> undo(
            @Valid @BeanParam SteeredRollout target, @RestQuery("passFreeze") boolean passFreeze) {
        return steer(target, new RolloutAction.Undo(null, passFreeze));
    }

    @GET
    @Path("{rollout}/updates/{kb}/undo")
    @Operation(
            summary = "Show how many machines the undo of an update restarts, which fixes they lose, and which keep it")
    public UndoPreview previewUndo(
            @PathParam("fleet") FleetId fleet, @PathParam("rollout") RolloutId rollout, @PathParam("kb") String kb) {
        return rollouts.previewUndo(fleet, rollout, kb);
    }

    @POST
    @Audited("rollout")
    @Path("{rollout}/updates/{kb}/undo")
    @Operation(
            summary = "Block a cumulative update, baseline or hotpatch, and remove it from the machines that have it",
            description = "The response is the rollout that removes it. A cumulative update that shared its rollout"
                    + " with a hotpatch gets its own.")
    public RestResponse<RolloutView> undoUpdate(
            @Valid @BeanParam SteeredRollout target,
            @PathParam("kb") String kb,
            @RestQuery("passFreeze") boolean passFreeze) {
        return steer(target, new RolloutAction.Undo(kb, passFreeze));
    }

    @GET
    @Path("{rollout}/concerns")
    @Operation(summary = "List the machines of a rollout that are unhealthy, skipped or superseded")
    public Page<Concern> concerns(
            @PathParam("fleet") FleetId fleet, @PathParam("rollout") RolloutId rollout, @BeanParam PageRequest page) {
        return rollouts.concerns(fleet, rollout, page);
    }

    @POST
    @Audited("rollout")
    @Path("{rollout}/accept")
    @Operation(
            summary = "Accept machines that block a rollout",
            description = "What is wrong with them no longer counts, and their ring does not wait for them. Without"
                    + " `machine`, all unhealthy machines and all pilots that are down or missing are accepted.")
    public RestResponse<RolloutView> accept(
            @Valid @BeanParam SteeredRollout target,
            @RestQuery @Size(max = MACHINES_MAX) List<String> machine,
            @Context RoutingContext http) {
        // An empty parameter counts as absent, so an unset variable in a script would accept every machine.
        if (http.queryParam("machine").contains("")) {
            throw ProblemException.invalid("machine", "must not be empty; omit it to accept all machines");
        }
        // A problem's action lists its machines in one parameter.
        List<String> names =
                machine.stream().flatMap(list -> Stream.of(list.split(",", -1))).toList();
        return steer(target, new RolloutAction.ForMachines(ActionKind.ACCEPT, names));
    }

    @POST
    @Audited("rollout")
    @Path("{rollout}/skip")
    @Operation(
            summary = "Keep a rollout's update from some machines",
            description = "A command that has been started may finish.")
    public RestResponse<RolloutView> skip(
            @Valid @BeanParam SteeredRollout target,
            @RestQuery @NotEmpty @Size(max = MACHINES_MAX) List<String> machine) {
        return steer(target, new RolloutAction.ForMachines(ActionKind.SKIP, machine));
    }

    @POST
    @Audited("rollout")
    @Path("{rollout}/offer")
    @Operation(
            summary = "Offer a rollout's update to some machines again",
            description = "For machines that were skipped, had it removed, failed, or found it superseded.")
    public RestResponse<RolloutView> offer(
            @Valid @BeanParam SteeredRollout target,
            @RestQuery @NotEmpty @Size(max = MACHINES_MAX) List<String> machine) {
        return steer(target, new RolloutAction.ForMachines(ActionKind.OFFER, machine));
    }

    @POST
    @Audited("rollout")
    @Path("{rollout}/expedite")
    @Operation(
            summary = "Shorten a rollout's soaks, and let its hotpatch ignore maintenance windows",
            description =
                    "No soak lasts longer than `soakMinutes`. Restarts ignore the windows only for the next `restartMinutes`. Rings, approval, quorum, holds and health still apply. It replaces an earlier expedite.")
    public RestResponse<RolloutView> expedite(
            @Valid @BeanParam SteeredRollout target,
            @Valid @BeanParam UrgencyQuery options,
            @RestQuery("passFreeze") boolean passFreeze) {
        return steer(target, options.urgency(passFreeze));
    }

    @DELETE
    @Audited("rollout")
    @Path("{rollout}/expedite")
    @Operation(
            summary = "Return an expedited rollout to its soaks and maintenance windows",
            description = "Rings that have opened stay open, and commands that have been started finish.")
    public RestResponse<RolloutView> cancelExpedite(@Valid @BeanParam SteeredRollout target) {
        return steer(target, new RolloutAction.Plain(ActionKind.CANCEL_EXPEDITE));
    }

    @GET
    @Path("{rollout}/cumulative")
    @Operation(
            summary =
                    "Show which machines can get the month's cumulative update instead of its hotpatch, and what that costs",
            description =
                    "Those whose hotpatch is undone, missing from the catalogue, or installed while VBS does not run. The response is 409 if there are none.")
    public CumulativeSteering.CumulativePreview previewCumulative(
            @PathParam("fleet") FleetId fleet,
            @PathParam("rollout") RolloutId rollout,
            @RestQuery @Size(max = MACHINES_MAX) List<String> machine) {
        return rollouts.previewCumulative(fleet, rollout, machine);
    }

    @POST
    @Audited("rollout")
    @Path("{rollout}/cumulative")
    @Operation(
            summary = "Install the month's cumulative update instead of its hotpatch",
            description =
                    "Name the machines, or pass the preview's fingerprint as `confirmed`. They restart under the usual windows, rings, approvals and holds. The response is the rollout that installs it.")
    public RestResponse<RolloutView> installCumulative(
            @Valid @BeanParam SteeredRollout target,
            @RestQuery @Size(max = MACHINES_MAX) List<String> machine,
            @RestQuery String confirmed) {
        if (machine.isEmpty() && confirmed == null) {
            throw ProblemException.invalid("confirmed", "is required unless machines are named");
        }
        return steer(target, new RolloutAction.Cumulative(machine, confirmed));
    }
}
