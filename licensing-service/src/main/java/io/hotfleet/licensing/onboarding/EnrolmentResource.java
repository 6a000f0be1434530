package io.hotfleet.licensing.onboarding;

import io.hotfleet.licensing.fleet.MachineId;
import io.hotfleet.postgres.audit.Audited;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.Page;
import io.hotfleet.rest.PageRequest;
import io.smallrye.mutiny.Uni;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

@Path("/api/v1/fleets/{fleet}")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "enrolment", description = "The hotpatch licence and opt-in of a live machine")
class EnrolmentResource {
    private final Enrolments enrolments;

    EnrolmentResource(Enrolments enrolments) {
        this.enrolments = enrolments;
    }

    @GET
    @Path("enrolments")
    @Operation(summary = "List the licence and opt-in of a live fleet's machines")
    public Uni<Page<EnrolmentView>> list(@PathParam("fleet") FleetId fleet, @BeanParam PageRequest requested) {
        PageRequest paging = requested.largestByDefault();
        return enrolments.page(fleet, paging);
    }

    @GET
    @Path("machines/{machine}/enrolment")
    @Operation(summary = "Get a machine's licence and opt-in, and the status that the Azure portal would show")
    public Uni<EnrolmentView> get(@PathParam("fleet") FleetId fleet, @PathParam("machine") MachineId machine) {
        return enrolments.get(fleet, machine);
    }

    @PUT
    @Audited("machine")
    @Path("machines/{machine}/licence")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            summary = "Enable or disable a machine's hotpatch licence",
            description = "The change takes 5 to 10 minutes on the fleet's clock, during which the state is Enabling or"
                    + " Disabling; a licence is billed until it is disabled. Enabling fails if EDITION, BUILD,"
                    + " PLATFORM, VBS_NOT_RUNNING, ARC or SUBSCRIPTION fails at the time of the request. A later"
                    + " inventory overrides a settled state, but not a pending one.")
    public Uni<EnrolmentView> licence(
            @PathParam("fleet") FleetId fleet, @PathParam("machine") MachineId machine, Switch body) {
        return enrolments.licence(fleet, machine, body.enabled());
    }

    @PUT
    @Audited("machine")
    @Path("machines/{machine}/opt-in")
    @Consumes(MediaType.APPLICATION_JSON)
    @Operation(
            summary = "Opt a machine in to hotpatches, or out",
            description = "Takes effect immediately. The licence and its charges do not change.")
    public Uni<EnrolmentView> optIn(
            @PathParam("fleet") FleetId fleet, @PathParam("machine") MachineId machine, Switch body) {
        return enrolments.optIn(fleet, machine, body.enabled());
    }
}
