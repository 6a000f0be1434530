package io.hotfleet.patch.fleet.registry;

import io.hotfleet.domain.track.WhatIfView;
import io.hotfleet.patch.fleet.membership.MembershipService;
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
@Tag(name = "Fleets")
@RunOnVirtualThread
class MachineResource {
    private final MembershipService service;
    private final FleetQueries queries;
    private final MachineQuestions questions;

    MachineResource(MembershipService service, FleetQueries queries, MachineQuestions questions) {
        this.service = service;
        this.queries = queries;
        this.questions = questions;
    }

    @GET
    @Operation(summary = "Shows a machine with what its reports tell")
    public MachineView one(@PathParam("fleet") FleetId fleet, @PathParam("machine") String machine) {
        return queries.machine(fleet, machine);
    }

    @GET
    @Path("what-if")
    @Operation(
            summary = "Tells what happens if the machine installs a release now",
            description =
                    "As /releases/{product}/{kb}/what-if, of the machine as it stands at the fleet's clock: with what"
                            + " it has installed, its track and its roles.")
    public WhatIfView whatIf(
            @PathParam("fleet") FleetId fleet, @PathParam("machine") String machine, @RestQuery @NotBlank String kb) {
        return questions.whatIf(fleet, machine, kb);
    }

    @GET
    @Path("updates")
    @Operation(summary = "Lists what a machine has installed, failed to install or put off, the newest first")
    public Page<ReportedUpdate> updates(
            @PathParam("fleet") FleetId fleet, @PathParam("machine") String machine, @BeanParam PageRequest page) {
        return questions.updates(fleet, machine, page);
    }

    @DELETE
    @Audited("machine")
    @Operation(
            summary = "Takes a machine out of a live fleet for good; also when it is gone",
            description =
                    "Its command is called off, its cluster goes on without its vote, rollouts count without it; its"
                            + " history stays, and its late reports are stale. Entered again, its name is a new machine's."
                            + " A rehearsal's fleet is 409.")
    public void leave(@PathParam("fleet") FleetId fleet, @PathParam("machine") String machine) {
        service.leave(fleet, machine);
    }
}
