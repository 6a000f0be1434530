package io.hotfleet.patch.hold;

import io.hotfleet.patch.fleet.KnownFleet;
import io.hotfleet.patch.fleet.LiveFleets;
import io.hotfleet.patch.fleet.LiveTransaction;
import io.hotfleet.patch.planner.store.HoldTables;
import io.hotfleet.postgres.Sql;
import io.hotfleet.postgres.audit.Audited;
import io.hotfleet.rest.CurrentCaller;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.JsonBody;
import io.hotfleet.rest.Page;
import io.hotfleet.rest.PageRequest;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import io.smallrye.common.annotation.RunOnVirtualThread;
import io.vertx.sqlclient.Row;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.NotNull;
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
import java.time.Instant;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

@Path("/api/v1/fleets/{fleet}/approvals")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Holds", description = "Holds, pauses, blocks and approvals, which keep rollouts from proceeding")
@RunOnVirtualThread
class ApprovalResource {

    private static final String PAGE =
            "select rollout, reference, approved from approval where fleet = $1 and rollout > $2 order by rollout limit $3";
    private static final String APPROVE = """
            insert into approval (fleet, rollout, reference, approved, approved_by) values ($1, $2, $3, $4, $5)
            on conflict (fleet, rollout) do update set reference = $3, approved_by = $5 returning rollout, reference, approved""";
    private static final String WITHDRAW = "delete from approval where fleet = $1 and rollout = $2";

    private final LiveFleets fleets;
    private final CurrentCaller caller;

    ApprovalResource(LiveFleets fleets, CurrentCaller caller) {
        this.caller = caller;
        this.fleets = fleets;
    }

    /// @param reference the number of the change, or whatever else says who decided
    @JsonBody
    record ApprovalBody(
            @NotBlank @Size(max = Holds.REASON_CHARACTERS_MAX)
            String reference) {}

    /// @param approved real time
    record Approval(String rollout, String reference, Instant approved) {}

    @GET
    @Operation(summary = "List the approved rollouts, ordered by month and product")
    public Page<Approval> list(@PathParam("fleet") FleetId fleet, @BeanParam PageRequest page) {
        return Page.of(
                fleets.read(fleet, in -> in.sql()
                        .list(PAGE, ApprovalResource::approval, in.fleet(), page.after(), page.fetch())),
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
            requireOffered(in, rollout);
            new HoldTables(in.sql(), in.fleet()).wakeAll(in.minute());
            return in.sql()
                    .list(
                            APPROVE,
                            ApprovalResource::approval,
                            in.fleet(),
                            rollout,
                            body.reference(),
                            Sql.time(in.real()),
                            caller.get().subject())
                    .getFirst();
        });
    }

    @DELETE
    @Audited("approval")
    @Path("{rollout}")
    @Operation(summary = "Withdraw an approval", description = "Commands that have not started are withdrawn too.")
    public void withdraw(@PathParam("fleet") FleetId fleet, @PathParam("rollout") String rollout) {
        fleets.run(fleet, in -> {
            // a misspelt one would look withdrawn
            if (in.sql().rows(WITHDRAW, in.fleet(), rollout).rowCount() == 0) {
                requireOffered(in, rollout);
            }
            new HoldTables(in.sql(), in.fleet()).wakeAll(in.minute());
        });
    }

    private static void requireOffered(LiveTransaction in, String rollout) {
        KnownFleet known = in.known();
        if (known.topology().products().stream()
                .flatMap(product -> known.plan().rolloutOffers(product))
                .noneMatch(offer -> offer.rollout().equals(rollout))) {
            throw new ProblemException(
                    ProblemType.ROLLOUT_NOT_FOUND,
                    "The catalogue has no release for fleet '%s' with the rollout id '%s'. An id looks like 2025-01-windows-server-2025."
                            .formatted(in.row().id(), rollout));
        }
    }

    private static Approval approval(Row row) {
        return new Approval(row.getString(0), row.getString(1), Sql.instant(row, 2));
    }
}
