package io.hotfleet.patch.fleet.edit;

import io.hotfleet.api.FleetView;
import io.hotfleet.api.MachineView;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.patch.fleet.body.FleetBody;
import io.hotfleet.patch.fleet.body.ImportResult;
import io.hotfleet.patch.fleet.body.MachineBody;
import io.hotfleet.patch.fleet.query.FleetQueries;
import io.hotfleet.patch.fleet.registry.FleetService;
import io.hotfleet.planner.policy.FleetDefinition;
import io.hotfleet.postgres.audit.Audited;
import io.hotfleet.rest.Batch;
import io.hotfleet.rest.CurrentCaller;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.Page;
import io.hotfleet.rest.PageRequest;
import io.hotfleet.rest.Parameters;
import io.hotfleet.rest.Versioned;
import io.hotfleet.rest.client.CallRefused;
import io.hotfleet.rest.client.ServiceUnavailable;
import io.quarkus.logging.Log;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jboss.resteasy.reactive.RestQuery;
import org.jboss.resteasy.reactive.RestResponse;

@Path("/api/v1/fleets/{fleet}")
@Consumes(MediaType.APPLICATION_JSON)
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Fleets", description = "Create, change, export and delete fleets")
@RunOnVirtualThread
class FleetResource {
    private final FleetService service;
    private final FleetQueries queries;
    private final FleetEditor editor;
    private final LicensingFleets licensing;
    private final CurrentCaller caller;

    FleetResource(
            FleetService service,
            FleetQueries queries,
            FleetEditor editor,
            @RestClient LicensingFleets licensing,
            CurrentCaller caller) {
        this.caller = caller;
        this.licensing = licensing;
        this.service = service;
        this.queries = queries;
        this.editor = editor;
    }

    record Defined(FleetId fleet, boolean created) {}

    @PUT
    @Audited("fleet")
    @Operation(
            summary = "Create an empty fleet in this service only",
            description = "`POST /api/v1/apply` creates a fleet with its machines in all services instead."
                    + " A fleet without a `clock` is real: it is created paused, and expects heartbeats unless another tool"
                    + " installs its updates. A fleet with a `clock` is for tests, and starts at once."
                    + " Repeating the request changes nothing; a different body returns 409.")
    @Tag(name = "Registration without files")
    public Defined define(@PathParam("fleet") FleetId fleet, @NotNull FleetBody body) {
        return new Defined(fleet, service.define(fleet, body, caller.get().subject()));
    }

    @GET
    @Operation(summary = "Show a fleet's definition and time")
    public RestResponse<FleetView> one(@PathParam("fleet") FleetId fleet) {
        return queries.fleet(fleet).answer();
    }

    @GET
    @Path("policy")
    @Operation(summary = "Show a fleet's policy, including defaults")
    @Tag(name = "Policy")
    public RestResponse<Policy> currentPolicy(@PathParam("fleet") FleetId fleet) {
        Versioned<FleetView> shown = queries.fleet(fleet);
        return new Versioned<>(((FleetDefinition) shown.value().definition()).policy(), shown.version()).answer();
    }

    @PUT
    @Audited("fleet")
    @Path("policy")
    @Operation(
            summary = "Change a live fleet's policy",
            description =
                    "A setting, or a field of a ring, stays as it is if the request omits it or sends null. Any other"
                            + " list or map that it sends replaces the live one. Rings are reassigned and every unit is"
                            + " rescheduled; commands that have started continue. `coordination` cannot change."
                            + " With `If-Match`, the response is 412 if the fleet has changed since it was read.")
    @Tag(name = "Policy")
    public RestResponse<Policy> policy(
            @PathParam("fleet") FleetId fleet,
            @HeaderParam(HttpHeaders.IF_MATCH) String ifMatch,
            @RestQuery List<String> reset,
            @RequestBody(required = true, content = @Content(schema = @Schema(implementation = Policy.class))) @NotNull
                    StatedPolicy policy) {
        return editor.policy(fleet, policy, reset, ifMatch).answer();
    }

    @DELETE
    @Audited("fleet")
    @Operation(
            summary = "Delete a fleet and all its data",
            description = "Also succeeds if the fleet does not exist. A simulated fleet is deleted from all three"
                    + " services. A real fleet is also deleted from licensing-service, with its machines' keys and costs, and stays"
                    + " unchanged if that fails."
                    + " Only an administrator can delete a real fleet.")
    public void delete(@PathParam("fleet") FleetId fleet, @Context HttpHeaders headers) {
        String user = headers.getHeaderString(HttpHeaders.AUTHORIZATION);
        // The fleet is locked meanwhile, so no machine gets a command without its facts.
        Runnable ifReal = () -> {
            caller.requireRightToDeleteReal(fleet);
            licensing.delete(fleet.value(), user);
        };
        if (!service.delete(fleet, ifReal)) {
            return;
        }
        try {
            licensing.deleteIfSimulated(fleet.value(), user);
        } catch (CallRefused | ServiceUnavailable e) {
            // The deletion here has been committed, and the next simulated fleet of this name replaces the rest.
            Log.warnf("Simulated fleet %s was deleted, but remains in licensing-service: %s", fleet, e.getMessage());
        }
    }

    @PUT
    @Audited("machine")
    @Path("machines")
    @Consumes({MediaType.APPLICATION_JSON, Batch.NDJSON})
    @Operation(
            summary = "Register up to 1,000 machines",
            description = "If its `cluster` does not list a machine, it joins as a voting node. A new machine of a real"
                    + " fleet needs a window: its own, its cluster's, or one for every ring.")
    @Tag(name = "Registration without files")
    public ImportResult machines(
            @PathParam("fleet") FleetId fleet,
            @RestQuery("anyTime") boolean anyTime,
            @NotNull List<MachineBody> machines) {
        return service.machines(fleet, machines, anyTime);
    }

    @GET
    @Path("machines")
    @Operation(
            summary = "List machines with their reported state, by name",
            description = "`name` selects one machine; the page is empty if the fleet has no such machine.")
    @Tag(name = "Machines")
    public Page<MachineView> list(
            @PathParam("fleet") FleetId fleet,
            @RestQuery String name,
            @RestQuery String kb,
            @RestQuery @Schema(enumeration = {"on", "off", "unknown"}) String track,
            @BeanParam PageRequest page) {
        Parameters.oneOf("track", track, List.of("on", "off", "unknown"));
        return queries.machines(fleet, name, kb, track, page);
    }
}
