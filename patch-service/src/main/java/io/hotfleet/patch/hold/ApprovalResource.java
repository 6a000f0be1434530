package io.hotfleet.patch.hold;

import io.hotfleet.patch.fleet.LiveFleets;
import io.hotfleet.patch.planner.store.HoldTables.Approval;
import io.hotfleet.planner.action.Approvals;
import io.hotfleet.planner.action.Holds;
import io.hotfleet.planner.rollout.Remark;
import io.hotfleet.postgres.audit.Audited;
import io.hotfleet.rest.CurrentCaller;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.JsonBody;
import io.hotfleet.rest.Page;
import io.hotfleet.rest.PageRequest;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

@Path("/api/v1/fleets/{fleet}/approvals")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Holds", description = "Holds, pauses, blocks and approvals, which keep rollouts from proceeding")
@RunOnVirtualThread
class ApprovalResource {

    private final LiveFleets fleets;
    private final CurrentCaller caller;

    ApprovalResource(LiveFleets fleets, CurrentCaller caller) {
        this.caller = caller;
        this.fleets = fleets;
    }

    /// @param reference the number of the change, or whatever else says who decided
    @JsonBody
    record ApprovalBody(
            @NotBlank @Size(max = Holds.REASON_CHARACTERS_MAX) @Pattern(regexp = Remark.NOTE_SYNTAX)
            String reference) {}

    @GET
    @Operation(summary = "List the approved rollouts, ordered by month and product")
    public Page<Approval> list(@PathParam("fleet") FleetId fleet, @BeanParam PageRequest page) {
        return Page.of(
                fleets.read(fleet, in -> in.holds().approvals(page.after(), page.fetch())),
                page.limit(),
                Approval::rollout);
    }

    @PUT
    @Audited("approval")
    @Path("{rollout}")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            summary = "Approve the rollout of a monthly or out-of-band update",
            description =
                    "If the policy has approvalRequired, nothing is installed without an approval, except the previous hotpatch after an undo. The release must be in the catalogue.")
    public Approval approve(
            @PathParam("fleet") FleetId fleet, @PathParam("rollout") String rollout, @NotNull ApprovalBody body) {
        return fleets.change(fleet, in -> {
            new Approvals(in).approve(rollout, new Remark(caller.get().subject(), body.reference()));
            return in.holds().approval(rollout);
        });
    }

    @DELETE
    @Audited("approval")
    @Path("{rollout}")
    @Operation(
            summary = "Withdraw an approval",
            description = "Commands whose installer has not begun are withdrawn too.")
    public void withdraw(@PathParam("fleet") FleetId fleet, @PathParam("rollout") String rollout) {
        fleets.run(fleet, in -> new Approvals(in).revoke(rollout));
    }
}
