package io.hotfleet.patch.fleet.query;

import io.hotfleet.api.MachineView;
import io.hotfleet.api.ReportedUpdate;
import io.hotfleet.domain.track.WhatIfView;
import io.hotfleet.patch.fleet.registry.FleetService;
import io.hotfleet.postgres.audit.Audited;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.Page;
import io.hotfleet.rest.PageRequest;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.constraints.NotBlank;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jboss.resteasy.reactive.RestQuery;

@Path("/api/v1/fleets/{fleet}/machines/{machine}")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Machines", description = "What machines have reported, and changes of their rings, windows and hosts")
@RunOnVirtualThread
class MachineResource {
    private final FleetService service;
    private final FleetQueries queries;
    private final MachineQuestions questions;

    MachineResource(FleetService service, FleetQueries queries, MachineQuestions questions) {
        this.service = service;
        this.queries = queries;
        this.questions = questions;
    }

    @GET
    @Operation(
            summary = "Show a machine with its reported state",
            description = "The gate `LICENCE` is also listed for a machine whose entitlement is missing or has expired."
                    + " Such a machine is held, not restarted.")
    public MachineView one(@PathParam("fleet") FleetId fleet, @PathParam("machine") String machine) {
        return queries.machine(fleet, machine);
    }

    @GET
    @Path("what-if")
    @Operation(
            summary = "Show what would happen if the machine installed a release now",
            description = "Like /releases/{product}/{kb}/what-if, with the machine's installed update, track and roles"
                    + " at the fleet's current time.")
    public WhatIfView whatIf(
            @PathParam("fleet") FleetId fleet, @PathParam("machine") String machine, @RestQuery @NotBlank String kb) {
        return questions.whatIf(fleet, machine, kb);
    }

    @GET
    @Path("updates")
    @Operation(summary = "List a machine's installations, failures and deferrals, newest first")
    public Page<ReportedUpdate> updates(
            @PathParam("fleet") FleetId fleet, @PathParam("machine") String machine, @BeanParam PageRequest page) {
        return questions.updates(fleet, machine, page);
    }

    @DELETE
    @Audited("machine")
    @Operation(
            summary = "Remove a machine from a live fleet",
            description = "Its command is closed, its vote is removed and rollouts no longer count it. Its history is"
                    + " kept, and its late reports count as stale. Registering the name again creates a new machine."
                    + " Also succeeds if the machine does not exist; a rehearsal returns 409.")
    public void leave(@PathParam("fleet") FleetId fleet, @PathParam("machine") String machine) {
        service.leave(fleet, machine);
    }
}
