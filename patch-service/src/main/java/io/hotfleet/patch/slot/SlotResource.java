package io.hotfleet.patch.slot;

import io.hotfleet.api.SlotOutlook;
import io.hotfleet.patch.fleet.KnownFleet;
import io.hotfleet.patch.fleet.LiveFleets;
import io.hotfleet.patch.planner.store.SlotTables;
import io.hotfleet.planner.machine.AgentStep;
import io.hotfleet.planner.machine.Member;
import io.hotfleet.planner.restart.RestartSlot;
import io.hotfleet.planner.slot.SlotGrants;
import io.hotfleet.postgres.audit.Audited;
import io.hotfleet.rest.FleetCall;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.JsonBody;
import io.hotfleet.rest.Page;
import io.hotfleet.rest.PageRequest;
import io.hotfleet.rest.ProblemException;
import io.hotfleet.rest.ProblemType;
import io.smallrye.common.annotation.RunOnVirtualThread;
import io.vertx.ext.web.RoutingContext;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Pattern;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jboss.resteasy.reactive.RestQuery;

@Path("/api/v1/fleets/{fleet}/slots")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Slots", description = "Permissions to restart a machine")
@RunOnVirtualThread
class SlotResource {

    private static final int LEASE_SECONDS = 3_600;
    private static final int LEASE_SECONDS_MAX = 86_400;
    private static final String HOLDER = "[A-Za-z0-9._-]{1,64}";

    private final LiveFleets fleets;

    SlotResource(LiveFleets fleets) {
        this.fleets = fleets;
    }

    /// @param holder the program that asks
    /// @param seconds of real time; null for an hour
    @JsonBody
    record SlotBody(
            @NotNull @Pattern(regexp = HOLDER) String holder,

            @Min(1) @Max(LEASE_SECONDS_MAX) Integer seconds) {}

    @GET
    @Operation(summary = "List the slots that are held, by machine")
    public Page<RestartSlot> list(@PathParam("fleet") FleetId fleet, @BeanParam PageRequest page) {
        return Page.of(
                fleets.read(fleet, in -> new SlotTables(in.sql(), in.fleet()).page(page.after(), page.fetch())),
                page.limit(),
                RestartSlot::machine);
    }

    @GET
    @Path("{machine}")
    @Operation(
            summary = "Show whether a machine would get a slot now",
            description = "Nothing is reserved, so the result is not a permission to restart.")
    public SlotOutlook outlook(@PathParam("fleet") FleetId fleet, @PathParam("machine") String machine) {
        return fleets.read(fleet, in -> {
            KnownFleet known = in.known();
            return SlotRequest.outlook(in, known, member(known, machine));
        });
    }

    @PUT
    @Path("{machine}")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            summary = "Request a slot for a machine",
            description = "200 grants and stores the slot; 409 gives the reason for a refusal. Repeating the request"
                    + " renews the slot. The holder `agent` may state the `step` of its command that it is about to take."
                    + " Before `FINISH`, a pause or a halted rollout then withdraws the command.")
    public RestartSlot take(
            @PathParam("fleet") FleetId fleet,
            @PathParam("machine") String machine,
            @RestQuery("step") AgentStep step,
            @NotNull SlotBody body,
            @Context RoutingContext http) {
        new FleetCall(fleet, http).requireMachines(List.of(machine), name -> name);
        if (step != null && !body.holder().equals(RestartSlot.AGENT)) {
            throw ProblemException.invalid("/holder", "must be agent if the request states a step");
        }
        Duration lease = Duration.ofSeconds(Objects.requireNonNullElse(body.seconds(), LEASE_SECONDS));
        SlotGrants.Result result = fleets.change(fleet, in -> {
            KnownFleet known = in.known();
            return SlotRequest.now(in, body.holder(), lease).forMachine(known, member(known, machine), step);
        });
        return SlotRequest.slots(result).getFirst();
    }

    @DELETE
    @Audited("slot")
    @Path("{machine}")
    @Operation(
            summary = "Return a machine's slot",
            description = "With `holder`, a slot of another holder is kept. Returns 404 if the fleet has no such"
                    + " machine.")
    public void release(
            @PathParam("fleet") FleetId fleet,
            @PathParam("machine") String machine,
            @RestQuery @Pattern(regexp = HOLDER) String holder,
            @Context RoutingContext http) {
        new FleetCall(fleet, http).requireMachines(List.of(machine), name -> name);
        fleets.run(fleet, in -> {
            SlotTables slots = new SlotTables(in.sql(), in.fleet());
            if (slots.find(machine).isEmpty()) {
                // who misspells the name would believe that the cluster goes on
                member(in.known(), machine);
            }
            slots.remove(machine, holder, in.minute());
        });
    }

    private static Member member(KnownFleet known, String machine) {
        return known.topology()
                .find(machine)
                .orElseThrow(() -> new ProblemException(
                        ProblemType.MACHINE_NOT_FOUND, "The fleet has no machine '%s'.".formatted(machine)));
    }
}
