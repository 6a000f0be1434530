package io.hotfleet.patch.rollout;

import io.hotfleet.patch.fleet.LiveFleets;
import io.hotfleet.patch.fleet.StepTables;
import io.hotfleet.planner.ahead.MissingUpdate;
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

/// Gives a scenario's verdict the engine's reasons.
@NullMarked
@Path("/api/v1/fleets/{fleet}/missing-updates")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Rollouts")
@RunOnVirtualThread
class MissingUpdateResource {
    private final LiveFleets fleets;

    MissingUpdateResource(LiveFleets fleets) {
        this.fleets = fleets;
    }

    public record MissingUpdates(List<MissingUpdate> items) {}

    /// It reads every machine, so it is empty for any other fleet.
    @GET
    @Operation(summary = "List why the machines of a scenario lack their update")
    public MissingUpdates list(@PathParam("fleet") FleetId fleet) {
        return new MissingUpdates(
                fleets.read(fleet, in -> StepTables.end(in).isPresent() ? MissingUpdate.of(in.context()) : List.of()));
    }
}
