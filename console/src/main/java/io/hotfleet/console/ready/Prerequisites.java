package io.hotfleet.console.ready;

import io.hotfleet.api.ClusterView;
import io.hotfleet.api.MessageTarget;
import io.hotfleet.console.session.AsViewer;
import io.hotfleet.domain.fleet.Policy;
import io.hotfleet.domain.fleet.UpdatePlan;
import io.hotfleet.rest.Page;
import io.hotfleet.rest.client.Repeated;
import io.quarkus.rest.client.reactive.ClientQueryParam;
import io.vertx.core.buffer.Buffer;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.rest.client.annotation.RegisterClientHeaders;
import org.eclipse.microprofile.rest.client.inject.RegisterRestClient;
import org.jboss.resteasy.reactive.client.api.ClientMultipartForm;

/// What patch-service has of the things that a working fleet needs.
@Path("fleets/{fleet}")
@RegisterRestClient(configKey = "patch-service")
@RegisterClientHeaders(AsViewer.class)
@Repeated(service = "patch-service", wholeFleet = true)
interface Prerequisites {
    @GET
    @Path("policy")
    Policy policy(@PathParam("fleet") String fleet);

    @GET
    @Path("plan")
    UpdatePlan plan(@PathParam("fleet") String fleet, @QueryParam("month") String month);

    @GET
    @Path("message-targets")
    Page<MessageTarget> messageTargets(@PathParam("fleet") String fleet);

    @GET
    @Path("clusters")
    @ClientQueryParam(name = "limit", value = "1000")
    Page<ClusterView> clusters(@PathParam("fleet") String fleet);

    @GET
    @Path("fleet.yaml")
    @Produces("application/yaml")
    byte[] export(@PathParam("fleet") String fleet, @QueryParam("reportedGuests") boolean reportedGuests);

    /// A request whose only file is an [#export].
    static ClientMultipartForm asFiles(byte[] export) {
        return ClientMultipartForm.create()
                .binaryFileUpload("files", "fleet.yaml", Buffer.buffer(export), MediaType.APPLICATION_OCTET_STREAM);
    }
}
