package io.hotfleet.patch.application;

import io.hotfleet.domain.application.ApplicationStructure;
import io.hotfleet.patch.fleet.NaturalPage;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.Page;
import io.hotfleet.rest.PageRequest;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;

@Path("/api/v1/fleets/{fleet}/applications")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Clusters, groups and hosts")
@RunOnVirtualThread
class ApplicationResource {
    private final LiveApplications applications;

    ApplicationResource(LiveApplications applications) {
        this.applications = applications;
    }

    @GET
    @Operation(
            summary = "List a live fleet's applications, with their tiers and the single machines that stop them",
            description = "The result assumes that everything else is up.")
    public Page<ApplicationStructure> list(@PathParam("fleet") FleetId fleet, @BeanParam PageRequest request) {
        NaturalPage<ApplicationStructure> page = new NaturalPage<>(request, /* descending= */ false);
        applications.of(fleet).all().forEach(one -> page.add(one.application(), "", one));
        return page.page();
    }
}
