package io.hotfleet.patch.hold;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.hotfleet.domain.apply.FleetPause;
import io.hotfleet.patch.fleet.LiveFleets;
import io.hotfleet.planner.action.Holds;
import io.hotfleet.postgres.audit.Audited;
import io.hotfleet.rest.CurrentCaller;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.OptionalBody;
import io.hotfleet.rest.Parameters;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.constraints.Pattern;
import jakarta.validation.constraints.Size;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jboss.resteasy.reactive.RestQuery;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

@NullMarked
@Path("/api/v1/fleets/{fleet}")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Holds")
@RunOnVirtualThread
class PauseResource {

    private final LiveFleets fleets;
    private final CurrentCaller caller;

    PauseResource(LiveFleets fleets, CurrentCaller caller) {
        this.fleets = fleets;
        this.caller = caller;
    }

    @OptionalBody
    record PauseBody(
            @Size(max = Holds.REASON_CHARACTERS_MAX) @Pattern(regexp = "[^\\p{C}]*") @Nullable
            String reason) {}

    /// @param paused absent if the fleet is running
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record PauseView(FleetId fleet, @Nullable FleetPause paused) {}

    @POST
    @Audited("pause")
    @Path("pause")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            summary = "Pause a live fleet",
            description =
                    "No machine gets a command or a slot until the fleet is resumed, and commands whose installer has"
                            + " not begun are withdrawn. A fleet that is already paused keeps its first reason,"
                            + " but the pause after a restore is replaced, and then no longer ends automatically.")
    @RequestBody(required = false)
    public PauseView pause(@PathParam("fleet") FleetId fleet, @Nullable PauseBody body) {
        String by = caller.get().subject();
        String reason = body == null || body.reason() == null || body.reason().isBlank() ? null : body.reason();
        return new PauseView(fleet, fleets.change(fleet, in -> new Holds(in).pause(by, reason)));
    }

    @POST
    @Audited("pause")
    @Path("resume")
    @Operation(
            summary = "Resume a paused fleet",
            description = "Holds, and rollouts that were paused or stopped individually, stay as they are. After a"
                    + " restore, the units of machines that have not reported their state stay held.")
    public PauseView resume(
            @PathParam("fleet") FleetId fleet,
            @Parameter(description = "Trust the backup's state for the machines that have not reported since a restore")
                    @RestQuery
                    @Schema(enumeration = {"true", "false"})
                    @Nullable
                    String trustBackup) {
        Parameters.oneOf("trustBackup", trustBackup, List.of("true", "false"));
        fleets.run(fleet, in -> new Holds(in).resume(Boolean.parseBoolean(trustBackup)));
        return new PauseView(fleet, null);
    }
}
