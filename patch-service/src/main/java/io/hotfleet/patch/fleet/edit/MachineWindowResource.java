package io.hotfleet.patch.fleet.edit;

import io.hotfleet.domain.fleet.Window;
import io.hotfleet.patch.fleet.LiveFleets;
import io.hotfleet.patch.fleet.LiveTransaction;
import io.hotfleet.patch.fleet.body.WindowBody;
import io.hotfleet.planner.topology.RegisteredMachine;
import io.hotfleet.postgres.audit.Audited;
import io.hotfleet.rest.Faults;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.Versioned;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.Objects;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jboss.resteasy.reactive.RestResponse;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

@NullMarked
@Path("/api/v1/fleets/{fleet}/machines/{machine}/window")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Machines")
@RunOnVirtualThread
class MachineWindowResource {

    private final LiveFleets fleets;

    MachineWindowResource(LiveFleets fleets) {
        this.fleets = fleets;
    }

    @GET
    @Operation(summary = "Show the maintenance window of a stand-alone machine")
    @APIResponse(responseCode = "200", description = "The window")
    @APIResponse(
            responseCode = "204",
            description = "The machine has the window of its ring, or else may be updated at any time")
    public RestResponse<Window> get(@PathParam("fleet") FleetId fleet, @PathParam("machine") String machine) {
        return fleets.read(fleet, in -> response(stored(in, machine).window()));
    }

    @PUT
    @Audited("machine")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            summary = "Change the maintenance window of a stand-alone machine",
            description = "With `If-Match`, the response is 412 if the window has changed since it was read.")
    public RestResponse<Window> put(
            @PathParam("fleet") FleetId fleet,
            @PathParam("machine") String machine,
            @HeaderParam(HttpHeaders.IF_MATCH) @Nullable String ifMatch,
            @NotNull Window window) {
        Faults faults = new Faults();
        WindowBody.check(faults, window, "");
        faults.throwIfAny();
        return response(change(fleet, machine, window, ifMatch));
    }

    @DELETE
    @Audited("machine")
    @Operation(summary = "Remove a stand-alone machine's own maintenance window")
    public void delete(
            @PathParam("fleet") FleetId fleet,
            @PathParam("machine") String machine,
            @HeaderParam(HttpHeaders.IF_MATCH) @Nullable String ifMatch) {
        change(fleet, machine, null, ifMatch);
    }

    private @Nullable String change(FleetId fleet, String machine, @Nullable Window body, @Nullable String ifMatch) {
        return fleets.change(fleet, in -> {
            RegisteredMachine before = stored(in, machine);
            Versioned.require(ifMatch, tag(before.window()));
            return new Chores(in).setMachineWindow(before, body);
        });
    }

    private static RegisteredMachine stored(LiveTransaction in, String machine) {
        return new Chores(in).standAlone(machine, in.members().machines(List.of(machine)));
    }

    private static RestResponse<Window> response(@Nullable String window) {
        return new Versioned<>(WindowBody.parse(window), tag(window))
                .answer(window == null ? RestResponse.Status.NO_CONTENT : RestResponse.Status.OK);
    }

    /// Machines have no version, so the entity tag is derived from the window.
    private static int tag(@Nullable String window) {
        return Objects.hashCode(window) & Integer.MAX_VALUE;
    }
}
