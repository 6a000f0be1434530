package io.hotfleet.console.fleet;

import io.hotfleet.api.ClusterView;
import io.hotfleet.api.HostRisks;
import io.hotfleet.api.ServicePage;
import io.hotfleet.api.ServiceView;
import io.hotfleet.console.node.Pods;
import io.hotfleet.domain.application.ApplicationStructure;
import io.hotfleet.planner.registry.ServiceRisks;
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
import java.util.stream.Stream;
import org.eclipse.microprofile.rest.client.inject.RestClient;
import org.jboss.resteasy.reactive.RestQuery;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/// Lists the clusters, groups and domains of a fleet, with what would stop each.
@NullMarked
@Path("/fleets/{fleet}/services")
@Produces(MediaType.TEXT_HTML)
@RunOnVirtualThread
class ServiceResource {
    /// Each may take seconds where pods do not answer.
    private static final int CLUSTERS_ASKED_MAX = 5;

    private final FleetServices services;
    private final Pods pods;

    ServiceResource(@RestClient FleetServices services, Pods pods) {
        this.services = services;
        this.pods = pods;
    }

    /// @param owners nodes that own their cluster's role, as pods report it
    /// @param firstGuess null if the page has no proposed group
    record ServiceList(
            String fleet,
            ServicePage page,
            List<ServiceRow> rows,
            boolean ofPods,
            List<String> owners,
            @Nullable ServiceView firstGuess,
            boolean lacksAgents,
            Page<ApplicationStructure> applications)
            implements TemplateInstance {}

    @GET
    public TemplateInstance list(
            @PathParam("fleet") String fleet,
            @RestQuery @Nullable String after,
            @RestQuery @Nullable String afterApplication,
            @RestQuery boolean saved) {
        ServicePage page = services.page(fleet, after);
        HostRisks present = services.hostRisks(fleet);
        List<String> owners = page.items().stream()
                .flatMap(service -> Stream.ofNullable(service.cluster()))
                .limit(CLUSTERS_ASKED_MAX)
                .flatMap(cluster -> owner(fleet, cluster).stream())
                .toList();
        List<ServiceRow> rows = page.items().stream()
                .map(service -> ServiceRow.of(service, present))
                .toList();
        ServiceView firstGuess = page.items().stream()
                .filter(service -> service.verdict().equals(ServiceRisks.Verdict.GUESS.name()))
                .findFirst()
                .orElse(null);
        boolean lacksAgents = rows.stream().anyMatch(row -> row.count("never-seen") > 0);
        return new ServiceList(
                fleet,
                page,
                rows,
                pods.run(fleet),
                owners,
                firstGuess,
                lacksAgents,
                services.applications(fleet, afterApplication));
    }

    private Optional<String> owner(String fleet, ClusterView cluster) {
        return cluster.nodes().stream()
                .filter(node -> !cluster.down().contains(node) && !node.equals(cluster.updating()))
                .findFirst()
                .flatMap(node -> pods.owner(fleet, node));
    }
}
