package io.hotfleet.patch.fleet.registry;

import io.hotfleet.api.GroupView;
import io.hotfleet.patch.fleet.body.GroupBody;
import io.hotfleet.patch.fleet.body.ImportResult;
import io.hotfleet.postgres.audit.Audited;
import io.hotfleet.rest.Batch;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.Page;
import io.hotfleet.rest.PageRequest;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.NullMarked;

@Path("/api/v1/fleets/{fleet}/groups")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Clusters, groups and hosts")
@RunOnVirtualThread
@NullMarked
class GroupResource {
    private final GroupService groups;

    GroupResource(GroupService groups) {
        this.groups = groups;
    }

    @PUT
    @Audited("group")
    @Consumes({MediaType.APPLICATION_JSON, Batch.NDJSON})
    @Operation(
            summary = "Add or replace up to 1,000 groups of machines that must not be down together",
            description = "Other groups are kept. A machine may be in several groups and in a cluster, and may be"
                    + " registered later.")
    public ImportResult put(@PathParam("fleet") FleetId fleet, @NotNull List<GroupBody> bodies) {
        return groups.put(fleet, bodies);
    }

    @GET
    @Operation(summary = "List the groups of machines that must not be down together, by name")
    public Page<GroupView> list(@PathParam("fleet") FleetId fleet, @BeanParam PageRequest page) {
        return groups.list(fleet, page);
    }

    @DELETE
    @Audited("group")
    @Path("{group}")
    @Operation(
            summary = "Delete a group, so that its machines may restart together",
            description = "Returns 404 if the fleet has no such group.")
    public void delete(@PathParam("fleet") FleetId fleet, @PathParam("group") String group) {
        groups.remove(fleet, group);
    }
}
