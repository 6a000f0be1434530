package io.hotfleet.patch.fleet.edit;

import io.hotfleet.api.ClusterView;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.patch.fleet.body.ClusterBody;
import io.hotfleet.patch.fleet.body.ImportResult;
import io.hotfleet.patch.fleet.query.FleetQueries;
import io.hotfleet.patch.fleet.registry.FleetService;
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
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.tags.Tag;
import org.jboss.resteasy.reactive.RestResponse;

@Path("/api/v1/fleets/{fleet}/clusters")
@Consumes(MediaType.APPLICATION_JSON)
@Produces(MediaType.APPLICATION_JSON)
@Tag(name = "Clusters, groups and hosts", description = "Which machines depend on each other")
@RunOnVirtualThread
class ClusterResource {
    private final FleetService service;
    private final FleetQueries queries;
    private final FleetEditor editor;

    ClusterResource(FleetService service, FleetQueries queries, FleetEditor editor) {
        this.service = service;
        this.queries = queries;
        this.editor = editor;
    }

    @PUT
    @Audited("cluster")
    @Consumes({MediaType.APPLICATION_JSON, Batch.NDJSON})
    @Operation(
            summary = "Register up to 1,000 clusters",
            description = "Register a cluster before its nodes. Repeating the request changes nothing. It can change"
                    + " `witnessHost`, `storageSpacesDirect` and `dynamicQuorum` of a registered cluster; any other"
                    + " difference returns 409.")
    @Tag(name = "Registration without files")
    public ImportResult enter(@PathParam("fleet") FleetId fleet, @NotNull List<ClusterBody> clusters) {
        return service.clusters(fleet, clusters);
    }

    @GET
    @Operation(summary = "List clusters with their nodes, votes and quorum, by name")
    public Page<ClusterView> list(@PathParam("fleet") FleetId fleet, @BeanParam PageRequest page) {
        return queries.clusters(fleet, page);
    }

    @GET
    @Path("{cluster}")
    @Operation(
            summary = "Show a cluster with its nodes, votes and quorum",
            description = "`quorumMargin` is the number of nodes that may fail at once, besides one that has a restart"
                    + " command or a slot. It allows for the witness's host and for pool quorum, but not for a node"
                    + " that may have started a withdrawn restart. `preferredOwners` is the placement of roles that"
                    + " drains are planned with, not a measurement.")
    public RestResponse<ClusterView> one(@PathParam("fleet") FleetId fleet, @PathParam("cluster") String cluster) {
        return queries.cluster(fleet, cluster).answer();
    }

    @PUT
    @Audited("cluster")
    @Path("{cluster}/window")
    @Operation(
            summary = "Change the maintenance window of a live fleet's cluster",
            description = "With `If-Match`, the response is 412 if the cluster has changed since it was read.")
    public RestResponse<Window> window(
            @PathParam("fleet") FleetId fleet,
            @PathParam("cluster") String cluster,
            @HeaderParam(HttpHeaders.IF_MATCH) String ifMatch,
            @NotNull Window window) {
        return editor.window(fleet, cluster, window, ifMatch).answer();
    }

    @DELETE
    @Audited("cluster")
    @Path("{cluster}/window")
    @Operation(summary = "Allow a live fleet's cluster to be updated at any time")
    public void anyTime(
            @PathParam("fleet") FleetId fleet,
            @PathParam("cluster") String cluster,
            @HeaderParam(HttpHeaders.IF_MATCH) String ifMatch) {
        editor.window(fleet, cluster, null, ifMatch);
    }
}
