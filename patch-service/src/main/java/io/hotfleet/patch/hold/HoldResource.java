package io.hotfleet.patch.hold;

import io.hotfleet.patch.fleet.Freezes;
import io.hotfleet.patch.fleet.LiveFleets;
import io.hotfleet.patch.fleet.LiveTransaction;
import io.hotfleet.patch.fleet.edit.HoldBody;
import io.hotfleet.patch.planner.store.AlertHeartbeatTables;
import io.hotfleet.planner.action.Holds;
import io.hotfleet.planner.restart.FleetHold;
import io.hotfleet.postgres.audit.Audited;
import io.hotfleet.rest.CurrentCaller;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.Page;
import io.hotfleet.rest.PageRequest;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.constraints.NotNull;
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

@Path("/api/v1/fleets/{fleet}/holds")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Holds", description = "Holds, pauses, blocks and approvals, which keep rollouts from proceeding")
@RunOnVirtualThread
class HoldResource {

    private final LiveFleets fleets;
    private final CurrentCaller caller;

    HoldResource(LiveFleets fleets, CurrentCaller caller) {
        this.caller = caller;
        this.fleets = fleets;
    }

    @GET
    @Operation(summary = "List the active holds, ordered by name")
    public Page<FleetHold> list(@PathParam("fleet") FleetId fleet, @BeanParam PageRequest page) {
        return Page.within(fleets.read(fleet, in -> in.holds().all()), page, FleetHold::hold);
    }

    @PUT
    @Audited("hold")
    @Path("{hold}")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            summary = "Place a hold on a fleet, or on a ring, cluster, role, application or machine",
            description =
                    "The machines that it covers get no command and no slot, and commands whose installer has not begun are"
                            + " withdrawn. cluster may also name a stand-alone machine. until is a time of the fleet's clock, which only a simulation sets apart from real time."
                            + " A hold on one machine lets its cluster peers go on. With from and to it is a freeze of the fleet or a ring, which the policy lists.")
    public FleetHold place(@PathParam("fleet") FleetId fleet, @PathParam("hold") String name, @NotNull HoldBody body) {
        return fleets.change(
                fleet,
                in -> body.place(in, in.plan().definition(), name, caller.get().subject()));
    }

    @DELETE
    @Audited("hold")
    @Path("{hold}")
    @Operation(
            summary = "Remove a hold or a freeze",
            description = "An alert's hold returns when Alertmanager repeats the alert.")
    public void lift(@PathParam("fleet") FleetId fleet, @PathParam("hold") String name) {
        fleets.run(fleet, in -> {
            Holds holds = new Holds(in);
            holds.inOtherCase(name).ifPresent(meant -> {
                throw new ProblemException(
                        ProblemType.NOT_FOUND, "The fleet has no hold '%s'. Did you mean '%s'?".formatted(name, meant));
            });
            if (holds.find(name).isEmpty()) {
                freezes(in).remove(name);
            }
            holds.lift(name);
            if (name.equals(AlertHeartbeatTables.HOLD)) {
                new AlertHeartbeatTables(in.sql(), in.fleet()).forget();
            }
        });
    }

    private static Freezes freezes(LiveTransaction in) {
        return new Freezes(in, in.plan().definition());
    }
}
