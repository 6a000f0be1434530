package io.hotfleet.console.fleet;

import io.hotfleet.api.ClusterView;
import io.hotfleet.api.GroupView;
import io.hotfleet.api.HostRisks;
import io.hotfleet.console.node.Pods;
import io.hotfleet.console.page.Trouble;
import io.hotfleet.rest.Page;
import io.quarkus.qute.TemplateInstance;
import io.smallrye.common.annotation.RunOnVirtualThread;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jboss.resteasy.reactive.RestQuery;

/// Who of each cluster is up, and whether it has quorum.
@Path("/fleets/{fleet}/clusters")
@Produces(MediaType.TEXT_HTML)
@RunOnVirtualThread
class ClusterResource {
    /// Each may take seconds where pods do not answer.
    private static final int CLUSTERS_ASKED_MAX = 5;

    private final Rollouts rollouts;
    private final Pods pods;

    ClusterResource(@RestClient Rollouts rollouts, Pods pods) {
        this.rollouts = rollouts;
        this.pods = pods;
    }

    /// @param owners nodes that own their cluster's role, as pods tell it
    record ClusterList(
            String fleet,
            Page<ClusterView> clusters,
            boolean ofPods,
            List<String> owners,
            Page<GroupView> groups,
            HostRisks risks)
            implements TemplateInstance {}

    @GET
    public TemplateInstance list(@PathParam("fleet") String fleet, @RestQuery String after) {
        Page<ClusterView> clusters = rollouts.clusters(fleet, after);
        List<String> owners = clusters.items().stream()
                .limit(CLUSTERS_ASKED_MAX)
                .flatMap(cluster -> owner(fleet, cluster).stream())
                .toList();
        // patch-service 0.6.0 lacks this list.
        HostRisks risks = Trouble.unlessMissing(() -> rollouts.hostRisks(fleet)).orElse(new HostRisks(List.of()));
        return new ClusterList(fleet, clusters, pods.run(fleet), owners, rollouts.groups(fleet), risks);
    }

    private Optional<String> owner(String fleet, ClusterView cluster) {
        return cluster.nodes().stream()
                .filter(node -> !cluster.down().contains(node) && !node.equals(cluster.updating()))
                .findFirst()
                .flatMap(node -> pods.owner(fleet, node));
    }
}
