package io.hotfleet.patch.inventory;

import io.hotfleet.access.Caller;
import io.hotfleet.api.AgentCondition;
import io.hotfleet.patch.fleet.LiveFleets;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.postgres.audit.Audited;
import io.hotfleet.rest.CurrentCaller;
import io.hotfleet.rest.FleetCall;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.JsonBody;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import io.smallrye.common.annotation.RunOnVirtualThread;
import io.vertx.ext.web.RoutingContext;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

@Path("/api/v1/fleets/{fleet}/machines/{machine}/agent")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Agent status", description = "The version, mode and self-test of each machine's agent")
@RunOnVirtualThread
class AgentStatusResource {
    private final AgentStatuses statuses;

    private final AgentConditions conditions;
    private final MachinePlacements placements;
    private final LiveFleets fleets;

    @JsonBody
    record RolesBody(
            @NotNull @Size(min = 1, max = AgentConditionBody.ITEMS_MAX)
            List<@NotNull String> acceptedRoles) {}

    AgentStatusResource(
            AgentStatuses statuses, AgentConditions conditions, MachinePlacements placements, LiveFleets fleets) {
        this.fleets = fleets;
        this.placements = placements;
        this.conditions = conditions;
        this.statuses = statuses;
    }

    @PUT
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            summary = "Report an agent's version, mode and self-test",
            description = "It replaces the previous status. The inventory shows it as `agent`.")
    public void put(
            @PathParam("fleet") FleetId fleet,
            @PathParam("machine") String machine,
            @NotNull AgentStatusBody body,
            @Context RoutingContext http) {
        new FleetCall(fleet, http).requireMachines(List.of(machine), name -> name);
        statuses.store(fleet, machine, body.status());
    }

    @PUT
    @Path("condition")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            summary = "Report an agent's step, last error and failed daily checks",
            description =
                    "It replaces the previous condition, unless it has `cloned`, and does not count as a heartbeat."
                            + " The inventory shows it as `condition`. The response names the offline roles that an operator has accepted.")
    public AgentCondition.AcceptedRoles condition(
            @PathParam("fleet") FleetId fleet,
            @PathParam("machine") String machine,
            @NotNull AgentConditionBody body,
            @Context RoutingContext http) {
        new FleetCall(fleet, http).requireMachines(List.of(machine), name -> name);
        String key = CurrentCaller.of(http).flatMap(Caller::boundTo).orElse(null);
        return new AgentCondition.AcceptedRoles(conditions.store(fleet, machine, key, body));
    }

    @PUT
    @Path("guests")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            summary = "Report the virtual machines of a Hyper-V host",
            description =
                    "It replaces the previous list, but keeps the guests that are not back from the host's restart. Send it before each request for a restart slot.")
    public void guests(
            @PathParam("fleet") FleetId fleet,
            @PathParam("machine") String machine,
            @NotNull GuestsBody body,
            @Context RoutingContext http) {
        new FleetCall(fleet, http).requireMachines(List.of(machine), name -> name);
        placements.store(fleet, machine, body.reported());
    }

    @PUT
    @Path("quorum")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            summary = "Report the witness and the quorum settings of a node's cluster",
            description =
                    "They replace what was stated or assumed. The report is ignored unless the machine is registered as a node.")
    public void quorum(
            @PathParam("fleet") FleetId fleet,
            @PathParam("machine") String machine,
            @NotNull QuorumBody body,
            @Context RoutingContext http) {
        new FleetCall(fleet, http).requireMachines(List.of(machine), name -> name);
        fleets.change(fleet, in -> {
            Member member = in.model()
                    .topology()
                    .find(machine)
                    .orElseThrow(() -> new ProblemException(
                            ProblemType.MACHINE_NOT_FOUND,
                            "Fleet '%s' has no machine '%s'.".formatted(fleet, machine)));
            body.reported().record(in, member);
            return member;
        });
    }

    @POST
    @Audited("accepted-roles")
    @Path("accept")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            summary = "Accept that clustered roles stay offline after a node's drain",
            description =
                    "The next node can then restart. The response is 409 unless the agent reports each role as offline.")
    public AgentCondition.AcceptedRoles accept(
            @PathParam("fleet") FleetId fleet, @PathParam("machine") String machine, @NotNull RolesBody body) {
        return new AgentCondition.AcceptedRoles(conditions.accept(fleet, machine, body.acceptedRoles()));
    }
}
