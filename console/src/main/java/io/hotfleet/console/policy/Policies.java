package io.hotfleet.console.policy;

import io.hotfleet.api.ClusterView;
import io.hotfleet.api.FleetView;
import io.hotfleet.console.session.AsViewer;
import io.hotfleet.domain.apply.PaceOption;
import io.hotfleet.domain.fleet.FleetProblem;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.Window;
import io.hotfleet.rest.Page;
import io.hotfleet.rest.client.Repeated;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.HttpHeaders;
import java.util.List;
import org.eclipse.microprofile.rest.client.annotation.RegisterClientHeaders;
import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;
import org.jboss.resteasy.reactive.RestResponse;

/// The policy and the maintenance windows of a live fleet in patch-service.
@Path("fleets/{fleet}")
@RegisterRestClient(configKey = "patch-service")
@RegisterClientHeaders(AsViewer.class)
@Repeated(service = "patch-service")
interface Policies {
    @GET
    FleetView fleet(@PathParam("fleet") String fleet);

    @GET
    @Path("policy")
    RestResponse<Policy> policy(@PathParam("fleet") String fleet);

    @GET
    @Path("paces")
    List<PaceOption> paces(@PathParam("fleet") String fleet);

    @PUT
    @Path("policy")
    void putPolicy(
            @PathParam("fleet") String fleet,
            @HeaderParam(HttpHeaders.IF_MATCH) String version,
            @QueryParam("reset") List<String> reset,
            Policy policy);

    @GET
    @Path("clusters/{cluster}")
    RestResponse<ClusterView> cluster(@PathParam("fleet") String fleet, @PathParam("cluster") String cluster);

    /// Has no entity if the machine has no window.
    @GET
    @Path("machines/{machine}/window")
    RestResponse<Window> windowOf(@PathParam("fleet") String fleet, @PathParam("machine") String machine);

    /// @param kind `clusters` or `machines`
    @PUT
    @Path("{kind}/{name}/window")
    void putWindow(
            @PathParam("fleet") String fleet,
            @PathParam("kind") String kind,
            @PathParam("name") String name,
            @HeaderParam(HttpHeaders.IF_MATCH) String version,
            Window window);

    @DELETE
    @Path("{kind}/{name}/window")
    void removeWindow(
            @PathParam("fleet") String fleet,
            @PathParam("kind") String kind,
            @PathParam("name") String name,
            @HeaderParam(HttpHeaders.IF_MATCH) String version);

    @GET
    @Path("problems")
    Page<FleetProblem> problems(@PathParam("fleet") String fleet);
}
