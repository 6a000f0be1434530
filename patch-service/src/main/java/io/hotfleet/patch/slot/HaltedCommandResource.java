package io.hotfleet.patch.slot;

import io.hotfleet.patch.fleet.LiveFleets;
import io.hotfleet.patch.planner.store.OpenCommands;
import io.hotfleet.patch.rollout.PostgresLiveState;
import io.hotfleet.planner.slot.SlotGrants;
import io.hotfleet.rest.FleetId;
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

/// The agent renews its slot before each step, and stops if that is refused. Simulated nodes take
/// no slots, because they can be too many, and get the same result here with one request.
@NullMarked
@Path("/api/v1/fleets/{fleet}/halted-commands")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Slots", description = "Permissions to restart a machine")
@RunOnVirtualThread
class HaltedCommandResource {
    private final LiveFleets fleets;

    HaltedCommandResource(LiveFleets fleets) {
        this.fleets = fleets;
    }

    /// @param commands their ids
    public record HaltedCommands(List<Long> commands) {}

    @GET
    @Operation(summary = "List the open commands that a block, hold or freeze stops before their next step")
    public HaltedCommands halted(@PathParam("fleet") FleetId fleet) {
        return fleets.read(
                fleet,
                in -> new HaltedCommands(SlotGrants.halted(
                        PostgresLiveState.context(in, in.known()),
                        () -> new OpenCommands(in.sql(), in.fleet()).units())));
    }
}
