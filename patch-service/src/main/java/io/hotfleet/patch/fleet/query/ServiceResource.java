package io.hotfleet.patch.fleet.query;

import io.hotfleet.api.ServicePage;
import io.hotfleet.rest.FleetId;
import io.hotfleet.rest.PageRequest;
import io.hotfleet.rest.Parameters;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

@NullMarked
@Path("/api/v1/fleets/{fleet}/services")
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Clusters, groups and hosts")
@RunOnVirtualThread
class ServiceResource {
    private final ServiceQueries queries;

    ServiceResource(ServiceQueries queries) {
        this.queries = queries;
    }

    @GET
    @Operation(
            summary = "List a live fleet's clusters, groups and domains, with what one failure would stop",
            description = "The endangered services come first. A verdict assumes that everything else is up, and that a"
                    + " group without `minAvailable` needs one member. In a fleet of more than 1,000 machines,"
                    + " what agents report can take a minute to appear.")
    public ServicePage list(
            @PathParam("fleet") FleetId fleet,
            @QueryParam("name")
                    @Parameter(description = "Return only what has this name, or contains the group of this name")
                    @Nullable
                    String name,
            @QueryParam("brief")
                    @Parameter(
                            description = "Return only the endangered services, without members and remedies. This"
                                    + " is suitable for polling at any size of fleet")
                    @Schema(enumeration = {"true", "false"})
                    @Nullable
                    String brief,
            @BeanParam PageRequest page) {
        Parameters.oneOf("brief", brief, List.of("true", "false"));
        return "true".equalsIgnoreCase(brief) ? queries.endangered(fleet, name, page) : queries.all(fleet, name, page);
    }
}
