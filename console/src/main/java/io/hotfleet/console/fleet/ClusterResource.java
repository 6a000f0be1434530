package io.hotfleet.console.fleet;

import io.quarkus.qute.TemplateInstance;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jboss.resteasy.reactive.RestQuery;

/// Who of each cluster is up, and whether it has quorum.
@Path("/fleets/{fleet}/clusters")
@Produces(MediaType.TEXT_HTML)
@RunOnVirtualThread
class ClusterResource {
    private final Rollouts rollouts;

    ClusterResource(@RestClient Rollouts rollouts) {
        this.rollouts = rollouts;
    }

    record ClusterList(String fleet, Rollouts.ClusterPage clusters) implements TemplateInstance {}

    @GET
    public TemplateInstance list(@PathParam("fleet") String fleet, @RestQuery String after) {
        return new ClusterList(fleet, rollouts.clusters(fleet, after));
    }
}
